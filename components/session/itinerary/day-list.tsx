import type { MeetingStates } from "@/lib/core/meeting-state/schema"
import type { Asked } from "@/lib/core/presence/queries/asked"
import { leaveWords } from "@/lib/core/presence/rules/leave-words"
import { partOfSpan, scopeCovers } from "@/lib/core/presence/rules/scope"
import { isFloorNumber } from "@/lib/core/venues/rules/floor"
import { dayLabel, dayOf, timeOf } from "@/lib/kernel/zoned"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import { placeOf } from "@/lib/session/itineraries/rules/diff"
import { type OwnDay, phaseOfEntry } from "@/lib/session/itineraries/rules/own-days"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
import { LeaveLine } from "./leave-line"
import { CameBadge } from "./meeting-standing"
import type { OwnWords } from "./own-words"
import { StandingBadge } from "./receipt-forms"
import { type SeatView, wayWords } from "./seat-plan"

type Shared = {
  words: OwnWords
  link: string
  zone: string
  now: Date
  /** By meeting. */
  views: ReadonlyMap<string, SeatView>
  leave: readonly Asked[]
  stateOf: MeetingStates
  /** The meetings at which the person was checked in. */
  cameTo: ReadonlySet<string>
  /** Whether leave can be asked for. */
  asks: boolean
}

/** The person's days, each meeting with time, place, seat, door, what to wear or bring, and leave. */
export function DayList({ days, ...shared }: Shared & { days: readonly OwnDay[] }) {
  const { words, zone, leave, link } = shared
  const { t, locale } = words
  return (
    <>
      {days.map(({ day, entries }) => (
        <section key={day} aria-label={day}>
          <div className="mt-[1.4em] mb-1 px-4">
            <h2 className="m-0 font-semibold text-[1em] text-ink-2">
              {dayLabel(new Date(entries[0]?.startsAt ?? day), zone, locale)}
            </h2>
            {leave.map((request) => {
              const { scope } = request
              if (scope.from === null || dayOf(scope.from, zone) !== day) return null
              // The heading has the day already.
              const part = partOfSpan(scope.from, scope.to, day, zone)
              const what = part ? t(`leave.${part}`) : leaveWords(scope, "", words.notices, zone, locale)
              return <LeaveLine key={request.id} {...{ words, link, what }} leave={request} />
            })}
          </div>
          <ul className="m-0 list-none p-0">
            {entries.map((entry) => (
              <DayLine key={entry.meetingId} {...shared} entry={entry} />
            ))}
          </ul>
        </section>
      ))}
    </>
  )
}

function DayLine({ entry, ...shared }: Shared & { entry: ItineraryEntry }) {
  const { words, zone } = shared
  const { t } = words
  return (
    <li className="flex break-inside-avoid gap-[1em] border-line-2 border-b px-4 py-[0.7em]">
      <div className="shrink-0" style={{ width: "4.2em" }}>
        <span className="block font-semibold">{timeOf(new Date(entry.startsAt), zone)}</span>
        <span className="block text-[0.85em] text-ink-2">–{timeOf(new Date(entry.endsAt), zone)}</span>
      </div>
      <div className="min-w-0 flex-1">
        {entry.cancelled ? (
          <p className="m-0">
            <s>{entry.title}</s> <span className="font-semibold text-seal">{t("cancelled")}</span>
          </p>
        ) : (
          <Held {...shared} entry={entry} />
        )}
      </div>
    </li>
  )
}

function Held({ words, link, now, views, leave, asks, stateOf, cameTo, entry }: Shared & { entry: ItineraryEntry }) {
  const { t, changes } = words
  const { meetingId, seat } = entry
  const view = views.get(meetingId)
  const came = cameTo.has(meetingId)
  const { phase, byClock } = phaseOfEntry(entry, stateOf, now)
  const own = came ? undefined : leave.find((request) => request.scope.meetingId === meetingId)
  const occasion = { meetingId, startsAt: new Date(entry.startsAt) }
  const away = leave.some((request) => request.decision !== "REFUSED" && scopeCovers(request.scope, occasion))
  const details = [
    isFloorNumber(entry.floor) ? t("floor", { floor: entry.floor }) : entry.floor,
    entry.chairText === "" ? "" : t("chair", { chair: entry.chairText }),
    entry.dress,
    entry.note,
  ]
  return (
    <>
      <p className="m-0 font-medium">
        {entry.title}
        {phase === "closed" && !byClock ? <span className="text-[0.85em] text-ink-2"> · {t("closed")}</span> : null}
        {entry.role === "ATTEND" || entry.away ? null : (
          <span className="text-[0.85em] text-blue"> · {t(`roles.${entry.role}`)}</span>
        )}
      </p>
      <p className="m-0 text-[0.9em] text-ink-2">
        {placeOf(entry)}
        {seat ? <span className="font-semibold text-pine"> · {seatWords(seat, changes)}</span> : null}
        {details.map((detail) => (detail === "" ? "" : ` · ${detail}`)).join("")}
      </p>
      {seat && view ? <p className="m-0 text-[0.9em] text-ink-2">{wayWords(words, seat, view)}</p> : null}
      {came ? <CameBadge words={words} /> : null}
      {entry.away && !own ? (
        <StandingBadge words={words} standing={entry.away}>
          {entry.bar && t(`bars.${entry.bar}`)}
        </StandingBadge>
      ) : null}
      {own ? <LeaveLine {...{ words, link }} leave={own} what="" /> : null}
      <p className="no-print m-0 flex flex-wrap gap-x-4 text-[0.9em]">
        {view ? (
          <a
            href={`${view.page}#me`}
            aria-label={t("planOf", { title: entry.title })}
            className="inline-flex min-h-8 items-center text-blue"
          >
            {t("plan")}
          </a>
        ) : null}
        {asks && !away && !entry.bar && !came && phase !== "closed" ? (
          <a
            href={`/p/${link}?leave=${encodeURIComponent(`meeting:${meetingId}`)}#leave`}
            aria-label={t("leave.askOf", { title: entry.title })}
            className="inline-flex min-h-8 items-center text-blue"
          >
            {t("leave.ask")}
          </a>
        ) : null}
      </p>
    </>
  )
}
