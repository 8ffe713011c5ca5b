import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { EventPart, NowPart } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { answersNotice, type CopyRows, isForWholeEvent } from "@/lib/core/notices/facts"
import type { noticeTables } from "@/lib/core/notices/tables"
import { isPlaceholder, stillListed } from "@/lib/core/people/rules/entry-kind"
import type { peopleTables } from "@/lib/core/people/tables"
import type { PresenceFacts } from "@/lib/core/presence/facts"
import { groupedBy } from "@/lib/kernel/grouped"
import { millisecondsOf, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import type { UnitFacts } from "./checks"
import { unitMembers } from "./rules/members"
import type { unitTables } from "./tables"

type Source = Rows<typeof unitTables & typeof noticeTables & typeof peopleTables> & CopyRows
const reads = {
  UnitAgent: "all",
  UnitReply: "all",
  Notice: ["id", "title", "meetingId", "asksAbout", "wantsAnswer", "answerBy", "createdAt"],
  Participation: ["id", "forUnit"],
  NoticeRecipient: ["noticeId", "participationId"],
} as const satisfies Reads<Source>
type Read = RowsRead<Source, typeof reads>
type Earlier = EventPart & NowPart & PlanPart & PresenceFacts

/** Titles of the notices whose silent recipients are to be telephoned now. */
function callsDueIn(
  { Notice, NoticeRecipient, Participation }: Read,
  { event, now, plan, answers }: Earlier,
): string[] {
  const hours = event.settings.notices.ladder.find(({ step }) => step === "phone")?.hours
  if (hours === undefined) return []
  const answersOf = groupedBy(answers, ({ participationId }) => participationId)
  const recipients = groupedBy(NoticeRecipient, ({ noticeId }) => noticeId)
  const ahead = plan.meetings.filter(({ from }) => from !== null && from > now)
  const isSilent = (participationId: string, notice: Read["Notice"][number]): boolean =>
    !answersOf
      .get(participationId)
      ?.some(
        (answer) =>
          answersNotice(answer, notice) ||
          (notice.asksAbout !== "NOTICE" && millisecondsOf(answer.saidAt) >= millisecondsOf(notice.createdAt)),
      )
  // As in `loadOwing`, a unit has answered for the people whom it has named at a small meeting.
  const placeIds = new Set(Participation.filter(({ forUnit }) => forUnit && isSmallMeeting(event)).map(({ id }) => id))
  const unnamedIds = new Set(
    stillListed(plan.participants)
      .filter(isPlaceholder)
      .map(({ id }) => id),
  )
  const isDue = (id: string, notice: Read["Notice"][number]): boolean =>
    (!placeIds.has(id) || notice.asksAbout === "NOTICE" || unnamedIds.has(id)) && isSilent(id, notice)
  return sortedBy(Notice, ({ id }) => [id])
    .filter(
      ({ wantsAnswer, answerBy }) => wantsAnswer && answerBy && millisecondsOf(answerBy) <= (now + hours * 60) * 60_000,
    )
    .filter(({ meetingId }) => ahead.some(({ id }) => id === (meetingId ?? id)))
    .filter((notice) => recipients.get(notice.id)?.some(({ participationId }) => isDue(participationId, notice)))
    .map(({ title }) => title)
}

function facts(rows: Read, earlier: Earlier): { units: UnitFacts } {
  const replied = new Set(rows.UnitReply.map(({ participationId }) => participationId))
  const people = earlier.plan.participants.filter(({ id }) => replied.has(id))
  return {
    units: {
      withLiaison: rows.UnitAgent.filter(({ role }) => role === "liaison").map(({ unit }) => unit),
      members: unitMembers(people, rows.UnitReply, earlier.answers.filter(isForWholeEvent)),
      callsDue: callsDueIn(rows, earlier),
    },
  }
}

export const unitFacts = { reads, of: facts }
