import { deadAmong } from "@/lib/core/directory/queries/deaths"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { displayNames } from "@/lib/core/people/rules/display-names"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { type Actor, type DelegateActor, THE_PROGRAM } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { mayReadMinutes } from "../policy"
import { confirmersAmong, daysOfEvent, paragraphsOf } from "../rules/bulletin"
import { speakersIn } from "../rules/speakers"
import { bulletinState } from "../schema/bulletin"

/** The delegations of an event with their recorders and heads, and its bulletins by day. Callers check permissions. */
export async function bulletinPageData(event: EventHead, tx: Tx = db()) {
  const eventId = event.id
  const groups = await tx.group.findMany({
    where: { eventId, kind: "DELEGATION" },
    include: { recorder: true },
    orderBy: [{ position: "asc" }, { id: "asc" }],
  })
  const rows = await tx.bulletin.findMany({ where: { eventId }, orderBy: [{ day: "asc" }, { id: "asc" }] })
  const listed = await participantsOf(eventId, tx)
  const names = displayNames(listed)
  const dead = await deadAmong([...names.keys()], tx)
  const people = listed.map(({ id, name, duty, groupId, groupName, category }) => ({
    id,
    name: names.get(id) ?? name,
    duty,
    groupId,
    groupName,
    category,
  }))
  const listedIds = new Set(stillListed(listed).map(({ id }) => id))
  const living = people.filter(({ id }) => listedIds.has(id) && !dead.has(id))
  const speakersOf = (groupId: string | null) =>
    people.map(({ id, name, groupId: own }) => ({ id, name, isNear: own === groupId }))
  return {
    event,
    living,
    speakersOf,
    days: [...new Set([...daysOfEvent(event), ...rows.map(({ day }) => day)])].sort(),
    delegations: groups.map(({ id, name, recorder }) => ({
      id,
      name,
      recorder: living.find((person) => person.id === recorder?.participationId) ?? null,
      confirmers: confirmersAmong(
        living.filter(({ groupId }) => groupId === id),
        recorder?.participationId ?? null,
      ),
    })),
    bulletins: rows.map((row) => ({ ...row, state: bulletinState.parse(row.state) })),
  }
}
export type BulletinPageData = Awaited<ReturnType<typeof bulletinPageData>>
export type Delegation = BulletinPageData["delegations"][number]
export type StoredBulletin = BulletinPageData["bulletins"][number]

/** Whom a bulletin names as speakers, and which names fit nobody or several. */
export const speakersOfBulletin = ({ speakersOf }: BulletinPageData, { text, groupId }: StoredBulletin) =>
  speakersIn(paragraphsOf(text), speakersOf(groupId))

/** The same for a user. Null when they may not read it. */
export async function bulletinsFor(actor: Actor, eventId: string) {
  const access = await eventFor(actor, eventId)
  return access && mayReadMinutes(actor, access.membership)
    ? { ...(await bulletinPageData(access.event)), membership: access.membership }
    : null
}

/** The delegations whose bulletins the holder of a link writes, and those whose bulletins they confirm. */
export async function ownBulletins({ eventId, participationId }: Pick<DelegateActor, "eventId" | "participationId">) {
  const access = await eventFor(THE_PROGRAM, eventId)
  if (!access) return null
  const pageData = await bulletinPageData(access.event)
  return {
    pageData,
    recorded: pageData.delegations.filter(({ recorder }) => recorder?.id === participationId),
    headed: pageData.delegations.filter(({ confirmers }) => confirmers.some(({ id }) => id === participationId)),
  }
}
