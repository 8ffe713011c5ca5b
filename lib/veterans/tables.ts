import { calendarDay } from "@/lib/core/events/schema"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { choice, code, contact, day, id, label, of, perhaps, personal, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"
import { STANDINGS } from "./schema/veteran"

const office = { belongsTo: "office" } as const

export const veteranTables = {
  VeteranRoll: localTable({ id, bodyId: of("Body") }, { ...office, unique: [["bodyId"]] }),
  Veteran: localTable(
    {
      personId: of("Person"),
      standing: choice(STANDINGS),
      bornOn: personal(),
      address: contact(),
      area: label(),
      spouse: personal(),
      household: personal(),
      wishes: personal(),
      bring: personal(),
      papers: personal(),
      remark: personal(),
      retirement: personal(),
      benefits: personal(),
      keptColumns: personal(keptColumns),
    },
    { ...office, key: ["personId"], internal: "ownWay wheelchair escort doorMinutes survivorMemberId revision" },
  ),
  HealthRemark: localTable({ id, personId: of("Person"), text: personal() }, office),
  HealthReader: localTable({ userId: of("User"), rollId: of("VeteranRoll") }, { ...office, key: ["userId"] }),
  Round: localTable(
    {
      id,
      rollId: of("VeteranRoll"),
      title: prose(),
      fromDay: day(calendarDay),
      untilDay: day(calendarDay),
      destination: prose(),
      bring: prose(),
    },
    {
      ...office,
      internal: "kind scope repeat everyDay startMinute endMinute stopMinutes followed closedAt revision",
    },
  ),
  RoundTeam: localTable(
    { id, roundId: of("Round"), name: prose(), leaderId: perhaps("Person"), others: prose() },
    { ...office, unique: [["roundId", "name"]], internal: "byCar printed" },
  ),
  RoundStop: localTable(
    {
      id,
      roundId: of("Round"),
      personId: of("Person"),
      teamId: perhaps("RoundTeam"),
      day: day(calendarDay),
      address: contact(),
      note: prose(),
      resultBy: personal(),
    },
    {
      ...office,
      unique: [["roundId", "personId"]],
      internal: "position minute backMinute ownWay ownLeg result visitedOn asked counted",
    },
  ),
  VeteranWish: localTable(
    { id, personId: of("Person"), taskId: of("Task"), roundId: perhaps("Round") },
    { ...office, unique: [["taskId"]] },
  ),
  RoundEntry: localTable({ nonce: code(), roundId: of("Round") }, { ...office, key: ["nonce"] }),
}
