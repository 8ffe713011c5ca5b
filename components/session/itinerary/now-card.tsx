import type { ReactNode } from "react"
import { isFloorNumber } from "@/lib/core/venues/rules/floor"
import { dayLabel, dayOf, spanLabel, timeOf } from "@/lib/kernel/zoned"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import { placeOf } from "@/lib/session/itineraries/rules/diff"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
import type { OwnWords } from "./own-words"
import { SeatMark } from "./seat-mark"
import { type SeatView, wayWords } from "./seat-plan"

type Props = {
  words: OwnWords
  entry: ItineraryEntry
  on: boolean
  doorsOpen: boolean
  now: Date
  zone: string
  /** 0: people come and go. */
  arriveEarlyMinutes: number
  view: SeatView | null
  children: ReactNode
}

/** The current or next meeting: time, place, own seat and the way to it. */
export function NowCard({ words, entry, on, doorsOpen, now, zone, arriveEarlyMinutes, view, children }: Props) {
  const { t, locale } = words
  const from = new Date(entry.startsAt)
  const to = new Date(entry.endsAt)
  const day = dayOf(from, zone)
  const near =
    day === dayOf(now, zone)
      ? t("today")
      : day === dayOf(new Date(now.getTime() + 86_400_000), zone)
        ? t("tomorrow")
        : ""
  const seated = new Date(from.getTime() - arriveEarlyMinutes * 60_000)
  return (
    <section className="mx-3 mt-3 overflow-hidden rounded-lg border border-line bg-white">
      <div className="px-4 pt-[0.7em] pb-[0.8em]">
        <p className="m-0 text-[0.9em] text-ink-2">
          {t(on ? "now" : doorsOpen ? "doorsOpen" : "next")} · {near === "" ? "" : `${near} `}
          {dayLabel(from, zone, locale)}
        </p>
        <h2 className="mt-[0.2em] mb-[0.3em] font-bold font-serif text-[1.4em] leading-snug">{entry.title}</h2>
        <p className="m-0">
          {spanLabel(from, to, zone, locale)}
          {on || entry.away || arriveEarlyMinutes === 0 ? null : (
            <span className="ml-[0.8em]">{t("arrive", { time: timeOf(seated, zone) })}</span>
          )}
        </p>
        <p className="m-0">
          {placeOf(entry)} {isFloorNumber(entry.floor) ? t("floor", { floor: entry.floor }) : entry.floor}{" "}
          {entry.address === "" ? null : <span className="text-ink-2">{entry.address}</span>}
        </p>
        {entry.dress === "" && entry.note === "" ? null : (
          <p className="m-0 text-[0.9em] text-ink-2">{[entry.dress, entry.note].filter(Boolean).join(" · ")}</p>
        )}
      </div>
      {entry.seat ? <MySeat words={words} seat={entry.seat} view={view} /> : null}
      {children}
    </section>
  )
}

type SeatProps = { words: OwnWords; seat: NonNullable<ItineraryEntry["seat"]>; view: SeatView | null }

function MySeat({ words, seat, view }: SeatProps) {
  const { t, changes } = words
  const place = seatWords(seat, changes)
  return (
    <div className="flex border-line-2 border-t">
      <div className="min-w-0 flex-1 px-4 py-[0.8em]">
        <p className="m-0 text-[0.9em] text-ink-2">{t("mySeat")}</p>
        <p className="m-0 font-bold text-[1.8em] leading-tight">{place}</p>
        {view ? <p className="m-0 text-[0.9em] text-ink-2">{wayWords(words, seat, view)}</p> : null}
      </div>
      {view ? (
        <div
          className="relative flex shrink-0 items-center border-line-2 border-l bg-paper-2"
          style={{ width: "38%", maxWidth: 280 }}
        >
          <SeatMark drawing={view.drawing} mark={view.mark} />
          <a href={`${view.page}#me`} className="absolute inset-0">
            <span className="sr-only">{t("enlarge", { seat: place })}</span>
          </a>
        </div>
      ) : null}
    </div>
  )
}
