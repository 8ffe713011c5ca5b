import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { Prisma } from "@/lib/generated/prisma/client"
import { inMinutes } from "@/lib/platform/sql-minutes"
import { urgencyAt } from "../rules/arrangements"

const found = z.array(
  z.object({ key: z.enum(["waiting", "unserved", "returned"]), at: z.number(), to: z.string(), note: z.string() }),
)

/** The person's next requests that have no car. */
export const rows: PersonLines["rows"] = (now) => Prisma.sql`
  SELECT CASE request.state WHEN 'WAITING' THEN 'waiting' WHEN 'RETURNED' THEN 'returned' ELSE 'unserved' END AS key,
    ${inMinutes(Prisma.sql`request.at`)} AS at, goal.name AS "to", request."returnReason" AS note
  FROM "CarRider" rider JOIN "CarRequest" request ON request.id = rider."requestId" JOIN "Place" goal ON goal.id = request."toId"
  WHERE rider."personId" = place."personId" AND request.state <> 'CANCELLED' AND request.at > ${now} AND NOT EXISTS (
    SELECT FROM "TripStop" pick JOIN "Trip" trip ON trip.id = pick."tripId"
    WHERE pick."requestId" = request.id AND pick.leg = 'OUT' AND NOT pick."brokenOff" AND trip.state <> 'CANCELLED')
  ORDER BY 2, 1, 3 LIMIT 12`

export const isOfPerson = true

export const lines: PersonLines["lines"] = (stored, { now }) =>
  found.parse(stored).map(
    ({ key, at, ...values }): PersonLine => ({
      at,
      section: key === "returned" ? "toDo" : "day",
      urgency: urgencyAt(at, now),
      sentence: { key: `personLines.${key}`, values: { ...values, when: { dayAndTime: at } } },
      path: "/cars",
      button: "read",
    }),
  )
