import { basename } from "node:path"
import type { Locale } from "@/lib/kernel/locale"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { wordsFor } from "@/lib/platform/messages"
import { readTables } from "@/lib/platform/xlsx"
import { MAX_FILE_BYTES } from "@/lib/platform/xlsx/limits"
import { InputError } from "../input-error"
import { bytesOf } from "./bytes"
import { checkedEncoding } from "./encoding"

/** `answers`: the values of `--answer`, where FILE=ENCODING names the encoding of a text file. */
export type TableReading = {
  readonly answers: readonly string[]
  readonly locale: Locale
  readonly passBigSheets?: boolean
}

/**
 * The sheets of a file in any format that `readTables` knows. Throws InputError when it is missing or unreadable. A detected encoding
 * is stated at once, because a wrong one may make the command fail before its other notes.
 */
export async function tablesOf(file: string, { answers, locale, passBigSheets }: TableReading): Promise<Table[]> {
  const name = basename(file)
  const answer = answers.findLast((flag) => flag.startsWith(`${name}=`) || flag.startsWith(`${file}=`))
  const encoding = checkedEncoding(answer?.split("=").at(-1))
  const bytes = bytesOf(file, MAX_FILE_BYTES / 2 ** 20)
  const tables = await readTables({ name, bytes }, { passBigSheets, encoding })
  if (!tables.ok) {
    const { code, ...values } = tables.refusal
    throw new InputError(
      "unreadable",
      { file },
      { namespace: "refusals", key: code, values: values as Record<string, string | number> },
    )
  }
  const decoding = tables.value[0]?.decoding
  const sample = decoding?.samples.find((each) => each.encoding === decoding.encoding)
  if (sample && sample.encoding !== "utf-8" && !encoding) {
    const example = `--answer "${name}=big5"`
    const values = { file: name, encoding: sample.encoding.toUpperCase(), sample: sample.text, example }
    console.error(wordsFor(locale, "commands.input")("encoding_detected", values))
  }
  return tables.value.map(({ decoding: _, ...table }) => table)
}
