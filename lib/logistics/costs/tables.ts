import { z } from "zod"
import {
  account,
  choice,
  code,
  count,
  flag,
  id,
  inEvent,
  instant,
  named,
  of,
  prose,
  spared,
  thisTimeOnly,
  whole,
} from "@/lib/kernel/tables/columns"
import { localTable, planTable, recordTable } from "@/lib/kernel/tables/table"
import { COST_PARTS, LINE_KINDS, STAGES } from "./schema"

const somebody = { ...code(id.schema.nullable().default(null)), refers: "Participation", loose: true } as const

export const costTables = {
  CostQuota: localTable(
    {},
    {
      belongsTo: "office",
      unique: [["meetingClass", "validFrom"]],
      internal: "id meetingClass validFrom lodgingFen mealsFen otherFen mostPeople mostDays",
    },
  ),
  CostAccount: planTable(
    {
      eventId: of("Event"),
      meetingClass: code(z.int().min(0).max(4)),
      subsidyFen: whole,
      personDays: thisTimeOnly(count),
    },
    { key: ["eventId"], internal: "revision" },
  ),
  CostItem: planTable(
    {
      ...inEvent,
      part: choice(COST_PARTS),
      title: prose(named),
      budgetFen: whole,
      actualFen: thisTimeOnly(code(z.int32().nullable().default(null))),
    },
    { internal: "revision", staysBehind: ({ part }) => part === "collected" },
  ),
  SubsidyClaim: planTable(
    { participationId: of("Participation"), days: thisTimeOnly(count) },
    {
      key: ["participationId"],
      onlyWithPersonalData: true,
    },
  ),
  CostStatement: recordTable(
    {
      ...inEvent,
      stage: choice(STAGES),
      people: whole,
      personDays: whole,
      lodgingFen: count,
      mealsFen: count,
      otherFen: count,
      lineCount: whole,
      daysEstimated: flag,
      note: prose(),
      at: instant,
      byName: spared(account()),
    },
    { unique: [["eventId", "stage"]] },
  ),
  CostLine: recordTable(
    {
      id,
      statementId: of("CostStatement"),
      number: whole,
      part: choice(COST_PARTS),
      kind: choice(LINE_KINDS),
      title: prose(),
      quantity: whole,
      fen: whole,
      estimated: flag,
      ofTrips: flag,
      participationId: somebody,
      at: instant,
      byName: account(),
    },
    { unique: [["statementId", "number"]] },
  ),
}
