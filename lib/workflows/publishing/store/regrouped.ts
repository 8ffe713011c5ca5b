import type { Told, Writing } from "@/lib/core/contracts/change"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { askFirst } from "@/lib/platform/editing"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { amongListed, answersToRegrouping, type Regrouped, regroupedIn } from "../queries/regrouped"
import { regroupingKey } from "../rules/regrouped"
import { type CarriedOut, carryOut } from "./carry-out"
import { giveBack, keepAnswers } from "./kept-answers"
import { watchArrangements } from "./watch-arrangements"

/**
 * Puts each change of delegation that a version carries to the answers of a late change, however it came into the draft. Whoever
 * returns to an earlier delegation gets back what followed then. Returns what the version has to tell.
 */
export async function followDelegations(
  publishing: Writing,
  versionId: string,
  before: PlanSnapshot,
  after: PlanSnapshot,
): Promise<Told[]> {
  const { tx, actor, event, now } = publishing
  const { lateChangeIds: changeIds } = await tx.planVersion.findUniqueOrThrow({
    where: { id: versionId },
    select: { lateChangeIds: true },
  })
  const regrouped = await regroupedIn(tx, event, { before, after, changeIds }, now)
  if (regrouped.length === 0) return []
  // Whoever publishes need not be allowed to change beds or buses, so the program does that in their name.
  const writing = { ...publishing, actor: { ...THE_PROGRAM, name: actor.name } }
  const among = await amongListed(writing, regrouped)
  const parts: CarriedOut["parts"] = []
  const done: Regrouped[] = []
  const follow = async (person: Regrouped): Promise<Pick<CarriedOut, "parts" | "told">> => {
    const places = person.wayBack.map((key) => ({ area: "regrouping" as const, key }))
    const returned = places.length > 0 ? await giveBack(writing, places, person.cards) : null
    if (returned) return { ...returned, told: earliestOfEach(returned.told) }
    const carried = await carryOut(writing, await answersToRegrouping(writing, person, { ...among, done }))
    await keepAnswers(writing, { area: "regrouping", key: regroupingKey(person) }, person, carried.kept)
    return carried
  }
  const differences = await watchArrangements(writing)
  const notices: Told[] = []
  for (const person of among.all) {
    const followed = await follow(person)
    parts.push(...followed.parts)
    notices.push(...followed.told)
    done.push(person)
  }
  askFirst(tx, parts)
  const listed = new Set(after.people.map(({ id }) => id))
  return [...notices, ...(await differences())].filter(({ id }) => listed.has(id))
}

/** When several changes are taken back together, the undo of the earliest says what holds in the end. */
const earliestOfEach = (lines: readonly Told[]): Told[] =>
  lines.filter(
    ({ id, about }, at) => !about || lines.findIndex((other) => other.id === id && other.about === about) === at,
  )
