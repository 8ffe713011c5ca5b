import type { accountTables } from "@/lib/core/accounts/tables"
import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import type { peopleTables } from "@/lib/core/people/tables"
import type { PresenceFacts, StandingAnswer } from "@/lib/core/presence/facts"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { byId, millisecondsOf, rowAt, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import type { NoticeFacts } from "./checks"
import type { noticeTables } from "./tables"

/** The copies of notices, whose table is declared with the itineraries. */
export type CopyRows = { NoticeRecipient: { noticeId: string; participationId: string; readAt: string | null }[] }
type Source = Rows<typeof noticeTables & typeof peopleTables & typeof accountTables> &
  CopyRows & { PlanVersion: { id: string; number: number }[] }
const reads = {
  Notice: ["id", "kind", "versionId", "meetingId", "asksAbout", "wantsAnswer", "createdAt"],
  NoticeRecipient: ["noticeId", "participationId", "readAt"],
  PlanVersion: ["id", "number"],
  PersonalLink: ["participationId", "lastOpenedAt"],
  Participation: ["id", "personId", "category", "guestOfId", "partnerId"],
  Person: ["id", "email", "phone"],
} as const satisfies Reads<Source>
type Read = RowsRead<Source, typeof reads>

export const isForWholeEvent = ({ meetingId, noticeId, from }: StandingAnswer): boolean =>
  meetingId === null && noticeId === null && from === null

/** Whether this answers what the notice asks. Receipts ask the same in SQL (`saidAbout`). */
export function answersNotice(
  answer: StandingAnswer,
  notice: Pick<Read["Notice"][number], "id" | "asksAbout" | "meetingId">,
): boolean {
  if (notice.asksAbout === "EVENT") return isForWholeEvent(answer)
  return notice.asksAbout === "MEETING"
    ? answer.meetingId !== null && answer.meetingId === notice.meetingId
    : answer.noticeId === notice.id
}

/** Tells whether somebody has opened their own page at an instant or after it. */
type HasLooked = (participationId: string, since: string | null) => boolean

function visitsIn({ PersonalLink }: Read): HasLooked {
  const links = groupedBy(PersonalLink, ({ participationId }) => participationId)
  return (participationId, since) =>
    (links.get(participationId) ?? []).some(
      ({ lastOpenedAt }) =>
        lastOpenedAt !== null && since !== null && millisecondsOf(lastOpenedAt) >= millisecondsOf(since),
    )
}

/** For everybody who was asked to answer for the plan, where the latest notice about it stands. */
function receiptsIn(rows: Read, answers: readonly StandingAnswer[], hasLooked: HasLooked) {
  const notices = byId(rows.Notice)
  const versions = byId(rows.PlanVersion)
  const answersOf = groupedBy(answers, ({ participationId }) => participationId)
  const latest = new Map<string, { readAt: string | null; notice: Read["Notice"][number]; number: number }>()
  const asked = new Set<string>()
  for (const { participationId, noticeId, readAt } of rows.NoticeRecipient) {
    const notice = rowAt(notices, noticeId)
    const number = versions.get(notice.versionId ?? "")?.number ?? 0
    if (notice.kind === "PUBLISHED" && notice.wantsAnswer) asked.add(participationId)
    if (notice.kind === "PUBLISHED" && number >= (latest.get(participationId)?.number ?? 0))
      latest.set(participationId, { readAt, notice, number })
  }
  return [...latest]
    .filter(([id]) => asked.has(id))
    .map(([id, { readAt, notice, number }]) => {
      const answer = answersOf.get(id)?.find((given) => answersNotice(given, notice))
      const answeredSince = answer !== undefined && millisecondsOf(answer.saidAt) >= millisecondsOf(notice.createdAt)
      const unseen = number > 1 && !answeredSince && readAt === null && !hasLooked(id, notice.createdAt)
      // An approved leave or substitute holds whatever is published after it, and is itself what the next version publishes.
      const isExcused =
        (answer?.answer === "LEAVE" || answer?.answer === "SUBSTITUTE") && answer.decision === "APPROVED"
      return {
        id,
        unanswered: !answer,
        unseen,
        outdated: !unseen && !isExcused && (answer?.seenVersion ?? number) < number,
      }
    })
}

/**
 * What is in no file. `refusalsSent`: the ids of the refused answers whose refusal has left the outbox. `informed`: of the people who
 * know their schedule without a notice.
 */
export type KnownOfNotices = Readonly<Record<"refusalsSent" | "informed", readonly string[]>>

function facts(
  rows: Read,
  { answers, event }: PresenceFacts & { readonly event: Pick<EventHead, "kind"> },
  { refusalsSent, informed }: KnownOfNotices = { refusalsSent: [], informed: [] },
): { notices: NoticeFacts } {
  const hasLooked = visitsIn(rows)
  const places = byId(rows.Participation)
  // Receipts ask the same in SQL (`TAKES_PART`).
  const takesPart = ({ id }: { id: string }): boolean =>
    !isSmallMeeting(event) || !["AUDITOR", "STAFF"].includes(rowAt(places, id).category)
  const receipts = receiptsIn(rows, answers, hasLooked).filter(takesPart)
  const whose = (state: "unanswered" | "unseen" | "outdated"): string[] =>
    receipts.filter((receipt) => receipt[state]).map(({ id }) => id)
  const who = (is: (answer: StandingAnswer) => boolean): string[] =>
    answers.filter(is).map(({ participationId }) => participationId)
  const sentTo = new Set(rows.NoticeRecipient.map(({ participationId }) => participationId))
  const persons = byId(rows.Person)
  const addressOf = (personId: string): string => rowAt(persons, personId).email.toLowerCase()
  // A partner hears through a party with no address of their own, or with the one that was written to.
  const toldParties = new Set(
    rows.Participation.filter(({ id }) => sentTo.has(id)).flatMap(({ id, partnerId, personId }) =>
      [id, partnerId ?? id].flatMap((party) => [`${party} `, `${party} ${addressOf(personId)}`]),
    ),
  )
  // Sending asks the same in SQL (store/create.ts, and `loadPartyContacts` for partners).
  const isToldByHost = ({ id, guestOfId, partnerId, personId }: Read["Participation"][number]): boolean =>
    (addressOf(personId) !== "" || !rowAt(persons, personId).phone) &&
    ((Boolean(guestOfId) && addressOf(personId) === "") ||
      [id, partnerId ?? id].some((party) => toldParties.has(`${party} ${addressOf(personId)}`)))
  const declined = who((given) => isForWholeEvent(given) && given.answer === "LEAVE" && given.decision === "APPROVED")
  const needsNone = new Set([...sentTo, ...informed, ...declined])
  const [first] = sortedBy(rows.Notice, ({ createdAt }) => [millisecondsOf(createdAt)])
  // The absence of somebody without a mandate is approved in nobody's name, and the rules for leave do not hold for it.
  const leaves = answers
    .filter(({ answer, noticeId }) => answer === "LEAVE" && noticeId === null)
    .filter(
      (row) => row.decision === "PENDING" || (row.decision === "APPROVED" && (row.decidedByName || row.enteredByName)),
    )
  return {
    notices: {
      firstSentAt: first ? toMinutes(new Date(first.createdAt)) : null,
      never: rows.Participation.filter(
        (place) =>
          receipts.length > 0 && place.category !== "STAFF" && !needsNone.has(place.id) && !isToldByHost(place),
      ).map(({ id }) => id),
      unanswered: whose("unanswered"),
      unseen: whose("unseen"),
      outdated: whose("outdated"),
      leaveOpen: who(({ answer, decision }) => answer === "LEAVE" && decision === "PENDING"),
      substituteOpen: who(({ answer, decision }) => answer === "SUBSTITUTE" && decision === "PENDING"),
      refusalUntold: who(
        ({ id, participationId, decision, decidedAt }) =>
          decision === "REFUSED" &&
          rowAt(persons, rowAt(places, participationId).personId).email === "" &&
          !refusalsSent.includes(id) &&
          !hasLooked(participationId, decidedAt),
      ),
      leaves: sortedBy(leaves, ({ id }) => [id]).map((leave) =>
        pick(leave, ["participationId", "meetingId", "from", "to", "saidAt", "reason"]),
      ),
    },
  }
}

export const noticeFacts = { reads, of: facts }
