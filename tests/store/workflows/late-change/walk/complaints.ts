// What the reader of the walk finds wrong. It judges only readings, and imports nothing of a change.

import { isDeepStrictEqual } from "node:util"
import { db } from "@/lib/platform/db"
import { eventFeed } from "@/lib/session/itineraries/queries/feeds/event"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { personFeed } from "@/lib/workflows/personal-page/queries/person-feed"
import type { Absence, Holding, Meeting, Message, Reading } from "./reading"

/** `unless`: the design leaves it to a person, so it is no fault while a line with one of these codes names the person or the thing. */
export type Complaint = {
  readonly text: string
  readonly unless?: {
    readonly codes: readonly string[]
    readonly names: readonly string[]
    readonly eventId: string | null
  }
}

const MINUTE = 60_000
const meetingOf = ({ meetings }: Reading, meetingId: string | null): Meeting | undefined =>
  meetings.find(({ id }) => id === meetingId)
const placesOf = ({ places }: Reading, id: string) => places.filter(({ personId }) => personId === id)
const namesOf = (reading: Reading, personId: string): string[] =>
  placesOf(reading, personId).flatMap(({ name, id }) => [name, id])
const isSmall = ({ events }: Reading, eventId: string | null): boolean =>
  events.some(({ id, kind }) => id === eventId && kind === "meeting")
const dayOf = (instant: number): string => new Date(instant + 480 * MINUTE).toISOString().slice(0, 10)

function falls(reading: Reading, holding: Omit<Holding, "sort" | "key" | "detail">, absence: Absence): boolean {
  if (absence.personId !== holding.personId || (absence.eventId && absence.eventId !== holding.eventId)) return false
  // People are asked to a small meeting by name, and not by their mandate.
  if (absence.why === "mandate" && isSmall(reading, holding.eventId)) return false
  if (absence.meetingId) return absence.meetingId === holding.meetingId
  if (absence.from === null) return true
  const { from, to } = meetingOf(reading, holding.meetingId) ?? holding
  return from !== null && absence.from <= from && to <= absence.to
}

/** What is the absent person's own. Their roles wait for the review, which Today offers. */
const FREED_AT_ONCE = ["bed", "bus", "car", "meal"]

/** The codes of the lines that may stand in for freeing something. */
function leftToPerson({ sort }: Holding, { why }: Absence): string[] {
  if (sort === "vote") return []
  if (sort === "follow-up item") return ["follow_up_personGone", "follow_up_chase"]
  if (sort === "stop of a visit") return ["visit_person_gone"]
  if (why === "mandate") return ["out_of_office_on_list"]
  if (why === "death") return sort === "seat" || sort === "chair" ? ["dead_on_list"] : []
  return (
    { seat: ["not_attending"], chair: ["speaker_not_there"] }[sort] ??
    (FREED_AT_ONCE.includes(sort) ? [] : ["seat_to_clear", "change_to_review"])
  )
}

/** What is still held by somebody who is absent or gone, or for a meeting that does not take place. */
export function heldInVain(reading: Reading): Complaint[] {
  const complaints: Complaint[] = []
  for (const holding of reading.holdings) {
    const { sort, personId, eventId } = holding
    const meeting = meetingOf(reading, holding.meetingId)
    if (meeting?.closed) continue
    const names = namesOf(reading, personId)
    if (sort === "car" && meeting?.cancelled) complaints.push({ text: `${names[0]} has a car to a cancelled meeting` })
    if (sort === "car" && meeting && !placesOf(reading, personId).some((place) => place.eventId === eventId))
      complaints.push({ text: "somebody who is off the list holds: car" })
    for (const absence of reading.absences.filter((other) => falls(reading, holding, other))) {
      // A visit takes no leave, and a deadline runs on during one.
      if ((sort === "stop of a visit" || sort === "follow-up item") && absence.from !== null) continue
      const unless = { codes: leftToPerson(holding, absence), names, eventId }
      complaints.push({ text: `${names[0]} is absent (${absence.why}) and holds: ${sort}`, unless })
    }
  }
  return complaints
}

/** Cars, rooms, seats, beds and visits that do not fit the present times. `start`: the reading from which distances are taken. */
export function staleHolds(reading: Reading, start: Reading): Complaint[] {
  const { events, holdings, holds, meetings, rides } = reading
  const complaints: Complaint[] = []
  const complain = (text: string, unless?: Complaint["unless"]): number => complaints.push({ text, unless })
  const distances = (of: Reading, { meetingId, from, to }: Pick<Holding, "meetingId" | "from" | "to">) => ({
    before: meetingOf(of, meetingId).from - from,
    after: to - meetingOf(of, meetingId).to,
  })
  const isFleetShort = holds.some(({ cause }) => cause === "OUTAGE")
  for (const ride of rides) {
    const first = start.rides.find(({ id }) => id === ride.id)
    const meeting = meetingOf(reading, ride.meetingId)
    if (first.meetingId && !meeting) complain("a car goes to a meeting that was deleted")
    if (meeting && !isDeepStrictEqual(distances(reading, ride), distances(start, first)))
      complain(`the car to ${meeting.title} keeps its old time`)
    if (meeting && ride.arrives > meeting.from) complain(`the car to ${meeting.title} comes late`)
    if (meeting && ride.leaves !== null && ride.leaves < meeting.to)
      complain(`the car from ${meeting.title} leaves early`)
    if (ride.arrives === null || (ride.to !== null && ride.leaves === null))
      complain("a ride has no car", {
        codes: isFleetShort ? ["car_lacking", "cars_to_dispatch"] : [],
        names: [""],
        eventId: meeting?.eventId ?? null,
      })
    const visit = events.find(({ id, kind }) => id === ride.eventId && kind === "visit")
    if (visit && dayOf(ride.from) !== visit.startsOn) complain("the car of the visit keeps its old day")
  }
  for (const task of holdings.filter(({ sort, meetingId, detail }) => sort === "task" && meetingId && detail)) {
    const first = start.holdings.find(({ key }) => key === task.key)
    if (distances(reading, task).before !== distances(start, first).before) complain("a task keeps its old deadline")
  }
  for (const { id, title, roomId, from, to, cancelled } of meetings) {
    const own = holds.filter(({ causeId, subjectKind }) => causeId === id && subjectKind === "ROOM")
    const isRight =
      own.length > 0 && own.every((hold) => hold.subjectId === roomId && hold.from <= from && to <= hold.to)
    if (cancelled ? own.length > 0 : !isRight) complain(`the room of ${title} is held for another time`)
  }
  for (const lost of holds.filter(({ cause }) => cause === "OUTAGE" || cause === "CLOSURE"))
    for (const { subjectId, cause, causeId, from, to } of holds)
      if (subjectId === lost.subjectId && cause !== lost.cause && from < lost.to && lost.from < to)
        complain(`what cannot be used is still planned: ${meetingOf(reading, causeId)?.title ?? cause}`)
  for (const { sort, meetingId, detail } of holdings)
    if (
      sort === "seat" &&
      !meetingOf(reading, meetingId).closed &&
      reading.lostSeats.some((lost) => lost.meetingId === meetingId && lost.seatId === detail)
    )
      complain(`somebody sits on the lost seat ${detail}`)
  for (const { sort, personId, eventId, from, to } of holdings.filter(
    ({ sort }) => sort === "bed" || sort === "stop of a visit",
  )) {
    const { kind, startsOn, endsOn } = events.find(({ id }) => id === eventId)
    const names = namesOf(reading, personId)
    if (kind === "visit" && (dayOf(from) !== startsOn || dayOf(to) > endsOn)) complain(`a ${sort} keeps its old day`)
    const page = reading.pages[placesOf(reading, personId).find((place) => place.eventId === eventId).id] ?? []
    const attends = (line) =>
      !line.away && !reading.absences.some((absence) => falls(reading, { ...line, personId, eventId }, absence))
    if (sort === "bed" && page.some((line) => attends(line) && dayOf(line.from) > dayOf(to)))
      complain(`${names[0]} checks out before a meeting`, { codes: ["meeting_outside_stay"], names, eventId })
  }
  return complaints
}

/** Lines of pages, phones and calendars whose time, room or seat is not the present one. `phones`: the persons who open their own. */
export async function stalePages(reading: Reading, phones: readonly string[]): Promise<Complaint[]> {
  const stale: string[] = []
  for (const { id, name, personId } of reading.places)
    for (const { meetingId, from, to, room, seat, away } of reading.pages[id] ?? []) {
      const meeting = meetingOf(reading, meetingId)
      const own = reading.holdings.find(
        (other) => other.sort === "seat" && other.personId === personId && other.meetingId === meetingId,
      )
      const isPresent =
        meeting && !meeting.cancelled && meeting.from === from && meeting.to === to && meeting.room === room
      if (!isPresent || (!away && seat !== own?.detail)) stale.push(`the page of ${name} is stale: ${meeting?.title}`)
    }
  const isLate = ({ meetingId, startsAt, endsAt, removed, cancelled }): boolean => {
    const meeting = meetingOf(reading, meetingId)
    return (
      !removed &&
      !cancelled &&
      meeting &&
      (meeting.cancelled || +new Date(startsAt) !== meeting.from || +new Date(endsAt) !== meeting.to)
    )
  }
  for (const { id } of reading.events.filter(({ kind }) => kind === "event"))
    if ((await eventFeed(id)).lines.some(isLate)) stale.push("the calendar of the event is stale")
  for (const { id: participationId, eventId, personId, name } of reading.places.filter((place) =>
    phones.includes(place.personId),
  )) {
    const { entries } = await ownPart({ kind: "delegate", participationId, eventId, name })
    const { parts } = await personFeed(personId)
    if ([...entries, ...parts.flatMap((part) => part.entries)].some(isLate)) stale.push(`the phone of ${name} is stale`)
  }
  return stale.map((text) => ({ text }))
}

/** Nobody is sent a message about these: they follow from the person's own absence, or are on the visit's paper. */
const UNSPOKEN = ["vote", "meal", "seat", "stop of a visit"]

/** Only the notice of a small meeting has an agenda. */
function agendaOf(reading: Reading, meetingId: string): string[] {
  const { eventId, agenda } = meetingOf(reading, meetingId) ?? {}
  return isSmall(reading, eventId) ? agenda : []
}

/** A person's page shows their leave at once, whatever is published. */
function isOnLeave(reading: Reading, personId: string, meetingId: string): boolean {
  const line = { personId, meetingId, eventId: meetingOf(reading, meetingId)?.eventId, from: null, to: null }
  return reading.absences.some(
    (absence) => (absence.why === "leave" || absence.why === "substitute") && falls(reading, line, absence),
  )
}

/** What a person has to know. What becomes of a meeting does not concern somebody who is away from it. */
const viewOf = (reading: Reading, id: string): unknown => ({
  page: placesOf(reading, id)
    .flatMap((place) => reading.pages[place.id] ?? [])
    .filter(({ meetingId }) => !isOnLeave(reading, id, meetingId))
    .map((line) => ({ ...line, agenda: agendaOf(reading, line.meetingId) })),
  holdings: reading.holdings.filter(({ personId, sort }) => personId === id && !UNSPOKEN.includes(sort)),
})

/** The persons for whom anything differs between two readings. */
export function touchedBetween(before: Reading, after: Reading): string[] {
  const everybody = [before, after]
    .flatMap(({ places, holdings }) => [...places, ...holdings])
    .map(({ personId }) => personId)
  return [...new Set(everybody)].filter((id) => !isDeepStrictEqual(viewOf(before, id), viewOf(after, id)))
}

/** A known fault (docs/design/publishing.md): an election keeps the old name of a teller who is renamed away from the desk. */
function isRenamedTeller(before: Reading, after: Reading, id: string): boolean {
  const otherwise = (reading: Reading): unknown =>
    viewOf({ ...reading, holdings: reading.holdings.filter(({ sort }) => sort !== "teller") }, id)
  return namesOf(before, id)[0] !== namesOf(after, id)[0] && isDeepStrictEqual(otherwise(before), otherwise(after))
}

/** Who was touched and not told, or told and not touched. `about`: those whom the change names, who may hear of it in any case. */
export async function wronglyTold(
  before: Reading,
  after: Reading,
  messages: readonly Message[],
  about: readonly string[],
): Promise<Complaint[]> {
  const touched = touchedBetween(before, after)
  const cardMovers = await db().task.findMany({ where: { oneOff: true }, select: { owner: true } })
  // The reading has no departures, which move with their meetings.
  const busLeaders = after.holdings.filter(({ sort }) => sort === "leader of a bus").map(({ personId }) => personId)
  const whenAndWhere = ({ meetings }: Reading, meetingId: string | null): string =>
    meetings
      .filter(({ id }) => id === meetingId)
      .map(({ from, roomId }) => `${from} ${roomId}`)
      .join()
  const taskOwners = after.holdings
    .filter(
      ({ sort, meetingId }) => sort === "task" && whenAndWhere(before, meetingId) !== whenAndWhere(after, meetingId),
    )
    .map(({ personId }) => personId)
  const mayHear = [
    ...touched,
    ...taskOwners,
    ...about,
    ...busLeaders,
    ...cardMovers.map(({ owner }) => owner?.personId),
  ]
  const complaints: Complaint[] = []
  for (const { id, name, email, death } of await db().person.findMany({
    where: { email: { not: "" } },
    include: { death: true },
  })) {
    const own = messages.filter(({ to }) => to === email)
    // The link of somebody who is taken off a list goes with them, so the office tells them itself.
    const hasLeft = placesOf(after, id).length < placesOf(before, id).length
    if (own.length === 0 && touched.includes(id) && !death && !hasLeft && !isRenamedTeller(before, after, id))
      complaints.push({ text: `${name} was not told` })
    // An undo deletes the task of moving cards, and tells its owner.
    const others = own.filter(({ text }) => !text.includes("不再由您办理 · 调整桌牌"))
    // The staff of a congress hear of every moved meeting.
    const isStaffNews = ({ subject }: Message): boolean =>
      subject.includes("请工作人员留意") &&
      after.places.some(({ personId, category }) => personId === id && category === "STAFF") &&
      !isDeepStrictEqual(before.meetings, after.meetings)
    if (!others.every(isStaffNews) && (death || !mayHear.includes(id)))
      complaints.push({ text: `${name} was told for nothing: ${own[0].text}` })
  }
  return complaints
}

export function closedDiffers(reading: Reading, start: Reading): Complaint[] {
  const closedOf = (of: Reading): unknown[] => [of.closedRows, of.closedRolls]
  if (isDeepStrictEqual(closedOf(reading), closedOf(start))) return []
  const former = closedOf(start).flat(2)
  const changed = closedOf(reading)
    .flat(2)
    .find((row, at) => !isDeepStrictEqual(row, former[at]))
  return [{ text: `the closed meeting differs: ${JSON.stringify(changed)}` }]
}

/** A known limit (docs/design/publishing.md): an undo gives a ride its times, vehicle and driver back, but works its trip out anew. */
const withoutTrips = ({ holdings, holds, rides, ...rest }: Reading) => ({
  ...rest,
  holdings: holdings
    .filter(({ sort }) => sort !== "trip")
    .map((holding) =>
      holding.sort === "car" ? { ...holding, detail: holding.detail?.replace(/@\d+/g, "") } : holding,
    ),
  holds: holds.filter(({ cause }) => cause !== "TRIP"),
  rides: rides.map(({ arrives: _, leaves: __, ...ride }) => ride),
})

/**
 * A known limit (docs/design/publishing.md): each save seats and publishes a small meeting as things then stand, and the undo
 * of an earlier absence or rank does not do that again. The stored mark `away` is as old as that save too; phones and calendars
 * replace it by the leave of the moment (`withPresence`).
 */
export const withoutSeatsAt = (meetingId: string, { holdings, pages, ...rest }: Reading): Reading => ({
  ...rest,
  holdings: holdings.filter((holding) => holding.sort !== "seat" || holding.meetingId !== meetingId),
  pages: Object.fromEntries(
    Object.entries(pages).map(([id, lines]) => [
      id,
      lines.map((line) => (line.meetingId === meetingId ? { ...line, seat: undefined, away: false } : line)),
    ]),
  ),
})

/** The rows that only one of two readings has. */
export function differences(was: Reading, is: Reading): string[] {
  const rowsOf = (reading: Reading): string[] =>
    Object.entries({ ...withoutTrips(reading), pages: Object.entries(reading.pages) }).flatMap(([name, rows]) =>
      rows.map((row: unknown) => `${name} ${JSON.stringify(row)}`),
    )
  const only = (word: string, rows: string[], others: Set<string>): string[] =>
    rows.filter((row) => !others.has(row)).map((row) => `${word} ${row}`)
  return [...only("lost", rowsOf(was), new Set(rowsOf(is))), ...only("new", rowsOf(is), new Set(rowsOf(was)))]
}
