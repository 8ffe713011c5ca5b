import { xmlEscaped, xmlText } from "@/lib/kernel/xml-text"
import type { StyleIds } from "./styles"

export const SPREADSHEET = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
export const XML = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'

/** True for text that a spreadsheet program would take for a formula if it were typed. */
const looksLikeFormula = (text: string): boolean => /^\s*[=+\-@＝＋－＠]|^[\t\r\n]/.test(text)

/** Excel reads _x0041_ as the character with that number. Text that looks like this gets its underscore escaped. */
const stringItem = (text: string): string =>
  `<si><t xml:space="preserve">${xmlEscaped(text)
    .replace(/_(?=x[0-9a-f]{4}_)/gi, "_x005F_")
    .replaceAll("\r", "_x000D_")}</t></si>`

/** The shared strings of a workbook: each text is stored once, and cells refer to it by index. */
export class Strings {
  readonly #places = new Map<string, number>()
  uses = 0

  place(text: string): number {
    this.uses++
    const known = this.#places.get(text)
    if (known !== undefined) return known
    this.#places.set(text, this.#places.size)
    return this.#places.size - 1
  }

  xml(): string {
    const items = Array.from(this.#places.keys(), stringItem).join("")
    return `${XML}<sst xmlns="${SPREADSHEET}" count="${this.uses}" uniqueCount="${this.#places.size}">${items}</sst>`
  }
}

/** A cell at an address such as B2. Text never becomes a formula. */
export function cellXml(address: string, value: string | number, style: StyleIds, strings: Strings): string {
  if (value === "") return `<c r="${address}" s="${style.plain}"/>`
  if (typeof value !== "string") return `<c r="${address}" s="${style.plain}"><v>${value}</v></c>`
  const styleId = looksLikeFormula(xmlText(value)) ? style.quoted : style.plain
  return `<c r="${address}" s="${styleId}" t="s"><v>${strings.place(value)}</v></c>`
}
