import { wordsOf } from "@/lib/core/contracts/words"
import { inParts } from "@/lib/core/people/store/in-parts"
import { rowOf, valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"
import type { Reverse } from "@/lib/core/undo-steps/store/turn"
import { unchangedPart } from "@/lib/core/undo-steps/store/unchanged-part"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import { wordsFor } from "@/lib/platform/messages"
import { sheetsOf } from "../queries/sheets"
import { tripSubject } from "./change-trip"
import { ACCOUNT_STEPS } from "./lock"
import { postTrips, type Writing } from "./post"

/** So many of the trips that an undo leaves are named. */
const NAMED = 50

const say = wordsOf("carAccounts")
const tripOf = (change: RowChange): string => String(rowOf(change)[change.table === "Trip" ? "id" : "tripId"])

/** The trips of an import that somebody has corrected, explained or withdrawn since. `own`: the reasons that do not count. */
async function changedTrips(tx: Tx, made: readonly RowChange[], own: string[]): Promise<Set<string>> {
  const records = made.filter(({ table }) => table === "TripRecord")
  const unchanged = new Set((await unchangedPart(tx, records, ACCOUNT_STEPS)).changes)
  const corrections = await tx.tripCorrection.findMany({
    where: { tripId: { in: valuesIn(made, "Trip", "id") }, reason: { notIn: own } },
  })
  return new Set([
    ...records.filter((change) => !unchanged.has(change)).map(tripOf),
    ...corrections.map(({ tripId }) => tripId),
  ])
}

/** Whether the same rows have been imported again since these trips were taken back. */
async function isImportedAgain(tx: Tx, tripIds: string[]): Promise<boolean> {
  const own = await tx.carRequest.findMany({
    where: { stops: { some: { tripId: { in: tripIds } } } },
    select: { originKey: true },
  })
  return (
    (await tx.carRequest.count({
      where: { originKey: { in: own.map(({ originKey }) => originKey) }, state: "APPROVED" },
    })) > 0
  )
}

/**
 * Takes an import of trips back, or makes it again. A trip is never deleted, so each is withdrawn by a correction and its costs are
 * reversed. Trips that were changed since are named and stay. Refuses step_blocked when the rows have been imported again.
 */
export async function turnImport(
  writing: Writing,
  reverse: Reverse,
  made: readonly RowChange[],
): Promise<Outcome<null>> {
  const { tx, actor, now } = writing
  const words = wordsFor(officeLocale(), "carAccounts")
  const reasons = { CANCELLED: words("import.undone"), DONE: words("import.redone") }
  const isRedo = made.some(({ table, becomes }) => table === "Trip" && becomes?.state === "CANCELLED")
  const state = isRedo ? "DONE" : "CANCELLED"
  const left = await changedTrips(tx, made, ["", ...Object.values(reasons)])
  const ids = valuesIn(made, "Trip", "id").filter((id) => !left.has(id))
  if (isRedo && (await isImportedAgain(tx, ids))) return refuse({ code: "step_blocked" })
  if (!isRedo && ids.length > 0)
    askFirst(tx, [
      { title: say((t) => t("lists.trips")), lines: [say((t) => t("import.withdraws", { count: ids.length }))] },
    ])
  const named = await sheetsOf(tx, { id: { in: [...left].slice(0, NAMED) } })
  const lines = named.map((trip) => say(() => tripSubject(trip).title))
  if (left.size > 0) askFirst(tx, [{ title: say((t) => t("import.left", { count: left.size })), lines }])

  const changes = [{ field: "state", from: isRedo ? "CANCELLED" : "DONE", to: state }]
  const corrections = ids.map((tripId) => ({ tripId, reason: reasons[state], changes, byName: actor.name, at: now }))
  for (const data of inParts(corrections)) await tx.tripCorrection.createMany({ data })
  const reversed = await reverse(
    made
      .filter(({ table }) => table !== "CarEntry" && table !== "TripCorrection")
      .filter((change) => !left.has(tripOf(change)))
      .map((change) =>
        change.table === "Trip" && !change.was ? { ...change, was: { ...change.becomes, state } } : change,
      ),
  )
  if (!reversed.ok) return reversed
  for (const part of inParts(ids)) {
    const where = { stops: { some: { tripId: { in: part } } } }
    await tx.carRequest.updateMany({ where, data: { state: isRedo ? "APPROVED" : "CANCELLED" } })
    await postTrips(writing, { id: { in: part } }, reasons[state])
  }
  return accept(null)
}
