import { statSync, writeFileSync } from "node:fs"
import { headOf } from "@/lib/platform/file-head"
import { InputError } from "../input-error"

/** Whether a file with this content is an earlier output of the command. */
export type OutputKind = (content: Buffer) => boolean

/** More than the largest seating plan or workbook that a command writes. Other kinds are told by their first bytes. */
const MOST_READ = 64 * 2 ** 20

function inWords<T>(file: string, work: () => T): T {
  try {
    return work()
  } catch (error) {
    throw new InputError("unwritable", { file, reason: (error as NodeJS.ErrnoException).code ?? String(error) })
  }
}

function mayOverwrite(file: string, isOwn: OutputKind): boolean {
  const stats = statSync(file, { throwIfNoEntry: false })
  // Terminals, /dev/null and pipes hold nothing that could be lost.
  if (!stats || stats.isCharacterDevice() || stats.isFIFO() || stats.isSocket()) return true
  return stats.isFile() && (stats.size === 0 || isOwn(headOf(file, MOST_READ)))
}

/** Throws InputError if writing to `file` would destroy anything but an earlier output of the same kind. */
export function refuseForeignFile(file: string, isOwn: OutputKind): void {
  if (!inWords(file, () => mayOverwrite(file, isOwn))) throw new InputError("not_own_output", { file })
}

/** Writes a command's output to the path that the user named. Throws InputError. */
export function writeOutput(file: string, content: string | Uint8Array, isOwn: OutputKind, mode?: number): void {
  refuseForeignFile(file, isOwn)
  inWords(file, () => writeFileSync(file, content, { mode }))
}
