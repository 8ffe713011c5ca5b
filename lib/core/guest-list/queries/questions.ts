import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import type { Question, ReplyForm } from "../schema"

const SESSION = Prisma.sql`json_build_object(
  'id', m.id, 'title', m.title, 'kind', m.kind, 'day', to_char(m."startsAt" AT TIME ZONE e.zone, 'YYYY-MM-DD'))`

/**
 * The questions of an event in their order. Unless the organiser has chosen a session, dishes belong to the meal that people sign up
 * for, if there is just one. Callers check permissions.
 */
export async function loadQuestions(tx: Tx, eventId: string): Promise<Question[]> {
  const questions = await tx.$queryRaw<Question[]>`
    SELECT q.id, q.label, q.kind, q.heading, q."isAsked", (SELECT ${SESSION} FROM "Meeting" m WHERE m.id = q."servedAtId") AS "servedAt", (
      SELECT coalesce(json_agg(json_build_object('id', o.id, 'label', o.label, 'places', o.places, 'sessions', (
        SELECT coalesce(json_agg(${SESSION} ORDER BY m."startsAt", m.id), '[]')
        FROM "MeetingScope" s JOIN "Meeting" m ON m.id = s."meetingId" WHERE s."optionId" = o.id)) ORDER BY o.position, o.id), '[]')
      FROM "QuestionOption" o WHERE o."questionId" = q.id) AS options
    FROM "Question" q JOIN "Event" e ON e.id = q."eventId" WHERE e.id = ${eventId} ORDER BY q.position, q.id`
  const [meal = null, ...others] = questions
    .flatMap(({ options }) => options.flatMap(({ sessions }) => sessions))
    .filter(({ kind }) => kindRules(kind).meal === "isMeal")
  const usual = others.every(({ id }) => id === meal?.id) ? meal : null
  return questions.map((question) =>
    question.kind === "MEAL" ? { ...question, servedAt: question.servedAt ?? usual } : question,
  )
}

const CLOSED: ReplyForm = { isOpen: false, lastDay: "", places: null, mostGuests: 0, guestsAtId: null }

/** Callers check permissions. */
export const loadReplyForm = async (tx: Tx, eventId: string): Promise<ReplyForm> =>
  (await tx.replyForm.findUnique({ where: { eventId }, omit: { eventId: true } })) ?? CLOSED
