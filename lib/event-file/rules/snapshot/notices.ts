import type { EventHead } from "@/lib/events/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import type { NoticeFacts } from "@/lib/notices/checks"
import type { Participant } from "@/lib/people/schema"
import type { UnitFacts } from "@/lib/units/checks"
import { unitMembers } from "@/lib/units/rules/members"
import type { FileTables } from "../../schema/tables"
import { byId, millisecondsOf, rowAt, sortedBy } from "./rows"

// The server asks these questions in SQL, of thousands of receipts: lib/notices/queries/facts.ts and lib/units/queries/units.ts.

type Notice = FileTables["Notice"][number]
type Answer = FileTables["Presence"][number]

const isForWholeEvent = ({ meetingId, noticeId, from }: Answer): boolean =>
  meetingId === null && noticeId === null && from === null

/** Whether this is the standing answer to what the notice asks. */
function answers(answer: Answer, notice: Notice): boolean {
  if (answer.endedAt !== null) return false
  if (notice.asksAbout === "EVENT") return isForWholeEvent(answer)
  return notice.asksAbout === "MEETING"
    ? answer.meetingId !== null && answer.meetingId === notice.meetingId
    : answer.noticeId === notice.id
}

const answersByPerson = ({ Presence }: FileTables) => groupedBy(Presence, ({ participationId }) => participationId)

/** Tells whether somebody has opened their own page at an instant or after it. */
function visitsIn({ PersonalLink }: FileTables): (participationId: string, since: string | null) => boolean {
  const links = groupedBy(PersonalLink, ({ participationId }) => participationId)
  return (participationId, since) =>
    (links.get(participationId) ?? []).some(
      ({ lastOpenedAt }) =>
        lastOpenedAt !== null && since !== null && millisecondsOf(lastOpenedAt) >= millisecondsOf(since),
    )
}

/** For everybody who was sent the plan, where the latest notice about it stands. */
function receiptsIn(tables: FileTables) {
  const notices = byId(tables.Notice)
  const versions = byId(tables.PlanVersion)
  const answersOf = answersByPerson(tables)
  const hasLooked = visitsIn(tables)
  const copies = tables.NoticeRecipient.flatMap(({ participationId, noticeId, readAt }) => {
    const notice = rowAt(notices, noticeId)
    const number = versions.get(notice.versionId ?? "")?.number
    return notice.kind === "PUBLISHED" ? { id: participationId, readAt, notice, number } : []
  })
  const latest = new Map(sortedBy(copies, ({ number }) => [number]).map((copy) => [copy.id, copy]))
  return [...latest.values()].map(({ id, readAt, notice, number = 0 }) => {
    const answer = answersOf.get(id)?.find((given) => answers(given, notice))
    const answeredSince = answer !== undefined && millisecondsOf(answer.saidAt) >= millisecondsOf(notice.createdAt)
    const unseen = number > 1 && !answeredSince && readAt === null && !hasLooked(id, notice.createdAt)
    return { id, unanswered: !answer, unseen, outdated: !unseen && (answer?.seenVersion ?? number) < number }
  })
}

/** Where the notices stand. The outbox is not in a file, so a refusal sent by another channel than mail counts as untold. */
export function noticesIn(tables: FileTables): NoticeFacts {
  const receipts = receiptsIn(tables)
  const whose = (state: "unanswered" | "unseen" | "outdated") =>
    receipts.flatMap((receipt) => (receipt[state] ? receipt.id : []))
  const standing = tables.Presence.filter(({ endedAt }) => endedAt === null)
  const who = (is: (answer: Answer) => boolean) => standing.filter(is).map(({ participationId }) => participationId)
  const sentTo = new Set(tables.NoticeRecipient.map(({ participationId }) => participationId))
  const places = byId(tables.Participation)
  const persons = byId(tables.Person)
  const hasLooked = visitsIn(tables)
  const [first] = sortedBy(tables.Notice, ({ createdAt }) => [millisecondsOf(createdAt)])
  return {
    firstSentAt: first ? toMinutes(new Date(first.createdAt)) : null,
    never: tables.Participation.flatMap(({ id, category }) =>
      receipts.length > 0 && category !== "STAFF" && !sentTo.has(id) ? id : [],
    ),
    unanswered: whose("unanswered"),
    unseen: whose("unseen"),
    outdated: whose("outdated"),
    leaveOpen: who(({ answer, decision }) => answer === "LEAVE" && decision === "PENDING"),
    substituteOpen: who(({ answer, decision }) => answer === "SUBSTITUTE" && decision === "PENDING"),
    refusalUntold: who(
      ({ participationId, decision, decidedAt }) =>
        decision === "REFUSED" &&
        rowAt(persons, rowAt(places, participationId).personId).email === "" &&
        !hasLooked(participationId, decidedAt),
    ),
    leaves: sortedBy(standing, ({ id }) => [id])
      .filter(
        ({ answer, noticeId, decision }) =>
          answer === "LEAVE" && noticeId === null && decision && decision !== "REFUSED",
      )
      .map((leave) => pick(leave, ["participationId", "meetingId", "from", "to", "saidAt", "reason"])),
  }
}

/** Titles of the notices whose silent recipients are to be telephoned now. */
function callsDueIn(tables: FileTables, { settings }: EventHead, now: Date): string[] {
  const hours = settings.notices.ladder.find(({ step }) => step === "phone")?.hours
  if (hours === undefined) return []
  const answersOf = answersByPerson(tables)
  const recipients = groupedBy(tables.NoticeRecipient, ({ noticeId }) => noticeId)
  const ahead = tables.Meeting.filter(({ startsAt }) => startsAt !== null && millisecondsOf(startsAt) > now.getTime())
  const isSilent = (participationId: string, notice: Notice): boolean =>
    !answersOf
      .get(participationId)
      ?.some(
        (answer) =>
          answers(answer, notice) ||
          (notice.asksAbout !== "NOTICE" && millisecondsOf(answer.saidAt) >= millisecondsOf(notice.createdAt)),
      )
  return sortedBy(tables.Notice, ({ id }) => [id])
    .filter(
      ({ wantsAnswer, answerBy }) =>
        wantsAnswer && answerBy !== null && millisecondsOf(answerBy) <= now.getTime() + hours * 3_600_000,
    )
    .filter(({ meetingId }) => ahead.some(({ id }) => id === (meetingId ?? id)))
    .filter((notice) => recipients.get(notice.id)?.some(({ participationId }) => isSilent(participationId, notice)))
    .map(({ title }) => title)
}

/** What the checks of units read. */
export function unitsIn(tables: FileTables, event: EventHead, people: readonly Participant[], now: Date): UnitFacts {
  const replied = new Set(tables.UnitReply.map(({ participationId }) => participationId))
  return {
    withLiaison: tables.UnitAgent.flatMap(({ unit, role }) => (role === "liaison" ? unit : [])),
    members: unitMembers(
      people.filter(({ id }) => replied.has(id)),
      tables.UnitReply,
      tables.Presence.filter((answer) => answer.endedAt === null && isForWholeEvent(answer)),
    ),
    callsDue: callsDueIn(tables, event, now),
  }
}
