import { routedPeople } from "@/lib/core/channels/queries"
import type { Told, Writing } from "@/lib/core/contracts/change"
import { loadReplies } from "@/lib/core/guest-list/queries/attendees"
import { loadUnawareOfSeats } from "@/lib/core/notices/queries/heard"
import { loadMakerIds } from "@/lib/core/notices/queries/makers"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { isSame } from "@/lib/kernel/same"
import { countDriversToTell } from "@/lib/logistics/buses/queries/drivers"
import { db } from "@/lib/platform/db"
import { linesOfDifferences } from "@/lib/session/itineraries/queries/arrangements"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { differencesOf } from "@/lib/session/itineraries/rules/arrangements"
import { diffSnapshots } from "@/lib/session/itineraries/rules/diff"
import type { Change, PlanSnapshot } from "@/lib/session/itineraries/schema"
import { newsOfVersion, type VersionStep, withoutMissedOpenSessions, withoutUnheardSeats } from "../rules/addressees"
import { expectedAt } from "../rules/meeting-notice"
import { isSeatChange } from "../rules/plan-facts"
import { loadDaysLines } from "./event-days"
import { arrangedInUse } from "./first-lines"
import { toldByLateChanges, withTold } from "./late-told"
import { loadMissedOnLeave, loadReturnLines } from "./missed-on-leave"
import { loadPartyReplyChanges, loadPartySeatChanges, loadToldThroughParty } from "./party-lines"
import { loadSinceRegistration } from "./registrants"
import { loadListLines } from "./schedule-parts"
import { loadStaffMoves } from "./staff-news"

type Reading = Omit<Writing, "actor">

const timetableOf = ({ meetings, rooms }: PlanSnapshot): object =>
  Object.fromEntries(
    meetings.map(({ id, startsAt, endsAt, cancelled, roomId }) => [
      id,
      [startsAt, endsAt, cancelled, rooms.find((room) => room.id === roomId)?.venueName],
    ]),
  )

/** Whether one of these people attends a meeting on whose list they were not, even as absent. */
function hasNewAttendee(before: PlanSnapshot, after: PlanSnapshot, ids: ReadonlySet<string>): boolean {
  const earlier = new Map(before.meetings.map((meeting) => [meeting.id, meeting]))
  return after.meetings.some(({ id: meetingId, attend }) => {
    const { attend: were = [], away = [] } = earlier.get(meetingId) ?? {}
    const listed = new Set([...were, ...away.map(({ participationId }) => participationId)])
    return attend.some((id) => ids.has(id) && !listed.has(id))
  })
}

/**
 * The buses and meals that follow a meeting which is added, moved or cancelled, or a person's new meeting, delegation or category.
 * Callers check permissions.
 */
async function movedWithMeetings(reading: Reading, before: PlanSnapshot, after: PlanSnapshot): Promise<Told[]> {
  const were = new Map(before.people.map((person) => [person.id, person]))
  const staying = after.people.filter(({ id }) => were.has(id))
  const hasSamePeople = staying.every(
    ({ id, groupId, category }) => were.get(id)?.groupId === groupId && were.get(id)?.category === category,
  )
  const known = new Set(staying.map(({ id }) => id))
  if (hasSamePeople && isSame(timetableOf(before), timetableOf(after)) && !hasNewAttendee(before, after, known))
    return []
  const lines: Told[][] = []
  for (const { noun, read, followsMeetings } of await arrangedInUse(reading.tx)) {
    if (!followsMeetings) continue
    const differences = differencesOf(await read({ ...reading, plan: before }), await read({ ...reading, plan: after }))
    lines.push(linesOfDifferences(noun, reading.event.zone, differences))
  }
  return lines.flat().filter(({ id }) => known.has(id))
}

/** A version with the late changes that it carries, and with what is `following` other delegations. */
type Proposed = Omit<VersionStep, "changes"> & { changeIds: readonly string[]; following?: readonly Told[] }

/** What a version tells people beyond their schedules. Callers check permissions. */
export async function remarksOf(
  reading: Reading,
  { before, after, changeIds, following = [] }: Proposed,
): Promise<Told[]> {
  const remarks = [...(await toldByLateChanges(reading.tx, changeIds)), ...following]
  if (!before) return remarks
  return [
    ...(await loadDaysLines(reading, before, after)),
    ...(await loadMissedOnLeave(reading, before, after)),
    ...remarks,
    ...(await loadReturnLines(reading, before, after, remarks)),
    ...(await movedWithMeetings(reading, before, after)),
    ...(await loadListLines(reading, before, after)),
    ...(await loadPartyReplyChanges(reading, before, after)),
    ...(await loadPartySeatChanges(reading, before, after)),
  ]
}

/** All that a version which is not yet published changes for people. Callers check permissions. */
export async function stepOf(reading: Reading, proposed: Proposed): Promise<VersionStep> {
  const { before, after } = proposed
  return { before, after, changes: withTold(diffSnapshots(before, after), await remarksOf(reading, proposed)) }
}

/** The changes of a version that are worth telling, by participation id. Publishing and every preview ask here. Callers check permissions. */
async function loadChangesToTell(
  { tx, event, now }: Reading,
  step: VersionStep,
): Promise<Map<string, readonly Change[]>> {
  const all = newsOfVersion(event, step, now)
  const open = [...(step.before?.meetings ?? []), ...step.after.meetings].filter((meeting) => meeting.open)
  const news = open.length > 0 ? withoutMissedOpenSessions(all, open, await presenceOf(event.id, tx)) : all
  const reseated = [...news].flatMap(([id, changes]) => (changes.some(isSeatChange) ? id : []))
  return withoutUnheardSeats(news, await loadUnawareOfSeats(tx, reseated), event, step)
}

/** The same without those who have left the list, died, wait for a place, hear through their party or have their schedule from registering. Whoever has declined gets no invitation. Callers check permissions. */
export async function addresseesOf(reading: Reading, step: VersionStep): Promise<Map<string, readonly Change[]>> {
  const news = await loadChangesToTell(reading, step)
  const { people } = await routedPeople(reading.tx, reading.event.id, [...news.keys()])
  const replies = await loadReplies(reading.tx, reading.event, [...news.keys()])
  const staysAway = (id: string): boolean =>
    replies.get(id) === "WAITING" || (replies.get(id) === "DECLINED" && news.get(id)?.[0]?.code === "person_added")
  const addressees = new Map(people.filter(({ id }) => !staysAway(id)).map(({ id }) => [id, news.get(id) ?? []]))
  for (const id of await loadToldThroughParty(reading, step.after, addressees)) addressees.delete(id)
  const addedIds = [...addressees]
    .filter(([, own]) => own.length === 1 && own[0]?.code === "person_added")
    .map(([id]) => id)
  const registrants = await loadSinceRegistration({ ...reading, plan: step.after }, step.before ? addedIds : [])
  for (const [id, { facts }] of registrants) if (facts.size === 0) addressees.delete(id)
  return addressees
}

/** These participation ids without those of the accounts `madeBy`, who are not told of their own change. Callers check permissions. */
export async function withoutMakers(
  { tx, event }: Reading,
  ids: Iterable<string>,
  madeBy: readonly string[],
): Promise<Set<string>> {
  const others = new Set(ids)
  for (const id of await loadMakerIds(tx, event.id, [...others], madeBy)) others.delete(id)
  return others
}

/** Who will get a message or a line. The first version also goes to those who made it. Callers check permissions. */
export const loadToldIds = async (
  reading: Reading,
  step: VersionStep,
  madeBy: readonly string[],
): Promise<Set<string>> => withoutMakers(reading, (await addresseesOf(reading, step)).keys(), step.before ? madeBy : [])

/** How many people a version tells beside those with `toldIds`: a congress's staff, and bus drivers. Callers check permissions. */
export async function countOthersToTell(
  reading: Reading,
  { before, after }: Omit<VersionStep, "changes">,
  toldIds: ReadonlySet<string>,
  madeBy: readonly string[],
): Promise<number> {
  const published = { ...reading, plan: after }
  const moves = (await loadStaffMoves(published, before ? [before] : [])).flat()
  const staffIds = moves.flatMap(({ ids }) => [...ids]).filter((id) => !toldIds.has(id))
  return (await withoutMakers(reading, staffIds, madeBy)).size + (await countDriversToTell(published, before))
}

/** How many people hear that a small meeting is called off. Callers check permissions. */
export async function toldIfCalledOff(eventId: string): Promise<number> {
  const [meeting] = (await latestPublished(db(), eventId))?.snapshot.meetings ?? []
  return (await routedPeople(db(), eventId, [...expectedAt(meeting)])).people.length
}
