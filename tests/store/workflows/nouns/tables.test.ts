import { beforeAll, expect, test } from "vitest"
import { rowsSearched } from "@/lib/kernel/tables/selection"
import type { Tables } from "@/lib/kernel/tables/table"
import { db } from "@/lib/platform/db"
import { PERSONAL_COPIES } from "@/lib/workflows/nouns/answers/personal-copy"
import { NOUNS } from "@/lib/workflows/nouns/list"
import { TABLES } from "@/lib/workflows/nouns/tables"
import { freshDatabase } from "@/tests/support/database"

// The declarations in lib/<area>/<noun>/tables.ts against the catalogue of the database. Each test lists what has to be written.

freshDatabase()
const declared: Tables = TABLES

type Stored = {
  table: string
  column: string
  type: string
  nullable: boolean
  refers: string | null
  onDelete: string | null
}
let stored: Stored[]

beforeAll(async () => {
  stored = await db().$queryRaw<Stored[]>`
    SELECT own.relname::text AS "table", attname::text AS "column", atttypid::regtype::text AS type, NOT attnotnull AS nullable,
      other.relname::text AS refers, confdeltype::text AS "onDelete"
    FROM pg_class own JOIN pg_attribute ON attrelid = own.oid AND attnum > 0 AND NOT attisdropped
      LEFT JOIN pg_constraint ON contype = 'f' AND conrelid = own.oid AND attnum = ANY(conkey)
      LEFT JOIN pg_class other ON other.oid = confrelid
    WHERE own.relkind = 'r' AND own.relnamespace = 'public'::regnamespace AND own.relname <> '_prisma_migrations'`
})

const namesOf = (table: string): string[] => [
  ...Object.keys(declared[table]?.columns ?? {}),
  ...(declared[table]?.internal?.split(/\s+/) ?? []),
]
/** The first of the faults that applies, for each column of a declared table. */
const faultsOf = (faults: (column: Stored) => [applies: unknown, advice: string][]): string[] =>
  stored.flatMap((column) => {
    const [, advice] = (declared[column.table] && faults(column).find(([applies]) => applies)) ?? []
    return advice ? `${column.table}.${column.column}: ${advice}` : []
  })

test("every table is declared by one noun", () => {
  expect(
    NOUNS.flatMap(({ tables = {} }) => Object.keys(tables)).sort(),
    "declare a table in lib/<area>/<noun>/tables.ts as planTable, recordTable or localTable, and name `tables` in noun.ts",
  ).toEqual([...new Set(stored.map(({ table }) => table))].sort())
})

test("every column is declared once, and every declared column exists", () => {
  const missing = faultsOf(({ table, column }) => [
    [
      !namesOf(table).includes(column),
      "declare it with prose(), contact(), code() or another builder of lib/kernel/tables/columns.ts",
    ],
    [namesOf(table).filter((name) => name === column).length > 1, "take it out of `internal`"],
  ])
  const needless = Object.keys(declared).flatMap((table) =>
    namesOf(table)
      .filter((name) => !stored.some((column) => column.table === table && column.column === name))
      .map((name) => `${table}.${name}: the database has no such column`),
  )
  expect([...missing, ...needless]).toEqual([])
})

const BY_NAME: Record<string, string> = {
  eventId: "Event",
  meetingId: "Meeting",
  participationId: "Participation",
  personId: "Person",
}

test("references and times are declared as the database has them", () => {
  const faults = faultsOf(({ table, column, type, nullable, refers, onDelete }) => {
    const { columns, partOf, kind } = declared[table] ?? {}
    const own = columns?.[column]
    const copied = kind === "plan" && own && !own.leftOut
    const toPerson = refers === "Person" || refers === "Participation"
    return [
      [
        refers && refers !== partOf && (own?.refers !== refers || own.loose),
        `declare it as ${nullable ? "perhaps" : "of"}("${refers}")`,
      ],
      [BY_NAME[column] && own?.refers !== BY_NAME[column], `declare it as once("${BY_NAME[column]}")`],
      [own?.refers && !declared[own.refers], `there is no table ${own?.refers}`],
      [
        kind !== "local" && !own?.leftOut && !own?.loose && declared[own?.refers ?? ""]?.kind === "local",
        `${own?.refers} is not in the event file, so wrap the column in leftOut()`,
      ],
      [
        copied && !nullable && declared[refers ?? ""]?.kind === "record",
        `${refers} is not copied to next year, so make this a recordTable`,
      ],
      [
        copied && nullable && (onDelete === "c") !== Boolean(own.cascades),
        "write cascading() if, and only if, the foreign key cascades",
      ],
      [copied && type.startsWith("timestamp") && own.time !== "instant", "declare it as instant or moment"],
      [
        toPerson && table !== "Participation" && onDelete !== "c" && onDelete !== "n",
        "give the foreign key onDelete Cascade or SetNull, or the person cannot be erased",
      ],
    ]
  })
  expect(faults).toEqual([])
})

test("keys are declared as the database has them", async () => {
  const keys = await db().$queryRaw<{ table: string; primary: boolean; columns: string[] }[]>`
    SELECT relname::text AS "table", indisprimary AS "primary",
      ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = indrelid AND attnum = ANY(indkey)) AS columns
    FROM pg_index JOIN pg_class ON pg_class.oid = indrelid
    WHERE indisunique AND indexprs IS NULL AND indpred IS NULL AND relname = ANY(${Object.keys(declared)})`
  const line = (table: string, option: string, columns: readonly string[]) =>
    `${table} ${option}: ${[...columns].sort()}`
  const written = Object.entries(declared).flatMap(([table, { key = ["id"], unique = [] }]) => [
    line(table, "key", key),
    ...unique.map((columns) => line(table, "unique", columns)),
  ])
  expect(written.sort(), "write `key` and `unique` in the options of the table").toEqual(
    keys.map(({ table, primary, columns }) => line(table, primary ? "key" : "unique", columns)).sort(),
  )
})

test("every table leads to its event, or belongs to the office", () => {
  for (const table of Object.keys(declared)) expect(() => rowsSearched(declared, table)).not.toThrow()
})

test("the parts of a person's copy are named for declared tables", () => {
  const named = Object.values(PERSONAL_COPIES).flatMap((copy) => Object.keys(copy))
  expect(named.filter((table, at) => !declared[table] || named.indexOf(table) < at)).toEqual([])
})
