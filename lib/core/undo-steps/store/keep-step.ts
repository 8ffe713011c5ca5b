import { OFFICE_ID } from "@/lib/core/events/schema"
import { ensureOffice } from "@/lib/core/events/store/office"
import type { Actor } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { keysOf } from "@/lib/platform/catalogue"
import { beforeCommit, type Tx } from "@/lib/platform/db"
import { changedColumns, type KeyOf, netChanges, rowOf, touchedBy } from "../rules/rows"
import { KEPT_ROWS_MB } from "../schema/removed"
import { type NotedStep, type RowChange, rowsFormat, type StepRules } from "../schema/rows"
import { keepNoSteps, keepsSteps, writeStep } from "./record"

/** Their rows hold rooms or have been published, so only their own stores may change them. */
const NEVER_REVERSED = [
  "Meeting",
  "MeetingScope",
  "MeetingState",
  "Booking",
  "PlanVersion",
  "LateChange",
  "RegisterEntry",
]
/** A later step is named as standing in the way only for so many rows. The values are compared for all. */
const MOST_TOUCHED = 2000

/** `hidesTitle`: whether a step leaves its subject unnamed, because not all who meet it may read that name. */
export type KeepRules = StepRules & { readonly hidesTitle?: (tx: Tx, subjectId: string) => Promise<boolean> }

type Entry = { id: number; action: string; subjectKind: string; subjectId: string; subjectTitle: string }
type Noted = Pick<NotedStep, "rows"> & { readonly touched: string[]; readonly entries: Entry[] }

const setNoting = (tx: Tx, isOn: boolean): Promise<number> =>
  tx.$executeRaw`SELECT set_config('huiwu.noting', ${isOn ? "on" : "off"}, true)`

async function isNoting(tx: Tx): Promise<boolean> {
  const [state] = await tx.$queryRaw<
    { noting: string | null }[]
  >`SELECT current_setting('huiwu.noting', true) AS noting`
  return state?.noting === "on"
}

/** From now on the database notes each row that this transaction changes, and its changes leave no steps of their own. */
export async function noteRows(tx: Tx): Promise<void> {
  keepNoSteps(tx)
  await setNoting(tx, true)
}

/** Keeps what `work` changes out of the step, because the noun works it out again after a turn. */
export async function unnoted<T>(tx: Tx, work: () => Promise<T>): Promise<T> {
  if (!(await isNoting(tx))) return work()
  await setNoting(tx, false)
  const result = await work()
  await setNoting(tx, true)
  return result
}

async function keysIn(tx: Tx, changes: readonly RowChange[]): Promise<KeyOf> {
  const keys = await keysOf(
    tx,
    changes.map(({ table }) => table),
  )
  return (table) => keys.get(table) ?? []
}

/** The same for work that is taken back in a way of its own. It also returns what that has touched, so that it can be named as a later change. */
export async function notedApart<T>(tx: Tx, work: () => Promise<T>): Promise<{ result: T; touched: string[] }> {
  const wasNoting = await isNoting(tx)
  const [last] = await tx.$queryRaw<{ id: bigint }[]>`
    SELECT coalesce(max(id), 0) AS id FROM "RowChange" WHERE "transactionId" = txid_current()`
  await setNoting(tx, true)
  const result = await work()
  await setNoting(tx, wasNoting)
  const noted = await tx.$queryRaw<RowChange[]>`
    WITH noted AS (DELETE FROM "RowChange" WHERE "transactionId" = txid_current() AND NOT "ofPlan" AND id > ${last?.id} RETURNING *)
    SELECT "tableName" AS "table", was, becomes FROM noted WHERE "tableName" <> 'AuditEntry' ORDER BY id`
  const keyOf = await keysIn(tx, noted)
  return { result, touched: touchedBy(netChanges(noted, keyOf), keyOf, {}).slice(0, MOST_TOUCHED) }
}

/** What only follows from the step: a place on the office's list for a message, or a hold that a trigger keeps. */
function isBeside(change: RowChange): boolean {
  const row = rowOf(change)
  if (change.table === "Participation") return change.was === null && row.eventId === OFFICE_ID
  return change.table === "Occupancy" && (row.cause === "STAY" || row.cause === "VISIT")
}

/** Ends `noteRows`, and returns what has changed since. */
export async function takeRows(tx: Tx, rules: StepRules): Promise<Noted> {
  await setNoting(tx, false)
  // No join: the statistics show an empty table, so the planner would compute the sum again for every row.
  const noted = await tx.$queryRaw<(RowChange & { fits: boolean })[]>`
    WITH noted AS (DELETE FROM "RowChange" WHERE "transactionId" = txid_current() AND NOT "ofPlan" RETURNING *),
      sized AS (SELECT *, sum(octet_length(concat(was, becomes))) OVER () <= ${KEPT_ROWS_MB * 2 ** 20}::bigint AS fits FROM noted)
    SELECT "tableName" AS "table", was, becomes - CASE WHEN "tableName" = 'AuditEntry' THEN '{before,after}' ELSE '{}' END::text[] AS becomes, fits
    FROM sized WHERE fits OR "tableName" = 'AuditEntry' ORDER BY id`
  const entries = noted.filter(({ table }) => table === "AuditEntry").map(({ becomes }) => becomes as Entry)
  const own = noted.filter(
    ({ table }) => table !== "AuditEntry" && !rules.except?.includes(table) && (rules.only?.includes(table) ?? true),
  )
  if (noted[0]?.fits === false) return { rows: null, touched: [], entries }
  const keyOf = await keysIn(tx, own)
  const rows = netChanges(own, keyOf).filter((change) => !isBeside(change))
  const isFinal = rows.some(
    (change) => NEVER_REVERSED.includes(change.table) && changedColumns(change, rules).length > 0,
  )
  return {
    rows: isFinal || rules.final ? null : rows,
    touched: touchedBy(rows, keyOf, rules).slice(0, MOST_TOUCHED),
    entries,
  }
}

/**
 * Makes all that a user changes from here to the end of this `inTransaction` one step of the history: of the event, or without one of the
 * office. The step takes its words from the audit log. A transaction that changes nothing leaves none.
 */
export async function keepStep(tx: Tx, actor: Actor, rules: KeepRules, eventId: string = OFFICE_ID): Promise<void> {
  if (actor.kind !== "user" || !keepsSteps(tx)) return
  await noteRows(tx)
  beforeCommit(tx, async () => {
    const { rows, touched, entries } = await takeRows(tx, rules)
    const own = entries.filter(({ action }) => rules.namedBy.includes(action.split(".")[0] ?? ""))
    const leading = rules.namedBy.find((name) => entries.some((entry) => entry.action === name))
    const action = leading ?? (own.at(-1) ?? entries.at(-1))?.action
    const named = entries.filter((entry) => entry.action === action)
    const [first] = named
    if (!first || (rows !== null && touched.length === 0)) return accept(null)
    if (eventId === OFFICE_ID) await ensureOffice(tx)
    const title = (await rules.hidesTitle?.(tx, first.subjectId)) ? "" : first.subjectTitle
    const subject = { kind: first.subjectKind, id: first.subjectId, title }
    await writeStep(tx, actor, {
      eventId,
      area: rules.area,
      words: { code: "rows", action, title: subject.id === eventId ? "" : subject.title, count: named.length },
      touched,
      data: rowsFormat.freeze({ rows, subject, entries: entries.map(({ id }) => id) }),
    })
    return accept(null)
  })
}
