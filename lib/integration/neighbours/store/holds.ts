import { NEIGHBOUR } from "@/lib/core/holds/schema"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { inParts } from "@/lib/core/people/store/in-parts"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import { promisedTimes } from "../queries/requests"
import { sharedPeriod } from "../rules/read-busy"
import { isSameTime } from "../rules/request-state"
import { busyTimes } from "../schema/busy"

const holdsOf = (neighbourId: string) => ({ cause: NEIGHBOUR, causeId: { startsWith: neighbourId } })

export const dropHolds = (tx: Tx, neighbourId: string): Promise<unknown> =>
  tx.occupancy.deleteMany({ where: holdsOf(neighbourId) })

/** Whom a neighbour holds and when, without the age, as a text to compare. */
export async function heldTimes(tx: Tx, neighbourId: string): Promise<string> {
  const holds = await tx.occupancy.findMany({
    where: holdsOf(neighbourId),
    select: { subjectId: true, causeId: true, tentative: true },
    orderBy: [{ subjectId: "asc" }, { causeId: "asc" }],
  })
  return JSON.stringify(holds)
}

/**
 * Writes a neighbour's busy times into the ledger anew, where everything that plans finds them. A time that it has agreed to or proposed for that
 * leader is left out: that is our own meeting, entered there.
 */
export async function writeHolds(tx: Tx, neighbourId: string, now: Date): Promise<void> {
  const names = await tx.neighbourName.findMany({
    where: { feed: { neighbourId }, personId: { not: null } },
    select: {
      name: true,
      times: true,
      person: { select: { id: true, name: true } },
      feed: { select: { asOf: true, neighbour: { select: { name: true } } } },
    },
    orderBy: { feed: { asOf: "desc" } },
  })
  const promises = await promisedTimes(tx, neighbourId, fromMinutes(sharedPeriod(toMinutes(now)).from))
  const holds = names.flatMap(({ name, times, person, feed }) => {
    if (!person) return []
    const promised = promises.filter((time) => [name, person.name].map(nameKey).includes(nameKey(time.name)))
    return busyTimes
      .parse(times)
      .filter((busy) => !promised.some((time) => isSameTime(time, busy)))
      .map(({ from, to, tentative }) => ({
        subjectKind: "PERSON",
        subjectId: person.id,
        from: fromMinutes(from),
        to: fromMinutes(to),
        cause: NEIGHBOUR,
        // The same after every fetch, so that a waived conflict stays waived.
        causeId: `${neighbourId}-${from}-${to}`,
        title: feed.neighbour.name,
        exclusive: false,
        tentative,
        createdAt: feed.asOf ?? now,
      }))
  })
  const distinct = [...groupedBy(holds, ({ subjectId, causeId }) => subjectId + causeId).values()]
  await dropHolds(tx, neighbourId)
  for (const data of inParts(distinct.flatMap((same) => same.slice(0, 1)))) await tx.occupancy.createMany({ data })
}
