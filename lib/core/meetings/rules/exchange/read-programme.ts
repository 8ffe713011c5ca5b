import { leadingText } from "@/lib/kernel/decoded"
import { readFrabJson } from "./frab/read-json"
import { readFrabXml } from "./frab/read-xml"
import { readIcs } from "./ics/read-ics"
import {
  MAX_BYTES,
  type Programme,
  type ProgrammeFormat,
  type ProgrammeRead,
  type ReadInput,
  Unreadable,
} from "./programme"

const READERS = {
  "frab-xml": readFrabXml,
  "frab-json": readFrabJson,
  "events-json": readFrabJson,
  ics: readIcs,
} as const

const startOf = (bytes: Uint8Array): string => leadingText(bytes, 512).trimStart()

/**
 * Detects the format by the first characters of the content, not by the file name. Null: not a programme or calendar.
 */
export function programmeFormat(bytes: Uint8Array): ProgrammeFormat | null {
  const start = startOf(bytes)
  if (start.startsWith("<")) return "frab-xml"
  if (/^(?:\{(?!\\rtf)|\[\s*\{)/.test(start)) return "frab-json"
  return /^BEGIN\s*:/i.test(start) ? "ics" : null
}

/** The first element of a document, behind its declarations and comments. */
const ROOT = /^(?:<[?!][^>]*>\s*)*<(?:\w+:)?([\w-]+)/
const OFFICE_ROOT = /^(?:Workbook|wordDocument|package)$/
const PAGE_ROOT = /^(?:html|head|meta|title|link|style|body|table|div|span|font|center|p|b|h\d|google-sheets.*)$/i

/**
 * Whether a schedule is a programme or calendar; otherwise it is a table, also where that is written in HTML or XML. The
 * name counts too, so that a damaged programme gets the right error message.
 */
export function isProgramme({ name, bytes }: { name: string; bytes: Uint8Array }): boolean {
  const start = startOf(bytes)
  const root = ROOT.exec(start)?.[1] ?? ""
  if (OFFICE_ROOT.test(root)) return false
  const isPage = PAGE_ROOT.test(root) || /^<!doctype html/i.test(start)
  return /\.(ics|xml|json)$/i.test(name) || (programmeFormat(bytes) !== null && !isPage)
}

const NOTHING = (format: ProgrammeFormat): Programme => ({
  format,
  title: "",
  zone: null,
  meetings: [],
  notes: [],
  left: [],
})

/**
 * Reads a programme or calendar in any supported format. Never throws. What cannot be read is left out and returned in
 * `left` with its line and reason, in the order of the file. When nothing at all can be read, `faults` says why.
 */
export function readProgramme(bytes: Uint8Array, input: ReadInput): ProgrammeRead {
  const format = programmeFormat(bytes)
  const nothing = NOTHING(format ?? "ics")
  if (bytes.byteLength > MAX_BYTES)
    return { programme: nothing, faults: [{ line: 1, code: "too_big", data: { most: MAX_BYTES / 1_048_576 } }] }
  if (format === null) return { programme: nothing, faults: [{ line: 1, code: "unknown_format", data: {} }] }
  try {
    const { programme, faults } = READERS[format](bytes, input)
    const left = [...faults].sort((a, b) => a.line - b.line)
    return programme.meetings.length > 0
      ? { programme: { ...programme, left }, faults: [] }
      : { programme: { ...programme, left: [] }, faults: left }
  } catch (error) {
    if (error instanceof Unreadable) return { programme: nothing, faults: [error.fault] }
    throw error
  }
}
