import type { Writing } from "@/lib/core/contracts/change"
import { writeEventDetails } from "@/lib/core/events/store/update"
import { cancelMeeting, changeMeetings, restoreMeeting } from "@/lib/core/meetings/store/cancel"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { daysWords } from "@/lib/workflows/publishing/queries/event-days"
import { LAST_DAY } from "../queries/last-day"
import type { Answered, ChangeRecord } from "../schema/record"

const writeLastDay = ({ tx, actor, event }: Writing, endsOn: string): Promise<Outcome<unknown>> =>
  writeEventDetails(tx, actor, event.id, { ...pick(event, ["title", "shortTitle", "startsOn", "zone"]), endsOn })

/** Gives the event its new last day, and cancels the meetings that go with that. */
export async function writeDays(writing: Writing, days: ChangeRecord["days"]): Promise<Outcome<unknown>> {
  if (!days) return accept(null)
  const written = await writeLastDay(writing, days.is)
  return written.ok ? changeMeetings(writing, days.cancelledIds, cancelMeeting) : written
}

/** Takes that back, and returns the line that says so. Refuses `days_changed_since`, and `room_taken` for a restored meeting. */
export async function restoreDays(writing: Writing, days: ChangeRecord["days"]): Promise<Outcome<Answered["answers"]>> {
  const { event } = writing
  if (!days) return accept([])
  if (event.endsOn !== days.is) return refuse({ code: "days_changed_since" })
  const restored = await changeMeetings(writing, days.cancelledIds, restoreMeeting)
  const written = restored.ok ? await writeLastDay(writing, days.was) : restored
  const lines = [{ key: "days", words: daysWords(event, { ...event, endsOn: days.was }) }]
  return written.ok ? accept([{ by: LAST_DAY.by, title: LAST_DAY.title(), lines, kept: null }]) : written
}
