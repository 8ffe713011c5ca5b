import type { Prisma } from "@/lib/generated/prisma/client"
import { db } from "@/lib/platform/db"
import { toldByLateChanges } from "@/lib/workflows/publishing/queries/late-told"

/** The sorted names of those who get a version's notice, or have a line in it about a task, which announces itself. */
export async function namesConcernedBy(version: Prisma.PlanVersionWhereInput, tx = db()): Promise<string[]> {
  const versions = await tx.planVersion.findMany({ where: version, select: { lateChangeIds: true } })
  const lines = await toldByLateChanges(
    tx,
    versions.flatMap(({ lateChangeIds }) => lateChangeIds),
  )
  const tasks = await tx.task.findMany({ where: { ownerId: { in: lines.map(({ id }) => id) } } })
  const people = await tx.participation.findMany({
    where: {
      OR: [{ receipts: { some: { notice: { version } } } }, { id: { in: tasks.map(({ ownerId }) => ownerId) } }],
    },
    select: { person: { select: { name: true } } },
  })
  return people.map(({ person }) => person.name).sort()
}
