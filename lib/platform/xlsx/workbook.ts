import { cellText } from "@/lib/kernel/when/plain"
import { isDateFormat } from "./dates"
import { type Showing, showingOf } from "./displayed"
import { MAX_SHEETS, unreadable } from "./limits"
import { attribute, decodeExcel, scanXml } from "./xml"
import type { Zip } from "./zip"

type SheetPart = { name: string; path: string; hidden: boolean }
/** `date`: its numbers are dates. `struck`: its text is crossed out. */
type CellStyle = { date: boolean; struck: boolean; showing: Showing }
export type Workbook = {
  sheets: SheetPart[]
  strings: string[]
  /** Of the strings that are partly crossed out, what is left. */
  unstruck: Map<number, string>
  styles: CellStyle[]
  from1904: boolean
}

const broken = (): never => unreadable({ code: "file_broken" })
const nothing = () => {}

/** Resolves the target of a relationship against the folder of the part that contains it. */
function resolve(folder: string, target: string): string {
  if (target.startsWith("/")) return target.slice(1)
  const path: string[] = []
  for (const step of `${folder}/${target}`.split("/")) {
    if (step === "..") path.pop()
    else if (step !== "." && step !== "") path.push(step)
  }
  return path.join("/")
}

/** `path`: the `target` as a part of the archive. */
type Relation = { type: string; target: string; path: string }

export function relationsOf(zip: Zip, part: string): Map<string, Relation> {
  const cut = part.lastIndexOf("/")
  const folder = part.slice(0, Math.max(0, cut))
  const xml = zip.read(`${folder === "" ? "" : `${folder}/`}_rels/${part.slice(cut + 1)}.rels`)
  const found = new Map<string, Relation>()
  if (xml === null) return found
  const open = (name: string, attributes: string) => {
    if (name !== "Relationship") return
    const target = attribute(attributes, "Target") ?? ""
    const type = attribute(attributes, "Type") ?? ""
    found.set(attribute(attributes, "Id") ?? "", { type, target, path: resolve(folder, target) })
  }
  if (!scanXml(xml, { open, text: nothing, close: nothing })) broken()
  return found
}

/** The shared strings. Rich text is joined; phonetic readings (rPh) are left out. */
function stringsOf(xml: string | null, unstruck: Map<number, string>): string[] {
  const strings: string[] = []
  if (xml === null) return strings
  let current = ""
  let left = ""
  let isStruck = false
  let inText = false
  let phonetic = false
  const whole = scanXml(xml, {
    open(name, attributes) {
      if (name === "si") {
        current = ""
        left = ""
      } else if (name === "strike") isStruck = attribute(attributes, "val") !== "0"
      else if (name === "rPh") phonetic = true
      else if (name === "t") inText = !phonetic
    },
    text(text) {
      if (inText) current += text
      if (inText && !isStruck) left += text
    },
    close(name) {
      if (name === "t") inText = false
      else if (name === "rPh") phonetic = false
      else if (name === "r") isStruck = false
      else if (name === "si") {
        if (left !== current) unstruck.set(strings.length, cellText(decodeExcel(left)))
        strings.push(cellText(decodeExcel(current)))
      }
    },
  })
  return whole ? strings : broken()
}

function stylesOf(xml: string | null): CellStyle[] {
  const codes = new Map<number, string>()
  const struck: boolean[] = []
  const styles: CellStyle[] = []
  const dates = new Map<number, boolean>()
  const isDate = (id: number): boolean => {
    const known = dates.get(id) ?? isDateFormat(id, codes.get(id))
    dates.set(id, known)
    return known
  }
  const showings = new Map<number, Showing>()
  const showingFor = (id: number): Showing => {
    if (!showings.has(id)) showings.set(id, showingOf(id, codes.get(id)))
    return showings.get(id) ?? null
  }
  if (xml === null) return styles
  let inside: "fonts" | "cellXfs" | "" = ""
  scanXml(xml, {
    open(name, attributes) {
      if (name === "numFmt")
        codes.set(Number(attribute(attributes, "numFmtId")), attribute(attributes, "formatCode") ?? "")
      else if (name === "cellXfs" || name === "fonts") inside = name
      else if (name === "font" && inside === "fonts") struck.push(false)
      else if (name === "strike" && inside === "fonts") struck[struck.length - 1] = attribute(attributes, "val") !== "0"
      else if (name === "xf" && inside === "cellXfs") {
        const id = Number(attribute(attributes, "numFmtId") ?? 0)
        const font = Number(attribute(attributes, "fontId") ?? 0)
        styles.push({ date: isDate(id), struck: struck[font] ?? false, showing: showingFor(id) })
      }
    },
    text: nothing,
    close(name) {
      if (name === inside) inside = ""
    },
  })
  return styles
}

/** Everything except the cells: the sheets and their files, shared strings, date styles. */
export function readWorkbook(zip: Zip): Workbook {
  const main = [...relationsOf(zip, "").values()].find((relation) => relation.type.endsWith("/officeDocument"))
  const path = main?.path ?? "xl/workbook.xml"
  const xml = path.endsWith(".xml") ? zip.read(path) : null
  const isWorkbook = xml !== null && /<(?:\w+:)?workbook[\s>]/.test(xml.slice(0, 4000))
  if (xml === null || !isWorkbook)
    return unreadable({
      code: zip.names.has("[Content_Types].xml") && main === undefined ? "file_broken" : "file_not_a_spreadsheet",
    })
  const relations = relationsOf(zip, path)
  const sheets: SheetPart[] = []
  let from1904 = false
  const whole = scanXml(xml, {
    open(name, attributes) {
      if (name === "workbookPr") from1904 = /^(1|true)$/.test(attribute(attributes, "date1904") ?? "")
      if (name !== "sheet") return
      const relation = relations.get(attribute(attributes, "r:id") ?? /:id="([^"]*)"/.exec(attributes)?.[1] ?? "")
      if (!relation?.type.endsWith("/worksheet")) return
      const hidden = (attribute(attributes, "state") ?? "visible") !== "visible"
      sheets.push({ name: attribute(attributes, "name") ?? "", path: relation.path, hidden })
    },
    text: nothing,
    close: nothing,
  })
  if (!whole) broken()
  if (sheets.length > MAX_SHEETS) unreadable({ code: "too_many_sheets", limit: MAX_SHEETS })
  const partOf = (kind: string) => [...relations.values()].find((relation) => relation.type.endsWith(kind))?.path ?? ""
  const unstruck = new Map<number, string>()
  const strings = stringsOf(zip.read(partOf("/sharedStrings")), unstruck)
  return { sheets, strings, unstruck, styles: stylesOf(zip.read(partOf("/styles"))), from1904 }
}
