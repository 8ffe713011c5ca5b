import { subDays } from "date-fns"
import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { Prisma } from "@/lib/generated/prisma/client"
import { inMinutes } from "@/lib/platform/sql-minutes"
import { HAS_WORK, isStillToDo, PROBLEMS_WITH_WORK } from "./problems"

const answers = z.array(z.object({ title: z.string(), answer: z.string(), hasWork: z.boolean(), at: z.number() }))

/** Days for which an answer stands on the home. */
const FRESH_FOR = 3

/** The newest answers about work that is still to do. */
export const rows: PersonLines["rows"] = (now) => Prisma.sql`
  SELECT coalesce(task.title, shift.post) AS title, problem.answer, ${HAS_WORK} AS "hasWork",
    ${inMinutes(Prisma.sql`problem."answeredAt"`)} AS at
  FROM ${PROBLEMS_WITH_WORK}
  WHERE problem."participationId" = place.id AND problem."answeredAt" > ${subDays(now, FRESH_FOR)} AND ${isStillToDo(now)}
  ORDER BY problem."answeredAt" DESC, problem.id LIMIT 2`

export const lines: PersonLines["lines"] = (found) =>
  answers.parse(found).map(
    ({ title, answer, hasWork, at }): PersonLine => ({
      at,
      section: "toDo",
      urgency: "planned",
      sentence: { key: "personLines.answer", values: { title, answer, hasWork: String(hasWork) } },
      path: "/tasks",
      button: "read",
    }),
  )
