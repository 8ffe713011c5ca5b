import { contentOf } from "@/lib/kernel/file-ending"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { SpreadsheetFile } from "../xlsx"
import { MAX_BATCH_FILES, MAX_UNPACKED_BYTES, Unreadable } from "../xlsx/limits"
import { openZip, type Zip } from "../xlsx/zip"

/** Folders, and what systems and word processors leave in them. */
const NO_DOCUMENT = /\/$|^__MACOSX\/|(?:^|\/)(?:\.|~\$|thumbs\.db$|desktop\.ini$)/i

/** Null for what is no zip. One that cannot be opened is left to its reader, which says why. */
function zipOf(bytes: Uint8Array): Zip | null {
  try {
    return contentOf(bytes) === "zip" ? openZip(bytes) : null
  } catch (error) {
    if (error instanceof Unreadable) return null
    throw error
  }
}

const byName = new Intl.Collator("zh-CN", { numeric: true }).compare

/** The files of a .zip by name, or any other file by itself. Null when they are too many. */
function filesIn(file: SpreadsheetFile, room: number): SpreadsheetFile[] | null {
  if (!/\.zip$/i.test(file.name)) return room > 0 ? [file] : null
  const zip = openZip(file.bytes)
  const names = [...zip.names].filter((name) => !NO_DOCUMENT.test(name))
  if (names.length > room) return null
  if (zip.size > MAX_UNPACKED_BYTES) throw new Unreadable(UNPACKS_TOO_BIG)
  return names.sort(byName).map((name) => ({ name, bytes: zip.bytes(name) ?? new Uint8Array() }))
}

const UNPACKS_TOO_BIG = { code: "file_unpacks_too_big", limitMb: MAX_UNPACKED_BYTES / 2 ** 20 } as const

/**
 * These files by name, with each .zip replaced by what it holds. A zip inside another stays packed. Refusals: batch_too_many, file_empty,
 * file_unpacks_too_big when the documents together unpack to more than one file may, and those of a damaged or encrypted zip.
 */
export async function unpackedFiles(sent: readonly SpreadsheetFile[]): Promise<Outcome<SpreadsheetFile[]>> {
  const files: SpreadsheetFile[] = []
  let size = 0
  try {
    for (const file of sent.toSorted((a, b) => byName(a.name, b.name))) {
      const own = filesIn(file, MAX_BATCH_FILES - files.length)
      if (!own) return refuse({ code: "batch_too_many", most: MAX_BATCH_FILES })
      for (const { bytes } of own) size += Math.max(bytes.length, zipOf(bytes)?.size ?? 0)
      if (size > MAX_UNPACKED_BYTES) return refuse(UNPACKS_TOO_BIG)
      files.push(...own)
    }
  } catch (error) {
    if (error instanceof Unreadable) return refuse(error.refusal)
    throw error
  }
  return files.length > 0 ? accept(files) : refuse({ code: "file_empty" })
}
