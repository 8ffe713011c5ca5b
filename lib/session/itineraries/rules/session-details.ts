import type { PlanSnapshot } from "../schema"
import { type Billed, billedPeople } from "./billed"

/** What a calendar or a personal page says of a session besides its title, time and place. */
export type SessionDetails = {
  readonly description: string
  readonly track: string
  readonly people: readonly Billed[]
  readonly moderatorIds: readonly string[]
}

const KINDS_WITH_SPEAKERS = ["TALK", "PANEL", "WORKSHOP"]

/**
 * The details of a plan's sessions by their ids. A plan without a description, a track, a moderator, a further room or
 * speakers has none, so that calendars which already hold it see no change.
 */
export function sessionDetails({ meetings, people }: PlanSnapshot): Map<string, SessionDetails> {
  const isProgramme = meetings.some(
    ({ description, track, moderate, otherRoomIds, kind, speak, live }) =>
      description ||
      track ||
      moderate ||
      otherRoomIds ||
      KINDS_WITH_SPEAKERS.includes(kind) ||
      (live && speak.length > 0),
  )
  if (!isProgramme) return new Map()
  const names = new Map(people.map(({ id, name }) => [id, name]))
  return new Map(
    meetings.map((meeting) => {
      const { id, description = "", track = "", moderate: moderatorIds = [] } = meeting
      return [
        id,
        { description, track, moderatorIds, people: billedPeople(meeting, (person) => names.get(person) ?? "") },
      ]
    }),
  )
}

/** `moderates`: the reader moderates the session. */
export type Detailed<Line> = Line & {
  readonly details?: SessionDetails
  readonly moderates?: boolean
  /** The session has joining details, which this reader does not get. */
  readonly hidesJoining?: boolean
}
type CalendarLine = { readonly meetingId: string; readonly sequence: number; readonly removed?: boolean }

/**
 * Calendar lines with the details of the version of this `number`. Their own sequence does not count changed details, so it is
 * raised by that number. A session that was taken from the reader gets no details.
 */
export const withDetails = <Line extends CalendarLine>(
  lines: readonly Line[],
  details: ReadonlyMap<string, SessionDetails>,
  number: number,
): Detailed<Line>[] =>
  lines.map((line) =>
    details.size === 0
      ? line
      : { ...line, sequence: line.sequence + number, details: line.removed ? undefined : details.get(line.meetingId) },
  )
