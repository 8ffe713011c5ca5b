import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { leaveFields } from "@/lib/core/presence/schema"
import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { undoAndReview } from "@/tests/support/late-change"
import { addBus, addMeal } from "../coverage/ground"
import { accepted, NOW } from "../publishing/flow"
import type { SmallSession } from "../publishing/session"
import { lateDesk, later } from "./desk"

export type BeforeLeave = (session: SmallSession, sittingId: string) => Promise<unknown>

/** Everybody has had the first notice by hand. Then 赵四, who rides the bus that 李龚 leads, goes on leave, at the desk or on request. */
export async function onLeave(way: "desk" | "request" = "desk", beforeLeave?: BeforeLeave) {
  const late = await lateDesk(async (session) => {
    await db().person.updateMany({ data: { email: "" } })
    await db().participation.updateMany({ data: { wheelchair: false } })
    await addBus(session)
    await addMeal(session, "2027-01-13", "午餐", "12:00")
  })
  const { session } = late
  const { organiser, checker, eventId } = session
  await db().handMessage.updateMany({ data: { toldAt: NOW, how: "group" } })
  const who = late.idOf("赵四")
  const delegate = { kind: "delegate", eventId, participationId: who, name: "赵四" } as const
  await beforeLeave?.(session, (await db().sitting.findFirstOrThrow()).id)
  let changeId = ""
  if (way === "desk") {
    const leave = late.asked({ what: "leave", who, scope: "event", reason: "因病", approvedBy: "主任" })
    const change = accepted(await late.confirm(leave))
    accepted(await confirmUrgent(checker, change.versionId, later(6)))
    changeId = change.changeId
  } else {
    accepted(await askLeave(delegate, leaveFields.parse({ scope: "event", reason: "因病" }), 1, later(5)))
    const { id } = await db().presence.findFirstOrThrow({ where: { decision: "PENDING" } })
    accepted(await editPlan(decidePresence)(organiser, id, { decision: "APPROVED", note: "" }, later(6)))
  }
  return {
    session,
    async undo(): Promise<void> {
      const undone = accepted(await undoAndReview(organiser, { eventId, changeId }, later(10)))
      accepted(await confirmUrgent(checker, undone.versionId, later(11)))
    },
    async withdraw(): Promise<void> {
      const { id } = await db().presence.findFirstOrThrow({ where: { participationId: who, endedAt: null } })
      accepted(await editPlan(withdrawLeave)(delegate, id, later(10)))
    },
    async waitingFor(name: string): Promise<string> {
      const lines = (await untoldFor(organiser, later(20), eventId)).matters.flatMap(({ open }) => open)
      return lines
        .filter((line) => line.name === name)
        .flatMap(({ words }) => words.lines.map(({ text }) => text))
        .join()
    },
  }
}
