import { isDeepStrictEqual } from "node:util"
import { allOf } from "@/lib/kernel/all-of"
import { meetingPlansOf } from "@/lib/meetings/queries/plan"
import { inOfficeOrder } from "@/lib/meetings/rules/office-order"
import type { MeetingPlan } from "@/lib/meetings/schema"
import { planAfter } from "@/lib/occupancy/queries/plan"
import type { ConflictPlan } from "@/lib/occupancy/schema"
import { participantsOf } from "@/lib/people/queries/participants"
import type { Participant } from "@/lib/people/schema"
import { db } from "@/lib/platform/db"
import { presenceOf } from "@/lib/presence/queries/presence"
import { absentOf, type Presence } from "@/lib/presence/rules/at-meeting"
import { heldOf } from "@/lib/presence/rules/meeting-lists"
import { plainPresence, presenceOfPlain } from "@/lib/presence/rules/plain"
import { taskRecordsAgain } from "@/lib/tasks/queries/tasks"
import type { EventSnapshot } from "../rules/registry"
import type { Changed, Changes } from "./changes"
import { type KeptParts, type SeatParts, seatPartsOf, wholeSnapshot } from "./snapshot"

/** The parts that are read anew after a change, besides the plan, the seats and the tasks. */
const READ_AFTER: Readonly<Record<Changed, readonly (keyof EventSnapshot)[]>> = {
  meetings: ["letters", "units"],
  people: ["list", "notices", "units"],
  presence: ["notices", "units", "duty"],
  seats: [],
  work: [],
  texts: ["texts"],
  sheets: ["sheets"],
  duty: ["duty"],
  trouble: ["trouble"],
}

/** What was worked out for an object is remembered with it, so what has not changed stays the same object. */
const unlessSame = <T>(before: T, now: T): T => (isDeepStrictEqual(before, now) ? before : now)

const placeInList = ({ category, groupId, listNumber }: Participant): string => `${category} ${groupId} ${listNumber}`

async function participantsAfter(eventId: string, before: readonly Participant[], ids: ReadonlySet<string>) {
  const read = new Map((await participantsOf(eventId, db(), [...ids])).map((person) => [person.id, person]))
  const now = before.map((person) => unlessSame(person, read.get(person.id) ?? person))
  const changed = before.flatMap((person, at) => (person === now[at] ? [] : person))
  if (changed.length === 0) return before
  const inOrder = changed.every((person) => placeInList(person) === placeInList(read.get(person.id) ?? person))
  return inOrder ? now : participantsOf(eventId)
}

async function meetingsAfter(eventId: string, before: readonly MeetingPlan[], ids: ReadonlySet<string>) {
  return inOfficeOrder([...before.filter(({ id }) => !ids.has(id)), ...(await meetingPlansOf(eventId, db(), [...ids]))])
}

async function changedPlan({ event, plan }: EventSnapshot, changes: Changes): Promise<ConflictPlan> {
  const moved = changes.get("meetings")
  const people = changes.get("people")
  const { meetings, participants, said } = await allOf({
    meetings: moved ? meetingsAfter(event.id, plan.meetings, moved) : plan.meetings,
    participants: people ? participantsAfter(event.id, plan.participants, people) : plan.participants,
    said: changes.has("presence")
      ? presenceOf(event.id).then((now) => unlessSame(plan.said, plainPresence(now)))
      : plan.said,
  })
  if (meetings === plan.meetings && participants === plan.participants && said === plan.said) return plan
  return planAfter({ ...plan, participants, said }, { event, meetings }, db())
}

/** All that the seats of a meeting depend on, besides the list of people and what is stored of the seats. */
function seatGround(meeting: MeetingPlan, presence: Presence) {
  const { kind, roomId, cancelled, scopes } = meeting
  const absent = absentOf(presence.keys(), presence, heldOf(meeting))
  return [kind, roomId, cancelled, scopes, absent.map((away) => [away.participationId, away.substituteId])]
}

/** The meetings that are new, held elsewhere, or to which somebody else comes. */
function toReseat(before: ConflictPlan, now: ConflictPlan): MeetingPlan[] {
  const earlier = new Map(before.meetings.map((meeting) => [meeting.id, meeting]))
  const presenceThen = presenceOfPlain(before.said ?? [])
  const presenceNow = presenceOfPlain(now.said ?? [])
  return now.meetings.filter((meeting) => {
    const old = earlier.get(meeting.id)
    if (old === meeting && before.said === now.said) return false
    return !old || !isDeepStrictEqual(seatGround(old, presenceThen), seatGround(meeting, presenceNow))
  })
}

/** The seats as the checks read them. Those of a meeting are kept, unless their ground has changed. */
async function seatsAfter(before: EventSnapshot, plan: ConflictPlan, changes: Changes): Promise<SeatParts> {
  if (changes.has("seats") || plan.participants !== before.plan.participants)
    return seatPartsOf(before.event, plan, db())
  // Diets are not part of the plan, but matter at a banquet.
  const banquets = changes.has("people")
    ? before.stages.flatMap(({ meetingId, banquet }) => (banquet ? meetingId : []))
    : []
  if (plan === before.plan && banquets.length === 0) return before
  const changed = new Set([...toReseat(before.plan, plan).map(({ id }) => id), ...banquets])
  const meetings = plan.meetings.filter(({ id }) => changed.has(id))
  const read =
    meetings.length > 0 ? await seatPartsOf(before.event, { ...plan, meetings }, db()) : { seating: [], stages: [] }
  const merged = <T extends { meetingId: string }>(old: readonly T[], fresh: readonly T[]) => {
    const kept = old.filter(({ meetingId }) => !changed.has(meetingId))
    const byId = new Map([...kept, ...fresh].map((part) => [part.meetingId, part]))
    return plan.meetings.flatMap((meeting) => {
      const part = byId.get(meeting.id)
      return part ? { part, meeting } : []
    })
  }
  return {
    seating: merged(before.seating, read.seating).map(({ part, meeting: { title, from } }) => ({
      ...part,
      title,
      from,
    })),
    stages: merged(before.stages, read.stages).map(({ part }) => part),
  }
}

const substitutesIn = ({ said = [] }: ConflictPlan): string[] => said.flatMap(({ substituteId }) => substituteId ?? [])

/**
 * The snapshot after these changes, of which only what they touch is read. Null when everything has to be read: a substitute has
 * left the list. Callers check permissions.
 */
export async function snapshotAfter(before: EventSnapshot, changes: Changes): Promise<EventSnapshot | null> {
  const { event } = before
  const plan = changedPlan(before, changes)
  if (changes.has("presence") && !isDeepStrictEqual(substitutesIn(before.plan), substitutesIn(await plan))) return null
  const work = taskRecordsAgain(event.id, before.work, changes.get("work") ?? [], changes.has("meetings"))
  const kept: KeptParts = { ...before, plan, work }
  const readAnew = [...changes.keys()].flatMap((changed) => READ_AFTER[changed])
  for (const part of readAnew) delete kept[part]
  const now = await wholeSnapshot(event, { kept, seats: plan.then((read) => seatsAfter(before, read, changes)) })
  return { ...now, ...Object.fromEntries(readAnew.map((part) => [part, unlessSame(before[part], now[part])])) }
}
