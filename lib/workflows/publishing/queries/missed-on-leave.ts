import type { Told, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { loadUnawareOfSeats } from "@/lib/core/notices/queries/heard"
import { PLAN_PART } from "@/lib/core/notices/schema/heard"
import { changeWords } from "@/lib/session/itineraries/rules/change-words"
import { diffItineraries } from "@/lib/session/itineraries/rules/diff"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { changesFormat, entriesFormat } from "@/lib/session/itineraries/schema/itinerary"
import { factKeyOf, isSeatChange } from "../rules/plan-facts"

const say = wordsOf("changes")

function returningIn(before: PlanSnapshot, after: PlanSnapshot): Set<string> {
  const ids = before.meetings.flatMap(({ id, away = [] }) => {
    const still = new Set(
      after.meetings.find((meeting) => meeting.id === id)?.away?.map(({ participationId }) => participationId),
    )
    return away.map(({ participationId }) => participationId).filter((personId) => !still.has(personId))
  })
  return new Set(ids)
}

/** People on leave hear nothing of the meetings that they miss. These lines catch up with those who return. Callers check permissions. */
export async function loadMissedOnLeave(
  { tx, event, now }: Omit<Writing, "actor">,
  before: PlanSnapshot,
  after: PlanSnapshot,
): Promise<Told[]> {
  const returning = returningIn(before, after)
  if (returning.size === 0) return []
  const unaware = await loadUnawareOfSeats(tx, [...returning])
  const lines: Told[] = []
  for (const [id, entries] of itinerariesOf(after, returning)) {
    const rows = await tx.itinerary.findMany({
      where: { participationId: id, version: { status: "PUBLISHED" } },
      select: { entries: true, changes: true, version: { select: { number: true } } },
      orderBy: { version: { number: "desc" } },
    })
    const versions = rows.map((row) => ({
      number: row.version.number ?? 0,
      entries: entriesFormat.open(row.entries),
      changes: changesFormat.open(row.changes),
    }))
    for (const entry of entries.filter(({ away, endsAt }) => !away && new Date(endsAt) > now)) {
      const isOfMeeting = (item: object): boolean => "meetingId" in item && item.meetingId === entry.meetingId
      const heard =
        versions.find((version) => !version.entries.find(isOfMeeting)?.away || version.changes.some(isOfMeeting)) ??
        versions.at(-1)
      if (!heard || heard === versions[0]) continue
      for (const change of diffItineraries(heard.entries.filter(isOfMeeting), [entry])) {
        // A seat that they get is news of the version itself.
        if (isSeatChange(change) && (change.code !== "seat_withdrawn" || unaware.has(id))) continue
        const words = say((t, locale) => changeWords(change, t, event.zone, locale))
        lines.push({ id, words, part: PLAN_PART, about: factKeyOf(change, event, after), heard: heard.number })
      }
    }
  }
  return lines
}
