import ICAL from "ical.js"
import { decoded, type Encoding } from "@/lib/kernel/decoded"
import { storable } from "@/lib/kernel/storable"
import { decodeFile, MAX_LINE, MAX_LINES, type ReportFault, Unreadable } from "../programme"

/**
 * One property of a calendar (RFC 5545 §3.1). `line`: where it begins in the file, from 1. Names are in upper case and
 * texts are unescaped. `values`: several for a list such as CATEGORIES or EXDATE; `value` joins them with commas.
 */
export type ContentLine = {
  line: number
  name: string
  params: ReadonlyMap<string, string>
  value: string
  values: readonly string[]
}

export function contentLine(
  line: number,
  name: string,
  values: readonly string[],
  params: ContentLine["params"] = new Map(),
): ContentLine {
  return { line, name, params, value: values.join(","), values }
}

const { icalendar } = ICAL.design
const TEXT: { fromICAL: (text: string) => string } = icalendar.value.text

/**
 * Makes ical.js unescape texts, those of X- properties too, and leave other values as written: it would turn an invalid
 * time into a valid one. A UID stays as written, because meetings that were imported earlier are found by it.
 */
const DESIGN = {
  ...icalendar,
  value: { text: TEXT, unknown: TEXT },
  property: { ...icalendar.property, uid: { defaultType: "uri" } },
}

/** Parses one unfolded line. Null when it is no property. */
export function parseLine(text: string, line: number): ContentLine | null {
  try {
    const [name, params, , ...values]: [string, object, string, ...unknown[]] = ICAL.parse.property(text, DESIGN)
    // ical.js takes a parameter without a value for a part of the next one's name.
    if (![name, ...Object.keys(params)].every((key) => /^[a-z\d-]+$/.test(key))) return null
    const named = Object.entries(params).map(([key, value]) => [key.toUpperCase(), String(value)] as const)
    return contentLine(line, name.toUpperCase(), values.map(String), new Map(named))
  } catch {
    return null
  }
}

/** `octets`: one character for each byte. */
type Unfolded = { line: number; octets: string }

/** Joins folded lines before they are decoded, because a fold may split a character. Old programs end lines with CR. */
function unfold(bytes: Uint8Array): Unfolded[] {
  const file = Buffer.from(bytes).toString("latin1")
  const rows = file.split(file.includes("\n") ? /\r?\n|\r$/ : "\r", MAX_LINES + 2)
  if (rows.at(-1) === "") rows.pop()
  if (rows.length > MAX_LINES)
    throw new Unreadable({ line: MAX_LINES + 1, code: "too_many_lines", data: { most: MAX_LINES } })
  const lines: Unfolded[] = []
  for (const [index, octets] of rows.entries()) {
    const open = lines.at(-1)
    if (open && /^[ \t]/.test(octets)) open.octets += octets.slice(1)
    else if (octets !== "") lines.push({ line: index + 1, octets })
  }
  return lines
}

/** Texts of vCalendar 1.0, which old phones and office programs write: =E4=BC=9A → 会. */
function unquoted(text: string): string {
  const bytes = text.replace(/=([0-9A-F]{2})/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
  if (/[^\0-\xff]/.test(bytes)) return text
  return storable(decoded(Buffer.from(bytes, "latin1"))?.text ?? text)
}

const TEXTS = new Set(["DESCRIPTION", "SUMMARY", "LOCATION", "COMMENT"])

/** Properties that may be as long as they like, because they are not read. */
const UNREAD = /^(?:ATTACH|X-[A-Z\d-]*|PHOTO|IMAGE|STYLED-DESCRIPTION)[;:]/i

/**
 * The lines of a calendar in any usual encoding. Reports lines that are invalid or too long. Throws when there are too
 * many or they are no text.
 */
export function contentLines(bytes: Uint8Array, tell: ReportFault): { lines: ContentLine[]; encoding: Encoding } {
  const wide = decoded(bytes.subarray(0, 64))?.encoding.startsWith("utf-16")
  const unfolded = unfold(wide ? new TextEncoder().encode(decodeFile(bytes).text) : bytes)
  // Lines are decoded together, because one alone does not tell its encoding.
  const file = decodeFile(Buffer.from(unfolded.map(({ octets }) => `${octets}\n`).join(""), "latin1"))
  const texts = storable(file.text).split("\n")
  const lines: ContentLine[] = []
  for (let index = 0; index < unfolded.length; index += 1) {
    const { line = 0, octets = "" } = unfolded[index] ?? {}
    const text = (texts[index] ?? "").replace(/^\ufeff/, "")
    if (text.trim() === "") continue
    if (octets.length > MAX_LINE) {
      if (!UNREAD.test(text)) tell(line, "line_too_long", { most: MAX_LINE })
      continue
    }
    // ical.js parses BEGIN and END only as part of a whole file.
    const [, mark, component = ""] = /^(BEGIN|END):(.*)/is.exec(text) ?? []
    const content = mark ? contentLine(line, mark.toUpperCase(), [component]) : parseLine(text, line)
    if (!content) {
      const before = lines.at(-1)
      // Some programs write texts of several lines as they are.
      if (before && TEXTS.has(before.name) && !/^[A-Z-]+;[A-Z]/.test(text))
        lines[lines.length - 1] = contentLine(before.line, before.name, [`${before.value}\n${TEXT.fromICAL(text)}`])
      else tell(line, "ics_broken")
      continue
    }
    if (text.includes("\ufffd") && !UNREAD.test(text)) tell(line, "not_utf8")
    if (!/^quoted-printable$/i.test(content.params.get("ENCODING") ?? "")) {
      lines.push(content)
      continue
    }
    const parts = [text]
    // A soft line break: the text goes on in the next line, which is not indented.
    while (parts.at(-1)?.endsWith("=") && index + 1 < unfolded.length) {
      index += 1
      parts.push(texts[index] ?? "")
    }
    const { name, values, params } = parseLine(parts.join("\n").replaceAll("=\n", ""), line) ?? content
    lines.push(contentLine(line, name, values.map(unquoted), params))
  }
  return { lines, encoding: wide ? "utf-16le" : file.encoding }
}
