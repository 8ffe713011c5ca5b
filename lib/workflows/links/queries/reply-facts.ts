import { hasDeclined } from "@/lib/core/guest-list/queries/attendees"
import { Prisma } from "@/lib/generated/prisma/client"
import { db, PREPARED, type Tx } from "@/lib/platform/db"
import type { ReplyFact } from "../schema"

/** SQL condition: `answer` is on a waiting list. The choice of somebody who has declined only holds no place. */
const WAITS = Prisma.sql`(answer."isWaiting" AND NOT ${hasDeclined(Prisma.sql`party.id`)})`

/** All that stands in the reply of a link's holder, their guests and their partners. */
export const loadReplyFacts = (participationId: string, tx: Tx = db()): Promise<ReplyFact[]> => tx.$queryRaw`
  ${PREPARED} WITH party AS (
    SELECT place.id, place.diet, place."accessNeeds", CASE WHEN place.id = own.id THEN '' ELSE person.name END AS who
    FROM "Participation" own
    JOIN "Participation" place ON place.id IN (own.id, own."partnerId") OR place."guestOfId" = own.id OR place."partnerId" = own.id
    JOIN "Person" person ON person.id = place."personId" WHERE own.id = ${participationId}::text AND place."listedUntil" IS NULL)
  SELECT concat_ws(' ', party.id, fact.key) AS key, party.who, fact.about, fact.title, fact."from", fact."to", fact.state, fact.text
  FROM party, LATERAL (
    SELECT concat_ws(' ', 'coming', said."meetingId", said."noticeId", said."from", said."to") AS key, 'coming' AS about,
        coalesce(meeting.title, notice.title, '') AS title, said."from", said."to",
        CASE WHEN said."waitingSince" IS NULL THEN said.answer::text ELSE 'WAITING' END AS state, said."substituteName" AS text
      FROM "Presence" said LEFT JOIN "Meeting" meeting ON meeting.id = said."meetingId" LEFT JOIN "Notice" notice ON notice.id = said."noticeId"
      WHERE said."participationId" = party.id AND said."endedAt" IS NULL
    UNION ALL SELECT question.id, 'question', question.label, NULL, NULL, 'TEXT',
        string_agg(coalesce(option.label, answer.text), ', ' ORDER BY option.position, option.id)
      FROM "QuestionAnswer" answer JOIN "Question" question ON question.id = answer."questionId"
      LEFT JOIN "QuestionOption" option ON option.id = answer."optionId" WHERE answer."participationId" = party.id AND NOT ${WAITS}
      GROUP BY question.id
    UNION ALL SELECT concat_ws(' ', option."questionId", option.id), 'question', option.label, NULL, NULL, 'WAITING', ''
      FROM "QuestionAnswer" answer JOIN "QuestionOption" option ON option.id = answer."optionId"
      WHERE answer."participationId" = party.id AND ${WAITS}
    UNION ALL SELECT 'diet', 'diet', '', NULL, NULL, 'TEXT', party.diet WHERE party.diet <> ''
    UNION ALL SELECT 'access', 'access', '', NULL, NULL, 'TEXT', party."accessNeeds" WHERE party."accessNeeds" <> '') fact
  ORDER BY party.who, fact.about, fact.key`
