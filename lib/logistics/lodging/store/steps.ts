import { rowOf, valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { withDifferencesTold } from "@/lib/session/itineraries/store/tell-differences"
import { mayLodge } from "../policy"
import { schedulePart } from "../queries/arrangements"
import { GUESTS } from "../rules/import/guests"
import { later } from "../rules/needs"
import { shareNight } from "../rules/nights"
import { isSameStays } from "../rules/past-nights"
import { otherRooms } from "../rules/situation"
import { roomNamer } from "../rules/words"
import type { Stay } from "../schema"
import { LODGING_STEPS, openLodging } from "./open"

const keyOf = (stay: Readonly<Record<string, unknown>> | null): string => `${stay?.participationId} ${stay?.arrivesOn}`

/** A bed that was given back after an absence is the same stay under a new id. Its other columns are compared as always. */
async function withPresentIds(tx: Tx, made: readonly RowChange[]): Promise<RowChange[]> {
  const where = { participationId: { in: valuesIn(made, "Stay", "participationId") } }
  const stays = await tx.stay.findMany({ where, select: { id: true, participationId: true, arrivesOn: true } })
  const ids = new Map(stays.map((stay) => [keyOf(stay), stay.id]))
  return made.map((change) => {
    const { table, was, becomes } = change
    const id = table === "Stay" && !was && ids.get(keyOf(becomes))
    return id ? { table, was, becomes: { ...becomes, id } } : change
  })
}

const personOf = (change: RowChange): unknown =>
  change.table === "Stay" || change.table === "BedNeed" ? rowOf(change).participationId : undefined

const ofEachPerson = (stays: readonly Stay[]): Map<unknown, Stay[]> =>
  groupedBy(
    stays.toSorted((a, b) => a.arrivesOn.localeCompare(b.arrivesOn)),
    ({ participationId }) => participationId,
  )

const clashes = (a: Stay, b: Stay): boolean =>
  shareNight(a, b) && (a.bed === b.bed || a.sharesAs === null || a.sharesAs !== b.sharesAs)

/**
 * The changes of an import, person by person. Whoever has been moved since, or whose old bed has been given to another, keeps bed and
 * need. One stay that no longer exists stands for their changes, so that the undo names them.
 */
function byPerson(made: readonly RowChange[], present: readonly Stay[]): RowChange[] {
  const staysIn = (side: "was" | "becomes"): Map<unknown, Stay[]> =>
    ofEachPerson(made.flatMap((change) => (change.table === "Stay" && change[side] ? [change[side] as Stay] : [])))
  const before = staysIn("was")
  const after = staysIn("becomes")
  const now = ofEachPerson(present)
  const beds = new Map(present.map((stay) => [keyOf(stay), stay.bed]))
  // A stay in a room that the import did not touch is no part of its changes.
  const touched = new Set([...before.values(), ...after.values()].flat().map(({ roomId }) => roomId))
  const isAsLeft = (id: unknown): boolean => {
    const own = now.get(id) ?? []
    const isElsewhere = (stay: Stay): boolean =>
      !touched.has(stay.roomId) && (before.get(id) ?? []).some((old) => shareNight(old, stay))
    return (
      !own.some(isElsewhere) &&
      isSameStays(
        after.get(id) ?? [],
        own.filter(({ roomId }) => touched.has(roomId)),
      )
    )
  }
  const inRoom = groupedBy(present, ({ roomId }) => roomId)
  const returning = new Set([...before.keys(), ...after.keys()].filter(isAsLeft))
  for (let count = -1; count !== returning.size; ) {
    count = returning.size
    for (const [id, old] of before)
      if (
        old.some((stay) =>
          inRoom
            .get(stay.roomId)
            ?.some(
              (other) => !returning.has(other.participationId) && other.participationId !== id && clashes(stay, other),
            ),
        )
      )
        returning.delete(id)
  }
  const left = new Map([...after, ...before].filter(([id]) => !returning.has(id)))
  return [
    ...made
      .filter((change) => !left.has(personOf(change)))
      .map((change) =>
        change.table === "Stay" && !change.was
          ? { ...change, becomes: { ...change.becomes, bed: beds.get(keyOf(change.becomes)) } }
          : change,
      ),
    ...[...left.values()].map((stays) => ({ table: "Stay", was: null, becomes: { ...stays.at(-1), id: "" } })),
  ]
}

/** The database keeps sexes and beds apart within an event. A room that another event has taken meanwhile is refused here. */
export const rowSteps: RowSteps = {
  rules: LODGING_STEPS,
  of: "event",
  reach: (actor, membership) => (mayLodge(actor, membership) ? "all" : "none"),
  async turn(turning, reverse, made, { action }) {
    const before = await openLodging(turning)
    const changes = await withPresentIds(turning.tx, made)
    const reversed = await withDifferencesTold(turning, schedulePart, () =>
      reverse(action === GUESTS.action ? byPerson(changes, before.lodging.stays) : changes),
    )
    if (!reversed.ok) return reversed
    const after = await openLodging(turning)
    for (const [id, roomId] of otherRooms(before.situation, after.situation)) {
      const lodger = after.situation.lodgers.get(id)
      if (!lodger?.stay) continue
      const { stay, person } = lodger
      const taken = after.lodging.taken.find((nights) => nights.roomId === roomId && shareNight(nights, stay))
      if (!taken) continue
      const named = { name: person.name, room: roomNamer(after.lodging)(stay.roomId) }
      return refuse({
        code: "bed_refused",
        ...named,
        why: "other_event",
        night: later(taken.arrivesOn, stay.arrivesOn),
      })
    }
    return accept(null)
  },
}
