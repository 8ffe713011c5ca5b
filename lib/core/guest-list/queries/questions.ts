import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { Prisma } from "@/lib/generated/prisma/client"
import { Recent } from "@/lib/kernel/recent"
import type { Tx } from "@/lib/platform/db"
import { namesSessions } from "../rules/answers"
import type { Option, Question, ReplyForm } from "../schema"

const SESSION = Prisma.sql`json_build_object(
  'id', m.id, 'title', m.title, 'kind', m.kind, 'day', to_char(m."startsAt" AT TIME ZONE e.zone, 'YYYY-MM-DD'))`

/** By version. */
const cancelledIn = new Recent<ReadonlySet<string>>(32)

/** The ids of the sessions that the newest version has cancelled. */
async function loadCancelledIds(tx: Tx, eventId: string): Promise<ReadonlySet<string>> {
  const where = { eventId, status: "PUBLISHED" as const }
  const version = await tx.planVersion.findFirst({ where, orderBy: { number: "desc" }, select: { id: true } })
  if (!version) return new Set()
  const known = cancelledIn.get(version.id)
  if (known) return known
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT line.id FROM "PlanVersion", jsonb_to_recordset(snapshot->'meetings') AS line (id text, cancelled boolean)
    WHERE "PlanVersion".id = ${version.id} AND line.cancelled`
  return cancelledIn.set(version.id, new Set(rows.map(({ id }) => id)))
}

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
  const cancelledIds = questions.some(namesSessions) ? await loadCancelledIds(tx, eventId) : new Set()
  const marked = (option: Option): Option =>
    option.sessions.length > 0 && option.sessions.every(({ id }) => cancelledIds.has(id))
      ? { ...option, isCancelled: true }
      : option
  return questions.map((question) =>
    question.kind === "MEAL"
      ? { ...question, servedAt: question.servedAt ?? usual }
      : { ...question, options: question.options.map(marked) },
  )
}

const CLOSED: ReplyForm = { isOpen: false, lastDay: "", places: null, mostGuests: 0, guestsAtId: null }

/** Callers check permissions. */
export const loadReplyForm = async (tx: Tx, eventId: string): Promise<ReplyForm> =>
  (await tx.replyForm.findUnique({ where: { eventId }, omit: { eventId: true } })) ?? CLOSED
