import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { Prisma } from "@/lib/generated/prisma/client"
import { inMinutes } from "@/lib/platform/sql-minutes"
import { shiftStamp } from "../rules/conflicts"

const shift = z.object({
  id: z.string(),
  post: z.string(),
  place: z.string(),
  instructions: z.string(),
  from: z.number(),
  to: z.number(),
  confirmed: z.boolean(),
  others: z.array(z.string()),
})
const rota = z.array(z.object({ shifts: z.array(shift), mayChoose: z.boolean() }))

/** So many of the others on a shift are named. */
const NAMED = 4

/** One row if the rota has been sent: the person's shifts that are not over, and whether they may choose among open ones. */
export const rows: PersonLines["rows"] = (now) => Prisma.sql`
  SELECT (SELECT coalesce(json_agg(own), '[]') FROM (
      SELECT shift.id, post, shift.place, instructions, "confirmedAt" IS NOT NULL AS confirmed,
        ${inMinutes(Prisma.sql`shift."startsAt"`)} AS "from", ${inMinutes(Prisma.sql`shift."endsAt"`)} AS "to",
        ARRAY(SELECT person.name FROM "ShiftHolder" other JOIN "Participation" entry ON entry.id = other."participationId"
          JOIN "Person" person ON person.id = entry."personId"
          WHERE other."shiftId" = shift.id AND entry.id <> place.id ORDER BY entry.id) AS others
      FROM "ShiftHolder" holder JOIN "DutyShift" shift ON shift.id = holder."shiftId"
      WHERE holder."participationId" = place.id AND shift."endsAt" > ${now} AND NOT shift.cancelled
      ORDER BY shift."startsAt", shift.id) own) AS shifts,
    rota."allowsSignUp" AND EXISTS (SELECT FROM "ShiftHelper" WHERE "participationId" = place.id)
      AND EXISTS (SELECT FROM "DutyShift" shift WHERE shift."eventId" = e.id AND role = 'post' AND shift."endsAt" > ${now} AND NOT cancelled
        AND needed > (SELECT count(*) FROM "ShiftHolder" WHERE "shiftId" = shift.id)) AS "mayChoose"
  FROM "Rota" rota WHERE rota."eventId" = e.id AND rota."sentAt" IS NOT NULL`

function shiftLine(own: z.output<typeof shift>): PersonLine {
  const { id, post, place, from, to, others, confirmed, instructions } = own
  const values = {
    post,
    place: place || "none",
    from: { dayAndTime: from },
    to: { dayAndTime: to },
    others: { list: others.slice(0, NAMED) },
    count: others.length,
    more: Math.max(0, others.length - NAMED),
  }
  return {
    at: from,
    section: "next",
    urgency: "planned",
    sentence: { key: "personLines.shift", values },
    brief: { key: "personLines.brief", values },
    path: `/tasks#work-${id}`,
    work: { kind: "shift", id, isConfirmed: confirmed, seen: shiftStamp([own]), instructions },
  }
}

export const lines: PersonLines["lines"] = (found) => {
  const [{ shifts = [], mayChoose = false } = {}] = rota.parse(found)
  const count = shifts.filter(({ confirmed }) => !confirmed).length
  const toDo = (key: string, path: string): PersonLine => ({
    at: shifts.find(({ confirmed }) => !confirmed)?.from ?? null,
    section: "toDo",
    urgency: "planned",
    sentence: { key, values: { count } },
    path,
  })
  return [
    ...(count > 0 ? [toDo("personLines.confirm", "/tasks")] : []),
    ...(mayChoose ? [toDo("personLines.choose", "/tasks#open-shifts")] : []),
    ...shifts.map(shiftLine),
  ]
}
