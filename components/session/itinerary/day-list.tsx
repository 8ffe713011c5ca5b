import { leaveWords } from "@/lib/core/presence/rules/leave-words"
import { isFloorNumber } from "@/lib/core/venues/rules/floor"
import { toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { dayLabel, dayOf, instantOf, timeOf } from "@/lib/kernel/zoned"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import { groupChoices } from "@/lib/session/itineraries/rules/choices"
import { placeOf } from "@/lib/session/itineraries/rules/diff"
import { type OwnDay, phaseOfEntry } from "@/lib/session/itineraries/rules/own-days"
import { LeaveLine } from "./leave-line"
import { MeetingStanding, type OwnMeeting } from "./meeting-standing"
import { LineRow } from "./person-lines"
import { type SeatView, wayWords } from "./seat-plan"

type Lines = Pick<OwnMeeting, "words" | "zone" | "now" | "lines">
/** `views`: the seats by meeting. */
type Meetings = Omit<OwnMeeting, "entry"> & { days: readonly OwnDay[]; views: ReadonlyMap<string, SeatView> }

/** The days of an event with meetings, meals and trips by their times, or those of lines alone. */
export function DayList(props: Lines | Meetings) {
  const { words, zone, lines } = props
  const event = "days" in props ? props : undefined
  const entries = event?.days.flatMap((day) => day.entries) ?? []
  const meetings = groupChoices(entries).map((group) => ({
    at: toMinutes(new Date(group[0].startsAt)),
    day: dayOf(new Date(group[0].startsAt), zone),
    row: event && <SlotRow key={group[0].meetingId} {...event} group={group} />,
  }))
  const others = lines
    .filter(({ section }) => section === "next" || section === "day")
    .filter((line) => !entries.some(({ meetingId }) => meetingId === line.meetingId))
    .map((line) => ({ ...line, row: <LineRow key={`${line.at} ${line.text}`} words={words} line={line} /> }))
  const rows = [...meetings, ...others].sort((a, b) => (a.at ?? 0) - (b.at ?? 0))
  return [...new Set(rows.flatMap(({ day }) => day ?? []))].map((day) => (
    <section key={day} aria-label={day}>
      <h2 className="m-0 mb-1 font-semibold text-[1em] text-ink-2">
        {dayLabel(instantOf(day, "12:00", zone) ?? new Date(day), zone, words.locale)}
      </h2>
      {event?.leave.map((request) => {
        const { scope } = request
        if (scope.from === null || dayOf(scope.from, zone) !== day) return null
        const what = leaveWords(scope, "", words.notices, zone, words.locale)
        return <LeaveLine key={request.id} {...{ words, what }} link={event.link} leave={request} />
      })}
      <ul className="link-rows">{rows.filter((row) => row.day === day).map(({ row }) => row)}</ul>
    </section>
  ))
}

type Slot = Omit<OwnMeeting, "entry"> & { group: readonly OwnMeeting["entry"][]; views?: Meetings["views"] }

/** One meeting, or parallel open sessions to choose from. */
export function SlotRow({ group, views, ...event }: Slot) {
  const rows = group.map((entry) => (
    <MeetingRow key={entry.meetingId} {...event} entry={entry} view={views?.get(entry.meetingId)} />
  ))
  if (rows.length === 1) return rows
  return (
    <li>
      <div>
        <strong className="mb-1 block">{event.words.t("chooseOne")}</strong>
        <ul className="link-rows">{rows}</ul>
      </div>
    </li>
  )
}

/** A meeting among the rows of a day: time, place, seat, what to wear or bring, and the bus to it. With `view`, the way to the seat. */
function MeetingRow({ view, ...meeting }: OwnMeeting & { view?: SeatView }) {
  const { words, entry, zone, now, stateOf, lines } = meeting
  const { t, changes } = words
  const { seat } = entry
  const time = (
    <span className="link-time">
      {timeOf(new Date(entry.startsAt), zone)}
      <small>–{timeOf(new Date(entry.endsAt), zone)}</small>
    </span>
  )
  if (entry.cancelled)
    return (
      <li>
        {time}
        <div>
          <s>{entry.title}</s> <span className="font-semibold text-seal">{t("cancelled")}</span>
        </div>
      </li>
    )
  const { phase, byClock } = phaseOfEntry(entry, stateOf, now)
  const details = [
    placeOf(entry),
    isFloorNumber(entry.floor) ? t("floor", { floor: entry.floor }) : entry.floor,
    ...(entry.details?.people.map(({ billing, names }) =>
      t(`billed.${billing}`, { count: names.length, names: listed(names, words.locale) }),
    ) ?? [entry.chairText && t("chair", { chair: entry.chairText })]),
    entry.dress,
    entry.note,
  ]
  return (
    <li>
      {time}
      <div>
        {entry.title}
        {phase === "closed" && !byClock ? <span className="text-ink-2"> · {t("closed")}</span> : null}
        {entry.role === "ATTEND" || entry.away ? null : (
          <span className="text-blue"> · {t(`roles.${entry.moderates ? "MODERATE" : entry.role}`)}</span>
        )}
        {entry.open ? <span className="text-blue"> · {t("openToAll")}</span> : null}
        <small>{details.filter(Boolean).join(" · ")}</small>
        {entry.details?.description ? <small className="whitespace-pre-line">{entry.details.description}</small> : null}
        {seat ? <strong className="block text-seal">{seatWords(seat, changes)}</strong> : null}
        {lines
          .filter(({ meetingId }) => meetingId === entry.meetingId)
          .map(({ text }) => (
            <small key={text}>{text}</small>
          ))}
        {seat && view ? (
          <small>
            {wayWords(words, seat, view)}{" "}
            <a
              href={`${view.page}#me`}
              aria-label={t("planOf", { title: entry.title })}
              className="no-print inline-flex min-h-8 items-center text-blue underline"
            >
              {t("plan")}
            </a>
          </small>
        ) : null}
        <MeetingStanding {...meeting} isInList />
      </div>
    </li>
  )
}
