import type { Prisma } from "@/lib/generated/prisma/client"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import type { StopCard } from "../schema/phone"
import type { WishLine } from "../schema/round"

/** Open ones first, and then the latest. Callers check the right. */
export async function wishesOf(tx: Tx, zone: string, where: Prisma.VeteranWishWhereInput): Promise<WishLine[]> {
  const rows = await tx.veteranWish.findMany({
    where,
    include: {
      person: { select: { name: true, death: { select: { day: true } } } },
      round: { select: { title: true } },
      task: {
        include: { owner: { select: { personId: true, person: { select: { name: true, unit: true, post: true } } } } },
      },
    },
    orderBy: [{ task: { doneAt: { sort: "desc", nulls: "first" } } }, { taskId: "desc" }],
  })
  return rows.map(({ id, personId, person, round, task }) => ({
    id,
    personId,
    name: person.name,
    diedOn: person.death?.day ?? null,
    text: task.title,
    owner: task.owner && { ...task.owner.person, personId: task.owner.personId },
    dueDay: task.dueAt ? dayOf(task.dueAt, zone) : "",
    done: task.status === "DONE",
    result: task.result,
    roundTitle: round?.title ?? "",
  }))
}

/** What each of these people asked for last. Callers check the right. */
export async function lastWishesOf(tx: Tx, personIds: readonly string[]): Promise<Map<string, StopCard["lastWish"]>> {
  const rows = await tx.veteranWish.findMany({
    where: { personId: { in: [...personIds] } },
    select: { personId: true, task: { select: { title: true, status: true } } },
    orderBy: { taskId: "asc" },
  })
  return new Map(rows.map(({ personId, task }) => [personId, { text: task.title, done: task.status === "DONE" }]))
}
