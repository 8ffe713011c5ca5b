import type { Writing } from "@/lib/core/contracts/change"
import { inParts } from "@/lib/core/people/store/in-parts"
import { newId } from "@/lib/platform/new-id"
import { findExchanges } from "../rules/exchanges"
import type { AnswerChange, Question, Touched } from "../schema"

/**
 * Writes the answers to questions. One that stays keeps its row, and so its place. New ones queue in the order of `changes`. A place
 * that is given up for an option with a limit stays until `settlePlaces` has given that.
 */
export async function writeChoices(
  { tx, now }: Writing,
  changes: readonly AnswerChange[],
  questions: readonly Question[],
): Promise<Omit<Touched, "participationIds">> {
  const edits = changes.flatMap(({ before, wanted }) =>
    questions
      .filter(({ id }) => wanted.answers?.[id])
      .map((question) => ({
        participationId: before.id,
        question,
        values: wanted.answers?.[question.id] ?? [],
        own: before.answers.filter(({ questionId }) => questionId === question.id),
        exchanges: findExchanges(before, wanted, question),
      })),
  )
  const gone = edits.flatMap(({ own, values, exchanges }) =>
    own.filter((answer) => !values.includes(answer.value) && ![...exchanges.values()].includes(answer)),
  )
  // Whoever chooses the kept place again, beside the one that they wait for, wants both.
  const unpaired = edits.flatMap(({ own, values, exchanges }) =>
    own.filter(({ value, replacesId }) => replacesId && values.includes(value) && !exchanges.has(value)),
  )
  const added = edits.flatMap(({ participationId, question, own, values, exchanges }) =>
    values
      .filter((value) => own.every((answer) => answer.value !== value))
      .map((value) => ({
        participationId,
        questionId: question.id,
        chosenAt: now,
        replacesId: exchanges.get(value)?.id,
        isWaiting: exchanges.has(value),
        ...(question.kind === "TEXT" ? { optionId: null, text: value } : { optionId: value }),
      })),
  )
  const newAnswerIds = added.map(() => newId()).sort()
  if (gone.length > 0) await tx.questionAnswer.deleteMany({ where: { id: { in: gone.map(({ id }) => id) } } })
  if (unpaired.length > 0)
    await tx.questionAnswer.updateMany({
      where: { id: { in: unpaired.map(({ id }) => id) } },
      data: { replacesId: null },
    })
  for (const data of inParts(added.map((row, at) => ({ ...row, id: newAnswerIds[at] }))))
    await tx.questionAnswer.createMany({ data })
  const texts = new Set(questions.filter(({ kind }) => kind === "TEXT").map(({ id }) => id))
  const optionIds = [
    ...[...gone, ...unpaired].filter(({ questionId }) => !texts.has(questionId)).map(({ value }) => value),
    ...added.flatMap(({ optionId }) => optionId ?? []),
  ]
  return { newAnswerIds, optionIds: [...new Set(optionIds)] }
}
