import { statSync } from "node:fs"
import { type EventFile, LARGEST_FILE_MB } from "@/lib/event-file/schema/file"
import { readEventFile, TOO_BIG } from "@/lib/event-file/store/import"
import { orBadInput } from "../plain-command"
import { bytesOf } from "./tables"

/** Reads an event file. Throws InputError, and for one that is too large does so before it is in memory. */
export function eventFileAt(file: string): EventFile {
  const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0
  return orBadInput(file, size > LARGEST_FILE_MB * 2 ** 20 ? TOO_BIG : readEventFile(bytesOf(file)))
}
