import { hasGuestList } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { db } from "@/lib/platform/db"
import type { SessionPlaces } from "../schema"
import { loadDemand } from "./attendees"

/** By meeting id, the places of the sessions that people sign up for only by options with a limit. Callers check permissions. */
export async function loadSessionPlaces(event: EventHead): Promise<Record<string, SessionPlaces>> {
  if (!hasGuestList(event)) return {}
  const links = await db().$queryRaw<{ meetingId: string; id: string; places: number | null }[]>`
    SELECT DISTINCT s."meetingId", o.id, o.places
    FROM "Question" q JOIN "QuestionOption" o ON o."questionId" = q.id JOIN "MeetingScope" s ON s."optionId" = o.id
    WHERE q."eventId" = ${event.id}`
  const limited = [...groupedBy(links, ({ meetingId }) => meetingId)].filter(([, options]) =>
    options.every(({ places }) => places !== null),
  )
  if (limited.length === 0) return {}
  const demands = await loadDemand(db(), event.id, true)
  return Object.fromEntries(
    limited.map(([meetingId, options]) => {
      const sum = (count: (option: (typeof links)[number]) => number | null | undefined): number =>
        options.reduce((total, option) => total + (count(option) ?? 0), 0)
      const taken = sum(({ id }) => demands.get(id)?.taken)
      const waiting = sum(({ id }) => demands.get(id)?.waiting.length)
      return [meetingId, { places: sum(({ places }) => places), taken, waiting }]
    }),
  )
}
