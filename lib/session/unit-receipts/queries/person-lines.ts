import { z } from "zod"
import { OWN_ROLES } from "@/lib/core/accounts/queries/own-roles"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { Prisma } from "@/lib/generated/prisma/client"
import { fromMinutes } from "@/lib/kernel/interval"
import { owedFor } from "./to-do"
import { headPageData, ofLiaison } from "./units"

/** For somebody who acts for a unit in an event that has asked for receipts and is not over: a sum that changes with every answer. */
export const rows: PersonLines["rows"] = (now) => Prisma.sql`
  SELECT (SELECT sum(coalesce(answer.xmin::text::bigint, 0) + coalesce(reply.xmin::text::bigint, 0)) FROM "Participation" other
    LEFT JOIN "Presence" answer ON answer."participationId" = other.id LEFT JOIN "UnitReply" reply ON reply."participationId" = other.id
    WHERE other."eventId" = e.id) AS written
  WHERE ${OWN_ROLES.unit} AND e."endsOn" >= to_char(${now}::timestamptz AT TIME ZONE e.zone, 'YYYY-MM-DD')
    AND EXISTS (SELECT FROM "Notice" WHERE "eventId" = e.id AND "wantsAnswer")`

export const lines: PersonLines["lines"] = async (found, { eventId, participationId, now }) => {
  if (z.array(z.unknown()).parse(found).length === 0) return []
  const owed = await owedFor(eventId, (await ofLiaison(eventId, participationId))?.members ?? [], fromMinutes(now))
  const toEndorse = (await headPageData({ eventId, participationId }))?.requests.length ?? 0
  return [...owed, { what: "toEndorse", count: toEndorse }]
    .filter(({ count }) => count > 0)
    .map(({ what, count }): PersonLine => {
      const sentence = { key: `personLines.${what}`, values: { count } }
      return { at: null, section: "toDo", urgency: "planned", sentence, path: "/unit" }
    })
}
