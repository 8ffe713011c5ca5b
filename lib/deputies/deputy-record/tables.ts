import { calendarDay } from "@/lib/core/events/schema"
import { account, day, id, of, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

const ofPerson = {
  belongsTo: "office",
} as const
const personId = of("Person")

export const deputyRecordTables = {
  DeputyEntry: localTable(
    { id, personId, day: day(calendarDay), title: prose(), note: prose(), decidedBy: account(), reason: prose() },
    {
      ...ofPerson,
      unique: [["personId", "day", "kind", "title"]],
      internal: "kind state withheld byDeputy decidedAt revision",
    },
  ),
  DeputyCorrection: localTable(
    { id, personId, about: prose(), text: prose(), answer: prose(), answeredBy: account() },
    { ...ofPerson, internal: "year askedAt state answeredAt" },
  ),
  DeputyOmission: localTable(
    { id, personId, reason: prose(), byName: account() },
    { ...ofPerson, unique: [["personId", "lineKey"]], internal: "lineKey" },
  ),
  DeputyPoints: localTable(
    { bodyId: of("Body") },
    { belongsTo: "office", key: ["bodyId", "fromYear"], internal: "fromYear points" },
  ),
}
