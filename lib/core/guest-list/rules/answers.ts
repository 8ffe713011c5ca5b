import type { Answers, AnswersRefusal, Attendee, Option, Question, Wanted } from "../schema"

/** What somebody has chosen, without a place that they only keep while they wait for another. */
export const valuesOf = ({ answers }: Pick<Attendee, "answers">, questionId: string): string[] =>
  answers
    .filter((answer) => answer.questionId === questionId && answers.every(({ replacesId }) => replacesId !== answer.id))
    .map(({ value }) => value)

export const areSame = (first: readonly string[], second: readonly string[]): boolean =>
  first.length === second.length && first.every((value) => second.includes(value))

export const namesSessions = ({ options }: Question): boolean => options.some(({ sessions }) => sessions.length > 0)

/** The cancelled options in whose place the reply form offers another. */
export const findReplaceable = (questions: readonly Question[]): Option[] =>
  questions
    .filter(
      ({ kind, isAsked, options }) => kind === "CHOICE" && isAsked && options.some(({ isCancelled }) => !isCancelled),
    )
    .flatMap(({ options }) => options.filter(({ isCancelled }) => isCancelled))

/** Whether somebody who comes is at the session where a question's dishes are served. */
export function isServed(
  { answers, absentDays }: Attendee,
  { servedAt }: Question,
  questions: readonly Question[],
): boolean {
  if (!servedAt) return true
  const signUps = questions.flatMap(({ options }) =>
    options.filter(({ sessions }) => sessions.some(({ id }) => id === servedAt.id)),
  )
  return signUps.length > 0
    ? answers.some(
        ({ value, isWaiting, isExcused }) => !isWaiting && !isExcused && signUps.some(({ id }) => id === value),
      )
    : !absentDays.includes(servedAt.day ?? "")
}

/** Why these answers cannot be stored; null if they can. */
export function checkAnswers(answers: Answers, questions: readonly Question[]): AnswersRefusal | null {
  for (const [id, values] of Object.entries(answers)) {
    const question = questions.find((known) => known.id === id)
    if (!question) return { code: "no_such_question" }
    const { kind, options, label } = question
    const isOffered = (value: string): boolean =>
      kind === "TEXT" ? value !== "" : options.some((option) => option.id === value)
    if (!values.every(isOffered) || new Set(values).size < values.length || (values.length > 1 && kind !== "MULTIPLE"))
      return { code: "answer_not_offered", question: label }
  }
  return null
}

/** Giving up a day gives up the sessions that were chosen on it before. Whoever gives up all days comes to their chosen sessions only. */
export function withoutDroppedDays(
  wanted: Wanted,
  before: Attendee,
  questions: readonly Question[],
  days: number,
): Wanted {
  const { absentDays = [] } = wanted
  const dropped = absentDays.filter((day) => !before.absentDays.includes(day))
  if (dropped.length === 0 || absentDays.length === days) return wanted
  const answers = questions.filter(namesSessions).map(({ id, options }) => {
    const earlier = valuesOf(before, id)
    const isDropped = (value: string): boolean => {
      const sessions = options.find((option) => option.id === value)?.sessions ?? []
      return earlier.includes(value) && sessions.length > 0 && sessions.every(({ day }) => dropped.includes(day ?? ""))
    }
    return [id, (wanted.answers?.[id] ?? earlier).filter((value) => !isDropped(value))] as const
  })
  return { ...wanted, answers: { ...wanted.answers, ...Object.fromEntries(answers) } }
}

/** The questions that a party answers together, such as whether it comes to dinner. */
const ofParty = (questions: readonly Question[], guestsAtId: string | null): Question[] =>
  questions.filter((question) =>
    guestsAtId ? question.id === guestsAtId : question.kind === "YES_NO" && namesSessions(question),
  )

type Party = {
  readonly questions: readonly Question[]
  readonly guestsAtId: string | null
  readonly days: readonly string[]
}

/** A guest's days and sessions after their host's have changed. They follow as long as they were the same. A new guest has no `guest`. */
export function followHost(
  host: { readonly before: Attendee; readonly wanted: Wanted },
  guest: Attendee | undefined,
  { questions, guestsAtId, days }: Party,
): Pick<Wanted, "absentDays" | "answers"> {
  const { before, wanted } = host
  const answers = ofParty(questions, guestsAtId)
    .filter(({ id }) => !guest || areSame(valuesOf(guest, id), valuesOf(before, id)))
    .map(({ id }) => [id, wanted.answers?.[id] ?? valuesOf(before, id)] as const)
  const hostDays = wanted.absentDays ?? before.absentDays
  const followsDays = guest && !guestsAtId && areSame(guest.absentDays, before.absentDays)
  return {
    answers: Object.fromEntries(answers),
    absentDays: guest ? (followsDays ? hostDays : undefined) : guestsAtId ? days : hostDays,
  }
}
