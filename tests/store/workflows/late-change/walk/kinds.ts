import { isDeepStrictEqual } from "node:util"
import type { ChangeKind } from "@/lib/core/contracts/change-kinds"
import type { Reading } from "./reading"

type Shows = (before: Reading, after: Reading) => boolean

const more =
  <T>(list: (reading: Reading) => readonly T[], wanted: (row: T) => boolean = () => true): Shows =>
  (before, after) =>
    list(after).filter(wanted).length > list(before).filter(wanted).length
const fewer: typeof more = (list, wanted) => (before, after) => more(list, wanted)(after, before)
const other =
  <T extends { id: string }>(list: (reading: Reading) => readonly T[], value: (row: T) => unknown): Shows =>
  (before, after) =>
    list(after).some((is) => list(before).some((was) => was.id === is.id && !isDeepStrictEqual(value(was), value(is))))

const places = ({ places }: Reading) => places
const meetings = ({ meetings }: Reading) => meetings
const absence = (...whys: string[]): Shows =>
  more(
    ({ absences }) => absences,
    ({ why }) => whys.includes(why),
  )
const loss = (kind: string, why: string): Shows =>
  more(
    ({ holds }) => holds,
    ({ subjectKind, cause }) => subjectKind === kind && cause === why,
  )
const days = (wanted: string): Shows =>
  other(
    ({ events }) => events.filter(({ kind }) => kind === wanted),
    ({ endsOn }) => endsOn,
  )

/** How the reader sees that a change of each kind has really happened. A step that changes nothing would pass all else. */
export const SHOWS: Readonly<Record<ChangeKind, Shows>> = {
  absent: absence("leave"),
  replaced: more(places, ({ standsForId }) => standsForId !== null),
  added: more(places),
  removed: fewer(places),
  regrouped: other(places, ({ groupId }) => groupId),
  renamed: other(places, ({ name, post }) => [name, post]),
  reranked: other(places, ({ rank }) => rank),
  mandateLost: absence("mandate"),
  died: absence("death"),
  moved: other(meetings, ({ from }) => from),
  lengthened: other(meetings, ({ from, to }) => to - from),
  relocated: other(meetings, ({ roomId }) => roomId),
  cancelled: fewer(meetings, ({ cancelled }) => !cancelled),
  agendaChanged: other(meetings, ({ agenda }) => agenda),
  eventDays: days("event"),
  visitDays: days("visit"),
  roomLost: loss("ROOM", "CLOSURE"),
  seatLost: more(({ lostSeats }) => lostSeats),
  carLost: loss("CAR", "OUTAGE"),
  driverLost: loss("DRIVER", "OUTAGE"),
}
