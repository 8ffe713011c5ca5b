import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { itemAlike, itemOfVote } from "@/lib/day/votes/rules/agenda-item"
import { SUPERVISOR_ROLES } from "@/lib/follow-up/follow-up/policy"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { db, type Tx } from "@/lib/platform/db"
import { letterContent } from "@/lib/session/letters/schema"
import { anyPaper, type LetterPaper } from "@/lib/session/letters/schema/paper"
import { mayReadMinutes } from "../policy"
import { correctionNote, differencesOf } from "../rules/correction"
import { minutesPaper, proseAsSigned, resultAsSigned, saysTheSame, wordingOf } from "../rules/paper"
import { contradictionsOf, readDecision } from "../rules/read-decision"
import { type DecisionGap, HEAD_FIELDS, LONGEST, type MinutesStage, minutesHead, storedHead } from "../schema/minutes"
import { blockList } from "../schema/text"
import { decisionContext } from "./decision-context"
import { filledIn, meetingInPlan } from "./meeting"

const DECISION = {
  owner: { select: { death: { select: { day: true } } } },
  supervisor: { select: { disabledAt: true, role: true } },
} as const satisfies Prisma.MinutesDecisionInclude

/** Who answers for a decision. It needs no owner, but one who has died is a gap until it is issued, as a closed supervisor is. */
function answeringOf(row: Prisma.MinutesDecisionGetPayload<{ include: typeof DECISION }>) {
  const { id, blockId, unit, ownerId, ownerName, supervisorId, supervisorName, due, dueWords, itemId } = row
  const canSupervise =
    row.supervisor?.disabledAt === null && SUPERVISOR_ROLES.some((role) => role === row.supervisor?.role)
  const given: [DecisionGap, unknown][] = [
    ["owner", !row.owner?.death],
    ["unit", unit],
    ["supervisor", canSupervise],
    ["due", due],
  ]
  const gaps = given.filter(([, isThere]) => !isThere && itemId === null).map(([gap]) => gap)
  return {
    id,
    blockId,
    unit,
    ownerId,
    owner: ownerName,
    supervisorId,
    supervisor: supervisorName,
    due,
    dueWords,
    itemId,
    gaps,
  }
}
export type Answering = ReturnType<typeof answeringOf>

const NOBODY: Omit<Answering, "blockId"> = {
  id: "",
  unit: "",
  ownerId: null,
  owner: "",
  supervisorId: null,
  supervisor: "",
  due: "",
  dueWords: "",
  itemId: null,
  gaps: ["unit", "supervisor", "due"],
}

const UNSIGNED = { number: "", signedBy: "", date: "" }

/** The red head where none is stored: the one that was signed, or else the issuer's. */
function usualMark(issuer: string, signed: LetterPaper | null): string {
  const mark = signed?.format === "minutes" ? signed.mark : `${issuer}会议纪要`
  return mark.length > LONGEST.mark ? "会议纪要" : mark
}

type Staged = { submitted: boolean; letter: { signedAt: Date | null; noticeId: string | null } | null }

export function stageOf(minutes: Staged | null): MinutesStage {
  if (!minutes) return "none"
  if (minutes.letter?.signedAt) return minutes.letter.noticeId ? "issued" : "signed"
  return minutes.submitted ? "submitted" : "draft"
}

/** The minutes of a meeting as they stand, or as they would begin. Null when the event has no such meeting. Callers check permissions. */
export async function minutesPageData(tx: Tx, access: EventAccess, meetingId: string, now: Date) {
  const inPlan = await meetingInPlan(tx, access.event, meetingId)
  if (!inPlan) return null
  const filled = await filledIn(tx, inPlan, now)
  const row = await tx.minutes.findUnique({ where: { meetingId }, include: { letter: true, corrects: true } })
  const stored = await tx.minutesPart.findMany({
    where: { minutes: { meetingId } },
    omit: { taken: true },
    include: { decisions: { include: DECISION } },
    orderBy: [{ position: "asc" }, { id: "asc" }],
  })
  const own = storedHead.parse(row?.head ?? {})
  const issued = row?.corrects?.paper ? anyPaper.open(row.corrects.paper) : null
  const paper = row?.letter?.paper ? anyPaper.open(row.letter.paper) : null
  const mark = usualMark(own.issuer, paper ?? issued)
  const isSigned = (line: string): boolean => (paper ?? issued)?.body.some(({ text }) => text === line) ?? false
  const opening = isSigned(filled.bareOpening) ? filled.bareOpening : filled.head.opening
  const usual = minutesHead.parse({ ...filled.head, opening: opening.slice(0, 2000), mark })
  const head = minutesHead.parse(Object.fromEntries(HEAD_FIELDS.map((field) => [field, own[field] || usual[field]])))
  const parts = stored.filter(({ removed }) => !removed)
  const wording = wordingOf(paper ?? issued)
  const votes = filled.votes.map((vote) => {
    const placed = own.placedVotes?.find((known) => known.vote === vote.title)
    const part =
      parts.find(({ title }) => title === placed?.item) ??
      (wording === "listed" ? itemAlike(vote.title, parts) : itemOfVote(vote, parts))
    const listed = wording === "listed" && "isElection" in vote ? resultAsSigned(vote.text, paper ?? issued) : vote.text
    const inProse = vote.unabridged ? proseAsSigned(vote, paper ?? issued) : vote.prose
    const text = wording === "listed" || isSigned(listed) ? listed : inProse
    return { title: vote.title, label: vote.label, text, partId: part?.id, isPoll: "isPoll" in vote }
  })
  const votesOf = (part?: { id: string }, among = votes): string[] =>
    among.filter(({ partId }) => partId === part?.id).map(({ text }) => text)
  const answered = parts.flatMap(({ decisions }) => decisions)
  const context = answered.length > 0 ? await decisionContext({ ...access, ...inPlan }, tx, answered) : null
  let count = 0
  const items = parts.map((part) => {
    const blocks = blockList.parse(part.blocks)
    const answering = part.decisions.map(answeringOf)
    const decisions = blocks
      .filter(({ kind }) => kind === "decision")
      .map(({ id: blockId, text }) => {
        count += 1
        const known = answering.find((decision) => decision.blockId === blockId)
        const differs = known && context ? contradictionsOf(readDecision(text, context), known) : []
        return { ...(known ?? { ...NOBODY, blockId }), text, number: count, differs }
      })
    return {
      id: part.id,
      title: part.title,
      agendaTitle: part.agendaTitle,
      revision: part.revision,
      blocks,
      answering,
      decisions,
      votes: votesOf(part),
    }
  })
  const correction = row?.corrects && row.letter ? letterContent.parse(row.letter.content).correction : undefined
  const corrects = row?.corrects ? correctionNote(correction) : ""
  const written = { head, items, votes: votesOf(), corrects, wording }
  const stage = stageOf(row)
  const signed = paper ? row?.letter : row?.corrects
  const tellsPolls = signed && letterContent.parse(signed.content).tellsPolls
  const onPaper = votes.filter(({ isPoll }) => tellsPolls || !isPoll)
  const asOnPaper = {
    ...written,
    items: items.map((item) => ({ ...item, votes: votesOf(item, onPaper) })),
    votes: votesOf(undefined, onPaper),
  }
  const differsFrom = (known: LetterPaper): boolean =>
    differencesOf(known, minutesPaper(asOnPaper, UNSIGNED)).length > 0
  const typedMark = fingerprint(
    JSON.stringify([
      own,
      items.map(({ title, blocks, decisions }) => [
        title,
        blocks,
        decisions.map(({ unit, owner, due }) => [unit, owner, due]),
      ]),
    ]),
  )
  return {
    ...access,
    ...inPlan,
    row,
    stage,
    written,
    /** The votes, elections and polls, each with the item under which it stands, if any. */
    votes,
    /** The fields of the head that were typed, and what the others are filled with. */
    own,
    usual,
    isCheckedIn: filled.isCheckedIn,
    /** What was signed. */
    paper,
    /** Of a correction: the paper that it replaces, who corrects it and why, and what differs. */
    issued,
    correction,
    differences: issued
      ? differencesOf(issued, stage === "issued" && paper ? paper : minutesPaper(written, UNSIGNED))
      : [],
    /** A fingerprint of what is typed, without what the register, the votes and the plan fill in. */
    typedMark,
    /** The correction has changed no text, so it can be dropped. */
    isAsIssued:
      issued !== null && (!differsFrom(issued) || letterContent.parse(row?.corrects?.content).typedMark === typedMark),
    /** The register, a vote or the plan no longer agrees with the issued paper. */
    needsCorrection: stage === "issued" && paper !== null && differsFrom(paper),
    /** The register or a vote has changed since the signature. */
    isStale: stage === "signed" && paper !== null && !saysTheSame(paper, asOnPaper),
    removed: stored.filter(({ removed }) => removed).map(({ id, title }) => ({ id, title })),
    /** Items of the agenda that the minutes have never had. */
    newAgenda: inPlan.meeting.agenda
      .map(({ title }) => title)
      .filter((title) => stored.every((part) => part.agendaTitle !== title && part.title !== title)),
  }
}
export type MinutesPageData = NonNullable<Awaited<ReturnType<typeof minutesPageData>>>

/** The event of a meeting, if the actor may read its minutes. */
export async function minutesAccess(actor: Actor, meetingId: string, tx: Tx = db()): Promise<EventAccess | null> {
  const meeting = await tx.meeting.findUnique({ where: { id: meetingId }, select: { eventId: true } })
  const access = meeting && (await eventFor(actor, meeting.eventId, tx))
  return access && mayReadMinutes(actor, access.membership) ? access : null
}

/** `minutesPageData` for a user. Null when they may not read it. */
export async function minutesFor(actor: Actor, meetingId: string, now: Date): Promise<MinutesPageData | null> {
  const access = await minutesAccess(actor, meetingId)
  return access && minutesPageData(db(), access, meetingId, now)
}
