import { bodyFor } from "@/lib/core/directory/queries/bodies"
import type { BodyHead } from "@/lib/core/directory/schema/body"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { keptBodies } from "@/lib/core/people/queries/joinable"
import { KEEPER_ROLES } from "@/lib/core/people/schema"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { pick } from "@/lib/kernel/pick"
import { db, type Tx } from "@/lib/platform/db"
import { ROLL_ID, type Veteran, veteranDetails } from "../schema/veteran"

/** The body that is the office's roll. Null when there is none, or the actor does not keep it. Every page and store asks this. */
export async function rollFor(actor: Actor, tx: Tx = db()): Promise<BodyHead | null> {
  const roll = await tx.veteranRoll.findUnique({ where: { id: ROLL_ID } })
  return roll && bodyFor(actor, roll.bodyId, tx)
}

/** A filter for the roll, if the actor keeps it. */
export const keptRoll = (actor: Actor): Prisma.VeteranRollWhereInput => ({ id: ROLL_ID, body: keptBodies(actor) })

export const rollExists = async (): Promise<boolean> => (await db().veteranRoll.count()) > 0

const BLANK = veteranDetails.parse({})

/** Everybody who is or was on the roll, in the order in which they were entered. Callers check the right. */
export async function veteransOf(tx: Tx, where: Prisma.PersonWhereInput = {}): Promise<Veteran[]> {
  const ofRoll = { body: { roll: { id: ROLL_ID } } }
  const persons = await tx.person.findMany({
    where: { AND: where, OR: [{ memberships: { some: ofRoll } }, { roundStops: { some: {} } }] },
    include: { veteran: true, death: true, memberships: { where: ofRoll, orderBy: { fromDay: "desc" } } },
  })
  const veterans = persons.map(({ id, veteran, death, memberships: [member], ...person }): Veteran => {
    const {
      personId: _,
      survivorMemberId: __,
      standing,
      ...details
    } = veteran ?? { ...BLANK, personId: id, survivorMemberId: "", revision: 0, keptColumns: [] }
    return {
      ...details,
      ...pick(person, ["name", "phone", "sex", "unit", "post"]),
      retirement: veteranDetails.shape.retirement.parse(details.retirement),
      keptColumns: keptColumns.parse(details.keptColumns),
      standing: veteranDetails.shape.standing.parse(standing),
      personId: id,
      memberId: member?.id ?? null,
      fromDay: member?.fromDay ?? "",
      untilDay: member?.untilDay ?? null,
      diedOn: death?.day ?? null,
    }
  })
  const order = ({ memberId, personId }: Veteran): string => memberId ?? personId
  return veterans.sort((a, b) => (order(a) < order(b) ? -1 : 1))
}

export const veteranOf = async (tx: Tx, personId: string): Promise<Veteran | null> =>
  (await veteransOf(tx, { id: personId }))[0] ?? null

/** Whether the actor is named to see health remarks. No role is enough for that. */
export const readsHealth = async (actor: Actor, tx: Tx = db()): Promise<boolean> =>
  actor.kind === "user" && (await tx.healthReader.count({ where: { userId: actor.id, roll: keptRoll(actor) } })) > 0

/** The accounts that keep the roll, and so can be named for health remarks. */
export async function healthReaderChoices(
  bodyId: string,
  tx: Tx = db(),
): Promise<{ id: string; name: string; named: boolean }[]> {
  const keeps = { role: { in: [...KEEPER_ROLES] }, keptBodies: { some: { bodyId } } }
  const users = await tx.user.findMany({
    where: { disabledAt: null, OR: [{ role: "ADMINISTRATOR" }, keeps] },
    select: { id: true, displayName: true, readsHealth: true },
    orderBy: { id: "asc" },
  })
  return users.map((user) => ({ id: user.id, name: user.displayName, named: user.readsHealth !== null }))
}
