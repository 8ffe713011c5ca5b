import type { EventState, Writing } from "@/lib/core/contracts/change"
import { canJoinOnline } from "@/lib/kernel/joining/details"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { isToArrange } from "@/lib/workflows/late-change/queries/unpublished"
import { findConsequences, stateOf, type WorkedOut } from "@/lib/workflows/late-change/queries/work-out"
import { beforeMoves } from "@/lib/workflows/late-change/rules/before"
import { type Facts, leaveIdOf, recordOf } from "@/lib/workflows/late-change/rules/record"
import { isOfTimeOrRoom } from "@/lib/workflows/late-change/schema"
import { arrangeChange } from "@/lib/workflows/late-change/store/arrange"
import { writeRecord } from "@/lib/workflows/late-change/store/records"
import { reseatForRemote } from "@/lib/workflows/late-change/store/remote"
import { seatReturned } from "@/lib/workflows/late-change/store/returned"
import { AT_ONCE } from "@/lib/workflows/nouns/answers/at-once"
import { RESPONDERS } from "@/lib/workflows/publishing/queries/responders"
import type { Pending } from "../queries/pending"
import type { OpenAnswer } from "../rules/answers"
import { type Compared, findDraftMoves, findMoves, findNewcomers, findRenamings } from "../rules/happenings"
import { type FollowUp, keyOf, type Part, type ReviewChoices } from "../schema"

/** `marks` identify what was worked out. `hasWritten`: the draft has changed. */
export type FollowedUp = { followUps: FollowUp[]; marks: string[]; meetingIds: string[]; hasWritten: boolean }

/** One thing to arrange. `key`: of its decisions. `id`: of its record, if it has one already. */
type Happened = {
  readonly key: string
  readonly id?: string
  readonly find: (compared: Compared) => Facts | null
  readonly unasked?: readonly string[]
}

const NO_DECISIONS = { seats: {}, answers: {} }

/** Publishing asks these about moves, so that drivers hear nothing before a version is checked. */
const ASKED_BY_PUBLISHING = [...RESPONDERS].flatMap(([by, { noun }]) => (noun in AT_ONCE ? by : []))

const countedName: Compared["countedName"] = (kind, count) =>
  wordsFor(officeLocale(), "review")(`subjects.${kind}`, { count })

/** An absence is always recorded, which marks it as arranged. */
const needsRecord = ({ absence, lines, beforeSeats, afterSeats }: WorkedOut): boolean =>
  absence !== null ||
  lines.halls.length > 0 ||
  lines.seats.some(({ cards }) => cards.length > 0) ||
  [...beforeSeats, ...afterSeats].some(({ apply }) => apply)

/** What these parts leave to arrange before the returns are seated, and after. Meetings are put in their places first. */
function listHappened(pending: Pending, idsOf: (kind: Part["kind"]) => string[]): Record<"first" | "last", Happened[]> {
  const records = pending.records.filter((change) => isToArrange(change) && idsOf("record").includes(change.id))
  const recorded = (isMove: boolean): Happened[] =>
    records
      .filter(({ record }) => isOfTimeOrRoom(record.what) === isMove)
      .map(({ id, record }) => ({ key: keyOf("record", id), id, find: () => record }))
  const absences = pending.leaves
    .filter(({ participationId }) => idsOf("absence").includes(participationId))
    .filter(({ id }) => records.every(({ record }) => leaveIdOf(record) !== id))
    .map(({ id, participationId, substituteId }): Happened => {
      const subject = { id: participationId, name: pending.pair.people.is.get(participationId)?.name ?? "" }
      const what = substituteId ? "substitute" : "leave"
      return { key: keyOf("absence", id), find: () => ({ what, subject, standingLeaveId: id }) }
    })
  const renamings = findRenamings(pending, idsOf("person")).map((facts) => ({
    key: keyOf("person", facts.subject.id),
    find: () => facts,
  }))
  const moves: Happened = { key: "moves", find: (compared) => findMoves(compared, idsOf("place")) }
  const newcomers: Happened = {
    key: "newcomers",
    find: (compared) => findNewcomers(compared, idsOf("person")),
    // Their form or their ticket has said which meetings they attend.
    unasked: ["meetings.groups"],
  }
  return {
    first: [
      ...recorded(true),
      ...(idsOf("place").length > 0 ? [moves] : []),
      ...renamings,
      ...recorded(false),
      ...absences,
    ],
    last: idsOf("person").some((id) => !pending.pair.people.was.has(id)) ? [newcomers] : [],
  }
}

/** Seats somebody who is back, however that was entered. Returns whether they lacked a seat. */
async function followReturn(writing: Writing, { pair }: Pending, { id, meetingIds }: OpenAnswer): Promise<boolean> {
  const lacksSeat = (meetingId: string): boolean =>
    pair.charts.is.get(meetingId)?.seats.every(({ participationId }) => participationId !== id) ?? false
  if (!meetingIds.some(lacksSeat)) return false
  const where = { participationId: id, answer: { not: "ATTEND" as const }, noticeId: null }
  const leave = await writing.tx.presence.findFirst({ where, orderBy: { saidAt: "desc" }, select: { saidAt: true } })
  await seatReturned(writing, { participationId: id, saidAt: leave?.saidAt ?? writing.now })
  return true
}

/** Arranges the seats of those who begin or cease to attend online. Returns the meetings concerned. */
async function followRemote(
  writing: Writing,
  { pair }: Pending,
  idsOf: (kind: Part["kind"]) => string[],
): Promise<string[]> {
  const { people, meetings } = pair
  const personIds = new Set(
    idsOf("person").filter((id) => people.was.get(id)?.attendsOnline !== people.is.get(id)?.attendsOnline),
  )
  const meetingIds = new Set(
    idsOf("place").filter((id) => canJoinOnline(meetings.was.get(id)) !== canJoinOnline(meetings.is.get(id))),
  )
  if (personIds.size + meetingIds.size === 0) return []
  return reseatForRemote(
    writing,
    (meetingId, id) => (personIds.has(id) || meetingIds.has(meetingId)) && pair.changesAttendance(meetingId, id),
  )
}

/**
 * Arranges the seats, roles and work that follow from these parts of the draft, whichever page has made them. The event is locked, and
 * the actor runs it.
 */
export async function followUp(
  writing: Writing,
  pending: Pending,
  parts: readonly Part[],
  { decisions, compared }: ReviewChoices,
): Promise<Outcome<FollowedUp>> {
  const { tx, event, now } = writing
  const idsOf = (wanted: Part["kind"]): string[] => parts.filter(({ kind }) => kind === wanted).map(({ id }) => id)
  const done: FollowedUp = { followUps: [], marks: [], meetingIds: [], hasWritten: false }
  const withoutHeldMoves = (draft: Compared): EventState =>
    beforeMoves(
      draft.state,
      findDraftMoves(draft).filter(({ meetingId }) => !idsOf("place").includes(meetingId)),
    )
  const follow = async ({ key, id, find, unasked = [] }: Happened): Promise<Outcome<null>> => {
    const { read, state } = await stateOf(event, tx, done.hasWritten ? undefined : pending.read)
    const draft = { ...pending, state, now, countedName }
    const facts = find(draft)
    if (!facts) return accept(null)
    const record = recordOf(facts)
    const isMove = isOfTimeOrRoom(record.what)
    const asking = { ...(decisions[key] ?? NO_DECISIONS), compared, unasked: isMove ? ASKED_BY_PUBLISHING : unasked }
    const worked = await findConsequences({ ...writing, read, state: withoutHeldMoves(draft) }, record, asking)
    if (worked && record.what !== "return") {
      const { meetings, ...lines } = worked.lines
      done.followUps.push({ ...lines, key, what: record.what, name: record.subject.name })
      done.marks.push(worked.shown)
      done.meetingIds.push(...meetings.map(({ meetingId }) => meetingId))
    }
    if (!id && !(worked && needsRecord(worked))) return accept(null)
    done.hasWritten = true
    const changeId = id ?? (await writeRecord(writing, { ...record, meetings: [...(worked?.lines.meetings ?? [])] }))
    return arrangeChange(writing, { id: changeId, record }, worked, state)
  }
  const { first, last } = listHappened(pending, idsOf)
  for (const happened of first) {
    const followed = await follow(happened)
    if (!followed.ok) return followed
  }
  for (const answer of pending.returns.filter(({ id }) => idsOf("return").includes(id))) {
    if (await followReturn(writing, pending, answer)) done.hasWritten = true
    done.meetingIds.push(...answer.meetingIds)
  }
  const reseated = await followRemote(writing, pending, idsOf)
  done.meetingIds.push(...reseated)
  done.hasWritten ||= reseated.length > 0
  for (const happened of last) {
    const followed = await follow(happened)
    if (!followed.ok) return followed
  }
  return accept(done)
}
