import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { Unreadable } from "@/lib/platform/xlsx/limits"
import { openZip } from "@/lib/platform/xlsx/zip"
import { parseEventFile } from "../rules/read"
import { type EventFile, LARGEST_FILE_MB, PACKED_NAME } from "../schema/file"

export const TOO_BIG = refuse({ code: "event_file_too_big", limitMb: LARGEST_FILE_MB })

/** Reads an event file, packed or not. Refuses event_file_too_big, and as `parseEventFile`. */
export function readEventFile(bytes: Uint8Array): Outcome<EventFile> {
  const most = LARGEST_FILE_MB * 2 ** 20
  if (bytes.length > most) return TOO_BIG
  try {
    const packed = bytes[0] === 0x50 && bytes[1] === 0x4b
    return parseEventFile(
      packed ? (openZip(bytes, most).read(PACKED_NAME) ?? "") : new TextDecoder("utf-8", { fatal: true }).decode(bytes),
    )
  } catch (error) {
    return error instanceof Unreadable && error.refusal.code === "file_unpacks_too_big"
      ? TOO_BIG
      : refuse({ code: "event_file_broken" })
  }
}
