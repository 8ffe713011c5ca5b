import { isInChina } from "./office-profile"

/** How the text of a file was encoded. */
export type Encoding = "utf-8" | "utf-16le" | "utf-16be" | "gb18030" | "windows-1252"

/** Tells UTF-16 by its byte order mark, or by the empty half of each letter at the start. */
function wideEncoding(bytes: Uint8Array): Encoding | null {
  const [first, second, third, fourth] = bytes
  if (first === 0xff && second === 0xfe) return "utf-16le"
  if (first === 0xfe && second === 0xff) return "utf-16be"
  if (bytes.length < 4) return null
  if (first !== 0 && second === 0 && third !== 0 && fourth === 0) return "utf-16le"
  return first === 0 && second !== 0 && third === 0 && fourth !== 0 ? "utf-16be" : null
}

/** True for UTF-8 with a few damaged places. GB18030 read as UTF-8 is damaged nearly everywhere. */
function mostlyWhole(text: string): boolean {
  const damaged = text.match(/\ufffd/g)?.length ?? 0
  const whole = text.match(/[\u0080-\ufffc]/g)?.length ?? 0
  return whole > 4 * damaged
}

/**
 * The text as Western editions of Windows write it, or null if it looks Chinese. Two Chinese characters are four high bytes in a row,
 * while accented letters stand alone inside words. The office's country decides what shows neither.
 */
function westernText(bytes: Uint8Array): string | null {
  // Without `stream`, some versions of Node.js decode Latin-1, which lacks curly quotes and dashes.
  const text = new TextDecoder("windows-1252").decode(bytes, { stream: true })
  // The bytes 00 and FF (ÿ) mean binary data or damage.
  if (text.includes("\0") || /ÿ|\P{ASCII}{4}/u.test(text)) return null
  const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0
  return !isInChina() || count(/[A-Za-z]\P{ASCII}(?!\P{ASCII})/gu) * 2 > count(/\P{ASCII}/gu) ? text : null
}

/**
 * The text of a file without its byte order mark: UTF-8, UTF-16, Windows-1252, or GB18030, which Chinese editions of Windows write
 * (GBK and GB 2312 are part of it). A few damaged places in UTF-8 become U+FFFD. Null when the bytes are no text.
 */
export function decoded(bytes: Uint8Array): { text: string; encoding: Encoding } | null {
  const wide = wideEncoding(bytes)
  for (const encoding of wide ? [wide] : (["utf-8", "gb18030"] as const)) {
    const western = encoding === "gb18030" ? westernText(bytes) : null
    if (western !== null) return { text: western, encoding: "windows-1252" }
    try {
      return { text: new TextDecoder(encoding, { fatal: true }).decode(bytes), encoding }
    } catch {
      const text = new TextDecoder(encoding).decode(bytes)
      if (encoding === "utf-8" && mostlyWhole(text)) return { text, encoding }
    }
  }
  return null
}
