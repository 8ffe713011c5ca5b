import type { EventState, Writing } from "@/lib/core/contracts/change"
import type { EventAccess } from "@/lib/core/events/queries/access"
import { closedOf } from "@/lib/core/events/queries/closed"
import { openDraft } from "@/lib/core/events/store/draft"
import { ledgerTransaction, settlingRooms } from "@/lib/core/holds/store/transaction"
import { keepNoSteps } from "@/lib/core/undo-steps/store/record"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { beforeCommit } from "@/lib/platform/db"
import { collectConsequences } from "@/lib/platform/editing"
import { readinessOf } from "@/lib/workflows/publishing/rules/readiness"
import { draftFindings } from "@/lib/workflows/readiness/queries/stream"
import { brokenSeat } from "../queries/broken-seat"
import { loadUnarranged } from "../queries/unpublished"
import { findConsequences, stateOf } from "../queries/work-out"
import { blockersAt } from "../rules/problems"
import { type Facts, leaveIdOf, recordOf } from "../rules/record"
import { stillToCome, touchedOf } from "../rules/touched"
import { type ChangeInput, type Decisions, isToPerson } from "../schema"
import { arrangeChange } from "./arrange"
import { writeRecord } from "./records"
import { writeMoves } from "./write-moves"
import { writePeople } from "./write-people"

/** `isPublished`: the event has a version, so the change waits for its review. */
export type Reported = { eventId: string; changeId: string; isPublished: boolean }

async function writeHappened(
  editing: Writing<UserActor> & EventAccess,
  state: EventState,
  input: ChangeInput,
): Promise<Outcome<Facts>> {
  const { tx, event, now } = editing
  const { happened } = input
  if (isToPerson(happened)) {
    const written = await writePeople(editing, state, happened)
    return written.ok ? accept({ ...written.value, toArrange: { answers: input.answers } }) : written
  }
  if (happened.what !== "seat") return writeMoves(editing, state, input)
  const seat = await brokenSeat(event, happened, tx)
  if (!seat) return refuse({ code: "no_seat_called", input: "seat" })
  const meetings = state.meetings.filter((meeting) => meeting.id in seat.seatIds && stillToCome(meeting, now))
  return accept({
    what: "seat",
    subject: { id: seat.id, name: seat.name },
    brokenAt: seat.seatIds,
    meetings: meetings.map(touchedOf),
  })
}

/** Before the first version there is no review to wait for. */
async function arrangeAtOnce(writing: Writing, changeId: string, decisions: Decisions): Promise<Outcome<null>> {
  const { tx, event } = writing
  const change = (await loadUnarranged(tx, event.id)).find(({ id }) => id === changeId)
  let outcome: Outcome<null> = accept(null)
  if (!change) return outcome
  const { read, state } = await stateOf(event, tx)
  const asking = { ...decisions, compared: null, unasked: [] }
  const worked = await findConsequences({ ...writing, read, state }, change.record, asking)
  await settlingRooms(tx, async () => {
    outcome = await arrangeChange(writing, change, worked, state)
  })
  return outcome
}

/**
 * 临时变动: makes the edit that says what happened, and records it. Its seats, roles and work wait for the review. Refusals are those of
 * the stores that it calls. Only for those who run the event, and inside `editPlan`.
 */
export const reportChange = (actor: UserActor, input: ChangeInput, now: Date): Promise<Outcome<Reported>> =>
  ledgerTransaction<Reported, Refusal>(async (tx) => {
    const opened = await openDraft(tx, actor, input.eventId, "run")
    if (!opened.ok) return opened
    const { event } = opened.value
    if ((await closedOf(event.id, tx)).isAdjourned) return refuse({ code: "meeting_closed", title: event.title })
    // It is undone as a whole, by its record.
    keepNoSteps(tx)
    // The form lists what leave frees, so nobody is asked again.
    if (input.happened.what === "leave") collectConsequences(tx)
    const { read, state } = await stateOf(event, tx)
    const isPublished = (await tx.planVersion.count({ where: { eventId: event.id, status: "PUBLISHED" } })) > 0
    const blockers = isPublished ? readinessOf(await draftFindings(event, tx, read)).blockers : []
    const writing = { tx, actor, event, now }
    const written = await writeHappened({ ...writing, ...opened.value }, state, input)
    if (!written.ok) return written
    const { days, standingLeaveId, meetings = [] } = written.value
    const known = standingLeaveId
      ? (await loadUnarranged(tx, event.id)).find(({ record }) => leaveIdOf(record) === standingLeaveId)
      : undefined
    if (known) return accept({ eventId: event.id, changeId: known.id, isPublished })
    const changeId = await writeRecord(
      writing,
      recordOf({ ...written.value, hadBlockers: blockersAt(blockers, meetings) }),
    )
    const changed = { ...writing, event: { ...event, endsOn: days?.is ?? event.endsOn } }
    if (!isPublished) beforeCommit(tx, () => arrangeAtOnce(changed, changeId, input))
    return accept({ eventId: event.id, changeId, isPublished })
  })
