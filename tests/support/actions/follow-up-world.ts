import { db } from "@/lib/platform/db"

/** An item with a reminder slip, and the draft of a circular. */
export const FOLLOW_UP = { itemId: "follow-up-item", stepId: "follow-up-step", month: "2020-01" }

export async function makeFollowUpWorld(supervisorId: string): Promise<void> {
  const { itemId: id, stepId, month } = FOLLOW_UP
  const { id: unitId } = await db().unit.create({ data: { name: "县河道管理所" } })
  const day = `${month}-06`
  const due = `${month}-20`
  const at = new Date(day)
  const step = { day, knownOn: day, at, byName: "办公室", unitId, announced: true }
  const steps = [
    { ...step, position: 0, kind: "open", due },
    { ...step, position: 1, kind: "urge", id: stepId },
  ]
  const days = { handedOn: day, knownOn: day, assignedOn: day, firstDue: due, due, createdAt: at, changedAt: at }
  const item = {
    id,
    year: 2020,
    number: 1,
    title: "河道清淤",
    sourceKind: "other",
    state: "assigned",
    supervisorId,
    unitId,
  }
  await db().followUpItem.create({ data: { ...item, ...days, steps: { create: steps } } })
  const words = { title: "通报", addressee: "各单位", opening: "", remarks: "", demands: "" }
  await db().followUpCircular.create({ data: { month, day: due, ...words } })
}
