import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import type { peopleTables } from "@/lib/core/people/tables"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import { unitReply } from "@/lib/session/unit-receipts/schema"
import type { unitTables } from "@/lib/session/unit-receipts/tables"
import { countSittings, type MealContext } from "./rules/count"
import { dietOfWords } from "./rules/diet"
import { type DinerFacts, diners, type MealFacts, type Sitting } from "./schema"
import type { mealTables } from "./tables"

type Source = Rows<typeof mealTables & typeof peopleTables & typeof unitTables>
const reads = {
  Sitting: "all",
  MealChoice: "all",
  Participation: ["id", "diet", "companions"],
  UnitReply: ["participationId", "content"],
} as const satisfies Reads<Source>
type Read = RowsRead<Source, typeof reads>

/** What the office entered goes before what a unit's receipt says. */
function dinerFacts({ Participation, UnitReply }: Read): DinerFacts {
  const replies = new Map(UnitReply.map((row) => [row.participationId, unitReply.parse(row.content)]))
  const diets = new Map<string, string>()
  const along = new Map<string, number>()
  for (const { id, diet, companions } of Participation) {
    const reply = replies.get(id)
    const own = diet === "" ? reply?.diet : dietOfWords(diet)
    const others = (companions || (reply?.companions ?? 0)) + (reply ? reply.helpers + reply.drivers : 0)
    if (own) diets.set(id, own)
    if (others > 0) along.set(id, others)
  }
  return { diets, along }
}

function sittingsOf({ Sitting: rows, MealChoice }: Read): Sitting[] {
  const choices = groupedBy(MealChoice, ({ sittingId }) => sittingId)
  return sortedBy(rows, ({ id }) => [id]).map(
    ({ eventId: _, startsAt, endsAt, kitchenOrder, revision = 0, ...row }) => ({
      ...row,
      revision,
      from: toMinutes(new Date(startsAt)),
      to: toMinutes(new Date(endsAt)),
      ordered: kitchenOrder && diners.parse(kitchenOrder),
      choices: new Map(choices.get(row.id)?.map(({ participationId, choice }) => [participationId, choice])),
    }),
  )
}

export type MealPart = { readonly meals: MealFacts }

function facts(rows: Read, earlier: Omit<MealContext, keyof DinerFacts>): MealPart {
  const known = dinerFacts(rows)
  return { meals: { ...known, sittings: countSittings(sittingsOf(rows), { ...earlier, ...known }) } }
}

export const mealFacts = { reads, of: facts }
