import { basename } from "node:path"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { readTables } from "@/lib/platform/xlsx"
import { MAX_FILE_BYTES } from "@/lib/platform/xlsx/limits"
import { InputError } from "../input-error"
import { bytesOf } from "./bytes"

/** The sheets of a file in any format that `readTables` knows. Throws InputError when it is missing or unreadable. */
export async function tablesOf(file: string, options?: Parameters<typeof readTables>[1]): Promise<Table[]> {
  const bytes = bytesOf(file, MAX_FILE_BYTES / 2 ** 20)
  const tables = await readTables({ name: basename(file), bytes }, options)
  if (tables.ok) return tables.value
  const { code, ...values } = tables.refusal
  throw new InputError(
    "unreadable",
    { file },
    { namespace: "refusals", key: code, values: values as Record<string, string | number> },
  )
}
