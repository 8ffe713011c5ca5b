import type { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"

const DETAILS = ["phone", "email", "unit"] as const

/** The only person of this name who owns tasks in the event without attending, unless a detail contradicts. */
export async function findTaskOwner(
  tx: Tx,
  eventId: string,
  values: Record<"name" | (typeof DETAILS)[number], string>,
): Promise<Prisma.PersonModel | null> {
  const namesakes = await tx.person.findMany({
    where: { name: values.name, participations: { some: { eventId, tasksOnly: true } } },
  })
  const [person, another] = namesakes.filter((known) =>
    DETAILS.every((field) => !known[field] || !values[field] || known[field] === values[field]),
  )
  return person && !another ? person : null
}
