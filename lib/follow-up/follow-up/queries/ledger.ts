import { z } from "zod"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { groupedBy } from "@/lib/kernel/grouped"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { type Ledger, linesOf } from "../rules/figures"
import { itemStateOf } from "../rules/standing"
import { type Item, SOURCE_KINDS, type Step } from "../schema/item"
import { withExcuses } from "./excuses"
import { IN_LEDGER, stepKind } from "./items"

const sourceKind = z.enum(SOURCE_KINDS)
/** Later than any day of a step. */
const FOR_EVER = "9999"

/** `excusedIds`: the items that a circular excused when it went out. */
type Scope = {
  readonly day: string
  readonly scope?: "year" | "all"
  readonly countsSuggestions?: boolean
  readonly excusedIds?: readonly string[]
}

/** The last day whose steps count in a ledger that is asked for. */
const cutOffOf = (day: string): string => day || FOR_EVER

/**
 * The ledger as it was at the end of a day, made from the steps that it had by then. Without a day it is today's with all steps.
 * Callers check permissions.
 */
export async function ledgerOn(
  tx: Tx,
  { day: asked, scope = "year", countsSuggestions, excusedIds }: Scope,
  now: Date,
): Promise<Ledger> {
  const { zone, ownDays } = await officeSettingsOf(tx)
  const today = dayOf(now, zone)
  const day = asked === "" || asked > today ? today : asked
  const cutOff = cutOffOf(asked > today ? "" : asked)
  const since = scope === "all" ? "" : `${day.slice(0, 4)}-01-01`
  const item = {
    AND: countsSuggestions ? {} : IN_LEDGER,
    knownOn: { lte: cutOff },
    OR: [{ endedOn: null }, { endedOn: { gte: since } }],
  }
  const then = { item, fromOn: { lte: cutOff }, OR: [{ untilOn: null }, { untilOn: { gt: cutOff } }] }
  const rows = await tx.followUpItem.findMany({
    where: item,
    omit: { remindedAt: true, createdAt: true, changedAt: true },
    orderBy: [{ year: "asc" }, { number: "asc" }],
  })
  const stored = await tx.$queryRaw<(Omit<Step, "kind"> & { itemId: string; kind: string })[]>`
    SELECT "itemId", kind, day, "knownOn", due, "firstDue", "unitId", "ownerId", "ownerName" FROM "FollowUpStep"
    WHERE "itemId" = ANY(${rows.map(({ id }) => id)}) AND "knownOn" <= ${cutOff} ORDER BY position`
  const helping = await tx.followUpHelper.findMany({ where: then, orderBy: { id: "asc" } })
  const points = groupedBy(await tx.followUpCheckPoint.findMany({ where: then }), ({ itemId }) => itemId)
  const personIds = [
    ...stored.map(({ ownerId }) => ownerId),
    ...rows.map(({ askerId }) => askerId),
    ...helping.map(({ personId }) => personId),
  ]
  const people = await tx.$queryRaw<{ id: string; name: string; diedOn: string | null }[]>`
    SELECT id, name, death.day AS "diedOn" FROM "Person" LEFT JOIN "Death" death ON death."personId" = id
    WHERE id = ANY(${[...new Set(personIds)].filter((id) => id !== null)})`
  const units = await tx.unit.findMany({ select: { id: true, name: true } })
  const users = await tx.user.findMany({ select: { id: true, displayName: true } })
  const names = new Map<string | null, string>([
    ...[...people, ...units].map(({ id, name }) => [id, name] as const),
    ...users.map(({ id, displayName }) => [id, displayName] as const),
  ])
  const dead = new Set<string | null>(
    people.filter(({ diedOn }) => diedOn !== null && diedOn <= day).map(({ id }) => id),
  )
  const steps = groupedBy(stored, ({ itemId }) => itemId)
  const helpers = groupedBy(helping, ({ itemId }) => itemId)

  const items = rows.map((row): Item => {
    const standing = itemStateOf(
      (steps.get(row.id) ?? []).map((step) => ({ ...step, kind: stepKind.parse(step.kind) })),
    )
    return {
      ...row,
      ...standing,
      // Whatever a ledger counts has the lamps of the ledger.
      ...IN_LEDGER,
      keptColumns: keptColumns.parse(row.keptColumns),
      sourceKind: sourceKind.parse(row.sourceKind),
      asker: names.get(row.askerId) ?? row.askerName,
      supervisor: names.get(row.supervisorId) ?? "",
      unit: names.get(standing.unitId) ?? "",
      owner: names.get(standing.ownerId) ?? standing.ownerName,
      ownerGone: dead.has(standing.ownerId),
      checkPoints: points.get(row.id) ?? [],
      helpers: (helpers.get(row.id) ?? []).map((helper) => ({
        ...helper,
        name: names.get(helper.unitId ?? helper.personId) ?? "",
        answeredOn: helper.answeredOn !== null && helper.answeredOn <= cutOff ? helper.answeredOn : null,
      })),
    }
  })
  const excused = excusedIds
    ? items.map((own): Item => (excusedIds.includes(own.id) ? { ...own, excuse: "issued" } : own))
    : await withExcuses(tx, items, cutOff)
  return {
    day,
    lines: linesOf(
      excused.filter(({ endedOn }) => endedOn === null || endedOn >= since),
      day,
      ownDays,
    ),
  }
}

type Report = { readonly itemId: string; readonly day: string; readonly text: string }

/** What was last reported of each of these items, as of a day or else as it stands. */
export async function lastReports(tx: Tx, ids: readonly string[], day: string): Promise<Map<string, Report>> {
  const rows = await tx.$queryRaw<Report[]>`
    SELECT DISTINCT ON ("itemId") "itemId", day, text FROM "FollowUpStep"
    WHERE "itemId" = ANY(${[...ids]}) AND kind IN ('progress', 'done') AND "knownOn" <= ${cutOffOf(day)}
    ORDER BY "itemId", position DESC`
  return new Map(rows.map((row) => [row.itemId, row]))
}
