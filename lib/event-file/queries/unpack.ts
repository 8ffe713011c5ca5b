import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { Unreadable } from "@/lib/platform/xlsx/limits"
import { openZip } from "@/lib/platform/xlsx/zip"
import { isTooBulky, PAGE_LIMITS } from "../rules/bulk"
import { parseEventFile } from "../rules/read"
import { type EventFile, LARGEST_FILE_MB, PACKED_NAME } from "../schema/file"

export const TOO_BIG = refuse({ code: "event_file_too_big", limitMb: LARGEST_FILE_MB })
const NEEDS_COMMAND = refuse({ code: "event_file_needs_command" })

/** Reads an event file, packed or not. Refuses event_file_too_big, from a page event_file_needs_command, and as `parseEventFile`. */
export function readEventFile(bytes: Uint8Array, from: "command" | "page" = "command"): Outcome<EventFile> {
  if (bytes.length > LARGEST_FILE_MB * 2 ** 20) return TOO_BIG
  const most = (from === "page" ? PAGE_LIMITS.mb : LARGEST_FILE_MB) * 2 ** 20
  const tooBig = from === "page" ? NEEDS_COMMAND : TOO_BIG
  if (bytes.length > most) return tooBig
  try {
    const packed = bytes[0] === 0x50 && bytes[1] === 0x4b
    const text = packed
      ? (openZip(bytes, most).read(PACKED_NAME) ?? "")
      : new TextDecoder("utf-8", { fatal: true }).decode(bytes)
    return from === "page" && isTooBulky(text) ? NEEDS_COMMAND : parseEventFile(text)
  } catch (error) {
    return error instanceof Unreadable && error.refusal.code === "file_unpacks_too_big"
      ? tooBig
      : refuse({ code: "event_file_broken" })
  }
}
