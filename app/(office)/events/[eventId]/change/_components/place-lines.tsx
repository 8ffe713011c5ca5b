import { useLocale, useTranslations } from "next-intl"
import type { Locale } from "@/lib/kernel/locale"
import { placeText } from "@/lib/workflows/late-change/rules/place-text"
import type { HallLine, MeetingTouched, PlaceOf } from "@/lib/workflows/late-change/schema/lines"

type Moved = MeetingTouched & { readonly was: PlaceOf; readonly is: PlaceOf }
type Props = {
  places: readonly Moved[]
  halls: readonly HallLine[]
  zone: string
  /** Why a meeting moves, by its id. */
  why?: Readonly<Record<string, string>>
}

/** Meetings that move, old → new, each with what becomes of its seats. */
export function PlaceLines({ places, halls, zone, why = {} }: Props) {
  const t = useTranslations("lateChange")
  const locale = useLocale() as Locale
  const hallOf = new Map(halls.map((line) => [line.meetingId, line]))
  const placeWords = (place: PlaceOf): string => placeText(place, zone, locale, t("place.noTime"))
  return (
    <ul className="m-0 list-none p-0">
      {places.map(({ meetingId, title, was, is }) => {
        const hall = hallOf.get(meetingId)
        return (
          <li key={meetingId} className="py-1.5">
            <b className="font-medium">{title}</b>
            <p className="m-0">
              <del className="text-ink-2">{placeWords(was)}</del> <span aria-hidden>→</span>{" "}
              <ins className="font-medium no-underline">{placeWords(is)}</ins>
            </p>
            {why[meetingId] ? <p className="m-0 text-[14px] text-ink-2">{why[meetingId]}</p> : null}
            {hall ? (
              <p className={`m-0 text-[14px] ${hall.unseated > 0 ? "text-amber" : "text-ink-2"}`}>
                {hall.unseated > 0 ? "▲ " : ""}
                {hall.hall === ""
                  ? t("place.noHall", { count: hall.unseated })
                  : t(hall.anew ? "place.seatedAnew" : "place.seatsKept", {
                      hall: hall.hall,
                      seated: hall.seated,
                      unseated: hall.unseated,
                    })}
              </p>
            ) : null}
          </li>
        )
      })}
    </ul>
  )
}
