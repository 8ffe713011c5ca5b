import type { ReactNode } from "react"
import { MAIN_BUTTON, PLAIN_BUTTON } from "@/components/ui/link-fields"
import { isSitting } from "@/lib/core/meeting-state/rules"
import { isFloorNumber, namesFloor } from "@/lib/core/venues/rules/floor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayLabel, dayOf, timeLabel } from "@/lib/kernel/zoned"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import { placeWords } from "@/lib/session/itineraries/rules/online"
import { phaseOfEntry } from "@/lib/session/itineraries/rules/own-days"
import { namesArrival } from "@/lib/session/letters/rules/small-meeting"
import { JoinCodes } from "./join-codes"
import { JoinLink } from "./join-link"
import { LinkedText } from "./linked-text"
import { MeetingLinks } from "./meeting-links"
import { leaveAt, MeetingStanding, type OwnMeeting } from "./meeting-standing"
import type { OwnWords } from "./own-words"
import type { HomeLine } from "./person-lines"
import type { SeatView } from "./seat-plan"
import { WasMarks } from "./was-marks"

/** So many minutes before a beginning, they are counted. */
const SOON = 90

/** "40 分钟后", "今天", "明天 1月13日 周三". */
function whenWords({ t, locale }: OwnWords, from: Date, now: Date, zone: string): string {
  const count = toMinutes(from) - toMinutes(now)
  if (count > 0 && count <= SOON) return t("inMinutes", { count })
  const today = dayOf(now, zone)
  if (dayOf(from, zone) === today) return t("today")
  return `${dayOf(from, zone) === dayAfter(today, 1) ? `${t("tomorrow")} ` : ""}${dayLabel(from, zone, locale)}`
}

/** A door whose name says that it is an entrance needs no label. */
export const doorWords = (t: OwnWords["t"], door: string): string =>
  /\bentrance\b/i.test(door) ? door : t("door", { door })

function MeetingLines(meeting: OwnMeeting) {
  const own = meeting.lines.filter((line) => line.meetingId === meeting.entry.meetingId && line.section !== "ofMeeting")
  return (
    <>
      {own.map(({ text }) => (
        <small key={text}>{text}</small>
      ))}
      <MeetingLinks {...meeting} />
    </>
  )
}

/** So many items of an agenda are not folded. */
const AGENDA_SHOWN = 5

function Agenda({ words: { t, notices }, items }: { words: OwnWords; items: readonly string[] }): ReactNode {
  const lines = items.map((item) => <small key={item}>{item}</small>)
  return (
    <div className="mt-2">
      <small>{notices("meeting.agenda")}</small>
      {lines.slice(0, AGENDA_SHOWN)}
      {lines.length > AGENDA_SHOWN ? (
        <details>
          <summary>{t("more", { count: lines.length - AGENDA_SHOWN })}</summary>
          {lines.slice(AGENDA_SHOWN)}
        </details>
      ) : null}
    </div>
  )
}

type Props = OwnMeeting & {
  /** "" where the meeting is the whole event. */
  eventTitle: string
  /** 0: people come and go. */
  arriveEarlyMinutes: number
  view?: SeatView
  agenda?: readonly string[]
}

/** The current or next meeting: time, place and entrance, the seat, the bus to it, and the code for the door. */
export function NowCard({ eventTitle, arriveEarlyMinutes, view, agenda = [], ...meeting }: Props) {
  const { words, link, entry, now, zone, stateOf, cameTo, leave } = meeting
  const { t, changes } = words
  const { meetingId, seat } = entry
  const from = new Date(entry.startsAt)
  const { phase } = phaseOfEntry(entry, stateOf, now)
  const isOn = isSitting(phase)
  const stage = isOn ? "now" : phase === "doorsOpen" ? "doorsOpen" : "next"
  const seated = timeLabel(new Date(from.getTime() - arriveEarlyMinutes * 60_000), zone, words.locale)
  const floor = isFloorNumber(entry.floor) ? t("floor", { floor: entry.floor }) : entry.floor
  const door = view?.way.door ? doorWords(t, view.way.door) : ""
  const asksNoEntry = isOn || entry.remote || entry.roomOnly || arriveEarlyMinutes === 0 || namesArrival(entry.note)
  const arrive = asksNoEntry ? "" : t("arrive", { time: seated })
  const isLaterDay = dayOf(from, zone) > dayOf(now, zone)
  const notes = [eventTitle, arrive, entry.address, entry.dress, entry.note].filter(Boolean)
  return (
    <section className="link-next">
      <div className="flex justify-between gap-2">
        <small>
          {t(stage)} · {whenWords(words, from, now, zone)}
        </small>
        {!link || entry.open || cameTo.has(meetingId) || leaveAt(leave, entry) ? null : (
          <a
            href={`/p/${link}?leave=${encodeURIComponent(`meeting:${meetingId}`)}`}
            aria-label={t("leave.askOf", { title: entry.title })}
            className="no-print -m-3 shrink-0 p-3 text-[0.9em] text-blue"
          >
            {t("leave.ask")}
          </a>
        )}
      </div>
      <h2>
        {timeLabel(from, zone, words.locale)} {entry.title}
      </h2>
      <p>
        {[`${placeWords(entry, changes)} ${namesFloor(entry.room, entry.floor) ? "" : floor}`.trim(), door]
          .filter(Boolean)
          .join(" · ")}
        <WasMarks {...meeting} />
        {entry.joinUrl && !entry.remote ? (
          <>
            {" · "}
            <JoinLink {...meeting} className="text-blue underline" />
          </>
        ) : null}
      </p>
      {seat ? <p className="font-bold text-[1.5em] text-brand-ink">{seatWords(seat, changes)}</p> : null}
      <MeetingLines {...meeting} />
      <MeetingStanding {...meeting} />
      {entry.remote ? <JoinLink {...meeting} className={`${MAIN_BUTTON} no-print mt-2`} /> : null}
      <JoinCodes {...meeting} />
      {!link || entry.remote || (isLaterDay && !view) ? null : (
        <div className="no-print mt-2 flex gap-2">
          {isLaterDay ? null : (
            <a href={`/p/${link}/check-in`} className={MAIN_BUTTON}>
              {t("checkIn.open")}
            </a>
          )}
          {view ? (
            <a href={`${view.page}#me`} className={PLAIN_BUTTON}>
              {t("plan")}
            </a>
          ) : null}
        </div>
      )}
      {notes.length > 0 ? (
        <small className="mt-2">
          <LinkedText text={notes.join(" · ")} />
        </small>
      ) : null}
      {agenda.length > 0 ? <Agenda words={words} items={agenda} /> : null}
    </section>
  )
}

/** Parallel open sessions that come next. The day's list says more about each. */
export function ChoiceCard({ group, ...meeting }: OwnMeeting & { group: readonly OwnMeeting["entry"][] }) {
  const { words, entry, now, zone } = meeting
  const { t, locale } = words
  const from = new Date(entry.startsAt)
  return (
    <section className="link-next">
      <small>
        {t(from <= now ? "now" : "next")} · {whenWords(words, from, now, zone)}
      </small>
      <h2>
        {timeLabel(from, zone, locale)} {t("chooseOne")}
      </h2>
      {group.map((session) => (
        <p key={session.meetingId} className="mt-1">
          {[session.title, session.remote ? words.changes("online") : session.room].filter(Boolean).join(" · ")}
          <WasMarks {...meeting} entry={session} />{" "}
          <JoinLink words={words} entry={session} className="text-blue underline" />
          <JoinCodes words={words} entry={session} />
        </p>
      ))}
    </section>
  )
}

/** Says that the person is excused. `period`: what the leave covers, or "" if that is only this meeting. */
export function AbsenceCard({ eventTitle, period, ...meeting }: OwnMeeting & { eventTitle: string; period: string }) {
  const { words, entry, zone } = meeting
  const { t, locale } = words
  const from = new Date(entry.startsAt)
  const covered = period || `${dayLabel(from, zone, locale)} ${timeLabel(from, zone, words.locale)} ${entry.title}`
  return (
    <section className="link-next">
      <h2>
        {leaveAt(meeting.leave, entry)?.waitingSince
          ? t("leave.noPlaceYet")
          : entry.away && !entry.bar
            ? t(`away.${entry.away}`)
            : t("needNotCome")}
      </h2>
      <p>{[eventTitle, covered].filter(Boolean).join(" · ")}</p>
      <MeetingLines {...meeting} />
      <MeetingStanding {...meeting} />
    </section>
  )
}

/** A trip, a visit or a shift that comes before any meeting. */
export function LineCard({ words, line, now }: { words: OwnWords; line: HomeLine; now: Date }) {
  const { t } = words
  const { at, zone, text, brief, href } = line
  const from = at === null ? now : fromMinutes(at)
  return (
    <section className="link-next">
      <small>
        {t(from <= now ? "now" : "nextThing")} · {whenWords(words, from, now, zone)}
      </small>
      <h2>{brief ? `${timeLabel(from, zone, words.locale)} ${brief[0]}` : text}</h2>
      {brief?.[1] ? <p>{brief[1]}</p> : null}
      {href ? (
        <a href={href} className={`${MAIN_BUTTON} mt-2`}>
          {t("details")}
        </a>
      ) : null}
    </section>
  )
}
