import type { AuditRecord } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { inEventAs } from "@/lib/core/events/store/lock"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import type { StepRules } from "@/lib/core/undo-steps/schema/rows"
import { keepStep, unnoted } from "@/lib/core/undo-steps/store/keep-step"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { newId } from "@/lib/platform/new-id"
import { withComparisons } from "@/lib/session/itineraries/queries/arrangements"
import { differenceMessage } from "@/lib/session/itineraries/queries/difference-message"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { type Difference, differencesOf } from "@/lib/session/itineraries/rules/arrangements"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { ownPlaceIn } from "@/lib/session/tasks/queries/staff"
import { schedulePart } from "../queries/arrangements"
import { loadDraftMeetings, loadShifts } from "../queries/rota"
import { rotaArrangements } from "../rules/arrangements"
import { followMeeting, publishedMeetings } from "../rules/follow"
import { shiftColumns } from "../rules/stored"
import { POST_ROLE, type Rota, type RotaShift } from "../schema"
import { withdrawReminders } from "./remind"

/** A rota that has been sent stays sent, and an answer does not stand in the way of an undo. */
export const ROTA_STEPS: StepRules = {
  area: "shifts",
  namedBy: ["shift"],
  only: ["DutyShift", "ShiftHolder", "ShiftHelper", "DutyLeave", "Problem"],
  spared: { ShiftHolder: ["askedAt", "confirmedAt", "remindedAt"], DutyShift: ["revision"] },
}

/** A message waits so long, so that several changes in a row reach a helper as one. */
const WAIT_SECONDS = 60
/** News of a shift that begins within so many minutes does not wait. */
const SOON = 120

export const shiftRecord = (eventId: string, action: string, { id, post }: RotaShift): AuditRecord => ({
  eventId,
  action,
  subject: { kind: "shift", id, title: post },
})

/** Brings the shifts that follow a meeting to its published hours and room. Returns the rota as it then stands. */
async function alignShifts({ tx, event, now }: Writing): Promise<Rota> {
  const rota = await loadShifts(event.id, tx)
  const ids = rota.shifts.flatMap(({ meeting }) => meeting?.id ?? [])
  if (ids.length === 0) return rota
  const drafted = await loadDraftMeetings(tx, await meetingPlansOf(event.id, tx, ids))
  const meetings = publishedMeetings(drafted, (await latestPublished(tx, event.id))?.snapshot)
  const moved = rota.shifts.flatMap((was) => {
    const is = followMeeting(was, meetings, toMinutes(now))
    return isSame(was, is) ? [] : [is]
  })
  for (const shift of moved)
    await tx.dutyShift.update({ where: { id: shift.id }, data: { ...shiftColumns(shift), revision: { increment: 1 } } })
  return moved.length > 0 ? loadShifts(event.id, tx) : rota
}

/** Whoever has a new or changed shift has to confirm it, unless they have made the change themselves. */
async function askToConfirm(writing: Writing, differences: ReadonlyMap<string, Difference[]>): Promise<void> {
  const { tx, actor, event, now } = writing
  const ownId = await ownPlaceIn(actor, event.id, tx)
  const places = [...differences].flatMap(([id, own]) =>
    own.map(({ key }) => ({ shiftId: key, participationId: id, confirmedAt: id === ownId ? now : null })),
  )
  await tx.$executeRaw`
    UPDATE "ShiftHolder" holder SET "askedAt" = ${now}, "confirmedAt" = place."confirmedAt", "remindedAt" = NULL
    FROM json_populate_recordset(NULL::"ShiftHolder", ${JSON.stringify(places)}::json) place
    WHERE (holder."shiftId", holder."participationId") = (place."shiftId", place."participationId")`
  await withdrawReminders(tx, event.id, [...differences.keys()])
}

/** `toCall`: the names of those whom no message reaches. */
export type RotaChange<T> = T & { readonly toCall: string[] }

/**
 * Every change of the rota goes through here. It runs `work`, lets shifts follow their meetings, and gives one message to each person
 * whose shifts then differ. The event is locked.
 */
export async function changeRota<T extends object>(
  writing: Writing,
  work: (before: Rota) => Promise<Outcome<T>>,
): Promise<Outcome<RotaChange<T>>> {
  const { tx, actor, event, now } = writing
  const before = await loadShifts(event.id, tx)
  const done = await work(before)
  if (!done.ok) return done
  const after = await alignShifts(writing)
  const differences = withComparisons(
    schedulePart,
    differencesOf(rotaArrangements(before, now), rotaArrangements(after, now)),
  )
  if (differences.size === 0) return accept({ ...done.value, toCall: [] })
  const { toCall } = await unnoted(tx, async () => {
    await askToConfirm(writing, differences)
    const isSoon = [...differences.values()].some((own) => own.some(({ at }) => at < toMinutes(now) + SOON))
    const to = [...differences.keys()].filter((id) => actor.kind !== "delegate" || id !== actor.participationId)
    const telling = {
      ...differenceMessage("shifts", event.zone, differences),
      key: `shifts:${newId()}`,
      to,
      madeBy: [actorId(actor)],
      urgentBy: isSoon ? actor.name : undefined,
      waitSeconds: isSoon || !before.isSent ? 0 : WAIT_SECONDS,
    }
    return tellPeople(tx, event, telling, now)
  })
  return accept({ ...done.value, toCall })
}

/** Call after meetings have been changed or published. */
export async function followMeetingChanges(writing: Writing): Promise<void> {
  const where = { eventId: writing.event.id, role: POST_ROLE, meetingId: { not: null } }
  if ((await writing.tx.dutyShift.count({ where })) > 0) await changeRota(writing, async () => accept({}))
}

/** `changeRota` as one step of the history. */
export async function planRotaIn<T extends object>(
  writing: Writing,
  work: (before: Rota) => Promise<Outcome<T>>,
): Promise<Outcome<RotaChange<T>>> {
  await keepStep(writing.tx, writing.actor, ROTA_STEPS, writing.event.id)
  return changeRota(writing, work)
}

/** Runs an organiser's change in one transaction, as one step of the history. Refuses as `lockForDay`. */
export const planRota = <T extends object>(
  actor: Actor,
  eventId: string,
  now: Date,
  work: (writing: Writing, before: Rota) => Promise<Outcome<T>>,
): Promise<Outcome<RotaChange<T>>> =>
  inEventAs(actor, eventId, mayPlanTasks, async (tx, event) => {
    const writing = { tx, actor, event, now }
    return planRotaIn(writing, (before) => work(writing, before))
  })
