import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import { isDebate, reportsVotedOn } from "./reports"
import { isPreparatory, wordsOf } from "./session-order"

/** `meeting` is on the wrong side of `other`. */
type OutOfCourse = { meeting: MeetingPlan; other: MeetingPlan; how: "afterClosing" | "beforeOpening" | "beforeReport" }

/** What is possible but probably a mistake: a plenary before the opening, a plenary or a debate after the closing, a vote before its report. */
export function outOfCourse(all: readonly MeetingPlan[]): OutOfCourse[] {
  const meetings = scheduledOf(all)
  const plenaries = meetings.filter((meeting) => isPlenary(meeting) && !isPreparatory(meeting))
  const saying = (word: string) => plenaries.filter((meeting) => wordsOf(meeting).some((words) => words.includes(word)))
  const [opening, closing] = [saying("开幕")[0], saying("闭幕").at(-1)]
  const found: OutOfCourse[] = []
  for (const meeting of meetings) {
    if (opening && plenaries.includes(meeting) && meeting.from < opening.from)
      found.push({ meeting, other: opening, how: "beforeOpening" })
    if (closing && (isPlenary(meeting) || isDebate(meeting)) && meeting.from >= closing.to)
      found.push({ meeting, other: closing, how: "afterClosing" })
  }
  for (const { vote, plenary } of reportsVotedOn(plenaries))
    if ((vote.from ?? 0) < (plenary.from ?? 0)) found.push({ meeting: vote, other: plenary, how: "beforeReport" })
  return found
}
