import { decodeAs, likeliestText } from "@/lib/kernel/decoded"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { bilingual } from "@/lib/platform/operator-language"
import { InputError } from "../input-error"
import { checkedEncoding } from "./encoding"

/** Of the names on the standard input. A line may carry a remark after its name. */
export const NAME_LINE_LIMITS = { mb: 10, lines: 100_000, characters: 1000 } as const

/** States the encoding on the standard error, unless it is Unicode. Throws InputError for binary data. */
function detectedText(bytes: Uint8Array): string {
  const read = likeliestText(bytes)
  if (!read) throw new InputError("names_not_text", {})
  const note = (locale: Locale): string =>
    wordsFor(locale, "names")("encoding_detected", {
      encoding: read.encoding.toUpperCase(),
      example: "--encoding big5",
    })
  if (!read.encoding.startsWith("utf")) console.error(bilingual(note("zh-CN"), note("en")))
  return read.text
}

/** The lines of a stream that are not empty. `named`: the value of `--encoding`. Throws InputError at the first limit. */
export async function nameLines(stream: NodeJS.ReadableStream, named: string | undefined): Promise<string[]> {
  const encoding = checkedEncoding(named)
  const tooMuch = (what: keyof typeof NAME_LINE_LIMITS, line = 0): InputError =>
    new InputError("names_too_large", { what, line, most: NAME_LINE_LIMITS[what] })
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of stream) {
    chunks.push(Buffer.from(chunk))
    size += Buffer.byteLength(chunk)
    if (size > NAME_LINE_LIMITS.mb * 2 ** 20) throw tooMuch("mb")
  }
  const bytes = Buffer.concat(chunks)
  const text = encoding ? decodeAs(bytes, encoding) : detectedText(bytes)
  const lines: string[] = []
  for (const [written] of text.matchAll(/[^\r\n]+/g)) {
    const line = written.trim()
    if (line.length > NAME_LINE_LIMITS.characters) throw tooMuch("characters", lines.length + 1)
    if (line !== "" && lines.push(line) > NAME_LINE_LIMITS.lines) throw tooMuch("lines")
  }
  return lines
}
