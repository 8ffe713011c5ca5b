import type { OnChange } from "@/lib/core/contracts/change"
import { passingRoles, preferring } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { accept } from "@/lib/kernel/outcome"
import { leaveFromDuty } from "@/lib/session/shifts/rules/away"
import { workerIn } from "@/lib/session/tasks/store/worker"
import { dutyFactsOf } from "../queries"
import { dutyLedger } from "../rules/fairness"
import { hindranceOf, isOffDuty } from "../rules/fit"
import { NEW_SHIFT } from "../rules/propose"
import { blankShift } from "../rules/slots"
import type { Shift } from "../schema"
import { shiftLine, writeShifts } from "./write"

const say = wordsOf("duty")

/** No two shifts of a role end together, and the rest of a shift that is split keeps its end. */
const keyOf = ({ role, to }: Shift): string => `${role} ${to}`

/** A shift goes to whoever is free for it and has had the fewest. One that is being kept ends now, and its rest passes on. */
const shifts = passingRoles({
  title: () => say((t) => t("title")),
  page: "duty",
  holders: async ({ event }, tx) =>
    (await tx.dutyShift.findMany({ where: { eventId: event.id } })).map(({ holderId }) => holderId),
  toldBy: () => "duty",
  async held({ person, substitute, others }, { event, after, now, standInId }, tx) {
    const facts = await dutyFactsOf(event, tx)
    const away = { ...facts, leave: leaveFromDuty([], [person.id], event, after.presence) }
    const left = (shift: Shift) => ({ from: Math.max(shift.from, toMinutes(now)), to: shift.to })
    return facts.shifts
      .filter((shift) => shift.holderId === person.id && shift.to > toMinutes(now))
      .filter((shift) => isOffDuty(away, person.id, left(shift)))
      .map((shift) => {
        const byBurden = [...dutyLedger(facts, shift.role)].sort(([, a], [, b]) => a.all - b.all).map(([id]) => id)
        const holders = facts.shifts.filter(({ role }) => role === shift.role).map(({ holderId }) => holderId)
        const pool = new Set([substitute?.id, standInId, ...byBurden, ...holders])
        const free = others(fromMinutes(left(shift).from)).filter(
          ({ id }) => pool.has(id) && !hindranceOf(facts, id, shift),
        )
        const name = say((_, locale) => shiftLine(shift, event, locale))
        return {
          key: keyOf(shift),
          at: fromMinutes(shift.from),
          name,
          successors: preferring(free, byBurden),
          empty: "allowed",
          memo: shift.swapped,
        }
      })
  },
  async pass({ tx, actor, event, now }, { key, from, to, back, memo }) {
    const worker = await workerIn(tx, actor, event.id)
    if (!worker.ok) return worker
    const open = { ...worker.value, tx, actor, now, facts: await dutyFactsOf(event, tx) }
    const at = toMinutes(now)
    const shift = open.facts.shifts.find((other) => keyOf(other) === key && other.holderId === (from?.id ?? null))
    if (!shift || (back && (shift.takenAt !== null || shift.to <= at))) return accept(false)
    const holderId = to?.id ?? null
    const put =
      shift.takenAt !== null && shift.from < at
        ? [
            { ...shift, to: at },
            { ...blankShift(NEW_SHIFT, shift.role, { ...shift, from: at }), holderId },
          ]
        : [{ ...shift, holderId, takenAt: null, swapped: back && memo === true }]
    const written = await writeShifts(open, "duty.assign", { put })
    return written.ok ? accept(true) : written
  },
})

export const onChange = { shifts } satisfies OnChange
