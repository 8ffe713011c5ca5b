import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { type TypedDue, typedDue } from "../schema"

/** How the deadlines of an event's tasks were first given, by task id. Tasks from templates and files have none. Callers check permissions. */
export async function typedDuesOf(eventId: string, tx: Tx): Promise<Map<string, TypedDue>> {
  const tasks = await tx.task.findMany({
    where: { eventId, typedDue: { not: Prisma.DbNull } },
    select: { id: true, typedDue: true },
  })
  return new Map(tasks.map((task) => [task.id, typedDue.parse(task.typedDue)]))
}
