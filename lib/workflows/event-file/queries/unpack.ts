import { jsonText } from "@/lib/kernel/json/read"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { Unreadable } from "@/lib/platform/xlsx/limits"
import { openZip } from "@/lib/platform/xlsx/zip"
import { COMMAND_LIMITS, PAGE_LIMITS } from "../rules/bulk"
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
    const text = packed ? accept(openZip(bytes, most).read(PACKED_NAME) ?? "") : jsonText(bytes)
    if (!text.ok) return refuse({ code: "event_file_broken" })
    const read = parseEventFile(text.value, from === "page" ? PAGE_LIMITS : COMMAND_LIMITS)
    return from === "page" && !read.ok && read.refusal.code === "json_too_bulky" ? NEEDS_COMMAND : read
  } catch (error) {
    return error instanceof Unreadable && error.refusal.code === "file_unpacks_too_big"
      ? tooBig
      : refuse({ code: "event_file_broken" })
  }
}
