import type { Place } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { escapeLike } from "@/lib/platform/like"

/**
 * The homes that are named after a person: 高远家, 高远住址. With a namesake in the directory, only those count from or to which this
 * person has ridden. The caller shows them to nobody but the dispatcher.
 */
export async function homesOf(tx: Tx, personId: string): Promise<Place[]> {
  const person = await tx.person.findUnique({ where: { id: personId }, select: { name: true } })
  if (!person) return []
  const { name } = person
  const ridden = { some: { riders: { some: { personId, position: 0 } } } }
  const own = (await tx.person.count({ where: { name } })) > 1 ? { OR: [{ starts: ridden }, { ends: ridden }] } : {}
  const homes = await tx.place.findMany({ where: { home: true, name: { startsWith: escapeLike(name) }, ...own } })
  return homes.filter((home) => /^的?(?:家|住址|住处|住宅)/.test(home.name.slice(name.length)))
}
