import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { inEventAs } from "@/lib/core/events/store/lock"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { withdrawRounds } from "@/lib/core/notices/store/withdraw"
import type { Actor } from "@/lib/kernel/actor"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { POST_ROLE } from "@/lib/session/shifts/schema"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { staffChoices } from "@/lib/session/tasks/queries/staff"
import { openIncidentsOf, shiftsOf } from "../queries"
import { openSwaps, swappedShifts } from "../rules/fit"
import { dutyNow, dutyPeople, handOverSeen, RINGS_AFTER } from "../rules/on-duty"
import type { Shift } from "../schema"
import { type answerSwapInput, type askSwapInput, DUTY_ROLES, type shiftNoteInput, type takeOverInput } from "../schema"
import type { OpenDuty } from "./write"
import { dutyRecord, inRoster, roundsAbout, shiftLine, writeShifts } from "./write"

/** What the holder of a shift does, or a planner enters for them. Other people's shifts read as no_such_shift. */
const asHolder = <T>(
  actor: Actor,
  { eventId, shiftId }: { eventId: string; shiftId: string },
  now: Date,
  work: (open: OpenDuty, shift: Shift) => Promise<Outcome<T>>,
) =>
  inRoster("holders", actor, eventId, now, async (open) => {
    const shift = open.facts.shifts.find(({ id }) => id === shiftId)
    return shift?.holderId && (open.mayPlan || shift.holderId === open.id)
      ? work(open, shift)
      : refuse({ code: "no_such_shift" })
  })

async function setSwap(open: OpenDuty, step: "asked" | "declined", shift: Shift, other: Shift) {
  const { tx, event, actor, now } = open
  await tx.dutyShift.update({ where: { id: shift.id }, data: { swapWithId: step === "asked" ? other.id : null } })
  await writeAudit(tx, actor, dutyRecord(open, `duty.swap_${step}`, shift))
  const { nameOf } = await staffChoices(event.id, [shift.holderId, other.holderId], tx)
  const words = (locale: Locale) => ({
    title: wordsFor(locale, "duty")(`mail.${step}`),
    body: "",
    lines: [shift, other].map((swapped) => `${nameOf(swapped.holderId)} ${shiftLine(swapped, event, locale)}`),
    whole: { about: `swap ${shift.id}` },
    until: [shift, other].map(() => Math.min(shift.to, other.to)),
  })
  const asks = roundsAbout("swap", shift.id)
  await withdrawRounds(tx, [asks])
  const { toCall } = await tellPeople(
    tx,
    event,
    {
      key: `${step === "asked" ? asks : "duty:"}${newId()}`,
      to: [shift.holderId, other.holderId].filter((id) => id !== open.id),
      words,
    },
    now,
  )
  return accept({ shifts: 0, toCall })
}

/** Asks the holder of another shift to swap. Nothing changes until they agree. Refuses as `swappedShifts`. */
export const askSwap = (actor: Actor, input: z.output<typeof askSwapInput>, now: Date) =>
  asHolder(actor, input, now, async (open, shift) => {
    const other = open.facts.shifts.find(({ id }) => id === input.otherId)
    if (!other) return refuse({ code: "no_such_shift" })
    const possible = swappedShifts(open.facts, shift, other, toMinutes(now))
    return possible.ok ? setSwap(open, "asked", shift, other) : possible
  })

/**
 * Answers the request to swap `shiftId` with `otherId`. Either holder may say no. Whoever asked cannot say yes, even as a planner.
 * The rules are checked again. Refuses swap_not_open, not_allowed, and as `swappedShifts`.
 */
export const answerSwap = (
  actor: Actor,
  { eventId, shiftId, otherId, answer }: z.output<typeof answerSwapInput>,
  now: Date,
) =>
  inRoster("holders", actor, eventId, now, async (open) => {
    const { shift, other } =
      openSwaps(open.facts, toMinutes(now)).find((swap) => swap.shift.id === shiftId && swap.other.id === otherId) ?? {}
    if (!shift || !other || !(open.mayPlan || [shift.holderId, other.holderId].includes(open.id)))
      return refuse({ code: "swap_not_open" })
    if (answer === "no") return setSwap(open, "declined", shift, other)
    if (shift.holderId === open.id) return refuse({ code: "not_allowed" })
    const swap = swappedShifts(open.facts, shift, other, toMinutes(now))
    return swap.ok
      ? writeShifts(open, "duty.swap", { put: swap.value.map((agreed) => ({ ...agreed, swapped: true })) })
      : swap
  })

/** Writes the note for the next shift. Refuses shift_not_held once that has taken over. */
export const writeShiftNote = (actor: Actor, input: z.output<typeof shiftNoteInput>, now: Date) =>
  asHolder(actor, input, now, async (open, shift) => {
    if (dutyNow(open.facts.shifts, shift.role, toMinutes(now)).held !== shift) return refuse({ code: "shift_not_held" })
    await open.tx.dutyShift.update({ where: { id: shift.id }, data: { note: input.note } })
    await writeAudit(open.tx, actor, {
      ...dutyRecord(open, "duty.note", shift),
      before: { note: shift.note },
      after: { note: input.note },
    })
    return accept(null)
  })

/** 接班: ends the shift before, with its note and the open incidents as they were shown. Refusals: shift_not_due, hand_over_changed. */
export const takeOverShift = (actor: Actor, input: z.output<typeof takeOverInput>, now: Date) =>
  asHolder(actor, input, now, async (open, shift) => {
    if (shift.takenAt !== null) return accept(null)
    const { held, due } = dutyNow(open.facts.shifts, shift.role, toMinutes(now))
    if (!due.includes(shift)) return refuse({ code: "shift_not_due" })
    const incidents = await openIncidentsOf(input.eventId, open.tx)
    if (handOverSeen(held, incidents) !== input.seen) return refuse({ code: "hand_over_changed" })
    await open.tx.dutyShift.update({
      where: { id: shift.id },
      data: { takenAt: now, incidentIds: incidents.map(({ id }) => id) },
    })
    await withdrawRounds(open.tx, [roundsAbout("late", shift.id)])
    await writeAudit(open.tx, actor, {
      ...dutyRecord(open, "duty.take_over", shift),
      after: { ownerId: shift.holderId },
    })
    return accept(null)
  })

/** Minutes after the start of a shift at which it rings. */
const RINGS = [RINGS_AFTER, 20, 60]

/** Tells of shifts that nobody has taken over, at any hour: whoever is late, whoever waits, and the leader. Safe on several servers. */
export async function ringLateShifts(now: Date): Promise<void> {
  const minute = toMinutes(now)
  const shifts = {
    some: {
      role: { not: POST_ROLE },
      takenAt: null,
      startsAt: { lte: fromMinutes(minute - RINGS_AFTER) },
      endsAt: { gt: now },
    },
  }
  for (const { id } of await db().event.findMany({ where: { archivedAt: null, shifts }, select: { id: true } }))
    await inEventAs(THE_PROGRAM, id, mayPlanTasks, async (tx, event) => {
      const all = await shiftsOf(event, tx)
      for (const late of DUTY_ROLES.flatMap((role) => dutyNow(all, role, minute).late ?? [])) {
        const { nameOf } = await staffChoices(id, [late.holderId], tx)
        const words = (locale: Locale) => {
          const t = wordsFor(locale, "duty")
          return {
            title: t("late"),
            body: t("stays"),
            lines: [`${nameOf(late.holderId)} ${shiftLine(late, event, locale)}`],
            until: [late.to],
          }
        }
        await tellPeople(
          tx,
          event,
          {
            key: `${roundsAbout("late", late.id)}${RINGS.findLast((after) => late.from + after <= minute)}`,
            to: dutyPeople(all, minute),
            urgentBy: THE_PROGRAM.name,
            words,
          },
          now,
        )
      }
      return accept(null)
    })
}
