import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { leaveApprovers } from "@/lib/core/leave/queries/marks"
import { meetingStates } from "@/lib/core/meeting-state/queries"
import { groupedPeople } from "@/lib/core/people/queries/participants"
import { displayNames } from "@/lib/core/people/rules/display-names"
import { isPlaceholder, stillListed } from "@/lib/core/people/rules/entry-kind"
import { mandatesOf } from "@/lib/core/presence/queries/mandates"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import type { Actor } from "@/lib/kernel/actor"
import { pick } from "@/lib/kernel/pick"
import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { mayKeepRegister } from "../policy"
import { deviceExpiry, pairableSince } from "../rules/devices"
import { heldMeetings } from "../rules/roll"
import { isSilent } from "./board"

/** The published meetings of an event with their states. Null when the actor may not see the event. */
export async function registersFor(actor: Actor, eventId: string) {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const [latest, stateOf] = await Promise.all([latestPublished(db(), eventId), meetingStates({ eventId })])
  const meetings = (latest ? heldMeetings(latest.snapshot) : []).map(
    ({ id, title, kind, startsAt, endsAt, roomId }) => {
      const room = latest?.snapshot.rooms.find((candidate) => candidate.id === roomId)?.name ?? ""
      return { id, title, kind, room, state: stateOf(id), startsAt: new Date(startsAt), endsAt: new Date(endsAt) }
    },
  )
  return { ...access, meetings }
}

/** The people of an event to choose from, by list number, namesakes told apart. Callers check permissions. */
export async function namedPeople(eventId: string, tx: Tx = db()) {
  const people = (await groupedPeople(eventId, tx)).filter((person) => !isPlaceholder(person))
  const names = displayNames(people)
  return people.map(({ id, personId, name, unit, category, groupName, duty, presidiumDuty, entryKind }) => {
    return {
      id,
      personId,
      name: names.get(id) ?? name,
      plainName: name,
      unit,
      category,
      groupName,
      duty,
      presidiumDuty,
      ...(entryKind && { entryKind }),
    }
  })
}
export type NamedPerson = Awaited<ReturnType<typeof namedPeople>>[number]

/** The devices of an event, newest first, and who has a card. Null unless the actor keeps the register. */
export async function devicesFor(actor: Actor, eventId: string, now: Date) {
  const found = await registersFor(actor, eventId)
  if (!found || !mayKeepRegister(actor, found.membership)) return null
  const [rows, people, cards] = await Promise.all([
    db().doorDevice.findMany({ where: { eventId }, orderBy: { createdAt: "desc" } }),
    namedPeople(eventId),
    db().checkInCard.count({ where: { participation: { eventId } } }),
  ])
  const stateOf = ({ endedAt, seenAt, createdAt }: (typeof rows)[number]) => {
    if (endedAt || deviceExpiry(found.event) <= now.getTime()) return "ended" as const
    if (!seenAt) return createdAt > pairableSince(now) ? ("unpaired" as const) : ("ended" as const)
    return isSilent(seenAt, now) ? ("offline" as const) : ("online" as const)
  }
  const devices = rows.map((row) => ({
    ...pick(row, ["id", "name", "door", "meetingIds", "seenAt"]),
    state: stateOf(row),
  }))
  return { ...found, devices, people: stillListed(people), cards }
}

/** What the page of rules shows. Null unless the actor runs the event. */
export async function attendanceRulesFor(actor: Actor, eventId: string) {
  const access = await eventFor(actor, eventId)
  if (!access || !mayRunEvent(actor, access.membership)) return null
  const [people, changes, approvers] = await Promise.all([
    namedPeople(eventId),
    mandatesOf(eventId),
    leaveApprovers(eventId),
  ])
  const { endsOn, zone } = access.event
  const mandates = changes.filter(({ inDirectory, at }) => !inDirectory || dayOf(at, zone) <= endsOn)
  return {
    ...access,
    deputies: people.filter((person) => person.category === "DEPUTY"),
    mandates,
    presence: await presenceOf(eventId),
    approvers,
  }
}
