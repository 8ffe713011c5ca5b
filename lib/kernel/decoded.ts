import { officeProfile } from "./office-profile"

/** The name of an encoding in the WHATWG Encoding Standard, such as "gb18030". */
export type Encoding = string
type DecodedText = { readonly text: string; readonly encoding: Encoding }

const SAMPLE_BYTES = 4096
const UNICODE = ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be"] as const

/** With each further candidate, more short lists are misread: beside Big5, about one in twenty of those in GB18030. */
const USUAL = ["gb18030", "windows-1252"] as const
const BY_COUNTRY: readonly (readonly [countries: string, encodings: readonly string[]])[] = [
  ["TW", ["big5", "windows-1252"]],
  ["HK MO", ["big5", ...USUAL]],
  ["JP", ["cp932", "windows-1252"]],
  ["KR", ["cp949", "windows-1252"]],
  ["BG BY KG KZ MK MN RU UA", ["windows-1251", "windows-1252"]],
  ["AL BA CZ HR HU ME PL RO SI SK", ["windows-1250", "windows-1252"]],
  ["RS", ["windows-1250", "windows-1251", "windows-1252"]],
  ["CY GR", ["windows-1253", "windows-1252"]],
  // Windows-1254 differs from Windows-1252 in six letters, too few for the detector.
  ["AZ TR", ["windows-1254"]],
  ["IL", ["windows-1255", "windows-1252"]],
  ["AE BH DZ EG IQ IR JO KW LB LY MA OM QA SA SY TN YE", ["windows-1256", "windows-1252"]],
  ["EE LT LV", ["windows-1257", "windows-1252"]],
]

/** The detector's names that `TextDecoder` does not know. */
const STANDARD_NAMES: Readonly<Record<string, Encoding>> = {
  "utf-8-sig": "utf-8",
  "utf-16-le": "utf-16le",
  "utf-16-be": "utf-16be",
  cp932: "shift_jis",
  cp949: "euc-kr",
}

/** Required on first use and out of the bundlers' sight: its model takes 60 MB of memory, and browsers load this module too. */
function loadDetector(): typeof import("jschardet") {
  const { process } = globalThis
  const root = process.env.HUIWU_ROOT || process.cwd()
  return process.getBuiltinModule("node:module").createRequire(`${root}/package.json`)("jschardet")
}

/**
 * What tells the encoding of a file: its first words that are not ASCII, each once, or all of it if it may be UTF-16. Given a whole
 * table with email addresses, the detector takes Chinese for Windows-1252. No code page has a byte below 30 (hex) inside a character.
 */
export function tellingBytes(bytes: Uint8Array): Uint8Array {
  if (bytes.includes(0) || (bytes[0] ?? 0) >= 0xfe) return bytes
  const seen = new Set<string>()
  const sample: number[] = []
  let start = 0
  let tells = false
  for (let at = 0; at <= bytes.length && sample.length < SAMPLE_BYTES; at++) {
    const byte = bytes[at] ?? 0
    tells ||= byte > 0x7f
    if (byte >= 0x30 && byte !== 0x3a && byte !== 0x3b && at - start < SAMPLE_BYTES) continue
    if (tells) {
      const word = bytes.subarray(start, at)
      const key = word.join()
      if (!seen.has(key)) sample.push(0x0a, ...word)
      seen.add(key)
    }
    start = at + 1
    tells = false
  }
  return Uint8Array.from(sample)
}

function detectEncoding(bytes: Uint8Array): Encoding | undefined {
  const { country } = officeProfile()
  const local = BY_COUNTRY.find(([countries]) => countries.split(" ").includes(country))?.[1] ?? USUAL
  const { encoding } = loadDetector().detect(tellingBytes(bytes), { detectEncodings: [...UNICODE, ...local] })
  const name = encoding?.toLowerCase()
  if (name === "utf-16") return bytes[0] === 0xfe ? "utf-16be" : "utf-16le"
  return name && (STANDARD_NAMES[name] ?? name)
}

/** The standard name of an encoding that a user has named. Undefined for an unknown one. */
export function encodingNamed(label: string | undefined): Encoding | undefined {
  try {
    return label ? new TextDecoder(label).encoding : undefined
  } catch {
    return undefined
  }
}

/** The text without its byte order mark. Damaged places become U+FFFD. */
export function decodeAs(bytes: Uint8Array, encoding: Encoding): string {
  // Without `stream`, some versions of Node.js decode Windows-1252 as Latin-1, which lacks curly quotes and dashes.
  return new TextDecoder(encoding).decode(bytes, { stream: encoding === "windows-1252" })
}

/**
 * The text if it is UTF-8, also with a few damaged places, for which the detector would take the whole file for another encoding.
 * Zero bytes are valid in UTF-8, but suggest UTF-16.
 */
export function utf8Text(bytes: Uint8Array): string | null {
  if (bytes.includes(0)) return null
  const text = decodeAs(bytes, "utf-8")
  if (!text.includes("\ufffd") || isWhole(bytes, "utf-8")) return text
  const count = (pattern: RegExp): number => text.length - text.replace(pattern, "").length
  return count(/[\u0080-\ufffc]+/g) > 4 * count(/\ufffd+/g) ? text : null
}

function isWhole(bytes: Uint8Array, encoding: Encoding): boolean {
  try {
    new TextDecoder(encoding, { fatal: true }).decode(bytes)
    return true
  } catch {
    return false
  }
}

/** The likeliest text of a file, however damaged. Null for binary data. A browser can call it only where `utf8Text` succeeds. */
export function likeliestText(bytes: Uint8Array): DecodedText | null {
  const text = utf8Text(bytes)
  if (text !== null) return { text, encoding: "utf-8" }
  const encoding = detectEncoding(bytes)
  return encoding ? { text: decodeAs(bytes, encoding), encoding } : null
}

/** The same for readers that show no preview: null also for a damaged text, unless it is UTF-8. */
export function decoded(bytes: Uint8Array): DecodedText | null {
  const read = likeliestText(bytes)
  if (!read || read.encoding === "utf-8") return read
  // The Windows code pages give control characters for the bytes that they do not define.
  return isWhole(bytes, read.encoding) && !/[\u0080-\u009f]/.test(read.text) ? read : null
}

/** The first bytes of a file as text, to tell its format by ASCII characters without running the detector. */
export function leadingText(bytes: Uint8Array, length: number): string {
  const [first, second] = bytes
  const isLittleEndian = second === 0 || (first === 0xff && second === 0xfe)
  const isBigEndian = first === 0 || (first === 0xfe && second === 0xff)
  return decodeAs(bytes.subarray(0, length), isLittleEndian ? "utf-16le" : isBigEndian ? "utf-16be" : "utf-8")
}
