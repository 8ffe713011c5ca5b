import type { Named } from "@/lib/core/contracts/change"
import { keptPassings } from "@/lib/core/contracts/kept-passings"
import type { Prisma } from "@/lib/generated/prisma/client"
import { db, type Tx } from "@/lib/platform/db"
import type { Cover } from "../rules/covers"

const NAMED = { select: { id: true, person: { select: { name: true } } } } as const
const named = ({ id, person }: { id: string; person: { name: string } }): Named => ({ id, name: person.name })

/** The covers that `where` selects, oldest first. Callers check permissions. */
export async function loadCovers(tx: Tx, where: Prisma.CoverWhereInput): Promise<Cover[]> {
  const rows = await tx.cover.findMany({ where, include: { holder: NAMED, standIn: NAMED }, orderBy: { id: "asc" } })
  return rows.map(({ holder, standIn, name, memo, holderId: _, standInId: __, ...row }) => ({
    ...row,
    name: keptPassings.element.shape.name.parse(name),
    memo: memo ?? undefined,
    holder: named(holder),
    standIn: standIn && named(standIn),
  }))
}

export const loadCoversOfChange = (eventId: string, changeId: string): Promise<Cover[]> =>
  loadCovers(db(), { eventId, changeId })
