import type { Prisma } from "@/lib/generated/prisma/client"
import { db } from "@/lib/platform/db"

/** The sorted names of those who get a version's notice, or have a line in it about a task, which announces itself. */
export async function namesConcernedBy(version: Prisma.PlanVersionWhereInput, tx = db()): Promise<string[]> {
  const withLines = await tx.itinerary.findMany({
    where: { version, changes: { array_contains: [{ code: "late_change" }] } },
  })
  const tasks = await tx.task.findMany({
    where: { ownerId: { in: withLines.map(({ participationId }) => participationId) } },
  })
  const people = await tx.participation.findMany({
    where: {
      OR: [{ receipts: { some: { notice: { version } } } }, { id: { in: tasks.map(({ ownerId }) => ownerId) } }],
    },
    select: { person: { select: { name: true } } },
  })
  return people.map(({ person }) => person.name).sort()
}
