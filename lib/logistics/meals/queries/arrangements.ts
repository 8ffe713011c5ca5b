import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { partyKey } from "@/lib/logistics/buses/rules/propose"
import type { Arranged } from "@/lib/session/itineraries/queries/arrangements"
import { asPublished } from "@/lib/session/itineraries/queries/as-held"
import { byPerson } from "@/lib/session/itineraries/rules/arrangements"
import { waveStart } from "../rules/waves"
import { type CountedSitting, PORTIONS } from "../schema"
import { mealsOf } from "./meals"

/** The diners of a sitting by when and how they are served. A packed meal is certain once it is chosen or ordered. */
function servingsAt(sitting: CountedSitting, partyOf: ReadonlyMap<string, string>): [Arrangement, string[]][] {
  const { id: sittingId, name, place, style, choices, diners } = sitting
  const ordered = new Set(sitting.ordered?.packed)
  const waveOf = new Map(sitting.waves.flatMap((keys, wave) => keys.split(" ").map((key) => [key, wave] as const)))
  const startOf = (id: string): number | "packed" =>
    style === "packed" || choices.get(id) === "packed" || ordered.has(id)
      ? "packed"
      : waveStart(sitting, waveOf.get(partyOf.get(id) ?? "") ?? 0)
  const eating = PORTIONS.flatMap((portion) => diners[portion]).filter((id) => partyOf.has(id))
  return [...groupedBy(eating, startOf)].map(([start, ids]) => {
    const at = start === "packed" ? sitting.from : start
    const values = { sitting: name, time: { dayAndTime: at }, place, packed: String(start === "packed") }
    return [{ key: `meal ${sittingId}`, at, sentence: { key: "mail.meal", values } }, ids]
  })
}

/** The meals of each person who still has a meeting to go to, at the time of the wave of their published delegation. */
export const arranged: Arranged = {
  noun: "meals",
  async read({ tx, event, plan, now }) {
    if ((await tx.sitting.count({ where: { eventId: event.id } })) === 0) return new Map()
    const { sittings } = await mealsOf(event, tx, await asPublished(tx, plan))
    const toCome = plan.meetings.filter(({ cancelled, endsAt }) => !cancelled && endsAt && new Date(endsAt) > now)
    const expected = new Set(toCome.flatMap(({ attend, chair, speak, serve }) => [attend, chair, speak, serve].flat()))
    const partyOf = new Map(
      plan.people.filter(({ id }) => expected.has(id)).map((person) => [person.id, partyKey(person)]),
    )
    return byPerson(sittings.filter(({ to }) => to > toMinutes(now)).flatMap((sitting) => servingsAt(sitting, partyOf)))
  },
}
