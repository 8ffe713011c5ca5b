import type { EventState } from "@/lib/core/contracts/change"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { hasLeftList } from "@/lib/core/people/rules/entry-kind"
import { isDeputyHead, isHead } from "@/lib/core/people/rules/heads"
import type { PlaceRequest } from "@/lib/core/people/rules/import/placeholder-text"
import type { GroupRow, Participant } from "@/lib/core/people/schema"
import { BLANK_PERSON, PLANNED_FIELDS } from "@/lib/core/people/schema/fields"
import { type Presence, presenceIndex, type Said } from "@/lib/core/presence/rules/at-meeting"
import { limitedToTime, meetingEnds, momentWithin, outsideListing } from "@/lib/core/presence/rules/dated"
import { scopeOfPart } from "@/lib/core/presence/rules/scope"
import { pick } from "@/lib/kernel/pick"
import { changedRanks } from "@/lib/seating/rules/change/ranks"
import type { SeatChange } from "@/lib/seating/schema/change"
import { isOfPlace, type WhatHappened } from "../schema"

/** The id of somebody who is put on the list with the change. */
export const NEWCOMER = "newcomer"

/** The same for a unit's places after its first. They sort in the order in which they are written. */
const furtherId = (index: number): string => `${NEWCOMER}-${String(index).padStart(2, "0")}`

type NewIds = { readonly newcomerId: string | null; readonly furtherIds?: readonly string[] }

/** The id that somebody has once the change is written. */
export const resolveId = (id: string, { newcomerId, furtherIds }: NewIds): string =>
  (id === NEWCOMER ? newcomerId : furtherIds?.find((_, index) => furtherId(index) === id)) ?? id

/** What happens to a person, and not to a room, a seat or a meeting. */
export type ToPerson = Exclude<WhatHappened, { what: "seat" | "time" | "hall" | "days" }>

export const isToPerson = (happened: WhatHappened): happened is ToPerson => !isOfPlace(happened.what)

/** An event as it is before the change. */
export type Before = EventState & { readonly event: EventHead }

type Supposed = {
  readonly participants: readonly Participant[]
  readonly presence: Presence
  /** The change as a seating plan sees it. */
  readonly seats: SeatChange
  /** Whom it is about; the newcomer for somebody new. */
  readonly subject: Participant
}

/** A substitute has an `id` once the request is approved. */
type Requested = Pick<Said, "scope" | "saidAt"> & {
  readonly substitute: { readonly id: string | null; readonly name: string; readonly post: string } | null
}

export const NO_SEATS: SeatChange = { absent: [], added: [], substitutes: [], ranks: [], broken: [] }

/**
 * People and presence as they would be after the change. Null when the person, the group or the day does not exist. `request`:
 * what the change approves. `places`: what a unit that joins asks for.
 */
export function suppose(
  happened: ToPerson,
  before: Before & { readonly listedFrom?: Date | null },
  groups: readonly GroupRow[],
  now: Date,
  request: Requested | null,
  places: PlaceRequest | null,
): Supposed | null {
  const { participants, presence, meetings, listedFrom = null } = before
  const closes = meetings.filter(({ closed }) => closed).map(({ id }) => ({ meetingId: id, since: now }))
  const ends = meetingEnds(meetings, closes)
  if (happened.what === "joins") {
    const { name, sex, post, category, groupId, rank, details } = happened
    const fellow = participants.find((participant) => participant.groupId === groupId)
    const last = participants.reduce((highest, person) => Math.max(highest, person.listNumber), 0)
    // The numbers of a congress are those of its published list.
    const listNumber =
      details?.listNumber || (eventTraits(before.event).followsCongressRules ? 0 : Math.min(last + 1, 99_999))
    const entered = {
      ...pick({ ...BLANK_PERSON, ...details, ...(sex && { sex }) }, PLANNED_FIELDS),
      name,
      post,
      category,
      rank: null,
    }
    const subject = {
      ...newcomer(NEWCOMER, entered, groupId === "" ? undefined : fellow),
      listNumber,
      ...(places && {
        name: places.unit,
        unit: places.unit,
        post: places.post || post,
        entryKind: "placeholder" as const,
      }),
    }
    const furtherIds = Array.from({ length: (places?.count ?? 1) - 1 }, (_, index) => furtherId(index))
    const people = [...withPerson(participants, subject), ...furtherIds.map((id) => ({ ...subject, id, personId: id }))]
    const ranks = rank === null ? [] : [{ participationId: NEWCOMER, rank }]
    // The ranks are stored before the newcomer is seated, so the seats are worked out on them too.
    const ranked = changedRanks(people, ranks)
    const unlisted = [NEWCOMER, ...furtherIds].flatMap((id) =>
      outsideListing({ id, listedFrom, listedUntil: null }, ends),
    )
    return {
      participants: people.map((person) => ({ ...person, rank: ranked.get(person.id) ?? person.rank })),
      presence: new Map([...presence, ...presenceIndex(unlisted)]),
      seats: { ...NO_SEATS, added: [NEWCOMER, ...furtherIds] },
      subject,
    }
  }
  const subject = participants.find((participant) => participant.id === happened.who)
  if (!subject || hasLeftList(subject)) return null
  if (happened.what === "rank") {
    const seats = { ...NO_SEATS, ranks: [{ participationId: subject.id, rank: happened.rank }] }
    return { participants, presence, seats, subject }
  }
  if (happened.what === "delegation") {
    const group = groups.find(({ id }) => id === happened.groupId)
    return group ? inGroup(subject, group, before) : null
  }
  if (happened.what === "details") {
    const { name, post } = happened
    const renamed = { ...subject, name: name || subject.name, post: post || subject.post }
    const people = participants.map((participant) => (participant.id === renamed.id ? renamed : participant))
    return { participants: people, presence, seats: NO_SEATS, subject: renamed }
  }
  const scope = request?.scope ?? scopeOfPart(happened.scope, before.event)
  if (!scope) return null
  const listedId = request?.substitute?.id
  const substitutes = [{ out: subject.id, in: listedId ?? NEWCOMER, takes: "seat" as const }]
  if (listedId) return { participants, presence, seats: { ...NO_SEATS, substitutes }, subject }
  const receipt: Said = {
    participationId: subject.id,
    scope,
    answer: happened.what === "leave" ? "LEAVE" : "SUBSTITUTE",
    decision: "APPROVED",
    saidAt: request?.saidAt ?? now,
    reason: happened.reason,
    substituteName: "",
    substitutePost: "",
    substituteId: happened.what === "leave" ? null : NEWCOMER,
  }
  const leave = limitedToTime(receipt, momentWithin(scope, before.event, receipt.saidAt), null, ends)
  const after = new Map(presence).set(subject.id, [...(presence.get(subject.id) ?? []), leave])
  if (happened.what === "leave")
    return { participants, presence: after, seats: { ...NO_SEATS, absent: [subject.id] }, subject }
  const { name, post } = request?.substitute ?? happened
  const standIn = {
    ...newcomer(NEWCOMER, { name, post, category: subject.category }, subject),
    unit: eventTraits(before.event).substituteInheritsUnit && post === "" ? subject.unit : "",
    standsForId: subject.id,
  }
  return {
    participants: withPerson(participants, standIn),
    presence: after,
    seats: { ...NO_SEATS, substitutes },
    subject,
  }
}

/** Whoever led their delegation does not lead the new one. */
function inGroup(person: Participant, group: GroupRow, { participants, presence }: Before): Supposed {
  if (person.groupId === group.id) return { participants, presence, seats: NO_SEATS, subject: person }
  const subject = {
    ...person,
    groupId: group.id,
    groupName: group.name,
    groupShortName: group.shortName,
    groupPosition: group.position,
    duty: isHead(person) || isDeputyHead(person) ? "" : person.duty,
    groupRole: null,
  }
  return {
    participants: participants.map((other) => (other === person ? subject : other)),
    presence,
    seats: { ...NO_SEATS, regrouped: [{ participationId: person.id, from: person.groupId }] },
    subject,
  }
}

/** Nobody twice: the newcomer may be on the list by now. */
const withPerson = (participants: readonly Participant[], person: Participant): Participant[] => [
  ...participants.filter(({ id }) => id !== person.id),
  person,
]

export function newcomer(
  id: string,
  own: Pick<Participant, "name" | "post" | "category">,
  fellow: Participant | undefined,
): Participant {
  const { phone: _p, email: _e, diet: _d, accessNeeds: _a, remark: _r, ...blank } = BLANK_PERSON
  return {
    ...blank,
    ...own,
    id,
    personId: id,
    groupId: fellow?.groupId ?? null,
    groupName: fellow?.groupName ?? "",
    groupShortName: fellow?.groupShortName ?? "",
    groupPosition: fellow?.groupPosition ?? 0,
  }
}
