import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { Prisma } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { partyKey } from "@/lib/logistics/buses/rules/propose"
import type { ReadablePart } from "@/lib/session/itineraries/queries/arrangements"
import { asPublished } from "@/lib/session/itineraries/queries/as-held"
import { narrowReading } from "@/lib/session/itineraries/queries/narrow-reading"
import { rowVersions } from "@/lib/session/itineraries/queries/own-state"
import { byPerson } from "@/lib/session/itineraries/rules/arrangements"
import { mealsForGroup } from "../rules/news"
import { mealsOverview } from "../rules/summary"
import { waveStart } from "../rules/waves"
import { type CountedSitting, PORTIONS } from "../schema"
import { mealsOf } from "./meals"

/** Minutes after their last meeting in which somebody still eats with the others. */
const STAYS_FOR = 8 * 60

/** SQL condition: the row is the person's, or that of somebody whom they stand in for. */
const OWN = `"participationId" IN (place.id, place."standsForId")`

/** The diners of a sitting by when and how they are served. A packed meal is certain once it is chosen or ordered. */
function servingsAt(
  sitting: CountedSitting,
  ordered: ReadonlySet<string>,
  partyOf: ReadonlyMap<string, string>,
  leavesAt: ReadonlyMap<string, number>,
): [Arrangement, string[]][] {
  const { id: sittingId, name, place, style, choices, diners } = sitting
  const waveOf = new Map(sitting.waves.flatMap((keys, wave) => keys.split(" ").map((key) => [key, wave] as const)))
  const startOf = (id: string): number | "packed" =>
    style === "packed" || choices.get(id) === "packed" || ordered.has(id)
      ? "packed"
      : waveStart(sitting, waveOf.get(partyOf.get(id) ?? "") ?? 0)
  const eating = PORTIONS.flatMap((portion) => diners[portion]).filter((id) => partyOf.has(id))
  const audience = sitting.categories.length > 0 ? "some" : sitting.audience
  return [...groupedBy(eating, startOf)].flatMap(([start, ids]) => {
    const at = start === "packed" ? sitting.from : start
    const values = { sitting: name, time: { dayAndTime: at }, place, packed: String(start === "packed") }
    const meetingId = sitting.meetingId ?? undefined
    const words = { sentence: { key: "personLines.next", values }, brief: { key: "personLines.brief", values } }
    const meal: Arrangement = {
      key: `meal ${sittingId}`,
      at,
      meetingId,
      sentence: { key: "mail.meal", values: { ...values, audience } },
      minorValues: ["audience"],
      line: { at, section: "day", urgency: "planned", meetingId, ...words },
    }
    // Meals are no longer listed once a person has left, which must not read as a cancellation.
    const byEnd = groupedBy(ids, (id) => Math.min(sitting.to, leavesAt.get(id) ?? Infinity))
    return Array.from(byEnd, ([until, own]): [Arrangement, string[]] => [{ ...meal, until }, own])
  })
}

/** The meals of each person whose meetings are not long over, by their published category and the wave of their published delegation. */
export const schedulePart: ReadablePart = {
  noun: "meals",
  isInFirstNotice: true,
  followsMeetings: true,
  overview: mealsOverview,
  forGroup: mealsForGroup,
  stamp: () => Prisma.sql`
    SELECT ${rowVersions("Sitting", '"eventId" = e.id')} || ${rowVersions("GroupBedNeed", '"eventId" = e.id')} || ${Prisma.join(
      (["MealChoice", "Stay", "BedNeed", "UnitReply", "Arrival", "Presence"] as const).map((table) =>
        rowVersions(table, OWN),
      ),
      " || ",
    )} WHERE EXISTS (SELECT FROM "Sitting" WHERE "eventId" = e.id)`,
  async read(reading) {
    const { tx, event, now } = reading
    if (!reading.plan) return new Map()
    const orders = await tx.$queryRaw<{ id: string; packed: string[] | null }[]>`
      SELECT id, CASE WHEN style <> 'packed' THEN "kitchenOrder" -> 'packed' END AS packed FROM "Sitting" WHERE "eventId" = ${event.id}`
    if (orders.length === 0) return new Map()
    const { plan = reading.plan, state, only } = await narrowReading(reading)
    const published = await asPublished(tx, plan, state)
    const categories = new Map(plan.people.map(({ id, category }) => [id, category]))
    const participants = published.participants.map((own) => ({
      ...own,
      category: categories.get(own.id) ?? own.category,
    }))
    const { sittings } = await mealsOf(event, tx, { ...published, participants }, only)
    const minute = toMinutes(now)
    const leavesAt = new Map<string, number>()
    for (const { cancelled, endsAt, attend, chair, speak, serve } of plan.meetings) {
      const end = cancelled || !endsAt ? minute : toMinutes(new Date(endsAt)) + STAYS_FOR
      if (end <= minute) continue
      for (const id of [...attend, ...chair, ...speak, ...serve])
        leavesAt.set(id, Math.max(end, leavesAt.get(id) ?? end))
    }
    const partyOf = new Map(
      plan.people.filter(({ id }) => leavesAt.has(id)).map((person) => [person.id, partyKey(person)]),
    )
    const packed = new Map(orders.map((order) => [order.id, order.packed]))
    return byPerson(
      sittings
        .filter(({ to }) => to > minute)
        .flatMap((sitting) => servingsAt(sitting, new Set(packed.get(sitting.id)), partyOf, leavesAt)),
    )
  },
}
