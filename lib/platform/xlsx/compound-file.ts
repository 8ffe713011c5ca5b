import { CFB } from "@e965/xlsx"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { unreadable } from "./limits"
import { readOldWorkbook } from "./old-workbook"

/** The streams at the top of the file. A table that is embedded in a text has its own further down. */
function streamsOf(bytes: Uint8Array): Set<string> {
  try {
    const paths: string[] = CFB.read(bytes, { type: "array" }).FullPaths
    return new Set(paths.map((path) => path.slice(path.indexOf("/") + 1).toLowerCase()))
  } catch {
    // Saving it again, as is advised for a broken file, would keep the password.
    const locked = Buffer.from(bytes).includes(Buffer.from("EncryptedPackage", "utf16le"))
    return unreadable({ code: locked ? "file_encrypted" : "file_broken" })
  }
}

/**
 * An OLE compound file is what Office and WPS wrote until 2003, and what they still write around a file with a password.
 * Only a workbook is read; each other kind is refused as what it is.
 */
export function readCompoundFile(bytes: Uint8Array): Table[] {
  const streams = streamsOf(bytes)
  if (streams.has("encryptedpackage")) return unreadable({ code: "file_encrypted" })
  if (streams.has("worddocument")) return unreadable({ code: "file_old_document" })
  if (streams.has("workbook") || streams.has("book")) return readOldWorkbook(bytes)
  return unreadable({ code: "file_not_a_spreadsheet" })
}
