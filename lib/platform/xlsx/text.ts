import { decodeAs, type Encoding, likeliestText, tellingBytes } from "@/lib/kernel/decoded"
import type { Decoding, Table } from "@/lib/kernel/sheets/sheet"
import { readCsv } from "./csv"
import { unreadable } from "./limits"

/** Binary data has zeros, or is mostly control characters. A stray one in a text does no harm. */
function isBinary(head: string): boolean {
  const control = head.split("").filter((c) => c < " " && !"\t\r\n\v\f".includes(c)).length
  return head.includes("\0") || control > head.length / 100
}

/** A PDF, a calendar, JSON. */
const OTHER_FORMAT = /^(?:%PDF-|BEGIN:V|\{\s*["}]|\[\s*[[{"])/
const OLD_DOCUMENT = /^\{\\rtf|^<\?xml[\s\S]*(?:progid="Word\.Document"|<w:wordDocument)/
const XML_SPREADSHEET = /<(?:\w+:)?Workbook\s[^>]*office:spreadsheet/
const MARKUP = /^<(?:[?!]|[a-z][\w:]*[\s>/])/i

async function tablesIn(text: string, name: string): Promise<Table[]> {
  const start = text.trimStart()
  const head = start.slice(0, 4000)
  if (isBinary(text.slice(0, 4000)) || OTHER_FORMAT.test(head)) return unreadable({ code: "file_not_a_spreadsheet" })
  if (OLD_DOCUMENT.test(head)) return unreadable({ code: "file_old_document" })
  if (/^MIME-Version:/i.test(head)) return unreadable({ code: "file_not_a_spreadsheet" })
  if (!MARKUP.test(head)) return [readCsv(text, name)]
  if (XML_SPREADSHEET.test(head)) return (await import("./old-workbook")).readOldWorkbook(start)
  return (await import("./html")).readHtml(text, name)
}

/** The encodings that a preview offers. */
const OFFERED: readonly Encoding[] = [
  ...["utf-8", "gb18030", "big5", "windows-1252", "macintosh", "shift_jis", "euc-jp", "euc-kr", "koi8-r"],
  ...[1250, 1251, 1253, 1254, 1255, 1256, 1257].map((page) => `windows-${page}`),
  ...["utf-16le", "utf-16be"],
]
const SAMPLE_CHARACTERS = 16

/** Words of two-byte characters alone may be another encoding's: 郑伟 in GB18030 is also valid UTF-8. */
const mayBeOtherEncoding = (bytes: Uint8Array): boolean =>
  /^[\n\u0080-\u07ff]+$/.test(decodeAs(tellingBytes(bytes), "utf-8"))

function decodingOf(bytes: Uint8Array, encoding: Encoding): Decoding {
  const telling = tellingBytes(bytes).subarray(0, 200)
  const samples = [...new Set([...OFFERED, encoding])].map((offered) => {
    const words = decodeAs(telling, offered).replace(/[\s\p{Cc}]+/gu, " ")
    return { encoding: offered, text: [...words.trim()].slice(0, SAMPLE_CHARACTERS).join("").trimEnd() }
  })
  return { encoding, samples }
}

/**
 * The tables of a file of text, whatever its name: separated values, plain lines, a web page or an XML Spreadsheet 2003. Its encoding
 * is detected, unless the user has named one.
 */
export async function readText(bytes: Uint8Array, name: string, named?: Encoding): Promise<Table[]> {
  const read = named ? { text: decodeAs(bytes, named), encoding: named } : likeliestText(bytes)
  if (!read) return unreadable({ code: "file_not_a_spreadsheet" })
  const tables = await tablesIn(read.text, name)
  const lost = read.text.split("\ufffd").length - 1
  if (!named && read.encoding === "utf-8" && lost === 0 && !mayBeOtherEncoding(bytes)) return tables
  const decoding = decodingOf(bytes, read.encoding)
  const damage = { code: "damaged_text", data: { count: lost } }
  return tables.map((table) => ({ ...table, decoding, ...(lost > 0 && { notes: [damage, ...(table.notes ?? [])] }) }))
}
