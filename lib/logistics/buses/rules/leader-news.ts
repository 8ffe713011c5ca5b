import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { EventState } from "@/lib/core/contracts/change"
import type { EventHead } from "@/lib/core/events/schema"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { instantOf } from "@/lib/kernel/zoned"
import type { BusPlan, Shuttle } from "../schema"
import { isAwayFrom, stillToCome } from "./shuttles"

/** What each leader has to know until the last run has arrived: the bus, who has a seat on it, and which meetings they miss. */
export function leadersArrangements(
  { buses, seats }: BusPlan,
  shuttles: readonly Shuttle[],
  { participants, presence }: Pick<EventState, "participants" | "presence">,
  { endsOn, zone }: EventHead,
  now: number,
): [Arrangement, string[]][] {
  const seatsByBus = groupedBy(seats, ({ busId }) => busId)
  return buses.flatMap(({ id: busId, name: bus, leaderId }) => {
    const own = shuttles.filter(({ runs }) => runs.some((run) => run.busId === busId))
    const until =
      own.length > 0
        ? Math.max(...own.map(({ endsAt }) => endsAt))
        : toMinutes(instantOf(endsOn, "23:59", zone) ?? new Date(endsOn))
    if (!leaderId || until <= now) return []
    const coming = stillToCome(own, now).map(({ meeting }) => meeting)
    const span = { at: coming[0]?.from ?? until, until }
    const leads = { ...span, key: `leads ${busId}`, isRole: true, sentence: { key: "mail.leads", values: { bus } } }
    const seated = new Set(seatsByBus.get(busId)?.map(({ participationId }) => participationId))
    const riders = [...seated].flatMap((id): Arrangement[] => {
      const name = listedAs(participants, id)?.name
      const missed = presence.has(id) ? coming.filter((meeting) => isAwayFrom(presence, id, meeting)) : []
      if (!name || id === leaderId || missed.length === coming.length) return []
      const misses = missed.length > 0 ? { list: missed.map(({ title }) => title) } : "none"
      const sentence = { key: "mail.rider", values: { id, name, bus, misses } }
      return [{ ...span, key: `rider ${busId} ${id}`, detailOf: leads.key, sentence, minorValues: ["name", "bus"] }]
    })
    return [leads, ...riders].map((arrangement): [Arrangement, string[]] => [arrangement, [leaderId]])
  })
}
