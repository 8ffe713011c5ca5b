import type { Translator } from "next-intl"
import { messageOfData } from "@/lib/kernel/sentence"

/** The rows of one table, as a list of what a file or a copy holds names them. Its name is the message `eventFile.tables.<table>`. */
export type Part = { readonly table: string; readonly count: number }

/** "议案建议 123" */
export const partNames = (parts: readonly Part[], t: Translator<"eventFile">): string[] =>
  parts.map(({ table, count }) => t("part", { name: messageOfData(t, `tables.${table}`), count }))
