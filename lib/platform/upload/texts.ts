import { decoded } from "@/lib/kernel/decoded"
import { secretMarkOf } from "@/lib/kernel/secret-marks"
import { Unreadable } from "../xlsx/limits"
import { openZip } from "../xlsx/zip"

/** The parts with the words of a document: Word's body, headers and footers, the texts of a workbook, slides, the pages of an OFD. */
const PARTS =
  /^(?:word\/(?:document|header|footer)\d*|xl\/sharedStrings|xl\/worksheets\/sheet\d+|ppt\/slides\/slide\d+|content|Doc_\d+\/Pages\/.+)\.xml$/
/** Where a paragraph, a cell or a line ends, in these parts or in a web page. */
const LINE_END = /<\/(?:w:p|a:p|si|c|text:p|ofd:TextObject|p|t[dh]|div|h\d)>|<(?:w:br|w:tab|br) ?\/?>/gi
/** The header or the footer of a printed sheet, and the codes for places and fonts in it: &L&"黑体"&14机密. */
const MARGIN = /<(?:odd|even|first)(?:Header|Footer)>([^<]*)/g
const MARGIN_CODE = /&amp;(?:"[^"]{0,80}"|&quot;.{0,80}?&quot;|K\w{6}|\d+|[A-Z])/g

const linesOfMarkup = (markup: string): string =>
  markup
    .replace(MARGIN, (_, text: string) => `\n${text.replace(MARGIN_CODE, "\n")}\n`)
    .replace(LINE_END, "\n")
    .replace(/<[^<>]*>/g, "")
    .replace(/&#(\d{1,5}|x[\da-f]{1,4});/gi, (_, code: string) => String.fromCharCode(Number(`0${code}`)))

/** Of the files that are packed into a plain archive, only the names are read. */
function linesOfArchive(bytes: Uint8Array): string {
  const zip = openZip(bytes)
  return [...zip.names]
    .map((name) => (PARTS.test(name) ? linesOfMarkup(zip.read(name) ?? "") : name.replaceAll("/", "\n")))
    .join("\n")
}

/** Word, Excel and WPS keep Chinese as UTF-16 in their older formats, at an even or an odd place. Whatever is no text ends a line. */
const linesOfCompoundFile = (bytes: Uint8Array): string =>
  [0, 1]
    .map((from) => new TextDecoder("utf-16le").decode(bytes.subarray(from)))
    .join("\n")
    .replace(/[^\p{sc=Han}\x20-\x7e★☆\u3000-\u303f\uff00-\uff5e]+/gu, "\n")

function linesOfText(bytes: Uint8Array): string {
  const text = decoded(bytes)?.text.trimStart() ?? ""
  // JSON, such as an event file, is no paper with a head. It has what was typed into forms, where a task may well quote a mark.
  if (/^\{\s*"/.test(text)) return ""
  // A row of separated values with one filled cell is a line: 机密,,,
  return text.startsWith("<") ? linesOfMarkup(text) : text.replace(/^[,;"]*([^,;"\r\n]+)[,;"]+$/gm, "$1")
}

const LINES = { zip: linesOfArchive, compound: linesOfCompoundFile, other: linesOfText } as const

/** The grade of secrecy with which the text of a document, a workbook or a text file is marked. Null also for what cannot be read. */
export async function markInDocument(bytes: Uint8Array, content: keyof typeof LINES): Promise<string | null> {
  try {
    return secretMarkOf([LINES[content](bytes)])?.mark ?? null
  } catch (error) {
    if (error instanceof Unreadable) return null
    throw error
  }
}
