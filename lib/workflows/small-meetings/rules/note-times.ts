import { fixedTimesIn } from "@/lib/core/meetings/rules/note-times"
import type { MeetingForm } from "../schema"

type Noted = Pick<MeetingForm, "day" | "from" | "note">

/** The days and times in a meeting's remarks that were written for its old start. */
export function findUnmovedTimes(before: Noted, after: Noted): string[] {
  if (before.day === after.day && before.from === after.from) return []
  return fixedTimesIn(after.note).filter((words) => before.note.includes(words))
}
