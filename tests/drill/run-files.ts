// Damaged files for every importer: run-files <times>. Prints "tried <JSON of Tried>".
import { readdirSync, readFileSync } from "node:fs"
import path from "node:path"
import { programmeFormat, readProgramme } from "@/lib/core/meetings/rules/exchange/read-programme"
import { readSketch } from "@/lib/core/venues/rules/exchange/sketch"
import type { Cell, Table } from "@/lib/kernel/sheets/sheet"
import { readTables } from "@/lib/platform/xlsx"
import { readScheduleTables } from "@/tests/support/imports/lists/schedule"
import { readPeople } from "../support/imports/lists/people"
import { readVenues } from "../support/imports/lists/venues"
import { randomOf } from "../support/random"
import { importOthers, OTHER_FILES, TEXT_READERS } from "./other-files"

export type Tried = {
  readonly crashes: readonly string[]
  /** In time of the processor, so that other programs do not count. */
  readonly slowest: { readonly ms: number; readonly name: string }
  /** By how much the process grew at its largest (MB). */
  readonly memory: number
  readonly read: number
  readonly refused: number
}

const ZONE = "Asia/Shanghai"
const FROM = Date.parse("2027-01-11T00:00:00+08:00") / 60_000
const context = {
  zone: ZONE,
  startsOn: "2027-01-11",
  endsOn: "2027-01-15",
  rooms: [],
  knownCodes: [],
  kindNames: {},
  fileName: "x.xlsx",
  minutes: null,
}

const folders = ["tests/fixtures/sheets", "prisma/sample/county-session"]
const files: { name: string; bytes: Uint8Array }[] = folders.flatMap((folder) =>
  readdirSync(folder)
    .filter((name) => /\.(?:xlsx|csv)$/.test(name))
    .map((name) => ({ name, bytes: new Uint8Array(readFileSync(path.join(folder, name))) })),
)
files.push(...OTHER_FILES)

/** What people and programs leave in cells. */
const ODD: readonly Cell[] = [
  ...[
    null,
    "",
    " ",
    "\u0000",
    "\ud800",
    "#REF!",
    "=1+1",
    "3月32日",
    "25:61",
    "9:00-8:00",
    "第一会议室（99999人）",
    "a".repeat(32_000),
  ],
  ...["(".repeat(5000), "，".repeat(5000), "\n".repeat(900), "2027-01-12", "周一上午", -1, 1e308, Number.NaN, true],
]

const random = randomOf(20270112)

function damagedBytes(bytes: Uint8Array): Uint8Array {
  const copy = Uint8Array.from(random(8) === 0 ? bytes.subarray(0, random(bytes.length)) : bytes)
  for (let n = 1 + random(6); n > 0 && copy.length > 0; n--) copy[random(copy.length)] = random(256)
  return copy
}

/** The same sheets with a few odd cells, repeated rows or rows moved sideways. */
function damagedTables(tables: readonly Table[]): Table[] {
  return tables.map((table) => {
    const rows = table.rows.map((row) => [...row])
    for (let n = 1 + random(8); n > 0 && rows.length > 0; n--) {
      const row = rows[random(rows.length)] ?? []
      const kind = random(4)
      if (kind < 2) row[random(row.length + 2)] = ODD[random(ODD.length)] ?? null
      else if (kind === 2) row.unshift(null)
      else rows.splice(random(rows.length), 0, [...row])
    }
    return { ...table, rows: rows.map((row) => Array.from(row, (cell) => cell ?? null)) }
  })
}

const ODD_VALUES: readonly unknown[] = [...ODD, [], {}, [[]], [null], 0, 0.5, 100_000, "0000-00-00", "9999-12-31"]

/** The same JSON with a few values odd, missing or doubled. */
function damagedJson(bytes: Uint8Array): Uint8Array {
  const text = Buffer.from(bytes).toString()
  let count = 0
  JSON.parse(text, () => count++)
  const chosen = new Set(Array.from({ length: 1 + random(3) }, () => random(count)))
  let at = 0
  const damaged = JSON.parse(text, (_, value: unknown) => {
    if (!chosen.has(at++)) return value
    return Array.isArray(value) && random(2) === 0 ? [...value, ...value] : ODD_VALUES[random(ODD_VALUES.length + 2)]
  })
  return Buffer.from(JSON.stringify(damaged) ?? "")
}

function importAll(tables: readonly Table[]): void {
  // The helper throws a refusal, and too many rows are one.
  if (tables.reduce((sum, { rows }) => sum + rows.length, 0) < 5000) readPeople([...tables])
  readScheduleTables(tables, { ...context, roster: { participants: [], groups: [] } })
  readVenues(tables)
  readSketch(tables, "厅")
  importOthers(tables)
}

const sound = new Map<string, readonly Table[]>()
for (const file of files) {
  const reader = TEXT_READERS[file.name]
  if (reader && !(await reader(file.bytes))) throw new Error(`${file.name} is refused before it is damaged`)
  const read = await readTables(file)
  if (read.ok) sound.set(file.name, read.value)
}

const unread = Object.keys(importOthers([])).filter((name) => !importOthers(sound.get(name) ?? [])[name])
if (unread.length > 0) throw new Error(`${unread} are refused before they are damaged`)

const crashes: string[] = []
let slowest = { ms: 0, name: "" }
let read = 0
let refused = 0
let most = 0
const before = process.memoryUsage().rss
for (let turn = 0; turn < Number(process.argv[2]); turn++) {
  const file = files[turn % files.length]
  if (!file) continue
  const began = process.cpuUsage()
  try {
    const tables = sound.get(file.name)
    const bytes = damagedBytes(file.bytes)
    const reader = TEXT_READERS[file.name]
    // Every file is damaged by its bytes in one round, and by its contents in the next.
    const byContents = Math.floor(turn / files.length) % 2 === 0
    if (reader)
      refused += (await reader(byContents && file.name.endsWith(".json") ? damagedJson(file.bytes) : bytes)) ? 0 : 1
    else if (tables && byContents) importAll(damagedTables(tables))
    else if (programmeFormat(bytes))
      readProgramme(bytes, { zone: ZONE, window: { from: FROM, to: FROM + 7200 }, isRoom: () => false })
    else {
      const outcome = await readTables({ name: file.name, bytes })
      if (outcome.ok) importAll(outcome.value)
      refused += outcome.ok ? 0 : 1
    }
    read += 1
  } catch (error) {
    crashes.push(
      `${file.name}, turn ${turn}: ${error instanceof Error ? error.stack?.split("\n").slice(0, 3).join(" ") : error}`,
    )
  }
  const { user, system } = process.cpuUsage(began)
  const ms = (user + system) / 1000
  if (ms > slowest.ms) slowest = { ms, name: `${file.name}, turn ${turn}` }
  most = Math.max(most, process.memoryUsage.rss())
}
const tried: Tried = { crashes, slowest, memory: (most - before) / 1e6, read: read - refused, refused }
process.stdout.write(`tried ${JSON.stringify(tried)}\n`, () => process.exit(0))
