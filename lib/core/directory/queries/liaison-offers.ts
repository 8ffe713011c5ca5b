import { mayBeMobile } from "@/lib/core/names/rules/phone"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, type Tx } from "@/lib/platform/db"
import { mayOpenDirectory } from "../policy"
import type { DirectoryPerson } from "../schema/body"

/** For each unit without a liaison, its only living person with a mobile among those whom the actor sees. */
export async function liaisonOffers(actor: Actor, tx: Tx = db()): Promise<DirectoryPerson[]> {
  if (!mayOpenDirectory(actor)) return []
  const served = await tx.unit.findMany({ where: { liaisonId: { not: null } }, select: { name: true } })
  const people = await tx.person.findMany({
    where: {
      unit: { notIn: ["", ...served.map(({ name }) => name)] },
      death: null,
      AND: await joinablePersons(tx, actor),
    },
    select: { id: true, name: true, unit: true, post: true, phone: true },
    orderBy: { unit: "asc" },
  })
  const reachable = people.filter(({ phone }) => mayBeMobile(phone))
  return [...groupedBy(reachable, ({ unit }) => unit).values()]
    .flatMap((ofUnit) => (ofUnit.length === 1 ? ofUnit : []))
    .map(({ id, name, unit, post }) => ({ personId: id, name, unit, post }))
}
