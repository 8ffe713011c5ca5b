import { z } from "zod"
import type { EventState, Reporting, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { isDeputyHead, isHead } from "@/lib/core/people/rules/heads"
import type { Regrouping } from "@/lib/core/people/schema/regrouping"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Worded } from "@/lib/kernel/worded"
import { askFirst, editUnderWay } from "@/lib/platform/editing"
import { moveSeats } from "@/lib/seating/store/move"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { unpublishedChanges } from "@/lib/workflows/publishing/queries/late-told"
import { regroupedIn, whatWillFollow } from "@/lib/workflows/publishing/queries/regrouped"
import { regroupingKey } from "@/lib/workflows/publishing/rules/regrouped"
import { attempt, type CarriedOut, leftUndone } from "@/lib/workflows/publishing/store/carry-out"
import { type KeptPlace, keepAnswers, takeKept } from "@/lib/workflows/publishing/store/kept-answers"
import { seatsLines } from "../queries/seats-lines"
import { loadUnarranged } from "../queries/unpublished"
import { stateOf } from "../queries/work-out"
import { meetingsOf, NO_SEATS } from "../rules/touched"
import { recordFormat } from "../schema/record"
import { writingIn } from "./announce"
import { writeSeats } from "./write-seats"

// Seats are part of the draft, so they follow another delegation at once. All else follows with the version that names it
// (lib/workflows/publishing/store/regrouped.ts).

const say = wordsOf("lateChange")

const seatId = z.string().nullable()
/** It is stored: only add to it, with defaults. Each plan that the event had, with the cards that moved in it. */
const keptSeats = z.array(
  z.object({ planId: z.string(), cards: z.array(z.object({ participationId: z.string(), from: seatId, to: seatId })) }),
)

const placeOf = (moves: readonly Regrouping[]): KeptPlace => ({
  area: "reseating",
  key: fingerprint(moves.map(regroupingKey).join()),
})

const plansOf = ({ tx, event }: Writing) =>
  tx.seatingPlan.findMany({ where: { eventId: event.id }, select: { id: true }, orderBy: { id: "asc" } })

/** Moves the cards back when this change reverses an earlier one. Null when it does not, or the plans have changed there since. */
async function seatAsBefore(writing: Writing, moves: readonly Regrouping[]): Promise<Worded[] | null> {
  const { tx, actor, event } = writing
  const [last] = await takeKept(writing, [placeOf(moves.map(({ id, from, to }) => ({ id, from: to, to: from })))])
  if (!last) return null
  const kept = keptSeats.parse(last.answers[0]?.kept)
  if ((await plansOf(writing)).some(({ id }) => kept.every(({ planId }) => planId !== id))) return null
  const restored = await attempt(tx, async (): Promise<Outcome<null>> => {
    for (const { planId, cards } of kept.filter((plan) => plan.cards.length > 0)) {
      const back = cards.map(({ participationId, from, to }) => ({ participationId, from: to, to: from, reason: null }))
      const moved = await moveSeats(tx, actor, { eventId: event.id, planId, moves: back })
      if (!moved.ok) return moved
    }
    return accept(null)
  })
  return restored.ok ? [say((t) => t("regrouped.seatsBack"))] : null
}

/** Seats these people with their new delegations, as a review would propose it. */
async function seatAnew(writing: Writing, moves: readonly Regrouping[], state: EventState): Promise<Worded[]> {
  const { tx, actor, event, now } = writing
  const left = new Map(moves.map(({ id, from }) => [id, from]))
  const groups = new Map((await tx.group.findMany({ where: { eventId: event.id } })).map(({ id, name }) => [id, name]))
  const formerly = state.participants.map((person) => {
    const groupId = left.get(person.id)
    return groupId === undefined ? person : { ...person, groupId, groupName: groups.get(groupId ?? "") ?? "" }
  })
  const rosters = [indexRoster(formerly), indexRoster(state.participants)]
  const own = new Set(
    rosters.flatMap((roster) => moves.flatMap(({ id }) => meetingsOf(id, state.meetings, roster, null, now))),
  )
  const meetings = state.meetings.filter((meeting) => own.has(meeting))
  const change = { ...NO_SEATS, regrouped: moves.map(({ id, from }) => ({ participationId: id, from })) }
  const { seats, solved, problems } = await seatsLines(
    event,
    { ...state, meetings },
    change,
    { chosen: {}, compared: null },
    tx,
  )
  const moving = seats.filter(({ cards }) => cards.length > 0)
  const lines = moving.map(({ title, cards }) => say((t) => t("regrouped.seats", { title, count: cards.length })))
  const apart = problems.worse
    .filter(({ findings }) => findings.some(({ code }) => code === "delegation_split"))
    .map(({ title }) => say((t) => t("regrouped.apart", { title })))
  if (moving.length === 0) return apart
  const written = await attempt(tx, () => writeSeats(tx, actor, event.id, { lines: { seats }, change, solved }))
  if (!written.ok) return [...lines, leftUndone()]
  const kept = (await plansOf(writing)).map(({ id: planId }) => ({
    planId,
    cards: moving
      .filter((line) => line.planId === planId)
      .flatMap(({ cards }) => cards)
      .map(({ participationId, from, to }) => ({
        participationId,
        from: from?.seatId ?? null,
        to: to?.seatId ?? null,
      })),
  }))
  // It holds only ids, so it needs no subject.
  await keepAnswers(writing, placeOf(moves), { id: "", name: "" }, { seats: kept })
  return [...lines, ...apart]
}

/** What the next version will do for these people. */
async function followsLater(
  writing: Writing,
  ids: ReadonlySet<string>,
  state: EventState,
): Promise<CarriedOut["parts"]> {
  const { tx, event, now } = writing
  const published = await latestPublished(tx, event.id)
  if (!published) return []
  const after = { people: state.participants, meetings: [], seating: [] }
  const compared = { before: published.snapshot, after, changeIds: await unpublishedChanges(tx, event.id) }
  return (await whatWillFollow(writing, await regroupedIn(tx, event, compared, now), ids)).parts
}

/** Whether these are late changes, whose review seats their people, or undos of those, which have put the seats back. */
async function isLateChange({ tx, event, now }: Writing, moves: readonly Regrouping[]): Promise<boolean> {
  const undone = await tx.lateChange.findMany({ where: { eventId: event.id, undoneAt: now }, select: { record: true } })
  const targets = new Set([
    ...(await loadUnarranged(tx, event.id)).map(({ record }) => `${record.subject.id} ${record.newGroupId}`),
    ...undone
      .map(({ record }) => recordFormat.open(record))
      .map(({ subject, group }) => `${subject.id} ${group?.groupId}`),
  ])
  return moves.every(({ id, to }) => targets.has(`${id} ${to ?? ""}`))
}

/** `withDuty`: the ids of those whose duty has changed too. */
export type Regrouped = {
  readonly eventId: string
  readonly moves: readonly Regrouping[]
  readonly withDuty: readonly string[]
}

/**
 * Lets the seats of a published event follow, and has the user of a form agree to that and to what publishing will do. A single
 * meeting seats its people anew with each correction.
 */
export async function peopleRegrouped(reporting: Reporting, { eventId, moves, withDuty }: Regrouped): Promise<void> {
  const { tx } = reporting
  const isPublished = (await tx.planVersion.count({ where: { eventId, status: "PUBLISHED" } })) > 0
  const writing = isPublished ? await writingIn(reporting, eventId) : null
  if (!writing || isSmallMeeting(writing.event)) return
  if (await isLateChange(writing, moves)) return
  const { state } = await stateOf(writing.event, tx)
  const seats = (await seatAsBefore(writing, moves)) ?? (await seatAnew(writing, moves, state))
  if (!editUnderWay()) return
  const ids = new Set(moves.map(({ id }) => id))
  const heads = state.participants
    .filter((person) => ids.has(person.id) && !withDuty.includes(person.id) && (isHead(person) || isDeputyHead(person)))
    .map(({ name, duty }) => say((t) => t("regrouped.keepsDuty", { name, duty })))
  const later = await followsLater(writing, ids, state)
  // One answer always says that the delegation changes, which the user knows.
  if (seats.length + heads.length === 0 && later.length <= ids.size) return
  const notice = { title: say((t) => t("regrouped.laterTitle")), lines: [say((t) => t("regrouped.later"))] }
  const parts = [
    { title: say((t) => t("regrouped.seatsTitle")), lines: seats },
    { title: say((t) => t("regrouped.dutyTitle")), lines: heads },
    ...(later.length > 0 ? [notice, ...later] : []),
  ]
  askFirst(
    tx,
    parts.filter(({ lines }) => lines.length > 0),
  )
}
