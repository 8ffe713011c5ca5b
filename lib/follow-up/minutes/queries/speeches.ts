import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"

/** Somebody spoke on one item of a meeting, or in one day's bulletin of their delegation. */
export type PersonSpeech = {
  readonly id: string
  readonly personId: string
  readonly eventId: string
  /** Null for a bulletin. */
  readonly meetingId: string | null
  /** An ISO day. */
  readonly day: string
  /** The title of the meeting, or for a bulletin of the event. */
  readonly occasion: string
  /** The item of the agenda, or the delegation. */
  readonly subject: string
}

/**
 * The speeches of these persons on the ISO days `from` to `until`, earliest first: from the records of meetings, issued or not, and
 * from confirmed bulletins. Callers check permissions.
 */
export async function speechesOf(
  personIds: readonly string[],
  { from, until }: { from: string; until: string },
  tx: Tx = db(),
): Promise<PersonSpeech[]> {
  const rows = await tx.speech.findMany({
    where: {
      participation: { personId: { in: [...personIds] }, event: { startsOn: { lte: until }, endsOn: { gte: from } } },
      OR: [
        { part: { removed: false, minutes: { meeting: { cancelledAt: null } } } },
        { bulletin: { state: "confirmed" } },
      ],
    },
    select: {
      id: true,
      participation: {
        select: { personId: true, event: { select: { id: true, title: true, startsOn: true, zone: true } } },
      },
      part: {
        select: {
          title: true,
          minutes: { select: { meeting: { select: { id: true, title: true, startsAt: true } } } },
        },
      },
      bulletin: { select: { day: true, delegation: true } },
    },
    orderBy: { id: "asc" },
  })
  return rows
    .map(({ id, participation: { personId, event }, part, bulletin }): PersonSpeech => {
      const meeting = part?.minutes.meeting
      return {
        id,
        personId,
        eventId: event.id,
        meetingId: meeting?.id ?? null,
        day: bulletin?.day ?? (meeting?.startsAt ? dayOf(meeting.startsAt, event.zone) : event.startsOn),
        occasion: meeting?.title ?? event.title,
        subject: part?.title ?? bulletin?.delegation ?? "",
      }
    })
    .filter(({ day }) => day >= from && day <= until)
    .sort((a, b) => a.day.localeCompare(b.day))
}
