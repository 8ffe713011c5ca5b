import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { partyKey } from "@/lib/logistics/buses/rules/propose"
import type { ReadablePart } from "@/lib/session/itineraries/queries/arrangements"
import { asPublished } from "@/lib/session/itineraries/queries/as-held"
import { byPerson } from "@/lib/session/itineraries/rules/arrangements"
import { mealsForGroup } from "../rules/news"
import { mealsOverview } from "../rules/summary"
import { waveStart } from "../rules/waves"
import { type CountedSitting, PORTIONS } from "../schema"
import { mealsOf } from "./meals"

/** The diners of a sitting by when and how they are served. A packed meal is certain once it is chosen or ordered. */
function servingsAt(
  sitting: CountedSitting,
  partyOf: ReadonlyMap<string, string>,
  lastEnds: ReadonlyMap<string, number>,
): [Arrangement, string[]][] {
  const { id: sittingId, name, place, style, choices, diners } = sitting
  const ordered = new Set(sitting.ordered?.packed)
  const waveOf = new Map(sitting.waves.flatMap((keys, wave) => keys.split(" ").map((key) => [key, wave] as const)))
  const startOf = (id: string): number | "packed" =>
    style === "packed" || choices.get(id) === "packed" || ordered.has(id)
      ? "packed"
      : waveStart(sitting, waveOf.get(partyOf.get(id) ?? "") ?? 0)
  const eating = PORTIONS.flatMap((portion) => diners[portion]).filter((id) => partyOf.has(id))
  const audience = sitting.categories.length > 0 ? "some" : sitting.audience
  return [...groupedBy(eating, startOf)].flatMap(([start, ids]) => {
    const at = start === "packed" ? sitting.from : start
    const values = { sitting: name, time: { dayAndTime: at }, place, packed: String(start === "packed"), audience }
    const meal = {
      key: `meal ${sittingId}`,
      at,
      meetingId: sitting.meetingId ?? undefined,
      sentence: { key: "mail.meal", values },
      minorValues: ["audience"],
    }
    // Meals are no longer listed after a person's last meeting, which must not read as a cancellation.
    const byEnd = groupedBy(ids, (id) => Math.min(sitting.to, lastEnds.get(id) ?? Infinity))
    return Array.from(byEnd, ([until, own]): [Arrangement, string[]] => [{ ...meal, until }, own])
  })
}

/** The meals of each person who still has a meeting to go to, at the time of the wave of their published delegation. */
export const schedulePart: ReadablePart = {
  noun: "meals",
  isInFirstNotice: true,
  followsMeetings: true,
  overview: mealsOverview,
  forGroup: mealsForGroup,
  async read({ tx, event, plan, now, state }) {
    if (!plan || (await tx.sitting.count({ where: { eventId: event.id } })) === 0) return new Map()
    const { sittings } = await mealsOf(event, tx, await asPublished(tx, plan, state))
    const toCome = plan.meetings.filter(({ cancelled, endsAt }) => !cancelled && endsAt && new Date(endsAt) > now)
    const lastEnds = new Map<string, number>()
    for (const { endsAt, attend, chair, speak, serve } of toCome) {
      const end = toMinutes(new Date(endsAt ?? now))
      for (const id of [...attend, ...chair, ...speak, ...serve])
        lastEnds.set(id, Math.max(end, lastEnds.get(id) ?? end))
    }
    const partyOf = new Map(
      plan.people.filter(({ id }) => lastEnds.has(id)).map((person) => [person.id, partyKey(person)]),
    )
    return byPerson(
      sittings.filter(({ to }) => to > toMinutes(now)).flatMap((sitting) => servingsAt(sitting, partyOf, lastEnds)),
    )
  },
}
