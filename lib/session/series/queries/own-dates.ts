import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { callWindows } from "@/lib/core/meetings/rules/item-calls"
import type { Interval } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import type { HeldDate } from "../schema"

/** Gives those of these dates at which a person is expected, each at their own hours and place. Callers check permissions. */
export async function loadOwnDates(tx: Tx, dates: readonly HeldDate[]): Promise<(personId: string) => HeldDate[]> {
  const meetingIds = dates.map(({ meeting }) => meeting.id)
  const called = await tx.meetingScope.findMany({
    where: { meetingId: { in: meetingIds }, agendaItems: { isEmpty: false } },
    select: { participation: { select: { id: true, eventId: true, personId: true } } },
  })
  const guests = called.flatMap(({ participation }) => participation ?? [])
  const hours = new Map<string, Interval | undefined>()
  for (const eventId of new Set(guests.map((guest) => guest.eventId))) {
    const windows = new Map((await meetingPlansOf(eventId, tx)).flatMap((meeting) => [...callWindows(meeting)]))
    for (const { id, personId } of guests.filter((guest) => guest.eventId === eventId))
      hours.set(eventId + personId, windows.get(id))
  }
  const online = await tx.participation.findMany({
    where: {
      attendsOnline: true,
      event: { meetings: { some: { id: { in: meetingIds }, NOT: { joinUrl: "", joinNumber: "" } } } },
    },
    select: { eventId: true, personId: true },
  })
  const remote = new Set(online.map(({ eventId, personId }) => eventId + personId))
  return (personId) =>
    dates
      .filter(({ meeting }) => meeting.personIds.includes(personId))
      .map((date) => {
        const key = date.meeting.eventId + personId
        return { ...date, meeting: { ...date.meeting, ...hours.get(key), ...(remote.has(key) && { place: "" }) } }
      })
}
