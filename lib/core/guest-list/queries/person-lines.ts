import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { Prisma } from "@/lib/generated/prisma/client"
import { ABOUT_EVENT } from "./attendees"
import { PARTY } from "./party"
import { WAITED_FOR } from "./waited-for"

const found = z.array(
  z.object({
    isOpen: z.boolean(),
    answer: z.string().nullable(),
    waitsFor: z.array(z.string()),
    exchanges: z.array(z.object({ title: z.string(), held: z.string() })),
    cancelled: z.array(z.string()),
    hasForm: z.boolean(),
    staying: z.array(z.string()),
  }),
)

/** SQL: the labels of the options that `place` has chosen and that `findReplaceable` lists. The plan is read only if the draft has cancelled one. */
const CANCELLED = Prisma.sql`ARRAY(SELECT o.label
  FROM "QuestionAnswer" a JOIN "QuestionOption" o ON o.id = a."optionId" JOIN "Question" q ON q.id = a."questionId"
  WHERE a."participationId" = place.id AND q.kind = 'CHOICE' AND q."isAsked" AND (
    SELECT bool_and(CASE WHEN m."cancelledAt" IS NULL THEN false ELSE coalesce((
      SELECT snapshot->'meetings' @> jsonb_build_array(jsonb_build_object('id', m.id, 'cancelled', true)) FROM "PlanVersion"
      WHERE "eventId" = q."eventId" AND status = 'PUBLISHED' ORDER BY number DESC LIMIT 1), false) END)
    FROM "MeetingScope" s JOIN "Meeting" m ON m.id = s."meetingId" WHERE s."optionId" = o.id)
    AND EXISTS (SELECT FROM "QuestionOption" other LEFT JOIN "MeetingScope" s ON s."optionId" = other.id
      LEFT JOIN "Meeting" m ON m.id = s."meetingId" WHERE other."questionId" = q.id AND m."cancelledAt" IS NULL)
  ORDER BY a.id)`

/** SQL: the options for which `place` waits, each with the one that they keep until then. */
const EXCHANGES = Prisma.sql`ARRAY(SELECT jsonb_build_object('title', o.label, 'held', kept.label)
  FROM "QuestionAnswer" a JOIN "QuestionOption" o ON o.id = a."optionId"
    JOIN "QuestionAnswer" held ON held.id = a."replacesId" AND NOT held."isWaiting" JOIN "QuestionOption" kept ON kept.id = held."optionId"
  WHERE a."participationId" = place.id ORDER BY a.id)`

/** The state of the person's reply, in an event with a reply form or a waiting list, or after a no that leaves partners behind. */
export const rows: PersonLines["rows"] = (now) => Prisma.sql`
  SELECT * FROM (SELECT coalesce(form."isOpen", false) AS "hasForm",
      coalesce(form."isOpen" AND least(nullif(form."lastDay", ''), e."endsOn") >= to_char(${now}::timestamptz AT TIME ZONE e.zone, 'YYYY-MM-DD'), false) AS "isOpen",
      ${WAITED_FOR} AS "waitsFor", ${EXCHANGES} AS exchanges, ${CANCELLED} AS cancelled
    FROM (SELECT) one LEFT JOIN "ReplyForm" form ON form."eventId" = e.id AND NOT place."tasksOnly") state,
    LATERAL (SELECT (SELECT CASE WHEN said."waitingSince" IS NULL THEN said.answer::text ELSE 'WAITING' END FROM "Presence" said WHERE said."participationId" = place.id AND ${ABOUT_EVENT}
      AND said.decision IS DISTINCT FROM 'REFUSED' LIMIT 1) AS answer) own,
    LATERAL (SELECT ARRAY(SELECT name FROM (${PARTY}) party WHERE answer = 'LEAVE' AND NOT "isGuest" AND NOT "hasDeclined") AS staying) partners
  WHERE "hasForm" OR staying <> '{}' OR "waitsFor" <> '{}' OR answer = 'WAITING'`

/** Whoever has not replied is asked to, and the others find their reply among their pages. */
export const lines: PersonLines["lines"] = (given, { now }) =>
  found.parse(given).flatMap(({ hasForm, isOpen, answer, cancelled, waitsFor, exchanges, staying }): PersonLine[] => {
    const line = (section: PersonLine["section"], key: string, values = {}): PersonLine => ({
      at: now,
      section,
      urgency: "planned",
      sentence: { key: `personLines.${key}`, values },
      ...(hasForm && { path: "/reply" }),
    })
    if (answer === "WAITING") return [line("reply", "waitingForEvent")]
    return [
      ...(isOpen && answer === null ? [{ ...line("toDo", "ask"), button: "reply" as const }] : []),
      ...(isOpen && answer !== "LEAVE" ? cancelled.map((title) => line("toDo", "chooseAgain", { title })) : []),
      ...(isOpen && answer !== null ? [line("reply", "change", { comes: String(answer === "ATTEND") })] : []),
      ...(hasForm && !isOpen ? [line("own", "see")] : []),
      ...(staying.length > 0 ? [line("reply", "partyStays", { names: { list: staying } })] : []),
      ...waitsFor
        .filter((title) => !cancelled.includes(title))
        .map((title) => {
          const exchange = exchanges.find((other) => other.title === title)
          return exchange ? line("reply", "waitingWith", exchange) : line("reply", "waiting", { title })
        }),
    ]
  })
