import { isOnSite } from "@/lib/core/meetings/rules/remote"
import { inOnlyOne } from "@/lib/kernel/in-only-one"
import { JOIN_FIELDS } from "@/lib/kernel/joining/details"
import { oncePer } from "@/lib/kernel/recent"
import { isSame } from "@/lib/kernel/same"
import { byId } from "@/lib/kernel/tables/rows"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { keyOf, type Part, type PartKind } from "../schema"

export type Person = PlanSnapshot["people"][number]
export type Chart = PlanSnapshot["seating"][number]

/** The fields of a meeting, by the part to which they belong. Its lists of people are compared person by person. */
export const MEETING_FIELDS = {
  place: ["parentId", "startsAt", "endsAt", "roomId", "otherRoomIds", ...JOIN_FIELDS, "cancelled"],
  words: ["code", "title", "kind", "note", "dress", "externalId", "description", "track"],
  roles: ["chairText", "agenda", "calls", "moderate"],
  audience: ["scopeText", "open"],
} as const satisfies Partial<Record<PartKind, readonly (keyof SnapshotMeeting)[]>>
export const MEETING_PARTS = ["place", "words", "roles", "audience"] as const

export const LISTS = ["attend", "notOpenTo", "chair", "speak", "serve"] as const
export type ListName = (typeof LISTS)[number]

/** The fields by which a meeting's scope can name a person. */
const SCOPE_FIELDS = [
  "groupId",
  "category",
  "duty",
  "groupRole",
  "presidiumDuty",
  "executiveGroup",
  "entryKind",
] as const

const differsIn = <T>(was: T, is: T, fields: readonly (keyof T)[]): boolean =>
  fields.some((field) => !isSame(was[field], is[field]))

const chartsOf = ({ seating }: PlanSnapshot): Map<string, Chart> =>
  new Map(seating.map((chart) => [chart.meetingId, chart]))

/** Two plans with their rows by id. Both have to be in the frozen format. */
export class PlanPair {
  readonly meetings: Readonly<Record<"was" | "is", Map<string, SnapshotMeeting>>>
  readonly people: Readonly<Record<"was" | "is", Map<string, Person>>>
  readonly charts: Readonly<Record<"was" | "is", Map<string, Chart>>>
  private readonly reseated = new Map<string, string[]>()

  constructor(
    readonly was: PlanSnapshot,
    readonly is: PlanSnapshot,
  ) {
    this.meetings = { was: byId(was.meetings), is: byId(is.meetings) }
    this.people = { was: byId(was.people), is: byId(is.people) }
    this.charts = { was: chartsOf(was), is: chartsOf(is) }
  }

  /** Whether a person is added, removed, or changed in a way that gives them other meetings. */
  changesScope(id: string): boolean {
    const was = this.people.was.get(id)
    const is = this.people.is.get(id)
    return !was || !is || differsIn(was, is, SCOPE_FIELDS)
  }

  /** The part that explains why somebody is on a meeting's list in only one of the plans. */
  causeOf(meetingId: string, list: ListName, id: string): Part {
    if (this.changesScope(id)) return { kind: "person", id }
    return { kind: list === "attend" || list === "notOpenTo" ? "audience" : "roles", id: meetingId }
  }

  /** Whether somebody comes to a meeting's room in one plan, and attends online in the other. */
  changesAttendance(meetingId: string, id: string): boolean {
    const [was, is] = (["was", "is"] as const).map((side) => {
      const meeting = this.meetings[side].get(meetingId)
      const person = this.people[side].get(id)
      return meeting && person && isOnSite(meeting, person)
    })
    return was !== undefined && is !== undefined && was !== is
  }

  /** The people whose seat at a meeting differs. */
  reseatedAt(meetingId: string): string[] {
    const known = this.reseated.get(meetingId) ?? this.compareSeats(meetingId)
    this.reseated.set(meetingId, known)
    return known
  }

  private compareSeats(meetingId: string): string[] {
    const charts = [this.charts.was.get(meetingId), this.charts.is.get(meetingId)]
    const [was, is] = charts.map((chart) => new Map(chart?.seats.map((seat) => [seat.participationId, seat])))
    const ids = [...new Set([...(was?.keys() ?? []), ...(is?.keys() ?? [])])]
    return charts[0]?.hallId === charts[1]?.hallId ? ids.filter((id) => !isSame(was?.get(id), is?.get(id))) : ids
  }

  /** Whether a meeting is seated in another drawing of its hall than before. */
  isHallRedrawn(meetingId: string): boolean {
    const chart = this.charts.is.get(meetingId)
    const published = this.charts.was.get(meetingId)
    const was = hallOfChart(
      this.was,
      published?.hallId === chart?.hallId ? published : chart && { hallId: chart.hallId },
    )
    const is = hallOfChart(this.is, chart)
    return was !== undefined && is !== undefined && !isSame(was.description, is.description)
  }
}

export function partsOfMeeting(pair: PlanPair, id: string): Part[] {
  const was = pair.meetings.was.get(id)
  const is = pair.meetings.is.get(id)
  if (!was || !is) return [{ kind: "place", id }]
  const ofLists = LISTS.flatMap((list) => inOnlyOne(was[list], is[list]).map((who) => pair.causeOf(id, list, who)))
  const before = pair.charts.was.get(id)
  const after = pair.charts.is.get(id)
  const isReseated =
    !isSame([before?.hallId, before?.companions], [after?.hallId, after?.companions]) ||
    pair.isHallRedrawn(id) ||
    pair.reseatedAt(id).length > 0
  return [
    ...MEETING_PARTS.filter((kind) => differsIn<SnapshotMeeting>(was, is, MEETING_FIELDS[kind])).map((kind) => ({
      kind,
      id,
    })),
    ...ofLists,
    ...(was.live && is.live && !isSame(was.live.optionIds, is.live.optionIds)
      ? [{ kind: "audience" as const, id }]
      : []),
    ...(isReseated ? [{ kind: "seats" as const, id }] : []),
  ]
}

/** The names of a person's group belong to the groups. */
const ownFields = (person: Person | undefined): object | undefined =>
  person && { ...person, groupName: "", groupShortName: "", groupPosition: 0 }

/** The ids of those who are added, removed or edited. */
export const changedPeople = oncePer(({ people }: PlanPair): readonly string[] =>
  [...new Set([...people.is.keys(), ...people.was.keys()])].filter((id) => {
    const was = people.was.get(id)
    const is = people.is.get(id)
    return !isSame(was, is) && !isSame(ownFields(was), ownFields(is))
  }),
)

const uniqueParts = (parts: readonly Part[]): Part[] => [
  ...new Map(parts.map((part) => [keyOf(part.kind, part.id), part])).values(),
]

/** How the draft differs from the published plan. Who is away is no difference, because answers count without publication. */
export function findParts(pair: PlanPair): Part[] {
  const { was, is, meetings } = pair
  const rooms = byId(was.rooms)
  const groups = byId(was.groups)
  return uniqueParts([
    ...(isSame(was.event, is.event) ? [] : [{ kind: "event" as const, id: "" }]),
    ...(is.groups.some((group) => groups.has(group.id) && !isSame(group, groups.get(group.id)))
      ? [{ kind: "groups" as const, id: "" }]
      : []),
    ...is.rooms
      .filter((room) => rooms.has(room.id) && !isSame(room, rooms.get(room.id)))
      .map(({ id }) => ({ kind: "room" as const, id })),
    ...changedPeople(pair).map((id) => ({ kind: "person" as const, id })),
    ...[...new Set([...meetings.is.keys(), ...meetings.was.keys()])].flatMap((id) => partsOfMeeting(pair, id)),
  ])
}
