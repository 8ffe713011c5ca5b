import { decoded, type Encoding } from "@/lib/kernel/decoded"
import { storable } from "@/lib/kernel/storable"
import { decodeFile, MAX_LINE, MAX_LINES, type ReportFault, Unreadable } from "../programme"

/** One logical line of a calendar (RFC 5545 §3.1), unfolded. `line`: where it begins in the file, from 1. */
export type ContentLine = { line: number; name: string; params: ReadonlyMap<string, string>; value: string }

const LF = 10
const CR = 13

type Slice = { line: number; parts: Uint8Array[]; length: number }

/** Joins folded lines. Works on bytes, because a fold may split a character. LF and CRLF both end a line. */
function unfolded(given: Uint8Array): Slice[] {
  // Old programs end lines with CR alone.
  const bytes = given.includes(LF) ? given : given.map((byte) => (byte === CR ? LF : byte))
  const slices: Slice[] = []
  let start = 0
  for (let line = 1; start < bytes.length; line += 1) {
    if (line > MAX_LINES) throw new Unreadable({ line, code: "too_many_lines", data: { most: MAX_LINES } })
    const found = bytes.indexOf(LF, start)
    const end = found < 0 ? bytes.length : found
    const stop = end > start && bytes[end - 1] === CR ? end - 1 : end
    const first = bytes[start]
    const open = slices.at(-1)
    if (open && (first === 32 || first === 9)) {
      open.length += stop - start - 1
      // Of lines that are too long, only the beginning is kept: the name says whether they matter.
      if (open.length <= MAX_LINE) open.parts.push(bytes.subarray(start + 1, stop))
    } else if (stop > start)
      slices.push({ line, parts: [bytes.subarray(start, Math.min(stop, start + MAX_LINE))], length: stop - start })
    start = end + 1
  }
  return slices
}

/** All logical lines as text, decoded together, because one line alone does not tell its encoding. */
function textLines(slices: readonly Slice[]): { texts: string[]; encoding: Encoding } {
  const length = slices.reduce((sum, { parts }) => sum + parts.reduce((all, part) => all + part.length, 1), 0)
  const whole = new Uint8Array(length)
  let at = 0
  for (const { parts } of slices) {
    for (const part of parts) {
      whole.set(part, at)
      at += part.length
    }
    whole[at] = LF
    at += 1
  }
  const { text, encoding } = decodeFile(whole)
  return { texts: storable(text).split("\n"), encoding }
}

const NAME = /^([A-Za-z0-9-]+)/
/** ;NAME=value or ;NAME="value"; several values keep their commas. vCalendar 1.0 also has names alone. */
const PARAM = /;([A-Za-z0-9-]+)(?:=((?:"[^"]*"|[^";:,]*)(?:,(?:"[^"]*"|[^";:,]*))*))?/y

/** RFC 6868: ^n, ^' and ^^ inside parameters. */
const unescapeParam = (text: string): string =>
  text.replace(/"/g, "").replace(/\^(n|'|\^)/g, (_, sign: string) => (sign === "n" ? "\n" : sign === "'" ? '"' : "^"))

const isQuotedPrintable = (params: ReadonlyMap<string, string>): boolean =>
  params.has("QUOTED-PRINTABLE") || /^quoted-printable$/i.test(params.get("ENCODING") ?? "")

/** Texts of vCalendar 1.0, which old phones and office programs write: =E4=BC=9A → 会. */
function unquoted(text: string): string {
  const bytes = text.replace(/=([0-9A-F]{2})/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
  if (/[^\0-\xff]/.test(bytes)) return text
  return storable(decoded(Uint8Array.from(bytes, (sign) => sign.charCodeAt(0)))?.text ?? text)
}

const TEXTS = new Set(["DESCRIPTION", "SUMMARY", "LOCATION", "COMMENT"])

/** Properties that may be as long as they like, because they are not read. */
const UNREAD = /^(?:ATTACH|X-.*|PHOTO|IMAGE|STYLED-DESCRIPTION)$/

/**
 * Unfolds and parses the lines of a calendar in any usual encoding. Reports lines that are invalid or too long. Throws
 * when there are too many or they are no text.
 */
export function contentLines(bytes: Uint8Array, tell: ReportFault): { lines: ContentLine[]; encoding: Encoding } {
  const wide = decoded(bytes.subarray(0, 64))?.encoding.startsWith("utf-16")
  const slices = unfolded(wide ? new TextEncoder().encode(decodeFile(bytes).text) : bytes)
  const { texts, encoding } = textLines(slices)
  const lines: ContentLine[] = []
  for (let index = 0; index < slices.length; index += 1) {
    const { line = 0, length = 0 } = slices[index] ?? {}
    const text = (texts[index] ?? "").replace(/^\ufeff/, "")
    if (text.trim() === "") continue
    const name = NAME.exec(text)?.[1] ?? ""
    const params = new Map<string, string>()
    let at = name.length
    for (;;) {
      PARAM.lastIndex = at
      const found = PARAM.exec(text)
      if (!found) break
      params.set((found[1] ?? "").toUpperCase(), unescapeParam(found[2] ?? ""))
      at = PARAM.lastIndex
    }
    const unread = UNREAD.test(name.toUpperCase())
    if (length > MAX_LINE) {
      if (!unread) tell(line, "line_too_long", { most: MAX_LINE })
      continue
    }
    if (name === "" || text[at] !== ":") {
      const before = lines.at(-1)
      // Some programs write texts of several lines as they are.
      if (before && TEXTS.has(before.name)) lines[lines.length - 1] = { ...before, value: `${before.value}\\n${text}` }
      else tell(line, "ics_broken")
      continue
    }
    if (text.includes("\ufffd") && !unread) tell(line, "not_utf8")
    let value = text.slice(at + 1)
    if (isQuotedPrintable(params)) {
      // A soft line break: the text goes on in the next line, which is not indented.
      while (value.endsWith("=") && index + 1 < slices.length) {
        index += 1
        value = value.slice(0, -1) + (texts[index] ?? "")
      }
      value = unquoted(value)
    }
    lines.push({ line, name: name.toUpperCase(), params, value })
  }
  return { lines, encoding: wide ? "utf-16le" : encoding }
}

/** TEXT values (RFC 5545 §3.3.11): \n, \, and \; and \\ */
export const textValue = (value: string): string =>
  value.replace(/\\([nN,;\\])/g, (_, sign: string) => (sign === "n" || sign === "N" ? "\n" : sign))

/** A list of TEXT or plain values, split at unescaped commas. */
export const listValue = (value: string): string[] =>
  (value.match(/(?:\\.|[^,\\])+/g) ?? []).map(textValue).map((text) => text.trim())
