import { noteKnownLinks } from "@/lib/core/accounts/store/known-links"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"
import { mayAskForTime, mayKeepNeighbours } from "../policy"
import { busyTimes } from "../schema/busy"
import { shownToken } from "./links"

/** The neighbours, for choosing one, with the names in their feeds and the state of those. Null for who may not ask them. */
export async function neighbourChoices(actor: Actor) {
  if (!mayAskForTime(actor)) return null
  const names = { where: { key: { not: "" } }, select: { name: true } }
  const rows = await db().neighbour.findMany({
    include: { feeds: { select: { id: true, asOf: true, failingSince: true, names }, orderBy: { id: "asc" } } },
    orderBy: { id: "asc" },
  })
  return rows.map((row) => pick(row, ["id", "name", "liaisonName", "liaisonPhone", "feeds"]))
}
export type NeighbourChoice = NonNullable<Awaited<ReturnType<typeof neighbourChoices>>>[number]

const PERSON = { select: { id: true, name: true, unit: true, post: true } } as const
const personOf = ({ id, ...person }: { id: string; name: string; unit: string; post: string }) => ({
  ...person,
  personId: id,
})

/** Every neighbour with what is shared with it and read from it. `times`: those that have not ended. Null for who does not keep them. */
export async function neighboursFor(actor: Actor, now: Date) {
  if (!mayKeepNeighbours(actor)) return null
  const rows = await db().neighbour.findMany({
    include: {
      shares: { where: { person: { death: null } }, select: { person: PERSON }, orderBy: { personId: "asc" } },
      feeds: { include: { names: { include: { person: PERSON }, orderBy: { id: "asc" } } }, orderBy: { id: "asc" } },
    },
    orderBy: { id: "asc" },
  })
  await noteKnownLinks(
    db(),
    actor,
    rows.map(({ linkId }) => linkId).filter((id) => id !== null),
  )
  return rows.map(({ linkId, tokenHash, shares, feeds, ...neighbour }) => {
    const token = linkId && shownToken(linkId, tokenHash)
    return {
      ...neighbour,
      hasLink: tokenHash !== null,
      path: token ? `/feeds/${token}/busy.ics` : null,
      shared: shares.map(({ person }) => personOf(person)),
      feeds: feeds.map(({ names, ...feed }) => ({
        ...feed,
        names: names.map(({ id, name, chosen, person, times }) => ({
          id,
          name,
          chosen,
          person: person && personOf(person),
          times: busyTimes.parse(times).filter(({ to }) => to > toMinutes(now)),
        })),
      })),
    }
  })
}
export type NeighbourDto = NonNullable<Awaited<ReturnType<typeof neighboursFor>>>[number]
