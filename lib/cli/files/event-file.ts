import { statSync } from "node:fs"
import { readEventFile, TOO_BIG } from "@/lib/workflows/event-file/queries/unpack"
import { type EventFile, LARGEST_FILE_MB } from "@/lib/workflows/event-file/schema/file"
import { orBadInput } from "../plain-command"
import { bytesOf } from "./bytes"

/** Reads an event file. Throws InputError, and for one that is too large does so before it is in memory. */
export function eventFileAt(file: string): EventFile {
  const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0
  return orBadInput(file, size > LARGEST_FILE_MB * 2 ** 20 ? TOO_BIG : readEventFile(bytesOf(file, LARGEST_FILE_MB)))
}
