import type { BodyKind } from "@/lib/core/directory/schema/body"
import type { Category } from "@/lib/core/people/schema"
import type { Role, UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"

/** What every part of the demo is given. */
export type DemoOffice = {
  /** The moment of loading, and its ISO day. */
  readonly now: Date
  readonly today: string
  readonly users: ReadonlyMap<Role, UserActor>
  readonly organiser: UserActor
  readonly checker: UserActor
  readonly clerk: UserActor
  /** The coming session. */
  readonly session: { readonly eventId: string; readonly firstDay: string }
}

/** A person's place on an event's list. */
export type Listed = { readonly id: string; readonly personId: string; readonly name: string; readonly phone: string }

/** The people of one category in an event: by rank, and then in the order of the list. */
export async function listedIn(eventId: string, category: Category): Promise<Listed[]> {
  const rows = await db().participation.findMany({
    where: { eventId, category },
    select: { id: true, personId: true, person: { select: { name: true, phone: true } } },
    orderBy: [{ rank: { sort: "asc", nulls: "last" } }, { listNumber: "asc" }],
  })
  return rows.map(({ person, ...place }) => ({ ...place, ...person }))
}

export const bodyIdOf = async (kind: BodyKind): Promise<string> =>
  (await db().body.findFirstOrThrow({ where: { kind } })).id
