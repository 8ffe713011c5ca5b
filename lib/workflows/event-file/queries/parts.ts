import type { z } from "zod"
import type { ThisTimeOnly } from "@/lib/core/contracts/before-copy"
import { mayCreateEvent, mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { readEventRows } from "@/lib/core/events/queries/rows"
import type { EventHead, oneEventInput } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { rowsInFile, rowsOutsideFile } from "@/lib/kernel/tables/selection"
import { fileColumnsOf, type Table } from "@/lib/kernel/tables/table"
import { dayAfter } from "@/lib/kernel/when/days"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { BEFORE_COPY } from "@/lib/workflows/nouns/answers/before-copy"
import { TABLES } from "@/lib/workflows/nouns/tables"
import { asPlanned } from "../rules/as-planned"
import { withFirstHolders } from "../rules/first-holders"
import { forNextTime } from "../rules/next-time"
import { type Part, partNames } from "../rules/part-names"
import { rowsIn } from "../rules/read"
import { NAMED_TABLES } from "../schema/named-tables"
import { FILE_TABLES, type FileTables } from "../schema/tables"

/** Counts the rows of each named table for which `whereOf` gives a condition. Empty ones are left out. */
async function counted(eventId: string, whereOf: (name: string, table: Table) => string | null): Promise<Part[]> {
  const selects = NAMED_TABLES.flatMap(([name, table], at) => {
    const where = whereOf(name, table)
    return where ? `SELECT ${at} AS at, '${name}' AS "table", count(*)::int AS count FROM "${name}" WHERE ${where}` : []
  })
  const parts = await db().$queryRawUnsafe<Part[]>(`${selects.join(" UNION ALL ")} ORDER BY at`, eventId)
  return parts.filter(({ count }) => count > 0).map(({ table, count }) => ({ table, count }))
}

/** The sentences that say what stays out of an event's file, and without `personalData` what else. Callers check permissions. */
export async function behindLines(eventId: string, personalData: boolean, locale: Locale): Promise<string[]> {
  const t = wordsFor(locale, "eventFile")
  const isPersonal = ({ kind, onlyWithPersonalData }: Table): boolean =>
    kind === "record" || onlyWithPersonalData === true
  const parts = {
    outside: await counted(eventId, (name) => rowsOutsideFile(TABLES, name)),
    personal: personalData
      ? []
      : await counted(eventId, (name, table) => (isPersonal(table) ? rowsInFile(TABLES, name) : null)),
  }
  return (["outside", "personal"] as const)
    .filter((key) => parts[key].length > 0)
    .map((key) => t(key, { parts: listed(partNames(parts[key], t), locale) }))
}

/** The event that the actor may copy. Refusals: no_such_event, not_allowed. */
export async function eventToCopy(actor: Actor, eventId: string): Promise<Outcome<EventHead>> {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  return mayCreateEvent(actor) && mayRunEvent(actor, access.membership)
    ? accept(access.event)
    : refuse({ code: "not_allowed" })
}

/** The rows that a copy is made from: the plan, and who was away. Attachments are not read. Callers check permissions. */
export async function rowsToCopy(eventId: string): Promise<FileTables> {
  const read = FILE_TABLES.filter(([name, { kind }]) => kind === "plan" || name === "Presence")
  const columns = Object.fromEntries(
    read.map(([name, table]) => [name, fileColumnsOf(table).map((column) => column.name)]),
  )
  const empty = Object.fromEntries(FILE_TABLES.map(([name]) => [name, []]))
  return { ...empty, ...(await readEventRows(TABLES, eventId, { columns })) }
}

/** These rows without the moves and stand-ins that were for this time only. Those are known where the actor runs the event in this installation. */
export async function plannedRows(tx: Tx, actor: Actor, tables: FileTables) {
  const access = await eventFor(actor, tables.Event[0]?.id ?? "", tx)
  const source = access && mayRunEvent(actor, access.membership) ? access.event : null
  const passing: ThisTimeOnly[] = []
  if (source) for (const doneIn of Object.values(BEFORE_COPY)) passing.push(await doneIn(tx, source.id))
  const standIns = passing.flatMap((done) => done.standIns)
  const moves = passing.flatMap((done) => done.moves)
  const { tables: cast, recast } = withFirstHolders(tables, standIns)
  return { ...asPlanned(cast, moves), recast, source }
}

/** What a copy takes along and what it leaves. `startsOn`: the same weekday a year later. */
export type CopyPreview = {
  readonly startsOn: string
  readonly along: readonly Part[]
  readonly behind: readonly Part[]
  readonly restored: readonly string[]
  readonly recast: readonly string[]
  readonly relocated: readonly string[]
}

/** Refuses as `eventToCopy`. */
export async function previewCopy(
  actor: Actor,
  { eventId }: z.output<typeof oneEventInput>,
  now: Date,
): Promise<Outcome<CopyPreview>> {
  const event = await eventToCopy(actor, eventId)
  if (!event.ok) return event
  const startsOn = dayAfter(event.value.startsOn, 52 * 7)
  const { tables, restored, recast, relocated } = await plannedRows(db(), actor, await rowsToCopy(eventId))
  const copied = forNextTime(TABLES, tables, { startsOn, title: "" }, now)
  const sizeIn = (rows: FileTables, table: string): number => rowsIn(rows, table).length
  const plans = NAMED_TABLES.filter(([, { kind }]) => kind === "plan").map(([table]) => table)
  const along = plans.map((table) => ({ table, count: sizeIn(copied, table) }))
  const dropped = plans.map((table) => ({ table, count: sizeIn(tables, table) - sizeIn(copied, table) }))
  const others = await counted(eventId, (name, { kind }) => {
    if (kind === "record") return rowsInFile(TABLES, name)
    return kind === "local" ? rowsOutsideFile(TABLES, name) : null
  })
  // The copy is a meeting of the same body.
  const isBody = ({ table }: Part): boolean => table === "Body"
  const some = (parts: readonly Part[]): Part[] => parts.filter(({ count }) => count > 0)
  return accept({
    startsOn,
    restored,
    recast,
    relocated,
    along: some([...others.filter(isBody), ...along]),
    behind: some([...dropped, ...others.filter((part) => !isBody(part))]),
  })
}
