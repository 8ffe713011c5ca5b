import { type Actor, isLinkHolder } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import {
  ANSWER_PARTS,
  ANSWER_SOURCES,
  ANSWERED_FIELDS,
  type AnsweredField,
  type AnswerRef,
  type AnswerSource,
} from "../schema/origins"

/** The program gives no answers: when it admits somebody from a waiting list, the yes is still theirs. */
export const sourceOf = (actor: Actor): AnswerSource | null =>
  isLinkHolder(actor) ? "PERSON" : actor.kind === "user" ? "ORGANISER" : null

/** The answers among the fields of a new participation. */
export const filledFields = (id: string, values: Readonly<Record<AnsweredField, string>>): AnswerRef[] =>
  ANSWERED_FIELDS.filter((key) => values[key] !== "").map((key) => ({ id, key }))

async function deleteOrigins(tx: Tx, answers: readonly AnswerRef[], sources: readonly AnswerSource[]): Promise<void> {
  await tx.$executeRaw`
    DELETE FROM "AnswerOrigin" origin USING jsonb_to_recordset(${JSON.stringify(answers)}::jsonb) AS given(id text, key text)
    WHERE origin."participationId" = given.id AND coalesce(origin.part, origin."questionId") = given.key
      AND origin.source = ANY(${[...sources]}::text[])`
}

/** Records who has given, repeated or withdrawn these answers. */
export async function recordOrigins(
  tx: Tx,
  answers: readonly AnswerRef[],
  source: AnswerSource | null,
  now: Date,
): Promise<void> {
  if (source === null || answers.length === 0) return
  const unique = [...new Map(answers.map(({ id, key }) => [`${id} ${key}`, { id, key }])).values()]
  await deleteOrigins(tx, unique, ANSWER_SOURCES.slice(ANSWER_SOURCES.indexOf(source)))
  const rows = unique.map(({ id, key }) => ({
    id: newId(),
    participationId: id,
    [ANSWER_PARTS.some((part) => part === key) ? "part" : "questionId"]: key,
  }))
  await tx.$executeRaw`
    INSERT INTO "AnswerOrigin" (id, "participationId", part, "questionId", source, "givenAt")
    SELECT id, "participationId", part, "questionId", ${source}, ${now}::timestamptz
    FROM jsonb_populate_recordset(NULL::"AnswerOrigin", ${JSON.stringify(rows)}::jsonb)`
}

/** For the undo of an organiser's edit of these answers. */
export async function forgetOrganiserOrigins(tx: Tx, answers: readonly AnswerRef[]): Promise<void> {
  if (answers.length > 0) await deleteOrigins(tx, answers, ["ORGANISER"])
}
