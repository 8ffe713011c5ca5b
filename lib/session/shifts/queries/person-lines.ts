import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { Prisma } from "@/lib/generated/prisma/client"
import { inMinutes } from "@/lib/platform/sql-minutes"

const rota = z.array(z.object({ unconfirmed: z.array(z.number()), mayChoose: z.boolean() }))

/** One row if the rota has been sent: when the shifts begin that the person has yet to confirm, and whether they may choose among open ones. */
export const rows: PersonLines["rows"] = (now) => Prisma.sql`
  SELECT ARRAY(SELECT ${inMinutes(Prisma.sql`shift."startsAt"`)} FROM "ShiftHolder" holder JOIN "DutyShift" shift ON shift.id = holder."shiftId"
      WHERE holder."participationId" = place.id AND "confirmedAt" IS NULL AND shift."endsAt" > ${now} AND NOT shift.cancelled
      ORDER BY 1) AS unconfirmed,
    rota."allowsSignUp" AND EXISTS (SELECT FROM "ShiftHelper" WHERE "participationId" = place.id)
      AND EXISTS (SELECT FROM "DutyShift" shift WHERE shift."eventId" = e.id AND role = 'post' AND shift."endsAt" > ${now} AND NOT cancelled
        AND needed > (SELECT count(*) FROM "ShiftHolder" WHERE "shiftId" = shift.id)) AS "mayChoose"
  FROM "Rota" rota WHERE rota."eventId" = e.id AND rota."sentAt" IS NOT NULL`

export const lines: PersonLines["lines"] = (found) => {
  const [{ unconfirmed = [], mayChoose = false } = {}] = rota.parse(found)
  const count = unconfirmed.length
  const toDo = (key: string, path: string): PersonLine => ({
    at: unconfirmed[0] ?? null,
    section: "toDo",
    urgency: "planned",
    sentence: { key, values: { count } },
    path,
  })
  return [
    ...(count > 0 ? [toDo("personLines.confirm", "/tasks")] : []),
    ...(mayChoose ? [toDo("personLines.choose", "/tasks#open-shifts")] : []),
  ]
}
