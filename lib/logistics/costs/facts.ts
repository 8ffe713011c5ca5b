import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import type { NowPart } from "@/lib/core/findings/rules/details"
import { pick } from "@/lib/kernel/pick"
import { sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import type { LodgingPart } from "@/lib/logistics/lodging/facts"
import type { MealFacts } from "@/lib/logistics/meals/schema"
import type { ExpectedPeople } from "./rules/days"
import { type CostSources, plannedCosts } from "./rules/figures"
import { quotaOn } from "./rules/quotas"
import type { CostsPart, Quota } from "./schema"
import type { costTables } from "./tables"

type Source = Rows<typeof costTables>
const reads = {
  CostAccount: "all",
  CostItem: "all",
  SubsidyClaim: "all",
  CostStatement: ["stage"],
} as const satisfies Reads<Source>
export type CostRows = RowsRead<Source, typeof reads>
type Earlier = ExpectedPeople & NowPart & LodgingPart & { readonly meals: Pick<MealFacts, "sittings"> }

export const sourcesOf = (
  own: Pick<CostSources, "account" | "items" | "claims">,
  earlier: Earlier,
  quotas: readonly Quota[],
): CostSources => ({
  ...own,
  ...pick(earlier, ["event", "participants", "meetings", "presence", "lodging", "now"]),
  sittings: earlier.meals.sittings,
  quota: quotaOn(quotas, own.account.meetingClass, earlier.event.startsOn),
})

/** `quotas`: the office's own. A file has none, and is held against those that come with the product. */
function facts(rows: CostRows, earlier: Earlier, quotas: readonly Quota[] = []): CostsPart {
  const [account] = rows.CostAccount
  if (!account) return { costs: null }
  const own = { account, items: sortedBy(rows.CostItem, ({ id }) => [id]), claims: rows.SubsidyClaim }
  const isSettled = rows.CostStatement.some(({ stage }) => stage === "settlement")
  return { costs: plannedCosts(sourcesOf(own, earlier, quotas), isSettled) }
}

export const costFacts = { reads, of: facts }
