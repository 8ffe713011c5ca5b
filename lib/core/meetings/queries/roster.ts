import { type Assembly, assemblyOf, eventTraits } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { participantsOf } from "@/lib/core/people/queries/participants"
import type { Participant } from "@/lib/core/people/schema"
import { db, type Tx } from "@/lib/platform/db"
import { type SignUp, signUpLabel, unitSignUps } from "../rules/sign-ups"

export type MeetingRoster = {
  groups: { name: string; shortName: string; kind?: string }[]
  participants: Participant[]
  signUps?: readonly SignUp[]
  assembly?: Assembly
}

/** The options by which people can sign up for a session. */
async function loadOptionSignUps(tx: Tx, eventId: string): Promise<SignUp[]> {
  const rows = await tx.$queryRaw<{ optionId: string; question: string; choice: string | null }[]>`
    SELECT o.id AS "optionId", q.label AS question, CASE WHEN q.kind <> 'YES_NO' THEN o.label END AS choice
    FROM "Question" q JOIN "QuestionOption" o ON o."questionId" = q.id
    WHERE q."eventId" = ${eventId} AND (q.kind IN ('CHOICE', 'MULTIPLE') OR q.kind = 'YES_NO' AND o.label = 'yes')
    ORDER BY q.position, q.id, o.position`
  return rows.map(({ optionId, question, choice }) => ({
    optionId,
    choice,
    label: signUpLabel(question, choice),
    ...(choice !== null && { heading: question }),
  }))
}

/** The people and groups that the words of a scope can name. Callers check permissions. */
export async function rosterOf(event: EventHead, tx: Tx = db()): Promise<MeetingRoster> {
  const eventId = event.id
  const [groups, participants] = await Promise.all([
    tx.group.findMany({
      where: { eventId },
      select: { name: true, shortName: true, kind: true },
      orderBy: [{ kind: "asc" }, { position: "asc" }],
    }),
    participantsOf(eventId, tx),
  ])
  const assembly = assemblyOf(event)
  if (!eventTraits(event).hasOpenSessions) return { groups, participants, assembly }
  const signUps = [...(await loadOptionSignUps(tx, eventId)), ...unitSignUps(participants)]
  return { groups, participants, assembly, signUps }
}
