import type { EventState, Writing } from "@/lib/core/contracts/change"
import { moveMeetings } from "@/lib/core/meetings/store/move"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { lostTime, newPlaces } from "../queries/places"
import { loadUnarranged } from "../queries/unpublished"
import type { Facts } from "../rules/record"
import type { ChangeInput } from "../schema"
import type { PlaceLine } from "../schema/lines"
import { storedOwnParts } from "./answers"
import { dropRecords } from "./records"
import { writeDays } from "./write-days"

/** Moves meetings to another time or out of a lost room, or gives the event another last day. Refused like any other move. */
export async function writeMoves(
  writing: Writing<UserActor>,
  state: EventState,
  input: ChangeInput,
): Promise<Outcome<Facts>> {
  const { tx, actor, event, now } = writing
  const { happened } = input
  const before = { ...state, event }
  const found = await newPlaces(before, input, now, tx)
  if (!found) return refuse({ code: "nothing_known" })
  const { subject, places, cancelled, offers } = found
  if (found.nowhere.length > 0) return refuse({ code: "change_looks_different" })
  const cancelledIds = cancelled.map(({ meetingId }) => meetingId)
  const days = happened.what === "days" ? { was: event.endsOn, is: happened.day, cancelledIds } : undefined
  const written = await writeDays(writing, days)
  if (!written.ok) return written
  const moves = places.map(({ meetingId, revision, is: { from, to, roomId } }) => ({
    meetingId,
    revision,
    from,
    to,
    roomId,
  }))
  const moved = moves.length > 0 ? await moveMeetings(actor, { eventId: event.id, moves }) : null
  if (moved?.ok === false) return moved
  // A time that is corrected before its review leaves one change.
  const corrected = (await loadUnarranged(tx, event.id)).filter(
    ({ record }) =>
      record.what === "time" &&
      record.places.every((old) => moves.some(({ meetingId }) => meetingId === old.meetingId)),
  )
  await dropRecords(
    writing,
    corrected.map(({ id }) => id),
  )
  const draftedOf = ({ meetingId, drafted }: Omit<PlaceLine, "why">): PlaceLine["drafted"] => {
    const earlier = corrected.flatMap(({ record }) => record.places).find((old) => old.meetingId === meetingId)
    return earlier ? earlier.drafted : drafted
  }
  const lostRoom = happened.what === "hall" ? lostTime(before, happened, now) : null
  return accept({
    what: happened.what,
    subject,
    ...(days && { days }),
    // A meeting that has moved once has the next revision.
    places: places.map(({ why: _, ...line }) => ({ ...line, drafted: draftedOf(line), revision: line.revision + 1 })),
    meetings: [...places, ...cancelled].map(({ meetingId, title, startsAt }) => ({ meetingId, title, startsAt })),
    answers: storedOwnParts([offers]),
    toArrange: lostRoom ? { lostRoom } : {},
  })
}
