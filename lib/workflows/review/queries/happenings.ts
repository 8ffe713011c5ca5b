import type { Change, EventState, Writing } from "@/lib/core/contracts/change"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { plainRooms } from "@/lib/core/venues/queries/rooms"
import { officeLocale } from "@/lib/kernel/office-profile"
import { wordsFor } from "@/lib/platform/messages"
import { hallLines } from "@/lib/workflows/late-change/queries/hall-lines"
import type { Happening } from "@/lib/workflows/late-change/queries/happening"
import { FOLLOWERS } from "@/lib/workflows/late-change/queries/places"
import type { Cause } from "@/lib/workflows/late-change/rules/record"
import { NO_SEATS } from "@/lib/workflows/late-change/rules/suppose"
import { absenceOf, meetingsOf, stillToCome, touchedOf } from "@/lib/workflows/late-change/rules/touched"
import { AT_ONCE } from "@/lib/workflows/nouns/answers/at-once"
import { RESPONDERS } from "@/lib/workflows/publishing/queries/responders"
import { placeIn } from "../rules/sentences"
import type { Decisions } from "../schema"
import type { OpenLeave, Pending } from "./pending"

// What a late change is told in advance, the review reads from the difference between the published plan and the draft.

type Reading = Omit<Writing, "actor"> & { readonly state: EventState }

/** `before`: the draft without it. `newcomerIds`: the people whom it has put on the list. */
export type Found = {
  readonly happening: Happening
  readonly before: EventState
  readonly cause: Cause & { readonly what: Change["what"] }
  readonly newcomerIds?: readonly string[]
}

const countedName = (kind: "meetings" | "people", count: number): string =>
  wordsFor(officeLocale(), "review")(`subjects.${kind}`, { count })

/** The coming meetings among `ids` that have another time or room than was published, unless a late change has moved them there. */
export async function findMoves(
  { tx, event, now, state }: Reading,
  { pair, records }: Pending,
  ids: readonly string[],
  { answers }: Decisions,
): Promise<Found | null> {
  const arranged = records.flatMap(({ record, authorIds }) =>
    record.places.map(({ meetingId, was, is }) => ({ meetingId, ...(authorIds.length > 0 ? is : was) })),
  )
  const all = state.meetings.flatMap((meeting) => {
    const old = pair.meetings.was.get(meeting.id)
    const drafted = pair.meetings.is.get(meeting.id)
    if (!old || !drafted || old.cancelled || !stillToCome(meeting, now)) return []
    const was = placeIn(pair.was, old)
    const is = placeIn(pair.is, drafted)
    const isThere = (place: typeof is): boolean =>
      place.from === is.from && place.to === is.to && place.roomId === is.roomId
    const isArranged = arranged.some((place) => place.meetingId === meeting.id && isThere(place))
    return isThere(was) || isArranged || was.from === null || is.from === null ? [] : { meeting, was, is }
  })
  const moves = all.filter(({ meeting }) => ids.includes(meeting.id))
  const [first] = moves
  if (!first) return null
  const placed = (unmoved: typeof all): EventState => ({
    ...state,
    meetings: state.meetings.map((meeting) => {
      const { was } = unmoved.find((move) => move.meeting === meeting) ?? {}
      return was ? { ...meeting, from: was.from, to: was.to, roomId: was.roomId } : meeting
    }),
  })
  const before = placed(all)
  const moved = moves.map(({ meeting }) => meeting)
  const wanted = (key: string): boolean => answers[`${FOLLOWERS.noun}:${key}`] !== ""
  const { halls, undrawn } = await hallLines({ ...before, event }, moved, { rooms: await plainRooms(tx), wanted }, tx)
  // A record counts the move as one more revision, which the meeting has already.
  const places = moves.map(({ meeting, was, is }) => ({
    ...touchedOf(meeting),
    revision: meeting.revision - 1,
    was,
    is,
    why: [],
  }))
  const name = moves.length === 1 ? first.meeting.title : countedName("meetings", moves.length)
  return {
    before,
    cause: { what: "time" },
    happening: {
      subject: { id: first.meeting.id, name, group: "" },
      after: placed(all.filter((move) => !moves.includes(move))),
      meetings: moved,
      moved,
      seats: null,
      places: { places, halls, nowhere: [] },
      undrawn,
      // Publishing asks these, so that drivers hear nothing before a version is checked.
      unasked: [...RESPONDERS].flatMap(([by, { noun }]) => (noun in AT_ONCE ? by : [])),
    },
  }
}

/** An absence that counts already. Its beds and buses have followed, and its seats and roles have not. */
export function findAbsence(
  { now, state }: Reading,
  { id: leaveId, participationId: id, scope, substituteId }: OpenLeave,
): Found | null {
  const person = state.participants.find((listed) => listed.id === id)
  if (!person) return null
  const meetings = meetingsOf(id, state.meetings, indexRoster(state.participants), scope, now).filter(
    (meeting) => absentOf([id], state.presence, heldOf(meeting)).length > 0,
  )
  const substitutes = substituteId ? [{ out: id, in: substituteId, takes: "seat" as const }] : []
  return {
    before: state,
    cause: { what: substituteId ? "substitute" : "leave" },
    happening: {
      subject: { id, name: person.name, group: person.groupName },
      meetings,
      approvedId: leaveId,
      absence: absenceOf(person, scope, substituteId, state),
      seats: { ...NO_SEATS, absent: substituteId ? [] : [id], substitutes },
      // The approval has told them.
      unasked: ["presence.confirmation"],
    },
  }
}

/** The people among `ids` who are new on the list and have a meeting to come, unless a late change has added them. */
export function findNewcomers(
  { now, state }: Reading,
  { pair, records }: Pending,
  ids: readonly string[],
): Found | null {
  const arranged = new Set(records.flatMap(({ record }) => [record.newcomer?.id, ...(record.furtherIds ?? [])]))
  const wanted = new Set(ids.filter((id) => !pair.people.was.has(id) && !arranged.has(id)))
  const roster = indexRoster(state.participants)
  const coming = state.meetings.filter((meeting) => stillToCome(meeting, now))
  const invited = coming.map((meeting) => ({ meeting, ids: resolveScope(meeting.scopes, roster) }))
  const newcomers = state.participants.filter(
    ({ id, standsForId }) => wanted.has(id) && !standsForId && invited.some((own) => own.ids.has(id)),
  )
  const [first] = newcomers
  if (!first) return null
  const added = newcomers.map(({ id }) => id)
  const name = added.length === 1 ? first.name : countedName("people", added.length)
  return {
    before: { ...state, participants: state.participants.filter((person) => !newcomers.includes(person)) },
    cause: { what: "joins", name: first.name },
    newcomerIds: added,
    happening: {
      subject: { id: first.id, name, group: first.groupName },
      after: state,
      meetings: invited.filter((own) => added.some((id) => own.ids.has(id))).map(({ meeting }) => meeting),
      seats: { ...NO_SEATS, added },
      // Their form or their ticket has said which meetings they attend.
      unasked: ["meetings.groups"],
    },
  }
}
