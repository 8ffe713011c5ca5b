import { postedMeetings } from "@/lib/core/events/queries/sharing"
import { meetingStates } from "@/lib/core/meeting-state/queries"
import { phaseAt } from "@/lib/core/meeting-state/rules"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import type { Prisma } from "@/lib/generated/prisma/client"
import { fromMinutes, type Interval, overlaps, toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"

type Asked = {
  period: Interval
  roomId?: string
  /** Further events to look in. The ledger names the others, since it holds a room for whatever is published and not cancelled. */
  also?: Prisma.EventWhereInput
}

/** The meetings of a period as they were last published, each with its plan and phase. Visits are not for the public. */
export async function publishedMeetings({ period, roomId, also }: Asked, now: Date) {
  const touching = { from: { lt: fromMinutes(period.to) }, to: { gt: fromMinutes(period.from) } }
  const holds = await db().occupancy.groupBy({
    by: ["eventId"],
    where: { subjectKind: "ROOM", subjectId: roomId, cause: "MEETING", ...touching },
  })
  const holding = { id: { in: holds.flatMap(({ eventId }) => eventId ?? []) } }
  // A room's own name cards also serve a restricted meeting.
  const small = roomId ? { kind: "meeting" } : await postedMeetings()
  const events = await db().event.findMany({
    where: { AND: { OR: [{ kind: "event" }, small] }, archivedAt: null, OR: also ? [holding, also] : [holding] },
    select: { id: true, kind: true },
    orderBy: { id: "asc" },
  })
  const found = []
  for (const event of events) {
    const plan = (await latestPublished(db(), event.id))?.snapshot
    for (const meeting of plan?.meetings ?? []) {
      const { startsAt, endsAt } = meeting
      if (!plan || !startsAt || !endsAt || (roomId && !roomIdsOf(meeting).includes(roomId))) continue
      const time = { from: toMinutes(new Date(startsAt)), to: toMinutes(new Date(endsAt)) }
      if (overlaps(time, period)) found.push({ ...time, meeting, plan, isSmall: event.kind === "meeting" })
    }
  }
  const stateOf = await meetingStates({ meetingIds: found.map(({ meeting }) => meeting.id) })
  return found.map((entry) => ({ ...entry, phase: phaseAt(stateOf(entry.meeting.id), entry, now.getTime()).phase }))
}
