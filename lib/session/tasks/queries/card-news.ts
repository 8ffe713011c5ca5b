import { wordsOf } from "@/lib/core/contracts/words"
import { clauses, colonOf, withSender } from "@/lib/kernel/listed"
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

const wordParts = (parts: readonly CardPart[], namesMeetings: boolean): Worded =>
  say((t, locale) => {
    const seat = (name: CardStep["from"]): string =>
      name ? seatWords(name, wordsFor(locale, "changes")) : t("cardMoves.formerSeat")
    const wordStep = ({ kind, name, from, to }: CardStep): string =>
      t(`cardMoves.${kind}`, { name: name ?? t("cardMoves.formerPerson"), from: seat(from), to: seat(to) })
    return parts
      .map(({ heading, meetings }) => {
        const lines = meetings.map(({ title, steps }) => {
          const moves = clauses(steps.map(wordStep), locale)
          return namesMeetings && title ? withSender(title, moves, locale) : moves
        })
        return (heading ? t(`cardMoves.${heading}`) + colonOf(locale) : "") + clauses(lines, locale)
      })
      .join(" · ")
  })

/** What messages say of a task's cards. A list that is too long is left to the page, but an update still names a short addition. */
export function wordCardList({ key, parts }: CardList): Pick<TaskState, "cardsKey" | "cardWords"> {
  const namesMeetings = new Set(parts.flatMap(({ meetings }) => meetings.map(({ meetingId }) => meetingId))).size > 1
  const added = parts.filter(({ isAccepted }) => !isAccepted)
  const first = canBeNamed(parts) ? wordParts(parts, namesMeetings) : say((t) => t("cardMoves.onPage"))
  const update = !canBeNamed(parts) && canBeNamed(added) ? wordParts(added, namesMeetings) : first
  return { cardsKey: key, cardWords: { first, update } }
}
