import { roomsKey } from "@/lib/core/meetings/rules/rooms"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { loadLiveAnswers } from "../queries/live-answers"
import { PLAN_KEY, planAsPublished } from "../queries/stored-plan"
import { itinerariesOf } from "../rules/itineraries"
import { withAnswers } from "../rules/live-lists"
import { follow } from "../rules/sequence"
import type { PlanSnapshot } from "../schema"
import { entriesFormat } from "../schema/itinerary"

/** The plan as far as it concerns these people, so that the work does not grow with the event. */
function narrowedTo(plan: PlanSnapshot, ids: ReadonlySet<string>): PlanSnapshot {
  const own = (listed: readonly string[] = []): string[] => listed.filter((id) => ids.has(id))
  return {
    ...plan,
    people: plan.people.filter(({ id }) => ids.has(id)),
    meetings: plan.meetings.map((meeting) => ({
      ...meeting,
      attend: own(meeting.attend),
      notOpenTo: own(meeting.notOpenTo),
      live: meeting.live && { ...meeting.live, signedUp: own(meeting.live.signedUp) },
    })),
    seating: plan.seating.map((chart) => ({
      ...chart,
      seats: chart.seats.filter(({ participationId }) => ids.has(participationId)),
    })),
  }
}

/** Rewrites the published schedules of people whose choices or days have changed. No version is written. */
export async function rewriteOwnSchedules(tx: Tx, eventId: string, participationIds: readonly string[]): Promise<void> {
  const where = { eventId, status: "PUBLISHED" } as const
  const version = await tx.planVersion.findFirst({ where, orderBy: { number: "desc" }, select: PLAN_KEY })
  if (!version) return
  const published = await planAsPublished(tx, version)
  const substituteIds = published.meetings
    .flatMap(({ away = [] }) => away)
    .flatMap(({ participationId, substituteId }) =>
      substituteId && participationIds.includes(participationId) ? substituteId : [],
    )
  const ids = [...new Set([...participationIds, ...substituteIds])]
  const answers = JSON.parse(await loadLiveAnswers(tx, eventId, ids))
  const fresh = itinerariesOf(withAnswers(narrowedTo(published, new Set(ids)), answers))
  const stored = await tx.itinerary.findMany({
    where: { versionId: version.id, participationId: { in: [...fresh.keys()] } },
  })
  const rooms = new Map(published.meetings.map((meeting) => [meeting.id, roomsKey(meeting) || undefined]))
  const rows = stored.flatMap(({ participationId: id, entries: frozen }) => {
    const earlier = entriesFormat.open(frozen).map((entry) => ({ ...entry, roomId: rooms.get(entry.meetingId) }))
    const entries = entriesFormat.freeze(follow({ entries: earlier, listed: true }, fresh.get(id) ?? []).entries)
    return isSame(entries, frozen) ? [] : [{ id, entries }]
  })
  if (rows.length > 0)
    await tx.$executeRaw`
      UPDATE "Itinerary" SET entries = own.entries FROM jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) AS own (id text, entries jsonb)
      WHERE "versionId" = ${version.id} AND "participationId" = own.id`
}
