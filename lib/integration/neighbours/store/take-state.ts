import { matchNames } from "@/lib/core/directory/queries/match-names"
import type { NeighbourFeed } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import type { BusyCalendar } from "../schema/busy"
import { writeHolds } from "./holds"

/** For each name the one living person of that name whom the feed's keeper may see, or null. */
async function matchedIds(tx: Tx, { keptById }: NeighbourFeed, names: readonly string[]): Promise<(string | null)[]> {
  const user = await tx.user.findUnique({ where: { id: keptById } })
  if (!user) return []
  const matches = await matchNames({ kind: "user", id: user.id, name: user.displayName, role: user.role }, names, tx)
  const ids = matches.flatMap(({ people }) => people.map(({ personId }) => personId))
  const dead = new Set((await tx.death.findMany({ where: { personId: { in: ids } } })).map(({ personId }) => personId))
  return matches.map(({ typed, people }) => {
    const [first, second] = people.filter(({ personId }) => !dead.has(personId))
    const isAlone = names.indexOf(typed) === names.lastIndexOf(typed)
    return first && !second && isAlone ? first.personId : null
  })
}

/** Replaces what a feed has said. What a user has chosen for a name stays, also while that name has no times. */
export async function takeState(
  tx: Tx,
  feed: NeighbourFeed,
  { people, leftOut }: BusyCalendar,
  { asOf, now }: { asOf: Date; now: Date },
): Promise<void> {
  const feedId = feed.id
  const absent = { feedId, key: { notIn: people.map(({ key }) => key) } }
  await tx.neighbourName.deleteMany({ where: { ...absent, chosen: false } })
  await tx.neighbourName.updateMany({ where: absent, data: { times: [] } })
  const known = await tx.neighbourName.findMany({ where: { feedId }, omit: { times: true } })
  const ids = await matchedIds(
    tx,
    feed,
    people.map(({ name }) => name),
  )
  for (const [at, { key, name, times }] of people.entries()) {
    const before = known.find((row) => row.key === key)
    // A namesake who is entered later does not undo a match.
    const stays = before && (before.chosen || (before.personId !== null && before.name === name))
    const data = { name, times, personId: stays ? before.personId : (ids[at] ?? null) }
    if (before) await tx.neighbourName.update({ where: { id: before.id }, data })
    else await tx.neighbourName.create({ data: { ...data, feedId, key } })
  }
  await tx.neighbourFeed.update({
    where: { id: feedId },
    data: { asOf, leftOut, failingSince: null, fault: "", faultNumber: 0 },
  })
  await writeHolds(tx, feed.neighbourId, now)
}
