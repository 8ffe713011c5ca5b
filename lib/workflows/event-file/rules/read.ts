import { z } from "zod"
import { decideDays } from "@/lib/core/events/rules/days"
import { ringsIn } from "@/lib/core/meetings/rules/tree"
import { parseHall } from "@/lib/core/venues/rules/hall-check"
import { DAY } from "@/lib/kernel/day-minutes"
import { UNTIL_FIRST_FAULT } from "@/lib/kernel/first-fault"
import { fitted } from "@/lib/kernel/json/fit"
import type { JsonLimits } from "@/lib/kernel/json/measure"
import { bulkOf, parseJson } from "@/lib/kernel/json/read"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { oncePer } from "@/lib/kernel/recent"
import { unstorable } from "@/lib/kernel/storable"
import { idsIn } from "@/lib/kernel/tables/columns"
import { type AnyRow, type AnyRows, referencesOf } from "@/lib/kernel/tables/table"
import { NOUNS } from "@/lib/workflows/nouns/list"
import { type EventFile, eventFile, FILE_VERSION } from "../schema/file"
import { FILE_TABLES, type FileTables, TABLE_SCHEMAS, tablesSchema } from "../schema/tables"
import { COMMAND_LIMITS } from "./bulk"
import { inCurrentShape, upgradeEventFile } from "./upgrade/upgrade"

export const rowsIn = (tables: AnyRows, table: string): readonly AnyRow[] => tables[table] ?? []

/** Where a row has the id of another, or refers to one that the file does not hold. */
function strayId(tables: FileTables): string | undefined {
  const tableOf = new Map<unknown, string>()
  for (const [table] of FILE_TABLES)
    for (const [at, { id }] of rowsIn(tables, table).entries()) {
      if (tableOf.has(id)) return `${table}.${at}.id`
      if (id !== undefined) tableOf.set(id, table)
    }
  for (const [table, declared] of FILE_TABLES)
    for (const { name, refers } of referencesOf(declared)) {
      const at = rowsIn(tables, table).findIndex((row) => idsIn(row[name]).some((id) => tableOf.get(id) !== refers))
      if (at >= 0) return `${table}.${at}.${name}`
    }
  return undefined
}

/** The first row whose key an earlier one has; -1 for none. Rows without a key share nothing. */
function repeatedIn<Row>(rows: readonly Row[], keyOf: (row: Row) => readonly unknown[]): number {
  const seen = new Set<string>()
  return rows.findIndex((row) => {
    const key = keyOf(row)
    return !key.includes(null) && seen.size === seen.add(key.join("\n")).size
  })
}

/** Where a row says again what only one may say: the same seat twice, two plans for a meeting. */
function repeatedKey(tables: FileTables): string | undefined {
  for (const [table, { key, unique = [] }] of FILE_TABLES)
    for (const columns of key ? [key, ...unique] : unique) {
      const at = repeatedIn(rowsIn(tables, table), (row) => columns.map((column) => row[column] ?? null))
      if (at >= 0) return `${table}.${at}.${columns.at(-1)}`
    }
  return undefined
}

/** Where the file says something that no page would have let anybody enter. */
function impossible(tables: FileTables): string | undefined {
  const { Event, Meeting, Hall, Presence } = tables
  const rings = ringsIn(Meeting)
  const length = ({ startsAt, endsAt }: (typeof Meeting)[number]) =>
    (Date.parse(endsAt ?? "") - Date.parse(startsAt ?? "")) / 60_000
  const faults = {
    "Event.#.endsOn": Event.findIndex(({ startsOn, endsOn }) => !decideDays(startsOn, endsOn).ok),
    "Meeting.#.endsAt": Meeting.findIndex(
      (meeting) =>
        (meeting.startsAt ?? meeting.endsAt) !== null && !(length(meeting) >= 1 && length(meeting) <= 366 * DAY),
    ),
    "Meeting.#.parentId": Meeting.findIndex(({ id }) => rings.has(id)),
    "Presence.#.participationId": repeatedIn(Presence, ({ endedAt, participationId, meetingId, noticeId, from, to }) =>
      endedAt ? [null] : [participationId, meetingId ?? noticeId ?? "", Date.parse(from ?? ""), Date.parse(to ?? "")],
    ),
    "Hall.#.description": Hall.findIndex(({ description }) => !parseHall(JSON.stringify(description)).ok),
  }
  const ofNouns = NOUNS.flatMap(({ faultsInFile }) => Object.entries(faultsInFile?.(tables as never) ?? {}))
  return [...Object.entries(faults), ...ofNouns].flatMap(([place, at]) =>
    at < 0 ? [] : place.replace("#", String(at)),
  )[0]
}

/** From so many rows on, compiling the schema of a table takes less time than it saves. */
const MANY_ROWS = 500
const compiled = oncePer((schema: z.ZodType) => z.compile(schema))

/** The schema of a file, which reads these tables faster where they are long. */
function schemaFor(tables: unknown): z.ZodType<EventFile> {
  const lists = Object.entries(TABLE_SCHEMAS).map(([table, list]) => [
    table,
    Object(tables)[table]?.length > MANY_ROWS ? compiled(list) : list,
  ])
  return eventFile.extend({ tables: tablesSchema(Object.fromEntries(lists)) })
}

const head = z
  .object({ format: z.literal("huiwu-event"), version: z.unknown(), tables: z.unknown() })
  .partial({ version: true, tables: true })

/** Numbers in quotes are looked for only when the file does not fit as it is: that takes as long as reading it. */
function inShape(value: unknown, tables: unknown): z.ZodSafeParseResult<EventFile> {
  const schema = schemaFor(tables)
  const read = schema.safeParse(value, UNTIL_FIRST_FAULT)
  const [issue] = read.error?.issues ?? []
  if (issue?.code !== "invalid_type" || issue.expected !== "number") return read
  return schema.safeParse(fitted(eventFile, value, [], { unknown: [], foreign: true }), UNTIL_FIRST_FAULT)
}

/**
 * Reads the text of an event file whole. Refusals: event_file_broken, event_file_newer, json_too_bulky, json_key_twice, and with the
 * place event_file_wrong, event_file_stray_id.
 */
export function parseEventFile(text: string, limits: JsonLimits = COMMAND_LIMITS): Outcome<EventFile> {
  // Other JSON is not built at all.
  if (!text.includes("huiwu-event")) return refuse(bulkOf(text, limits) ?? { code: "event_file_broken" })
  const json = parseJson(text, limits)
  if (!json.ok) return json.refusal.code === "json_broken" ? refuse({ code: "event_file_broken" }) : json
  const { data: heading } = head.safeParse(json.value.value)
  if (!heading) return refuse({ code: "event_file_broken" })
  if (typeof heading.version === "number" && heading.version > FILE_VERSION)
    return refuse({ code: "event_file_newer", version: heading.version })
  const current = inCurrentShape(Object(json.value.value))
  const read = inShape(current, current.tables)
  if (!read.success) {
    const [issue] = read.error.issues
    return refuse({
      code: "event_file_wrong",
      at: [...(issue?.path ?? []), ...(issue?.code === "unrecognized_keys" ? issue.keys.slice(0, 1) : [])].join("."),
    })
  }
  const stray = strayId(read.data.tables)
  if (stray) return refuse({ code: "event_file_stray_id", at: `tables.${stray}` })
  // JSON has no other way to write a character that cannot be stored, and looking at every value takes long.
  const [badCharacter] = /\\u(?:0000|d[89a-f])/i.test(text) ? unstorable(read.data.tables) : []
  const wrong = badCharacter ?? repeatedKey(read.data.tables) ?? impossible(read.data.tables)
  return wrong
    ? refuse({ code: "event_file_wrong", at: `tables.${wrong}` })
    : accept(upgradeEventFile(read.data, Object(heading.tables)))
}
