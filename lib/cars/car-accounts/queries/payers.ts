import { mayDispatch } from "@/lib/cars/cars/policy"
import { PRIVATE_REQUESTS } from "@/lib/cars/cars/queries/reader"
import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import { visibleEvents } from "@/lib/core/events/queries/list"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { type NamedPayer, type Payer, payerKey, THE_OFFICE } from "../schema/money"

/** As many of the latest events as are offered. */
const EVENTS = 50

/**
 * Whom the dispatcher may name as a payer: the office, the living who have ridden, those who have an account, the units, and the latest events
 * that the actor sees. The caller checks the right.
 */
export async function payersFor(actor: Actor, tx: Tx = db()): Promise<NamedPayer[]> {
  const named = { select: { id: true, name: true }, orderBy: { name: "asc" } } as const
  const shown = mayDispatch(actor, await carRuleOf(tx)) ? {} : { request: { NOT: PRIVATE_REQUESTS } }
  const persons = await tx.person.findMany({
    where: { OR: [{ carEntries: { some: {} } }, { rides: { some: shown }, death: null }] },
    ...named,
  })
  const units = await tx.unit.findMany(named)
  const events = await tx.event.findMany({
    where: { AND: visibleEvents(actor), kind: { notIn: ["office", "meeting"] } },
    select: { id: true, shortTitle: true },
    orderBy: { startsOn: "desc" },
    take: EVENTS,
  })
  return [
    THE_OFFICE,
    ...persons.map((person): NamedPayer => ({ ...person, kind: "person" })),
    ...units.map((unit): NamedPayer => ({ ...unit, kind: "unit" })),
    ...events.map(({ id, shortTitle }): NamedPayer => ({ id, name: shortTitle, kind: "event" })),
  ]
}

export const findPayer = (payers: readonly NamedPayer[], payer: Payer): NamedPayer | undefined =>
  payers.find((known) => payerKey(known) === payerKey(payer))
