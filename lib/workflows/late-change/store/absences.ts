import {
  type AbsenceListener,
  listenToAbsences,
  type Places,
  type Reporting,
  type TimeAway,
} from "@/lib/core/contracts/absences"
import type { EventState, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { eventFor } from "@/lib/core/events/queries/access"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { lockForDay } from "@/lib/core/events/store/lock"
import { ensureOffice } from "@/lib/core/events/store/office"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { stateOfEvent } from "@/lib/core/presence/queries/event-state"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import type { Said } from "@/lib/core/presence/rules/at-meeting"
import { withoutBars } from "@/lib/core/presence/rules/bars"
import { type PresenceScope, scopeOf, WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { supposeAway } from "@/lib/core/presence/store/say"
import { notedApart } from "@/lib/core/undo-steps/store/keep-step"
import type { Presence as PresenceRow } from "@/lib/generated/prisma/client"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { dayOf } from "@/lib/kernel/zoned"
import { beforeCommit } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import { AT_ONCE } from "@/lib/workflows/nouns/answers/at-once"
import { type CarriedOut, callLines, carryOut } from "@/lib/workflows/publishing/store/carry-out"
import { giveBack, type KeptPlace, keepAnswers } from "@/lib/workflows/publishing/store/kept-answers"
import { tellLines } from "@/lib/workflows/publishing/store/tell-lines"
import { watchArrangements } from "@/lib/workflows/publishing/store/watch-arrangements"
import { type Absent, answersToAbsence, servedByOffice } from "../queries/absent"
import { stateOf } from "../queries/work-out"
import { NEWCOMER, newcomer } from "../rules/suppose"
import { releaseReturningAnswers } from "./answers"
import { peopleRegrouped } from "./regrouped"
import { seatReturned } from "./returned"

/** Each answer reads the whole event for each person. When more than so many go together, only the office's records are asked. */
export const FOLLOWED_SINGLY = 20

const say = wordsOf("lateChange")
type Done = Pick<CarriedOut, "parts" | "told">

/**
 * Whoever may enter an absence need not be allowed to change beds or shifts, so the program does that in their name. Null for an
 * event that is gone or archived.
 */
async function writingIn({ tx, actor, now }: Reporting, eventId: string): Promise<Writing | null> {
  const program = { ...THE_PROGRAM, name: actor.name }
  const access = await lockForDay(tx, program, eventId, () => true)
  return access.ok ? { tx, actor: program, event: access.value.event, now } : null
}

/** Tells people, and has the user agree. Of an event that is not theirs, a user reads only that something follows. */
async function announce({ tx, actor }: Reporting, writing: Writing, { parts, told }: Done): Promise<void> {
  const calls = callLines(await tellLines({ ...writing, actor }, "change", told)).map(({ words }) => words)
  if (parts.length === 0) return
  const { id } = writing.event
  const maySee = id === OFFICE_ID || (await eventFor(actor, id, tx)) !== null
  const ofCalls = calls.length > 0 ? [{ title: say((t) => t("atOnce.telling")), lines: calls }] : []
  const unseen = { title: say((t) => t("atOnce.others")), lines: [say((t) => t("atOnce.unseen"))] }
  askFirst(tx, maySee ? [...parts, ...ofCalls] : [unseen])
}

async function follow(writing: Writing, absent: Absent, place: KeptPlace, among?: readonly string[]): Promise<Done> {
  const answers = await answersToAbsence(writing, absent, among)
  if (answers.length === 0) return { parts: [], told: [] }
  const absentee = absent.alsoGoing ? undefined : { id: absent.person.id, isLeaving: true }
  const differences = await watchArrangements(writing, { answers, absentee, state: absent.before })
  const { result: done, touched } = await notedApart(writing.tx, () => carryOut(writing, answers))
  await keepAnswers(writing, place, absent.person, done.kept, touched)
  return { parts: done.parts, told: [...done.told, ...(await differences(absent.after))] }
}

const withLeave = (state: EventState, participationId: string, scope: PresenceScope, now: Date): EventState => {
  const blank = { reason: "", substituteName: "", substitutePost: "", substituteId: null }
  const leave: Said = { ...blank, participationId, scope, answer: "LEAVE", decision: "APPROVED", saidAt: now }
  const own = state.presence.get(participationId) ?? []
  return { ...state, presence: new Map(state.presence).set(participationId, [...own, leave]) }
}

function withoutLeave(state: EventState, row: PresenceRow): EventState {
  const others = (state.presence.get(row.participationId) ?? []).filter(
    ({ scope, exclusion, onlyAt }) => exclusion || onlyAt || !isSame(scope, scopeOf(row)),
  )
  return { ...state, presence: new Map(state.presence).set(row.participationId, others) }
}

const leaveRow = ({ tx }: Reporting, id: string) =>
  tx.presence.findFirst({ where: { id, noticeId: null }, include: { participation: { select: { eventId: true } } } })

/** Not by the id of its row, because the desk may enter the same leave again in a new one. */
const placeOfLeave = ({ participationId, meetingId, from, to }: PresenceRow): KeptPlace => ({
  area: "absence",
  key: JSON.stringify([participationId, meetingId, from, to]),
})

async function leaveBegan(reporting: Reporting, presenceId: string): Promise<void> {
  const row = await leaveRow(reporting, presenceId)
  const writing = row && (await writingIn(reporting, row.participation.eventId))
  if (!row || !writing) return
  const { state: after } = await stateOf(writing.event, writing.tx)
  const person = listedAs(after.participants, row.participationId)
  if (!person) return
  const scope = scopeOf(row)
  const { presence } = withoutLeave(after, row)
  const participants = after.participants.filter(({ id, standsForId }) => id !== row.substituteId || !standsForId)
  const absent = { person, scope, substituteId: row.substituteId, before: { ...after, presence, participants }, after }
  const done = await follow(writing, absent, placeOfLeave(row))
  // Leave that touches nothing else is approved with one press, and Today then offers the seats.
  if (done.parts.length > 0)
    done.parts.push({ title: say((t) => t("atOnce.others")), lines: [say((t) => t("atOnce.seatsLater"))] })
  await announce(reporting, writing, done)
}

/** What has been given back may fall into another leave of the person. That of a late change stays as its author has settled it. */
async function followOtherLeave(reporting: Reporting, participationId: string): Promise<void> {
  const others = await reporting.tx.$queryRaw<{ id: string }[]>`
    SELECT leave.id FROM "Presence" leave JOIN "Participation" place ON place.id = leave."participationId"
    WHERE place.id = ${participationId} AND decision = 'APPROVED' AND "endedAt" IS NULL AND NOT EXISTS (
      SELECT FROM "LateChange" WHERE "eventId" = place."eventId" AND record->>'presenceId' = leave.id)
    ORDER BY leave.id`
  for (const { id } of others) await leaveBegan(reporting, id)
}

/** True when anything was kept. `leave`: the approval that is about to end. */
async function takeBack(
  reporting: Reporting,
  eventId: string,
  places: readonly KeptPlace[],
  leave?: PresenceRow,
): Promise<boolean> {
  const writing = await writingIn(reporting, eventId)
  if (!writing) return false
  if (leave && (leave.returnedAt || reporting.actor.kind === "delegate"))
    await releaseReturningAnswers(writing, leave.id, placeOfLeave(leave))
  const state = leave && (await stateOfEvent(eventId, writing.tx))
  const absentee = leave && { id: leave.participationId, isLeaving: false }
  const differences = await watchArrangements(writing, { absentee, state })
  const done = await giveBack(writing, places)
  // People who are put back on the list have not heard that they lost anything.
  const lines = (await differences(leave && state && withoutLeave(state, leave))).filter(({ id }) =>
    places.every(({ key }) => key !== id),
  )
  await announce(reporting, writing, { parts: done?.parts ?? [], told: [...(done?.told ?? []), ...lines] })
  return done !== null
}

async function leaveEnds(reporting: Reporting, presenceId: string): Promise<void> {
  const row = await leaveRow(reporting, presenceId)
  if (!row) return
  const { eventId } = row.participation
  const wasKept = await takeBack(reporting, eventId, [placeOfLeave(row)], row)
  // Only then has the leave ended, and a substitute given up the seats.
  beforeCommit(reporting.tx, async () => {
    if (wasKept) await followOtherLeave(reporting, row.participationId)
    const writing = row.returnedAt && (await writingIn(reporting, eventId))
    if (writing) await seatReturned(writing, row)
    return accept(null)
  })
}

/** To the nouns, whoever goes is absent from the whole event. The next version tells them only that they are off the list. */
async function peopleGo(reporting: Reporting, { eventId, ids }: Places): Promise<void> {
  const writing = await writingIn(reporting, eventId)
  if (!writing) return
  const { tx, event, now } = writing
  const among = ids.length > FOLLOWED_SINGLY ? Object.keys(AT_ONCE) : undefined
  const many = { title: say((t) => t("atOnce.others")), lines: [say((t) => t("atOnce.many", { count: ids.length }))] }
  const all: Done = { parts: among ? [many] : [], told: [] }
  let { state } = await stateOf(event, tx)
  state = { ...state, presence: withoutBars(state.presence, ids) }
  const going = new Set(ids)
  const asked = among ? await servedByOffice(tx, eventId) : going
  const people = state.participants.filter(({ id }) => going.has(id) && asked.has(id))
  await supposeAway(tx, reporting.actor, event, now, async (enter) => {
    for (const person of people) {
      const before = among ? { ...state, participants: [person] } : state
      if (!among) {
        await enter(person.id)
        state = { ...state, presence: withoutBars(await presenceOf(eventId, tx), ids) }
      }
      const after = among ? before : state
      const absent = { person, scope: WHOLE_EVENT, substituteId: null, before, after, alsoGoing: going }
      const done = await follow(writing, absent, { area: "removal", key: person.id }, among)
      all.parts.push(...done.parts)
      all.told.push(...done.told.filter(({ id }) => !going.has(id)))
    }
  })
  await announce(reporting, writing, all)
}

/** Rides, shifts and tasks outside any event are asked about in the office's own container, whose days are those of the absence. */
async function timeAwayBegan(reporting: Reporting, { id, personId, from, to }: TimeAway): Promise<void> {
  const { tx } = reporting
  await ensureOffice(tx)
  const office = await writingIn(reporting, OFFICE_ID)
  if (!office) return
  const { zone } = office.event
  const writing = { ...office, event: { ...office.event, startsOn: dayOf(from, zone), endsOn: dayOf(to, zone) } }
  const { state: before } = await stateOf(office.event, tx)
  const { name, post } = await tx.person.findUniqueOrThrow({ where: { id: personId } })
  const unlisted = { ...newcomer(NEWCOMER, { name, post, category: "INVITED" }, undefined), personId }
  const person = before.participants.find((listed) => listed.personId === personId) ?? unlisted
  const scope = { meetingId: null, from, to }
  const absent = { person, scope, substituteId: null, before, after: withLeave(before, person.id, scope, office.now) }
  await announce(reporting, office, await follow(writing, absent, { area: "absence", key: id }))
}

const LISTENER: AbsenceListener = {
  leaveBegan,
  leaveEnds,
  peopleGo,
  peopleRegrouped,
  timeAwayBegan,
  async peopleReturned(reporting, { eventId, ids }) {
    await takeBack(
      reporting,
      eventId,
      ids.map((key) => ({ area: "removal", key })),
    )
  },
  async timeAwayEnded(reporting, key) {
    await takeBack(reporting, OFFICE_ID, [{ area: "absence", key }])
  },
}

/**
 * Wraps a way in: an action, a form of a phone, a call of the API or a job. Each absence that its store begins or ends is put to the
 * answers of a late change, in the store's own transaction. So is each change of delegation.
 */
export const followingAbsences =
  <A extends unknown[], T>(save: (...input: A) => T) =>
  (...input: A): T =>
    listenToAbsences(LISTENER, () => save(...input))
