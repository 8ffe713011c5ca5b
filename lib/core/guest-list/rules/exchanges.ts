import type { Answer, Attendee, Option, Question, Wanted } from "../schema"

/**
 * The places that somebody keeps while they wait: by the id of each wanted option, the answer that they give up for it. An option
 * with a limit that is chosen in one edit replaces an option that the same edit drops, one of the same day if there is one.
 */
export function findExchanges(before: Attendee, wanted: Wanted, question: Question): Map<string, Answer> {
  const exchanges = new Map<string, Answer>()
  const values = wanted.answers?.[question.id] ?? []
  if (question.kind === "TEXT" || question.kind === "YES_NO" || (wanted.reply ?? before.reply) === "DECLINED")
    return exchanges
  const optionOf = (id: string): Option | undefined => question.options.find((option) => option.id === id)
  const daysOf = (id: string): string[] => optionOf(id)?.sessions.map(({ day }) => day ?? "") ?? []
  const droppedDays = wanted.absentDays?.filter((day) => !before.absentDays.includes(day)) ?? []
  const isStillOfUse = ({ value }: Answer): boolean =>
    !optionOf(value)?.isCancelled &&
    (daysOf(value).length === 0 || daysOf(value).some((day) => !droppedDays.includes(day)))
  const own = before.answers.filter(({ questionId }) => questionId === question.id)
  const free = new Set(own.filter((kept) => !kept.isWaiting && !values.includes(kept.value) && isStillOfUse(kept)))
  const pair = (value: string, fits: (kept: Answer) => boolean): void => {
    const kept = exchanges.has(value) ? undefined : [...free].find(fits)
    if (kept && free.delete(kept)) exchanges.set(value, kept)
  }
  for (const { value, replacesId } of own) if (values.includes(value)) pair(value, ({ id }) => id === replacesId)
  // A place that was kept for a wait that ends here is kept for the next one.
  const added = values.filter(
    (value) => own.every((answer) => answer.value !== value) && optionOf(value)?.places !== null,
  )
  for (const value of added) pair(value, (kept) => daysOf(kept.value).some((day) => daysOf(value).includes(day)))
  for (const value of added) pair(value, () => true)
  return exchanges
}

/** The place that somebody keeps until this answer of theirs has one. */
export const heldUntil = ({ answers }: Pick<Attendee, "answers">, { replacesId }: Answer): Answer | undefined =>
  answers.find(({ id, isWaiting }) => id === replacesId && !isWaiting)
