import { code, id, label, of, perhaps, personal, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

const office = { belongsTo: "office" } as const

export const yearTables = {
  YearPlan: localTable({ year: code(), intro: prose() }, { ...office, key: ["year"], internal: "adoptedOn revision" }),
  YearLine: localTable(
    {
      id,
      parentId: perhaps("YearLine"),
      title: prose(),
      note: prose(),
      unit: label(),
      owner: personal(),
      result: prose(),
    },
    {
      ...office,
      unique: [["year", "origin"]],
      internal:
        "year kind span source origin day days from to noticeDays bodyId madeEventId madeRoundId notEventIds doneOn createdAt revision",
    },
  ),
  BodyRhythm: localTable(
    { bodyId: of("Body") },
    { ...office, key: ["bodyId"], internal: "everyMonths firstMonth date noticeDays" },
  ),
}
