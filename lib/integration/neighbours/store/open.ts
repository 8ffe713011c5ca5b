import { writeAudit } from "@/lib/core/audit/store"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import type { Neighbour } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { mayKeepNeighbours } from "../policy"

/** All who write about neighbours take turns. They are few, and each may rewrite a neighbour's holds. */
export const takeTurn = (tx: Tx): Promise<number> =>
  tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('neighbours'))`

/** A transaction of somebody who keeps the neighbours. Refuses not_allowed. */
export const asKeeper = <T>(actor: Actor, work: (tx: Tx) => Promise<Outcome<T>>): Promise<Outcome<T>> =>
  inTransaction<Outcome<T>>(async (tx) => {
    if (!mayKeepNeighbours(actor)) return refuse({ code: "not_allowed" })
    await takeTurn(tx)
    return work(tx)
  })

/** The same for one neighbour. Refuses no_such_neighbour. */
export const withNeighbour = <T>(actor: Actor, id: string, work: (tx: Tx, row: Neighbour) => Promise<Outcome<T>>) =>
  asKeeper<T>(actor, async (tx) => {
    const neighbour = await tx.neighbour.findUnique({ where: { id } })
    return neighbour ? work(tx, neighbour) : refuse({ code: "no_such_neighbour" })
  })

export const auditNeighbour = (
  tx: Tx,
  actor: Actor,
  action: string,
  { id, name }: Pick<Neighbour, "id" | "name">,
  change: { before?: object; after?: object } = {},
): Promise<void> => writeAudit(tx, actor, { action, subject: { kind: "neighbour", id, title: name }, ...change })

/** Whether all of them are alive, and people whom the actor may see. */
export async function mayChoose(tx: Tx, actor: Actor, personIds: readonly string[]): Promise<boolean> {
  const where = { id: { in: [...personIds] }, death: null, AND: await joinablePersons(tx, actor) }
  return (await tx.person.count({ where })) === new Set(personIds).size
}
