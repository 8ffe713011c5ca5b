import { z } from "zod"
import { ABSENT } from "@/lib/core/holds/schema"
import { rowOf } from "@/lib/core/undo-steps/rules/rows"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { accept, refuse } from "@/lib/kernel/outcome"
import { mayKeepCalendarOf } from "../queries/person-right"
import { APPOINTMENT_STEPS } from "./appointments"
import { beginTimeAway, checkClosedDuring, endTimeAway } from "./time-away"

/** What a step holds of an appointment. */
const keptHold = z.object({
  id: z.string(),
  subjectId: z.string(),
  role: z.string(),
  from: z.coerce.date(),
  to: z.coerce.date(),
  title: z.string(),
  confidential: z.boolean(),
})

/**
 * A step holds one appointment. The leave of an absence ends with it, or is entered anew. Not everybody may see whom a step names, so only
 * administrators reach those of others.
 */
export const rowSteps: RowSteps = {
  rules: APPOINTMENT_STEPS,
  of: "office",
  async reach({ id, role }, _, tx) {
    if (role === "ADMINISTRATOR") return "all"
    if (role === "ORGANISER" || role === "CLERK") return "own"
    return (await tx.user.count({ where: { id, personId: { not: null } } })) > 0 ? "own" : "none"
  },
  async turn(turning, reverse, [made], origin) {
    const { tx, actor } = turning
    const { subjectId: personId, role, ...hold } = keptHold.parse(made && rowOf(made))
    if (!(await mayKeepCalendarOf(actor, personId, tx))) return refuse({ code: "no_such_step" })
    // No key ties a hold to its person.
    if ((await tx.person.count({ where: { id: personId } })) === 0) return refuse({ code: "step_blocked" })
    const reversed = await reverse()
    if (!reversed.ok || role !== ABSENT) return reversed
    const away = { ...hold, personId }
    const open = await checkClosedDuring(turning, away, origin.at)
    if (!open.ok) return open
    await unnoted(tx, () => (made?.was ? beginTimeAway(turning, away, hold) : endTimeAway(turning, away)))
    return accept(null)
  },
}
