import type { EventState } from "@/lib/core/contracts/change"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { newcomersOf } from "@/lib/workflows/late-change/rules/before"
import type { Facts } from "@/lib/workflows/late-change/rules/record"
import { stillToCome, touchedOf } from "@/lib/workflows/late-change/rules/touched"
import type { ChangeRecord } from "@/lib/workflows/late-change/schema/record"
import type { PlanPair } from "./compare"
import { placeIn } from "./sentences"

// What the form for late changes records, these read from the difference between the published plan and the draft.

/** `records`: the unpublished late changes. `authorIds` is empty for one that is undone. */
export type Compared = {
  readonly pair: PlanPair
  readonly records: readonly { readonly record: ChangeRecord; readonly authorIds: readonly string[] }[]
  readonly state: EventState
  readonly now: Date
  /** What a change of several meetings or people is called. */
  readonly countedName: (kind: "meetings" | "people", count: number) => string
}

/** The coming meetings that have another time or room than was published, unless a late change has moved them there. */
export function findDraftMoves({ pair, records, state, now }: Compared): ChangeRecord["places"] {
  const recorded = records.flatMap(({ record, authorIds }) =>
    record.places.map(({ meetingId, was, is }) => ({ meetingId, ...(authorIds.length > 0 ? is : was) })),
  )
  return state.meetings.flatMap((meeting) => {
    const old = pair.meetings.was.get(meeting.id)
    const drafted = pair.meetings.is.get(meeting.id)
    if (!old || !drafted || old.cancelled || !stillToCome(meeting, now)) return []
    const was = placeIn(pair.was, old)
    const is = placeIn(pair.is, drafted)
    const isThere = (place: typeof is): boolean =>
      place.from === is.from && place.to === is.to && place.roomId === is.roomId
    const isRecorded = recorded.some((place) => place.meetingId === meeting.id && isThere(place))
    if (isThere(was) || isRecorded || was.from === null || is.from === null) return []
    return { ...touchedOf(meeting), revision: meeting.revision, was, is }
  })
}

/** Those of the draft's moves that are among `ids`. */
export function findMoves(compared: Compared, ids: readonly string[]): Facts | null {
  const places = findDraftMoves(compared).filter(({ meetingId }) => ids.includes(meetingId))
  const [first] = places
  if (!first) return null
  const name = places.length === 1 ? first.title : compared.countedName("meetings", places.length)
  return { what: "time", subject: { id: first.meetingId, name }, places }
}

/** The people among `ids` who are new on the list and have a meeting to come, unless a late change has added them. */
export function findNewcomers(
  { pair, records, state, now, countedName }: Compared,
  ids: readonly string[],
): Facts | null {
  const recorded = new Set(records.flatMap(({ record }) => newcomersOf(record)))
  const wanted = new Set(ids.filter((id) => !pair.people.was.has(id) && !recorded.has(id)))
  const roster = indexRoster(state.participants)
  const invited = state.meetings
    .filter((meeting) => wanted.size > 0 && stillToCome(meeting, now))
    .map(({ scopes }) => resolveScope(scopes, roster))
  const [first, ...others] = state.participants.filter(
    ({ id, standsForId }) => wanted.has(id) && !standsForId && invited.some((own) => own.has(id)),
  )
  if (!first) return null
  const { id, name } = first
  return {
    what: "joins",
    subject: { id, name: others.length === 0 ? name : countedName("people", others.length + 1) },
    newcomer: { id, name },
    ...(others.length > 0 && { furtherIds: others.map((other) => other.id) }),
  }
}

/** The people among `ids` who have another name than was published, unless a late change has renamed them. A place that gets its holder is none. */
export function findRenamings({ pair, records }: Pick<Compared, "pair" | "records">, ids: readonly string[]): Facts[] {
  const recorded = new Set(records.flatMap(({ record }) => (record.details ? record.subject.id : [])))
  return ids.flatMap((id): Facts | [] => {
    const was = pair.people.was.get(id)
    const is = pair.people.is.get(id)
    if (!was || !is || was.name === is.name || was.entryKind !== is.entryKind || recorded.has(id)) return []
    return { what: "details", subject: { id, name: is.name }, details: { name: was.name, post: was.post } }
  })
}
