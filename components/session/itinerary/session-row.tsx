import type { ReactNode } from "react"
import { isSitting } from "@/lib/core/meeting-state/rules"
import { isFloorNumber, namesFloor } from "@/lib/core/venues/rules/floor"
import { listed } from "@/lib/kernel/listed"
import { spanLabel, timeLabel } from "@/lib/kernel/zoned"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import { markRoomOnly, placeWords } from "@/lib/session/itineraries/rules/online"
import { phaseOfEntry } from "@/lib/session/itineraries/rules/own-days"
import { JoinCodes } from "./join-codes"
import { JoinLink } from "./join-link"
import { LinkedText } from "./linked-text"
import { MeetingLinks } from "./meeting-links"
import { MeetingStanding, type OwnMeeting } from "./meeting-standing"
import { WasMarks } from "./was-marks"

/** What the rows of one event share. */
export type RowContext = Omit<OwnMeeting, "entry"> & {
  /** Where the schedule mixes several events. */
  readonly eventTitle?: string
  /** The masthead names this venue. If all sessions are there, the rows do not repeat it. */
  readonly mainVenue?: string
  /** The sessions that have no place left. */
  readonly fullIds?: ReadonlySet<string>
  /** Attendees are told which sessions are optional for them. */
  readonly isPublic?: boolean
}
type Entry = OwnMeeting["entry"]

/** A longer description is folded. */
const SHORT_DESCRIPTION = 200

function Description({ text, label }: { text: string; label: string }): ReactNode {
  const shown = (
    <small className="whitespace-pre-line">
      <LinkedText text={text} />
    </small>
  )
  if (text.length <= SHORT_DESCRIPTION) return shown
  return (
    <details>
      <summary>{label}</summary>
      {shown}
    </details>
  )
}

/** `span`: its times, where they differ from those of its row. */
function Session({ span, ...meeting }: RowContext & { entry: Entry; span?: string }): ReactNode {
  const { words, link, entry, now, stateOf, lines, eventTitle, mainVenue, fullIds, isPublic } = meeting
  const { t, locale } = words
  const { meetingId, title, seat, details } = entry
  if (entry.cancelled)
    return (
      <>
        <s>{title}</s> <span className="font-semibold text-seal">{t("cancelled")}</span>
      </>
    )
  const { phase, byClock } = phaseOfEntry(entry, stateOf, now)
  const place = [
    eventTitle,
    span,
    entry.venue === mainVenue && !entry.remote
      ? markRoomOnly(entry, entry.room, words.changes)
      : placeWords(entry, words.changes),
    !namesFloor(entry.room, entry.floor) &&
      (isFloorNumber(entry.floor) ? t("floor", { floor: entry.floor }) : entry.floor),
    details?.track,
    entry.open && !isPublic && t("openToAll"),
  ].filter(Boolean)
  const people = details?.people.map(({ billing, names }) =>
    t(`billed.${billing}`, { count: names.length, names: listed(names, locale) }),
  ) ?? [entry.chairText && t("chair", { chair: entry.chairText })]
  const remarks = [people.filter(Boolean).join(" · "), [entry.dress, entry.note].filter(Boolean).join(" · ")]
  const ownLines = lines
    .filter((line) => line.meetingId === meetingId && line.section !== "ofMeeting")
    .map(({ text }) => text)
  return (
    <>
      <strong>{title}</strong>{" "}
      {isSitting(phase) ? (
        <span className="link-mark" data-now>
          {t("nowMark")}
        </span>
      ) : null}
      {fullIds?.has(meetingId) ? <span className="link-mark">{t("programme.full")}</span> : null}
      {phase === "closed" && !byClock ? <span className="text-ink-2"> · {t("closed")}</span> : null}
      {entry.role === "ATTEND" || entry.away ? null : (
        <span className="text-blue"> · {t(`roles.${entry.moderates ? "MODERATE" : entry.role}`)}</span>
      )}
      <WasMarks {...meeting} />
      {place.length > 0 ? (
        <small>
          {place.join(" · ")}
          {entry.joinUrl && !entry.away && !(phase === "closed" && !byClock) ? (
            <>
              {" · "}
              <JoinLink {...meeting} className="no-print inline-flex min-h-8 items-center text-blue underline" />
            </>
          ) : null}
        </small>
      ) : null}
      {phase === "closed" && !byClock ? null : <JoinCodes {...meeting} />}
      {[...new Set([...remarks, ...ownLines])].filter(Boolean).map((text) => (
        <small key={text}>
          <LinkedText text={text} />
        </small>
      ))}
      <MeetingLinks {...meeting} />
      {details?.description ? <Description text={details.description} label={t("aboutSession")} /> : null}
      {seat ? (
        <p>
          <strong className="mr-3 text-brand-ink">{seatWords(seat, words.changes)}</strong>{" "}
          {link ? (
            <a
              href={`/p/${link}/seat/${meetingId}#me`}
              aria-label={t("planOf", { title })}
              className="no-print inline-flex min-h-8 items-center text-[0.9em] text-blue underline"
            >
              {t("plan")}
            </a>
          ) : null}
        </p>
      ) : null}
      <MeetingStanding {...meeting} isInList />
    </>
  )
}

/** One meeting, or parallel sessions to choose from. */
export function SessionRow({ group, ...event }: RowContext & { group: readonly [Entry, ...Entry[]] }): ReactNode {
  const { words, zone } = event
  const [first] = group
  const timeAt = (iso: string): string => timeLabel(new Date(iso), zone, words.locale)
  const isUniform = group.every(({ startsAt, endsAt }) => startsAt === first.startsAt && endsAt === first.endsAt)
  const spanOf = ({ startsAt, endsAt }: Entry): string =>
    isUniform ? "" : spanLabel(new Date(startsAt), new Date(endsAt), zone, words.locale)
  return (
    <li>
      <span className="link-time">
        {timeAt(first.startsAt)}
        {isUniform ? <small>–{timeAt(first.endsAt)}</small> : null}
      </span>
      {group.length === 1 ? (
        <div>
          <Session {...event} entry={first} />
        </div>
      ) : (
        <div>
          <span className="text-ink-2">{words.t("chooseOne")}</span>
          <ul className="link-parallel">
            {group.map((entry) => (
              <li key={entry.meetingId}>
                <Session {...event} entry={entry} span={spanOf(entry)} />
              </li>
            ))}
          </ul>
        </div>
      )}
    </li>
  )
}
