import { routedPeople } from "@/lib/core/channels/queries"
import { hasOpenChannel } from "@/lib/core/channels/rules"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, type Tx } from "@/lib/platform/db"
import { isExpected } from "../rules/columns"
import type { Demand, Question, ReplyForm } from "../schema"
import { loadAttendees, loadDemand } from "./attendees"
import { loadPartyContacts } from "./party"
import { loadQuestions, loadReplyForm } from "./questions"

type FormPage = {
  readonly event: EventHead
  readonly form: ReplyForm
  readonly questions: readonly Question[]
  readonly demands: ReadonlyMap<string, Demand>
  readonly sessions: readonly { id: string; title: string; startsAt: Date | null }[]
  /** How many, without guests, have not replied, and how many come. */
  readonly unanswered: number
  readonly coming: number
  /** Of the unanswered, how many an invitation reaches, and how many have to be told by hand. The others hear through their party. */
  readonly reached: number
  readonly byHand: number
}

/** The ids of those who get an invitation. Whoever is invited for somebody without an address gets the only one. Callers check permissions. */
export async function loadInvitees(tx: Tx, eventId: string, toAll: boolean): Promise<string[]> {
  const ids = (await loadAttendees(tx, eventId))
    .filter(({ guestOfId, reply }) => !guestOfId && (toAll ? isExpected(reply) : reply === "NONE"))
    .map(({ id }) => id)
  const invited = new Set(ids)
  const contacts = await loadPartyContacts(tx, eventId)
  return ids.filter((id) => !invited.has(contacts.get(id) ?? ""))
}

/** By the id of each host, the names of those whom they answer for, and how many more guests they may name. Callers check permissions. */
export async function loadInvitedParties(
  tx: Tx,
  eventId: string,
  mostGuests: number,
): Promise<Map<string, { names: string[]; open: number }>> {
  const contacts = await loadPartyContacts(tx, eventId)
  const people = (await loadAttendees(tx, eventId)).filter(({ reply }) => reply !== "REPLACED")
  const parties = groupedBy(people, ({ id, guestOfId }) => guestOfId ?? contacts.get(id))
  return new Map(
    people.map(({ id }) => {
      const members = parties.get(id) ?? []
      const expected = members.filter(({ reply }) => isExpected(reply))
      const names = expected.filter(({ isUnnamed }) => !isUnnamed).map(({ name }) => name)
      const free = Math.max(0, mostGuests - members.filter(({ guestOfId }) => guestOfId).length)
      return [id, { names, open: expected.length - names.length + free }]
    }),
  )
}

/** The reply form as its organiser edits it. Null unless the actor may edit the people of this ordinary event. */
export async function replyFormFor(actor: Actor, eventId: string): Promise<FormPage | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !hasGuestList(access.event) || !mayEditArea(actor, access.membership, "people")) return null
  const hosts = (await loadAttendees(db(), eventId)).filter(({ guestOfId }) => !guestOfId)
  const { open, people } = await routedPeople(db(), eventId, await loadInvitees(db(), eventId, false))
  const reached = people.filter(({ route }) => hasOpenChannel(open, route)).length
  return {
    reached,
    byHand: people.length - reached,
    event: access.event,
    form: await loadReplyForm(db(), eventId),
    questions: await loadQuestions(db(), eventId),
    demands: await loadDemand(db(), eventId),
    sessions: await db().meeting.findMany({
      where: { eventId, OR: [{ cancelledAt: null }, { scopes: { some: { optionId: { not: null } } } }] },
      select: { id: true, title: true, startsAt: true },
      orderBy: [{ startsAt: "asc" }, { position: "asc" }],
    }),
    unanswered: hosts.filter(({ reply }) => reply === "NONE").length,
    coming: hosts.filter(({ reply }) => reply === "COMING").length,
  }
}

/** Those of these people who were sent an invitation to reply. Callers check permissions. */
export async function loadInvitedIds(tx: Tx, ids: readonly string[]): Promise<Set<string>> {
  const links = await tx.personalLink.findMany({
    where: { participationId: { in: [...ids] }, invitedAt: { not: null } },
    select: { participationId: true },
  })
  return new Set(links.map(({ participationId }) => participationId))
}
