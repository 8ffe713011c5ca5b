import type { EventState, Reporting, Responder, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { isSmallMeeting, OFFICE_ID } from "@/lib/core/events/schema"
import { ensureOffice } from "@/lib/core/events/store/office"
import type { TimeAway } from "@/lib/core/holds/schema"
import { indexRoster, listedAs } from "@/lib/core/meetings/rules/roster-index"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { stateOfEvent } from "@/lib/core/presence/queries/event-state"
import { scopeOf } from "@/lib/core/presence/rules/scope"
import { notedApart } from "@/lib/core/undo-steps/store/keep-step"
import type { Presence as PresenceRow } from "@/lib/generated/prisma/client"
import { pick } from "@/lib/kernel/pick"
import { dayOf } from "@/lib/kernel/zoned"
import { callLines, carryOut } from "@/lib/workflows/publishing/store/carry-out"
import { giveBack, type KeptPlace, keepAnswers } from "@/lib/workflows/publishing/store/kept-answers"
import { tellReturnedStaff } from "@/lib/workflows/publishing/store/tell-staff"
import { watchArrangements } from "@/lib/workflows/publishing/store/watch-arrangements"
import { type Absent, answersToAbsence } from "../queries/absent"
import { loadUnarranged, type StoredChange } from "../queries/unpublished"
import { stateOf } from "../queries/work-out"
import { beforeLeave, withLeave } from "../rules/before"
import { leaveIdOf, recordOf } from "../rules/record"
import { meetingsOf, touchedOf } from "../rules/touched"
import { type Answered, recordFormat } from "../schema/record"
import { announce, type Done, writingIn } from "./announce"
import { releaseReturningAnswers, storedAnswer } from "./answers"
import { writeCovers } from "./covers"
import { dropRecords, writeRecord } from "./records"
import { seatReturned } from "./returned"
import { giveRolesBack, relieveSubstitute } from "./roles-back"

const say = wordsOf("lateChange")

/** Frees or passes on what somebody holds, and keeps the way back in `place`. */
export async function followAbsence(
  writing: Writing,
  absent: Absent,
  place: KeptPlace,
  isAsked?: (responder: Responder) => boolean,
): Promise<Done & Pick<Answered, "answers">> {
  const answers = await answersToAbsence(writing, absent, isAsked)
  if (answers.length === 0) return { parts: [], told: [], answers: [] }
  const absentee = absent.alsoGoing ? undefined : { id: absent.person.id, isLeaving: true }
  const differences = await watchArrangements(writing, { answers, absentee, state: absent.before })
  const { result: done, touched } = await notedApart(writing.tx, () => carryOut(writing, answers))
  const absence = { goes: absent.alsoGoing !== undefined }
  for (const [by, kept] of Object.entries(done.kept)) done.kept[by] = await writeCovers(writing, by, kept, { absence })
  await keepAnswers(writing, place, absent.person, done.kept, touched)
  return {
    parts: done.parts,
    told: [...done.told, ...(await differences(absent.after))],
    answers: answers
      .filter(({ by }) => by in done.kept)
      .map(({ by, responder, lines }) => ({
        by,
        title: responder.title(),
        atOnce: true,
        ...storedAnswer([...lines, ...callLines(responder.toCall?.(done.kept[by]) ?? [])], done.kept[by]),
      })),
  }
}

const withoutLeave = (state: EventState, row: PresenceRow, isBarred = false): EventState =>
  beforeLeave(state, { ...row, scope: scopeOf(row) }, isBarred)

const leaveRow = ({ tx }: Reporting, id: string) =>
  tx.presence.findFirst({ where: { id, noticeId: null }, include: { participation: { select: { eventId: true } } } })

/** Not by the id of its row, because the desk may enter the same leave again in a new one. */
const placeOfLeave = ({ participationId, meetingId, from, to }: PresenceRow): KeptPlace => ({
  area: "absence",
  key: JSON.stringify([participationId, meetingId, from, to]),
})

const loadUnarrangedLeave = async ({ tx }: Reporting, eventId: string, leaveId: string): Promise<StoredChange[]> =>
  (await loadUnarranged(tx, eventId)).filter(({ record }) => leaveIdOf(record) === leaveId)

/** The review finds chairs, speakers and seats in the plan. Other roles need a record to make it ask for their successors. */
async function recordOpenRoles(writing: Writing, absent: Absent, standingLeaveId: string): Promise<boolean> {
  const isOtherRole = ({ passesRoles, beforeSeats }: Responder): boolean => Boolean(passesRoles && !beforeSeats)
  if ((await answersToAbsence(writing, absent, isOtherRole)).every(({ lines }) => lines.length === 0)) return false
  const what = absent.substituteId ? "substitute" : "leave"
  const { person, scope, after } = absent
  const meetings = meetingsOf(person.id, after.meetings, indexRoster(after.participants), scope, writing.now).map(
    touchedOf,
  )
  await writeRecord(writing, recordOf({ what, subject: pick(person, ["id", "name"]), standingLeaveId, meetings }))
  return true
}

/** Follows leave whose approval has been written. Where a review follows, the person's roles wait for it. */
export async function leaveBegan(reporting: Reporting, presenceId: string): Promise<void> {
  const row = await leaveRow(reporting, presenceId)
  const writing = row && (await writingIn(reporting, row.participation.eventId))
  if (!row || !writing) return
  const { tx, event } = writing
  const { state: after } = await stateOf(event, tx)
  const person = listedAs(after.participants, row.participationId)
  if (!person) return
  const [change] = await loadUnarrangedLeave(reporting, event.id, presenceId)
  const before = withoutLeave(after, row, Boolean(change?.record.bar))
  const absent = {
    person,
    scope: scopeOf(row),
    substituteId: row.substituteId,
    before,
    after,
    answers: change?.record.toArrange?.answers,
  }
  const isPublished = (await tx.planVersion.count({ where: { eventId: event.id, status: "PUBLISHED" } })) > 0
  const rolesWait = change !== undefined || (isPublished && !isSmallMeeting(event))
  const done = await followAbsence(writing, absent, placeOfLeave(row), ({ passesRoles }) => !(rolesWait && passesRoles))
  if (change) {
    const record = recordFormat.freeze({ ...change.record, answers: [...change.record.answers, ...done.answers] })
    await tx.lateChange.update({ where: { id: change.id }, data: { record }, select: { id: true } })
  }
  const hasRoles = rolesWait && !change && (await recordOpenRoles(writing, absent, presenceId))
  // Leave that touches nothing else is approved with one press, and Today then offers the seats.
  if (done.parts.length > 0 || hasRoles)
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

/** Gives back what is kept in these places. True when there was anything. `leave`: the approval that is about to end. */
export async function takeBack(
  reporting: Reporting,
  eventId: string,
  places: readonly KeptPlace[],
  leave?: PresenceRow,
): Promise<boolean> {
  const writing = await writingIn(reporting, eventId)
  if (!writing) return false
  if (leave) await releaseReturningAnswers(writing, leave.id, placeOfLeave(leave))
  const state = leave && (await stateOfEvent(eventId, writing.tx))
  const absentee = leave && { id: leave.participationId, isLeaving: false }
  const differences = await watchArrangements(writing, { absentee, state })
  const done = await giveBack(writing, places)
  // People who are put back on the list have not heard that they lost anything.
  const keys = new Set(places.map(({ key }) => key))
  const lines = (await differences(leave && state && withoutLeave(state, leave))).filter(({ id }) => !keys.has(id))
  await announce(reporting, writing, { parts: done?.parts ?? [], told: [...(done?.told ?? []), ...lines] })
  return done !== null
}

/** Gives back what leave has freed, while it and its substitute still stand. Call the result once it has ended. */
export async function leaveEnds(reporting: Reporting, id: string): Promise<() => Promise<void>> {
  const row = await leaveRow(reporting, id)
  const stands = row?.decision === "APPROVED" && row.endedAt === null
  const wasKept = stands && (await takeBack(reporting, row.participation.eventId, [placeOfLeave(row)], row))
  const recordRelief = stands && (await relieveSubstitute(reporting, row))
  return async () => {
    if (!row) return
    const unarranged = await loadUnarrangedLeave(reporting, row.participation.eventId, id)
    await dropRecords(
      reporting,
      unarranged.map((change) => change.id),
    )
    if (recordRelief) await recordRelief()
    await giveRolesBack(reporting, { id: row.participationId })
    if (wasKept) await followOtherLeave(reporting, row.participationId)
    const writing = await writingIn(reporting, row.participation.eventId)
    if (writing) await tellReturnedStaff(writing)
  }
}

/** Seats somebody who has come back from this leave. */
export async function cameBack(reporting: Reporting, presenceId: string): Promise<void> {
  const row = await leaveRow(reporting, presenceId)
  const writing = row && (await writingIn(reporting, row.participation.eventId))
  if (row && writing) await seatReturned(writing, row)
}

/** Rides, shifts and tasks outside any event are asked about in the office's own container, whose days are those of the absence. */
export async function timeAwayBegan(reporting: Reporting, { id, personId, from, to }: TimeAway): Promise<void> {
  const { tx } = reporting
  await ensureOffice(tx)
  const office = await writingIn(reporting, OFFICE_ID)
  if (!office) return
  const { zone } = office.event
  const writing = { ...office, event: { ...office.event, startsOn: dayOf(from, zone), endsOn: dayOf(to, zone) } }
  const { state: before } = await stateOf(office.event, tx)
  const { name, post } = await tx.person.findUniqueOrThrow({ where: { id: personId } })
  const noGroup = { groupId: null, groupName: "", groupShortName: "", groupPosition: 0 }
  const unlisted = { ...BLANK_PERSON, ...noGroup, id: personId, personId, name, post, category: "INVITED" as const }
  const person = before.participants.find((listed) => listed.personId === personId) ?? unlisted
  const scope = { meetingId: null, from, to }
  const absent = { person, scope, substituteId: null, before, after: withLeave(before, person.id, scope, office.now) }
  await announce(reporting, office, await followAbsence(writing, absent, { area: "absence", key: id }))
}

export const timeAwayEnded = (reporting: Reporting, holdId: string): Promise<boolean> =>
  takeBack(reporting, OFFICE_ID, [{ area: "absence", key: holdId }])
