import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { type JointHead, jointHeadFor, liaisonsOf } from "../queries/joint"
import type { jointInput } from "../schema/inputs"
import { takeTurn } from "./open"

/** A meeting for one who plans it. Refusals: no_such_meeting, not_allowed. */
export async function openJoint(tx: Tx, actor: Actor, meetingId: string): Promise<Outcome<JointHead>> {
  const head = await jointHeadFor(actor, meetingId, tx)
  if (!head) return refuse({ code: "no_such_meeting" })
  return head.mayPlan ? accept(head) : refuse({ code: "not_allowed" })
}

/**
 * Sets the units of a joint meeting, each with its one liaison. Without a unit it is an ordinary meeting again.
 * Refusals: joint_needs_liaison, no_such_neighbour, and those of `openJoint`.
 */
export const saveJoint = (actor: Actor, { meetingId, units: offered, ...own }: z.output<typeof jointInput>) =>
  inTransaction<Outcome<null>>(async (tx) => {
    await takeTurn(tx)
    const head = await openJoint(tx, actor, meetingId)
    if (!head.ok) return head
    const lacking = offered.findIndex(({ joins, liaisonName }) => joins && liaisonName === "")
    if (lacking >= 0) return refuse({ code: "joint_needs_liaison", input: `units.${lacking}.liaisonName` })
    const units = offered.filter(({ joins }) => joins).map(({ joins: _, ...unit }) => unit)
    if (units.length > 0 && own.liaisonName === "") return refuse({ code: "joint_needs_liaison", input: "liaisonName" })
    const ids = units.map(({ neighbourId }) => neighbourId)
    if ((await tx.neighbour.count({ where: { id: { in: ids } } })) < ids.length)
      return refuse({ code: "no_such_neighbour" })
    const before = await liaisonsOf(meetingId, tx)
    await tx.jointMeeting.deleteMany({ where: { meetingId } })
    if (units.length > 0) await tx.jointMeeting.create({ data: { meetingId, ...own, units: { create: units } } })
    const after = await liaisonsOf(meetingId, tx)
    const named = (liaisons: typeof after) => ({ liaisons: liaisons.map(({ unit, name }) => `${unit} ${name}`.trim()) })
    if (!isSame(before, after))
      await writeAudit(tx, actor, {
        eventId: head.value.eventId,
        action: "neighbour.joint",
        subject: { kind: "meeting", id: meetingId, title: head.value.title },
        before: named(before),
        after: named(after),
      })
    return accept(null)
  })
