import { decoded } from "@/lib/kernel/decoded"
import { secretMarkOf } from "@/lib/kernel/secret-marks"
import { Unreadable } from "../xlsx/limits"
import { openZip } from "../xlsx/zip"

/** The parts with the words of a document: Word's body, headers and footers, the texts of a workbook, slides, the pages of an OFD. */
const PARTS =
  /^(?:word\/(?:document|header|footer)\d*|xl\/sharedStrings|xl\/worksheets\/sheet\d+|ppt\/slides\/slide\d+|content|Doc_\d+\/Pages\/.+)\.xml$/
/** Where a paragraph, a cell or a line of these parts ends. */
const LINE_END = /<\/(?:w:p|a:p|si|is|text:p|ofd:TextObject)>|<w:(?:br|tab)\/>/g

function linesOfArchive(bytes: Uint8Array): string {
  const zip = openZip(bytes)
  return [...zip.names]
    .filter((name) => PARTS.test(name))
    .map((name) => (zip.read(name) ?? "").replace(LINE_END, "\n").replace(/<[^<>]*>/g, ""))
    .join("\n")
}

/** Word, Excel and WPS keep Chinese as UTF-16 in their older formats, at an even or an odd place. Whatever is no text ends a line. */
const linesOfCompoundFile = (bytes: Uint8Array): string =>
  [0, 1]
    .map((from) => new TextDecoder("utf-16le").decode(bytes.subarray(from)))
    .join("\n")
    .replace(/[^\p{sc=Han}\x20-\x7e★☆\u3000-\u303f\uff00-\uff5e]+/gu, "\n")

/** The grade of secrecy with which the text of a document, a workbook or a text file is marked. Null also for what cannot be read. */
export async function markInDocument(bytes: Uint8Array, content: "zip" | "compound" | "other"): Promise<string | null> {
  try {
    if (content === "zip") return secretMarkOf([linesOfArchive(bytes)])?.mark ?? null
    return (
      secretMarkOf([content === "compound" ? linesOfCompoundFile(bytes) : (decoded(bytes)?.text ?? "")])?.mark ?? null
    )
  } catch (error) {
    if (error instanceof Unreadable) return null
    throw error
  }
}
