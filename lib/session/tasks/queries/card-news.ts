import { wordsOf } from "@/lib/core/contracts/words"
import { clauses, colonOf, withSender } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import type { Worded } from "@/lib/kernel/worded"
import { wordsFor } from "@/lib/platform/messages"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import type { TaskState } from "../rules/announced"
import type { CardList, CardPart, CardStep } from "./card-list"

const say = wordsOf("tasks")

/** A message names no more cards than this. */
const MOST_NAMED = 6

const canBeNamed = (parts: readonly CardPart[]): boolean =>
  parts.length > 0 && parts.flatMap(({ meetings }) => meetings).flatMap(({ steps }) => steps).length <= MOST_NAMED

export function wordStep({ kind, name, from, to }: CardStep, locale: Locale): string {
  const t = wordsFor(locale, "tasks")
  const seat = (at: CardStep["from"]): string =>
    at ? seatWords(at, wordsFor(locale, "changes")) : t("cardMoves.formerSeat")
  return t(`cardMoves.${kind}`, { name: name ?? t("cardMoves.formerPerson"), from: seat(from), to: seat(to) })
}

/** The published moves for a paper, a line each, under their headings and meetings. */
export const listCardLines = ({ published }: CardList, locale: Locale): string[] =>
  published.flatMap(({ heading, meetings }) => [
    ...(heading ? [wordsFor(locale, "tasks")(`cardMoves.${heading}`)] : []),
    ...meetings.flatMap(({ title, steps }) => [title ?? "", ...steps.map((step) => `□ ${wordStep(step, locale)}`)]),
  ])

const wordParts = (parts: readonly CardPart[], namesMeetings: boolean): Worded =>
  say((t, locale) => {
    return parts
      .map(({ heading, meetings }) => {
        const lines = meetings.map(({ title, steps }) => {
          const moves = clauses(
            steps.map((step) => wordStep(step, locale)),
            locale,
          )
          return namesMeetings && title ? withSender(title, moves, locale) : moves
        })
        return (heading ? t(`cardMoves.${heading}`) + colonOf(locale) : "") + clauses(lines, locale)
      })
      .join(" · ")
  })

/** What messages say of a task's cards. A list that is too long is left to the page, but an update still names a short addition. */
export function wordCardList({
  key,
  parts: all,
  published: parts,
}: CardList): Pick<TaskState, "cardsKey" | "cardWords" | "awaitsVersion"> {
  const namesMeetings = new Set(parts.flatMap(({ meetings }) => meetings.map(({ meetingId }) => meetingId))).size > 1
  const added = parts.filter(({ isAccepted }) => !isAccepted)
  const first = canBeNamed(parts) ? wordParts(parts, namesMeetings) : say((t) => t("cardMoves.onPage"))
  const update = !canBeNamed(parts) && canBeNamed(added) ? wordParts(added, namesMeetings) : first
  return { cardsKey: key, cardWords: { first, update }, awaitsVersion: parts.length === 0 && all.length > 0 }
}
