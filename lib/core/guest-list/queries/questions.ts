import type { Tx } from "@/lib/platform/db"
import type { Question, ReplyForm } from "../schema"

/** The questions of an event in their order. Callers check permissions. */
export const loadQuestions = (tx: Tx, eventId: string): Promise<Question[]> => tx.$queryRaw`
  SELECT q.id, q.label, q.kind, q.heading, q."isAsked", (
    SELECT coalesce(json_agg(json_build_object('id', o.id, 'label', o.label, 'places', o.places, 'sessions', (
      SELECT coalesce(json_agg(json_build_object(
        'id', m.id, 'title', m.title, 'day', to_char(m."startsAt" AT TIME ZONE e.zone, 'YYYY-MM-DD')) ORDER BY m."startsAt", m.id), '[]')
      FROM "MeetingScope" s JOIN "Meeting" m ON m.id = s."meetingId" WHERE s."optionId" = o.id)) ORDER BY o.position, o.id), '[]')
    FROM "QuestionOption" o WHERE o."questionId" = q.id) AS options
  FROM "Question" q JOIN "Event" e ON e.id = q."eventId" WHERE e.id = ${eventId} ORDER BY q.position, q.id`

const CLOSED: ReplyForm = { isOpen: false, lastDay: "", places: null, mostGuests: 0, guestsAtId: null }

/** Callers check permissions. */
export const loadReplyForm = async (tx: Tx, eventId: string): Promise<ReplyForm> =>
  (await tx.replyForm.findUnique({ where: { eventId }, omit: { eventId: true } })) ?? CLOSED
