import { z } from "zod"
import type { CopyContext, CopyLine } from "@/lib/core/contracts/personal-copy"
import { type AnyRow, columnsOf, type NamedColumn, type Table, type Tables } from "@/lib/kernel/tables/table"
import { db } from "@/lib/platform/db"
import { messagesOf } from "@/lib/platform/messages"
import { TABLES } from "@/lib/workflows/nouns/tables"

const declared: Tables = TABLES
const isToPerson = ({ refers }: NamedColumn): boolean => refers === "Person" || refers === "Participation"

/** SQL for what a reader is shown of a column: its value, or the title or name of the row that it refers to. "": nothing. */
function shownOf(column: NamedColumn, ofOnePerson: boolean): string {
  const { name, holds, refers, time, schema } = column
  if (refers) {
    const title = ["title", "name"].find((candidate) => declared[refers]?.columns[candidate])
    return title && !isToPerson(column)
      ? `(SELECT "${title}" FROM "${refers}" other WHERE other.id = own."${name}")`
      : ""
  }
  // In a row about several people, nobody knows whose details these are.
  if (holds === "contact" || holds === "personal") return ofOnePerson ? `own."${name}"` : ""
  return holds === "prose" || holds === "label" || time || schema instanceof z.ZodEnum ? `own."${name}"` : ""
}

/** The texts and figures in a stored value. */
function textsIn(value: unknown): string[] {
  if (typeof value === "object") return Object.values(value ?? {}).flatMap(textsIn)
  return typeof value === "string" || typeof value === "number" ? [String(value)] : []
}

/** The lines of a table whose noun does not word them: for each row that refers to the person, its times and its texts. */
export async function declaredLines(
  noun: string,
  name: string,
  table: Table,
  context: CopyContext,
): Promise<CopyLine[]> {
  const { personId, ids, t, locale, stamp, joined } = context
  const toPerson = columnsOf(table).filter(isToPerson)
  if (toPerson.length === 0) return []
  const shown = columnsOf(table)
    .map((column) => ({ ...column, sql: shownOf(column, toPerson.length === 1) }))
    .filter(({ sql }) => sql)
  const fields = shown.map((column) => `'${column.name}', ${column.sql}`).join(", ")
  const own = toPerson.map((column) => `own."${column.name}"`)
  const rows = await db().$queryRawUnsafe<{ fields: AnyRow; place: string }[]>(
    `SELECT json_build_object(${fields}) AS fields, coalesce(${own.join(", ")}) AS place FROM "${name}" own
     WHERE ${own.map((column) => `${column} = ANY($1)`).join(" OR ")} ORDER BY own."${table.key?.[0] ?? "id"}"`,
    [personId, ...ids],
  )
  const words = messagesOf(locale)[noun.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase())]
  const section = typeof words === "object" && typeof words.title === "string" ? words.title : t("sections.other")
  return rows.map(({ fields, place }) => {
    const textsOf = ({ name, time }: NamedColumn): string[] =>
      textsIn(fields[name]).map((text) => (time === "instant" ? stamp(new Date(text), place) : text))
    const times = shown.filter(({ time }) => time).flatMap(textsOf)
    return [section, times.filter(Boolean).join(" – "), joined(...shown.filter(({ time }) => !time).flatMap(textsOf))]
  })
}
