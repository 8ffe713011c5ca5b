import { mayDispatch } from "@/lib/cars/cars/policy"
import { daySpan } from "@/lib/cars/cars/queries/plan"
import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import { lockCars } from "@/lib/cars/cars/store/lock"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { fromMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { mayKeepAccounts } from "../policy"
import { daysIn, entriesOf, payerColumns } from "../queries/entries"
import { reversalOf, standingEntries } from "../rules/entries"
import { ACCOUNT_STEPS } from "./lock"
import { addEntries, repriceTrips, type Writing } from "./post"
import { turnImport } from "./turn-import"

/** The database lets no row of these be changed or deleted. */
const ONLY_ADDED = ["CarEntry", "TripCorrection"]

/** Takes entries back by further ones: an entry is reversed, and what a reversal has taken away is entered again. */
async function counterEntries(writing: Writing, ids: readonly string[]): Promise<Outcome<null>> {
  const { tx } = writing
  const entries = await entriesOf(tx, { id: { in: [...ids] }, kind: { not: "TRIP" } })
  for (const entry of entries) {
    const { kind, payer, day, fen, note, reversesId } = entry
    // An earlier undo may have entered it again, under another id.
    const alike = await entriesOf(tx, { ...payerColumns(payer), kind, day })
    const standing = standingEntries(alike).findLast((other) => other.fen === fen && other.note === note)
    const reversed = alike.find(({ id }) => id === reversesId)
    if (reversed) await addEntries(writing, [{ ...reversalOf(entry), reversesId: null, kind, note: reversed.note }])
    else if (standing) await addEntries(writing, [{ ...reversalOf(standing), kind, note }])
    else return refuse({ code: "step_blocked" })
  }
  for (const { payer, day } of entries) {
    const ofYear = standingEntries(await entriesOf(tx, { ...payerColumns(payer), day: daysIn(day.slice(0, 4)) }))
    const grants = ofYear.filter(({ kind }) => kind === "GRANT").length
    if (grants > 1 || (grants === 0 && ofYear.some(({ kind }) => kind === "TOP_UP")))
      return refuse({ code: "step_blocked" })
  }
  return accept(null)
}

/** A finished trip changes only by a correction with a reason, so the steps that finish or correct one are final. An import is withdrawn by such corrections. */
export const rowSteps: RowSteps = {
  rules: ACCOUNT_STEPS,
  of: "office",
  keepsImported: true,
  reach: async (actor, _, tx) => (mayKeepAccounts(actor, await carRuleOf(tx)) ? "all" : "none"),
  async turn(turning, reverse, made, { action }) {
    const { tx, actor } = turning
    await lockCars(tx)
    if (action.startsWith("car_register.") && !mayDispatch(actor, await carRuleOf(tx)))
      return refuse({ code: "not_allowed" })
    if (action === "car_register.import") return turnImport(turning, reverse, made)
    if (action === "car_register.correct" || valuesIn(made, "Trip", "state").includes("DONE"))
      return refuse({ code: "step_final" })
    const reversed = await reverse(made.filter(({ table }) => !ONLY_ADDED.includes(table)))
    if (!reversed.ok) return reversed
    const [since] = valuesIn(made, "CarPrice", "validFrom").sort()
    if (since) await repriceTrips(turning, fromMinutes(daySpan(since, (await officeSettingsOf(tx)).zone).from))
    return counterEntries(turning, valuesIn(made, "CarEntry", "id"))
  },
}
