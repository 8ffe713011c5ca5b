import type { AuditRecord } from "@/lib/core/audit/store"
import { writeAudits } from "@/lib/core/audit/store"
import type { EventHead } from "@/lib/core/events/schema"
import { withdrawAbout, withdrawRounds } from "@/lib/core/notices/store/withdraw"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import { stampOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { withDifferencesTold } from "@/lib/session/itineraries/store/tell-differences"
import type { EventWorker } from "@/lib/session/tasks/store/worker"
import { workerIn } from "@/lib/session/tasks/store/worker"
import { dutyFactsOf } from "../queries"
import { schedulePart } from "../queries/arrangements"
import { withShifts } from "../rules/fit"
import type { ShiftChange } from "../rules/propose"
import { NEW_SHIFT } from "../rules/propose"
import { shiftTime } from "../rules/slots"
import type { DutyFacts, Shift } from "../schema"
export type OpenDuty = EventWorker & {
  readonly tx: Tx
  readonly actor: Actor
  readonly facts: DutyFacts
  readonly now: Date
}

/** Runs `work` on the roster in one transaction. `who`: whether it is for planners only. Refuses as `lockForDay`. */
export const inRoster = <T>(
  who: "planners" | "holders",
  actor: Actor,
  eventId: string,
  now: Date,
  work: (open: OpenDuty) => Promise<Outcome<T>>,
) =>
  inTransaction<Outcome<T>>(async (tx) => {
    const worker = await workerIn(tx, actor, eventId)
    if (!worker.ok) return worker
    if (!worker.value.mayPlan && (who === "planners" || worker.value.id === "")) return refuse({ code: "not_allowed" })
    return work({ ...worker.value, tx, actor, now, facts: await dutyFactsOf(worker.value.event, tx) })
  })

/** The audit record of something that happened to a shift, or to the whole roster. */
export const dutyRecord = ({ event }: OpenDuty, action: string, shift?: Shift): AuditRecord => ({
  eventId: event.id,
  action,
  subject: {
    kind: "duty",
    id: shift?.id ?? event.id,
    title: shift ? stampOf(fromMinutes(shift.from), event.zone) : event.shortTitle,
  },
})

/** "值班员 1月12日 周二 08:00–20:00". */
export const shiftLine = (shift: Shift, { zone }: EventHead, locale: Locale): string =>
  `${wordsFor(locale, "duty")(`roles.${shift.role}`)} ${shiftTime(shift, zone, locale)}`

/** Begins the keys of the rounds that say that nobody has taken a shift over, or that its holder asks to swap it. */
export const roundsAbout = (what: "late" | "swap", shiftId: string): string =>
  what === "late" ? `duty:${shiftId}:` : `duty:swap:${shiftId}:`

export const MOST_SHIFTS = 6000
const audited = (shift?: Shift) =>
  shift && {
    startsAt: fromMinutes(shift.from).toISOString(),
    endsAt: fromMinutes(shift.to).toISOString(),
    ownerId: shift.holderId,
  }

/** Returns the number of changed shifts. A request to swap follows a shift that is moved, and ends when one of the two changes hands. */
async function storeShifts(open: OpenDuty, action: string, change: ShiftChange): Promise<Outcome<number>> {
  const { tx, event, facts, actor, now } = open
  const { drop = [] } = change
  const old = new Map(facts.shifts.map((shift) => [shift.id, shift]))
  const put = change.put.map((shift) => ({ ...shift, id: shift.id.startsWith(NEW_SHIFT) ? newId() : shift.id }))
  // The office's roster never ends, so only its shifts to come count.
  const counted = withShifts(facts, put).shifts.filter(({ to }) => event.kind !== "office" || fromMinutes(to) > now)
  if (counted.length - drop.length > MOST_SHIFTS) return refuse({ code: "too_many_records", most: MOST_SHIFTS })
  // Written anew under their ids, so that no two overlap on the way.
  await tx.dutyShift.deleteMany({ where: { id: { in: [...put, ...drop].map(({ id }) => id) } } })
  await tx.dutyShift.createMany({
    data: put.map((shift) => ({
      ...pick(shift, ["id", "role", "holderId", "plannedAs", "swapped", "note"]),
      eventId: event.id,
      startsAt: fromMinutes(shift.from),
      endsAt: fromMinutes(shift.to),
      takenAt: shift.takenAt === null ? null : fromMinutes(shift.takenAt),
      incidentIds: [...shift.incidentIds],
      swapWithId: old.get(shift.id)?.swapWithId,
      revision: (old.get(shift.id)?.revision ?? -1) + 1,
    })),
  })
  const changes = [
    ...put.map((is) => ({ was: old.get(is.id), is })),
    ...drop.map((was) => ({ was, is: undefined })),
  ].filter(({ was, is }) => !isSame(audited(was), audited(is)))
  const passed = changes.flatMap(({ was, is }) => (was && was.holderId !== is?.holderId ? was.id : []))
  await tx.dutyShift.updateMany({
    where: { eventId: event.id, OR: [{ id: { in: passed } }, { swapWithId: { in: passed } }] },
    data: { swapWithId: null },
  })
  const unasked = facts.shifts.filter(
    ({ id, swapWithId }) => swapWithId && (passed.includes(id) || passed.includes(swapWithId)),
  )
  const begun = changes.flatMap(({ was }) => (was && fromMinutes(was.from) <= now ? was : []))
  await withdrawRounds(tx, [
    ...unasked.map(({ id }) => roundsAbout("swap", id)),
    ...begun.map(({ id }) => roundsAbout("late", id)),
  ])
  await withdrawAbout(
    tx,
    changes.flatMap(({ was }) => (was ? { about: `swap ${was.id}` } : [])),
  )
  await writeAudits(
    tx,
    actor,
    changes.map(({ was, is }) => ({
      ...dutyRecord(open, action, is ?? was),
      before: audited(was),
      after: audited(is),
    })),
  )
  return accept(changes.length)
}

/** Every change of who has which shift is written here, audited, and told to those who gain or lose one. Refuses too_many_records. */
export async function writeShifts(
  open: OpenDuty,
  action: string,
  change: ShiftChange,
): Promise<Outcome<{ shifts: number; toCall: string[] }>> {
  const written = await withDifferencesTold(open, schedulePart, () => storeShifts(open, action, change))
  return written.ok ? accept({ shifts: written.value.result, toCall: written.value.toCall }) : written
}
