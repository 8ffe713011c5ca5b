import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { Prisma } from "@/lib/generated/prisma/client"

const news = z.array(
  z.object({
    id: z.string(),
    title: z.string(),
    unit: z.string(),
    toRate: z.boolean(),
    owed: z.number(),
    overdue: z.number(),
    due: z.string(),
  }),
)

/** Days for which a co-signer's page names a new reply. */
const NEW_FOR = 30

/**
 * The latest replies and reports on the person's items that are not rated: for the first signer until they are, for others a while.
 * On the page to which reminders lead, also what the units owe whose liaison the person is.
 */
export const rows: PersonLines["rows"] = (now) => Prisma.sql`
  (SELECT assignment.id, item.title, reply."unitName" AS unit, signer.position = 0 AS "toRate", 0 AS owed, '' AS due, 0 AS overdue
  FROM "SuggestionSigner" signer JOIN "Suggestion" item ON item.id = signer."suggestionId"
    JOIN "SuggestionAssignment" assignment ON assignment."suggestionId" = item.id
    JOIN "SuggestionReply" reply ON reply."assignmentId" = assignment.id
  WHERE signer."personId" = place."personId" AND signer.answer = 'signed'
    AND assignment.part <> 'assisting' AND assignment."endedOn" = '' AND reply.text <> ''
    AND CASE WHEN signer.position = 0
      THEN reply.result = '' OR (
        SELECT report.result = '' AND (report."isKept" OR NOT EXISTS (
          SELECT FROM "SuggestionReply" later WHERE later."assignmentId" = assignment.id AND later.round > reply.round))
        FROM "ReplyPromise" promise JOIN "PromiseReport" report ON report."promiseId" = promise.id
        WHERE promise."replyId" = reply.id ORDER BY report.round DESC LIMIT 1)
      ELSE reply."answeredOn"::date + ${NEW_FOR}::int >= (${now}::timestamptz AT TIME ZONE e.zone)::date END
  GROUP BY assignment.id, item.title, reply."unitName", signer.position
  ORDER BY max(reply."answeredOn") DESC, assignment.id LIMIT 3)
  UNION ALL SELECT unit.id, '', unit.name, false, count(DISTINCT followed."sourceId")::int, min(followed.due),
    (count(DISTINCT followed."sourceId") FILTER (WHERE followed.due < to_char(${now}::timestamptz AT TIME ZONE e.zone, 'YYYY-MM-DD')))::int
  FROM "Unit" unit JOIN "FollowUpItem" followed ON followed."unitId" = unit.id
  WHERE e.id = ${OFFICE_ID} AND unit."liaisonId" = place."personId" AND followed."answerPath" <> ''
    AND followed.state IN ('assigned', 'accepted')
  GROUP BY unit.id`

export const isOfPerson = true

export const lines: PersonLines["lines"] = (found) =>
  news.parse(found).map(
    ({ id, title, unit, toRate, owed, overdue, due }): PersonLine =>
      owed > 0
        ? {
            at: null,
            section: "toDo",
            urgency: overdue > 0 ? "late" : "planned",
            sentence: { key: "personLines.ofUnit", values: { unit, count: owed, overdue, due } },
          }
        : {
            at: null,
            section: toRate ? "toDo" : "own",
            button: "rate",
            urgency: "planned",
            sentence: { key: toRate ? "personLines.toRate" : "personLines.answered", values: { title, unit } },
            path: `/replies?id=${id}`,
          },
  )
