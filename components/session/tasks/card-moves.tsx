import type { Translator } from "next-intl"
import type { ReactNode } from "react"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime, type Zone } from "@/lib/kernel/zoned"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import type { CardList, CardStep, MeetingCards } from "@/lib/session/tasks/queries/card-list"

type Props = {
  list: CardList | undefined
  zone: Zone
  locale: Locale
  t: Translator<"tasks">
  changes: Translator<"changes">
}

/** Which card goes where, part by part and meeting by meeting. */
export function CardMoves({ list, zone, locale, t, changes }: Props): ReactNode {
  const seat = (name: CardStep["from"]): string => (name ? seatWords(name, changes) : t("cardMoves.formerSeat"))
  const listCards = (meetings: readonly MeetingCards[]): ReactNode =>
    meetings.map(({ meetingId, title, start, room, steps }) => (
      <div key={meetingId} className="my-2 text-[0.9em]">
        <p className="m-0 font-medium">
          {[title, start && dayAndTime(start, zone, locale), room].filter(Boolean).join(" · ")}
        </p>
        <ul className="m-0 list-disc pl-5">
          {steps.map(({ key, kind, name, from, to, isUnpublished }) => (
            <li key={key}>
              {t(`cardMoves.${kind}`, { name: name ?? t("cardMoves.formerPerson"), from: seat(from), to: seat(to) })}
              {isUnpublished ? <strong className="block text-amber">▲ {t("cardMoves.unpublished")}</strong> : null}
            </li>
          ))}
        </ul>
      </div>
    ))
  return list?.parts.map(({ heading, meetings }) => (
    <div key={meetings[0]?.steps[0]?.key} className={heading === "added" ? "border-blue border-l-4 pl-2" : undefined}>
      {heading && <p className="mt-2 mb-0 font-bold text-[0.9em]">{t(`cardMoves.${heading}`)}</p>}
      {listCards(meetings)}
    </div>
  ))
}
