import { type Arrival, type Attendee, type Demand, NO, type Question, REPLY_STATES, type ReplyState } from "../schema"
import { isExpected, NO_DISH } from "./columns"
import { dayText, valueText, type Words } from "./words"

/** `only`: the filter of the table that lists these people. */
type TotalLine = {
  readonly label: string
  readonly only: string
  readonly count: number
  readonly places?: number | null
  readonly waiting?: number
  /** How many of `count` have not replied. */
  readonly unanswered?: number
}
export type Total = { readonly id: string; readonly title: string; readonly lines: readonly TotalLine[] }

export type ReplyCount = { readonly reply: ReplyState; readonly count: number }

/** How many people on the list have each reply. Guests and unnamed places count, whether or not a notice has gone to them. */
export const countReplies = (people: readonly Attendee[]): ReplyCount[] =>
  REPLY_STATES.map((reply) => ({ reply, count: people.filter((person) => person.reply === reply).length })).filter(
    ({ count }) => count > 0,
  )

export const replyCountText = ({ reply, count }: ReplyCount, t: Words["t"]): string => `${t(`reply.${reply}`)} ${count}`

export const replyTotalsText = (counts: readonly ReplyCount[], t: Words["t"]): string =>
  counts.map((count) => replyCountText(count, t)).join(" · ")

/** How much of the event's limit is used. */
export const totalOfPlaces = (people: readonly Attendee[], places: number, { t }: Words): Total => ({
  id: "places",
  title: t("form.places"),
  lines: [
    {
      label: t("reply.COMING"),
      only: "reply:COMING",
      count: people.filter(({ reply }) => reply === "COMING").length,
      places,
      waiting: people.filter(({ reply }) => reply === "WAITING").length,
    },
  ],
})

/** How many come on each day, without those who have declined. */
export const totalOfDays = (people: readonly Attendee[], days: readonly string[], { t, locale }: Words): Total => ({
  id: "days",
  title: t("columns.days"),
  lines: days.map((day) => ({
    label: dayText(day, locale),
    only: `days:${day}`,
    count: people.filter(({ reply, absentDays }) => isExpected(reply) && !absentDays.includes(day)).length,
    ...(people.some(({ reply }) => reply === "COMING") && {
      unanswered: people.filter(({ reply, absentDays }) => reply === "NONE" && !absentDays.includes(day)).length,
    }),
  })),
})

export const totalOfArrivals = (
  arrivals: readonly Arrival[],
  days: readonly string[],
  { t, locale }: Words,
): Total => ({
  id: "came",
  title: t("columns.came"),
  lines: [
    ...days.map((day) => ({
      label: dayText(day, locale),
      only: `came:${day}`,
      count: arrivals.filter((arrival) => arrival.day === day).length,
    })),
    ...(days.length > 1
      ? [{ label: t("days.any"), only: "came:any", count: new Set(arrivals.map(({ id }) => id)).size }]
      : []),
  ],
})

export const totalOfQuestion = (question: Question, demands: ReadonlyMap<string, Demand>, { t }: Words): Total => ({
  id: question.id,
  title: question.label,
  lines: question.options
    .filter(({ label }) => question.kind !== "YES_NO" || label !== NO)
    .map(({ id, places, isCancelled }) => ({
      label: isCancelled
        ? t("places.cancelledChoice", { title: valueText(question, id, t) })
        : valueText(question, id, t),
      only: `${question.id}:${id}`,
      count: demands.get(id)?.taken ?? 0,
      ...(!isCancelled && { places, waiting: demands.get(id)?.waiting.length }),
    })),
})

/** The dishes of those who are at the meal, and how many of them have chosen none. */
export function totalOfMeal(
  question: Question,
  diners: readonly Attendee[],
  demands: ReadonlyMap<string, Demand>,
  words: Words,
): Total {
  const { id, title, lines } = totalOfQuestion(question, demands, words)
  const dishes = diners.map(
    ({ answers }) => answers.find((answer) => answer.questionId === id && !answer.isWaiting)?.value ?? NO_DISH,
  )
  const none = { label: words.t("places.notChosen"), only: `${id}:${NO_DISH}` }
  const counted = [...lines, none].map((line) => ({
    ...line,
    count: dishes.filter((dish) => line.only === `${id}:${dish}`).length,
  }))
  return { id, title, lines: counted.filter(({ only, count }) => only !== none.only || count > 0) }
}
