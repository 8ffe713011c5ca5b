import { z } from "zod"
import { CATEGORIES } from "@/lib/core/people/schema"
import {
  cascading,
  choice,
  code,
  count,
  flag,
  inEvent,
  instant,
  named,
  of,
  perhaps,
  personal,
  prose,
  thisTimeOnly,
  whole,
} from "@/lib/kernel/tables/columns"
import { planTable, recordTable } from "@/lib/kernel/tables/table"
import { orderWithout } from "./rules/erased"
import { AUDIENCES, diners, MEAL_CHOICES, MEAL_STYLES } from "./schema"

export const mealTables = {
  Sitting: planTable(
    {
      ...inEvent,
      name: prose(named),
      place: prose(),
      startsAt: instant,
      endsAt: instant,
      meetingId: cascading(perhaps("Meeting")),
      style: choice(MEAL_STYLES),
      audience: choice(AUDIENCES),
      categories: code(z.array(z.enum(CATEGORIES)).max(CATEGORIES.length).default([])),
      extra: whole,
      extraPacked: whole,
      waveSize: whole,
      waves: code(z.array(z.string().max(20_000)).max(1000).default([])),
      priceFen: whole,
      note: prose(),
      kitchenOrder: { ...thisTimeOnly(personal(diners.nullable().default(null))), erase: orderWithout },
      amended: thisTimeOnly(flag),
      served: thisTimeOnly(count),
    },
    { unique: [["meetingId"]], internal: "revision" },
  ),
  MealChoice: recordTable(
    { sittingId: of("Sitting"), participationId: of("Participation"), choice: choice(MEAL_CHOICES) },
    { key: ["sittingId", "participationId"] },
  ),
}
