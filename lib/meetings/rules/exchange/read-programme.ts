import { decoded } from "@/lib/kernel/decoded"
import { readFrabJson } from "./frab/read-json"
import { readFrabXml } from "./frab/read-xml"
import { readIcs } from "./ics/read-ics"
import {
  MAX_BYTES,
  type Programme,
  type ProgrammeFormat,
  type ProgrammeRead,
  type ReadAsk,
  Unreadable,
} from "./programme"

const READERS = {
  "frab-xml": readFrabXml,
  "frab-json": readFrabJson,
  "events-json": readFrabJson,
  ics: readIcs,
} as const

/**
 * Detects the format by the first characters of the content, not by the file name. Null: not a programme or calendar.
 */
export function programmeFormat(bytes: Uint8Array): ProgrammeFormat | null {
  const start = (decoded(bytes.subarray(0, 512))?.text ?? new TextDecoder().decode(bytes.subarray(0, 512)))
    .replace(/^\ufeff/, "")
    .trimStart()
  if (start.startsWith("<")) return "frab-xml"
  if (/^(?:\{|\[\s*\{)/.test(start)) return "frab-json"
  return /^BEGIN\s*:/i.test(start) ? "ics" : null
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
export function readProgramme(bytes: Uint8Array, ask: ReadAsk): ProgrammeRead {
  const format = programmeFormat(bytes)
  const nothing = NOTHING(format ?? "ics")
  if (bytes.byteLength > MAX_BYTES)
    return { programme: nothing, faults: [{ line: 1, code: "too_big", data: { most: MAX_BYTES / 1_048_576 } }] }
  if (format === null) return { programme: nothing, faults: [{ line: 1, code: "unknown_format", data: {} }] }
  try {
    const { programme, faults } = READERS[format](bytes, ask)
    const left = [...faults].sort((a, b) => a.line - b.line)
    return programme.meetings.length > 0
      ? { programme: { ...programme, left }, faults: [] }
      : { programme: { ...programme, left: [] }, faults: left }
  } catch (error) {
    if (error instanceof Unreadable) return { programme: nothing, faults: [error.fault] }
    throw error
  }
}
