import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import type { Participant } from "@/lib/core/people/schema"
import { receiptStateOf } from "@/lib/core/presence/rules/answer"
import type { Said } from "@/lib/core/presence/rules/at-meeting"
import { pick } from "@/lib/kernel/pick"
import { type UnitMember, unitReply } from "../schema"
import { answersAgree, unitsOfPerson } from "./replies"

type ReplyRow = Record<"participationId" | "authorName" | "presenceId" | "yieldsToId", string> & {
  content: unknown
  adopted: boolean
}
/** `isForOldTime`: a yes that no longer counts as an answer. */
export type AnswerRow = Pick<Said, "participationId" | "answer" | "decision" | "substituteName"> & {
  id: string
  isForOldTime?: boolean
}

/** Those of these people whom a unit can answer for, with its stored reply and their own answer about the whole event. */
export function unitMembers(
  people: readonly Participant[],
  replies: readonly ReplyRow[],
  answers: readonly AnswerRow[],
): UnitMember[] {
  const replyOf = new Map(replies.map((row) => [row.participationId, row]))
  const answerOf = new Map(answers.map((row) => [row.participationId, row]))
  return people
    .filter(({ category, standsForId }) => category !== "STAFF" && !standsForId)
    .map((person) => {
      const row = replyOf.get(person.id)
      const own = answerOf.get(person.id)
      const reply = row
        ? { ...unitReply.parse(row.content), ...pick(row, ["authorName", "adopted", "presenceId"]) }
        : null
      const disputed = Boolean(reply && own && own.id !== row?.yieldsToId && !answersAgree(reply, own))
      return {
        ...pick(person, ["id", "name", "post", "category"]),
        ...(isPlaceholder(person) && { awaitsName: true }),
        reply,
        disputed,
        units: unitsOfPerson(person),
        presenceId: own?.id ?? "",
        standing: own && !own.isForOldTime ? receiptStateOf(own) : "unanswered",
      }
    })
}
