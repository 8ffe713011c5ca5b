import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { ownWords } from "@/app/_link/words"
import { SeatMark } from "@/components/session/itinerary/seat-mark"
import { wayWords } from "@/components/session/itinerary/seat-plan"
import { dayLabel, spanLabel } from "@/lib/kernel/zoned"
import { publishedHall } from "@/lib/session/itineraries/queries/published-hall"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import { placeOf } from "@/lib/session/itineraries/rules/diff"
import { seatWay } from "@/lib/session/itineraries/rules/mini-map"
import { seatViews } from "../../seat-view"
import { ownPlan, requireDelegate } from "../../who"

type Props = { params: Promise<{ link: string; meetingId: string }> }

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await ownWords()).t("plan") }
}

/** The width of one seat in ems, so that its number grows with the reader's text size. */
const SEAT = 1.8

/** The plan of the hall, large, with the person's seat, its door and the way between them. */
export default async function SeatPage({ params }: Props) {
  const { link, meetingId } = await params
  const delegate = await requireDelegate(link)
  const [words, part] = await Promise.all([ownWords(), ownPlan(delegate)])
  const entry = part?.entries.find((candidate) => candidate.meetingId === meetingId && !candidate.cancelled)
  const view = part && entry && (await seatViews(delegate, link, { ...part, entries: [entry] })).get(meetingId)
  const hall = part?.version && entry?.seat && (await publishedHall(delegate, part.version.id, meetingId))
  if (!part || !entry?.seat || !view || !hall) notFound()
  const { t, changes, locale } = words
  const { zone } = part.event
  const from = new Date(entry.startsAt)
  const to = new Date(entry.endsAt)
  return (
    <>
      <p className="no-print m-0 px-4 pt-3">
        <a href={`/p/${link}`} className="inline-flex min-h-9 items-center text-blue">
          ← {t("back")}
        </a>
      </p>
      <div className="px-4 pb-3">
        <h1 className="m-0 font-bold font-serif text-[1.3em] leading-snug">{entry.title}</h1>
        <p className="m-0 text-ink-2">
          {dayLabel(from, zone, locale)} {spanLabel(from, to, zone, locale)} · {placeOf(entry)}
        </p>
        <p className="m-0 font-bold text-[1.6em] leading-tight">
          {seatWords(entry.seat, changes)}
          {view.tableName ? ` · ${view.tableName}` : null}
        </p>
        <p className="m-0">{wayWords(words, entry.seat, view)}</p>
      </div>
      <section
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard
        tabIndex={0}
        aria-label={t("hallPlan", { seat: seatWords(entry.seat, changes) })}
        className="max-h-[55vh] overflow-auto print:max-h-none border-line-2 border-y bg-white"
      >
        <div style={{ width: `${Math.round(hall.width * SEAT)}em`, minWidth: "100%" }}>
          <SeatMark drawing={`${view.drawing}?names`} mark={view.mark} way={seatWay(hall, entry.seat.seatId)} />
        </div>
      </section>
    </>
  )
}
