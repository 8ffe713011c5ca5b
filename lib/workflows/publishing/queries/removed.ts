import { openChannels } from "@/lib/core/channels/queries"
import { hasOpenChannel, routeOf } from "@/lib/core/channels/rules"
import { channelOrder } from "@/lib/core/channels/schema"
import type { Writing } from "@/lib/core/contracts/change"
import type { Recipient } from "@/lib/core/notices/queries/mail-writer"
import { LAST_ADDRESS, lastAddress } from "@/lib/core/people/store/addresses"
import type { PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"

export const isAhead = ({ cancelled, endsAt }: SnapshotMeeting, now: Date): boolean =>
  !cancelled && endsAt !== null && new Date(endsAt) > now

export function findRemovedIds(before: PlanSnapshot, after: PlanSnapshot): string[] {
  const staying = new Set(after.people.map(({ id }) => id))
  return before.people.map(({ id }) => id).filter((id) => !staying.has(id))
}

/** The people whom `after` drops, without those who are still on the list in another row. Nobody, once all meetings are over. */
export async function loadRemovedPeople(
  { tx, event, now }: Omit<Writing, "actor">,
  before: PlanSnapshot,
  after: PlanSnapshot,
): Promise<Recipient[]> {
  const ids = findRemovedIds(before, after)
  if (ids.length === 0 || !before.meetings.some((meeting) => isAhead(meeting, now))) return []
  const rows = await tx.$queryRaw<{ id: string; personId: string; value: unknown }[]>`
    WITH noted AS (SELECT * FROM "HeardFact" WHERE part = ${LAST_ADDRESS} AND "participationId" = ANY(${ids}))
    SELECT DISTINCT ON ("participationId") "participationId" AS id, key AS "personId", value FROM noted WHERE NOT EXISTS (
      SELECT FROM "Participation" place JOIN "Person" person ON person.id = place."personId"
      WHERE "eventId" = ${event.id} AND "listedUntil" IS NULL AND NOT "tasksOnly" AND (person.id = key
        OR person.name = value->>0 AND lower(email) = lower(value->>1) AND (email <> '' OR phone = value->>2)))
    ORDER BY "participationId", noted.id DESC`
  const open = await openChannels(tx)
  return rows.map(({ id, personId, value }) => {
    const [name, email, phone, chosen] = lastAddress.parse(value)
    const route = routeOf(open, { email, phone }, chosen && channelOrder.parse(chosen))
    return { id, personId, name, email, phone, isPlaceholder: false, route: hasOpenChannel(open, route) ? route : [] }
  })
}
