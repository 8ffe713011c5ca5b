import { z } from "zod"
import { calendarDay } from "@/lib/core/events/schema"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import {
  anyRecord,
  cascading,
  code,
  contact,
  count,
  day,
  flag,
  id,
  inEvent,
  label,
  moment,
  named,
  of,
  perhaps,
  personal,
  prose,
  spared,
  thisTimeOnly,
  whole,
} from "@/lib/kernel/tables/columns"
import { planTable } from "@/lib/kernel/tables/table"
import { formerPosts } from "./schema/former-posts"
import { frozenGroupV1, frozenPersonV1 } from "./schema/frozen"

export const peopleTables = {
  Person: planTable(
    {
      id,
      name: spared(personal(named)),
      sex: spared(personal(frozenPersonV1.shape.sex.default(null))),
      ethnicity: spared(personal()),
      unit: spared(personal()),
      post: personal(),
      formerPosts: personal(formerPosts),
      phone: spared(contact()),
      email: spared(contact()),
      keptColumns: personal(keptColumns),
      isPlaceholder: flag,
    },
    {
      belongsTo: "office",
      internal: "createdAt unlistedAt keptFor",
      searchedWhere: `id IN (SELECT "personId" FROM "Participation" WHERE "eventId" = ANY($1))`,
    },
  ),
  Group: planTable(
    { ...inEvent, kind: code(frozenGroupV1.shape.kind), name: label(named), shortName: label(), position: whole },
    { unique: [["eventId", "kind", "name"]] },
  ),
  Participation: planTable(
    {
      ...inEvent,
      personId: of("Person"),
      category: code(frozenPersonV1.shape.category),
      groupId: perhaps("Group"),
      duty: prose(),
      groupRole: code(frozenPersonV1.shape.groupRole.unwrap().default(null)),
      rank: count,
      presidiumDuty: label(),
      executiveGroup: label(),
      listNumber: whole,
      tableName: prose(),
      diet: personal(),
      accessNeeds: personal(),
      wheelchair: personal(flag.schema),
      nearExit: personal(flag.schema),
      companions: personal(whole.schema),
      remark: personal(),
      imported: personal(anyRecord),
      keptColumns: personal(keptColumns),
      tasksOnly: flag,
      sessionsOnly: flag,
      listedFrom: thisTimeOnly(moment),
      listedUntil: thisTimeOnly(moment),
      standsForId: thisTimeOnly(cascading(perhaps("Participation"))),
      absentDays: thisTimeOnly(day(z.array(calendarDay).max(60).default([]))),
      guestOfId: thisTimeOnly(perhaps("Participation")),
      isUnnamed: flag,
      forUnit: label(),
      askedFor: prose(),
      inPlaceOf: thisTimeOnly(personal()),
      inPlaceReason: thisTimeOnly(personal()),
    },
    {
      unique: [["eventId", "personId"]],
      internal: "createdAt",
      staysBehind: ({ standsForId, listedUntil, guestOfId }) => Boolean(standsForId || listedUntil || guestOfId),
    },
  ),
}
