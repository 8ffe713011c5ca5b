import { beforeAll, beforeEach, expect, test } from "vitest"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { lateChangeFor } from "@/lib/seating/queries/change"
import { seatingSituations } from "@/lib/seating/queries/situation"
import { lateChange } from "@/lib/seating/schema/change"
import { applyChange } from "@/lib/seating/store/change"
import { createAndArrangePlan } from "@/lib/seating/store/plan"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { code, GROUNDS, type Session, session, user } from "./session"

freshDatabase()

let own: Session
let clerk: UserActor
let planId: string
beforeAll(async () => {
  own = await session()
  clerk = await user("seats", "CLERK")
  await db().eventMember.create({ data: { eventId: own.eventId, userId: clerk.id, areas: ["seating"] } })
})
beforeEach(async () => {
  await db().presence.deleteMany()
  await db().seatingPlan.deleteMany()
  planId = accepted(await createAndArrangePlan(own.organiser, own.eventId, own.plenary)).planId
})

const expected = async (meetingId = own.plenary) => (await seatingSituations(own.eventId, meetingId))[0].attendIds
const seats = async () =>
  (await db().seatAssignment.findMany({ orderBy: { seatId: "asc" } })).map((row) => [row.seatId, row.participationId])
const standing = () => db().presence.findMany({ where: { endedAt: null } })

async function seated(category: "DEPUTY" | "OBSERVER"): Promise<string[]> {
  const where = { planId, seatId: { not: { startsWith: "stage" } }, participation: { category, companions: 0 } }
  const rows = await db().seatAssignment.findMany({ where, orderBy: { seatId: "asc" } })
  return rows.map(({ participationId }) => participationId)
}

async function apply(asked: object, grounds: object = GROUNDS, actor = own.organiser) {
  const change = lateChange.parse(asked)
  const { proposals } = await lateChangeFor(actor, own.eventId, own.plenary, change)
  const { method, cards } = proposals.find((proposal) => proposal.method === "leaveGap") ?? proposals[0]
  return editPlan(applyChange)(actor, { eventId: own.eventId, planId, change, method, shown: [...cards], ...grounds })
}

async function turn(redo: boolean, actor = own.organiser) {
  const { id } = await db().step.findFirstOrThrow({ where: { planId }, orderBy: { id: "desc" } })
  return editPlan(undoOrRedo)(actor, { eventId: own.eventId, stepId: String(id), redo })
}

test("people marked as absent are on leave from this meeting only, until that is undone with the seats", async () => {
  const absent = (await seated("DEPUTY")).slice(0, 2)
  const [everybody, before] = [await expected(), await seats()]
  const others = everybody.filter((id) => !absent.includes(id))
  accepted(await apply({ absent }))
  const leave = { meetingId: own.plenary, answer: "LEAVE", decision: "APPROVED", reason: "住院" }
  expect(await standing()).toMatchObject(Array(2).fill({ ...leave, decidedByName: "李秋实" }))
  expect(await expected()).toEqual(others)
  expect(await expected(own.second)).toEqual(expect.arrayContaining(absent))
  expect(code(await turn(false, clerk))).toBe("absence_needs_organiser")
  accepted(await turn(false))
  expect([await expected(), await seats()]).toEqual([everybody, before])
  accepted(await turn(true))
  expect(await expected()).toEqual(others)
  expect(await seats()).toHaveLength(before.length - 2)
})

test("the event's rules for leave and the user's rights hold, and a refusal moves nobody", async () => {
  const change = { absent: (await seated("DEPUTY")).slice(0, 1) }
  const before = await seats()
  expect(code(await apply(change, { reason: "住院" }))).toBe("needs_approver")
  expect(code(await apply(change, { approvedBy: "李秋实" }))).toBe("leave_needs_reason")
  expect(code(await apply(change, GROUNDS, clerk))).toBe("absence_needs_organiser")
  expect([await seats(), await standing()]).toEqual([before, []])
})

test("whoever may edit seats frees the seat of somebody who is on leave already", async () => {
  const [participationId] = await seated("DEPUTY")
  const said = { saidAt: new Date(), saidById: "", saidByName: "" }
  await db().presence.create({ data: { participationId, answer: "LEAVE", decision: "APPROVED", ...said } })
  accepted(await apply({ absent: [participationId] }, {}, clerk))
  expect(await seated("DEPUTY")).not.toContain(participationId)
  expect(await standing()).toHaveLength(1)
})

test("an undo brings back the request that the absence replaced, and a newer answer stops the redo", async () => {
  const [participationId] = await seated("DEPUTY")
  const said = { participationId, meetingId: own.plenary, saidAt: new Date(), saidById: "", saidByName: "" }
  const asked = await db().presence.create({ data: { ...said, answer: "LEAVE", reason: "出差", decision: "PENDING" } })
  accepted(await apply({ absent: [participationId] }, { approvedBy: "李秋实" }))
  expect(await standing()).toMatchObject([{ reason: "出差", decision: "APPROVED" }])
  accepted(await turn(false))
  expect(await standing()).toEqual([asked])
  await db().presence.update({ where: { id: asked.id }, data: { endedAt: new Date() } })
  await db().presence.create({ data: { ...said, answer: "ATTEND" } })
  expect(code(await turn(true))).toBe("changed_since")
})

test.each([
  ["OBSERVER", "SUBSTITUTE"],
  ["DEPUTY", "LEAVE"],
] as const)(
  "a replaced %s has the answer %s, and the successor stays listed after an undo",
  async (category, answer) => {
    const [out, successor] = await seated(category)
    await db().seatAssignment.deleteMany({ where: { participationId: successor } })
    const everybody = await expected()
    accepted(await apply({ substitutes: [{ out, in: successor }] }))
    const substituteId = answer === "SUBSTITUTE" ? successor : null
    expect(await standing()).toMatchObject([{ participationId: out, answer, substituteId, decision: "APPROVED" }])
    expect(await expected()).toHaveLength(everybody.length - 1)
    accepted(await turn(false))
    expect(await expected()).toEqual(everybody)
  },
)
