import type { Writing } from "@/lib/core/contracts/change"
import { unusedPersons } from "@/lib/core/events/store/unused-persons"
import { placesWithPast } from "@/lib/core/people/queries/listing"
import { guestName } from "@/lib/core/people/rules/import/party"
import { endListing } from "@/lib/core/people/store/end-listing"
import { insertParticipations } from "@/lib/core/people/store/insert"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { ABOUT_EVENT, followsHost, hasDeclined } from "../queries/attendees"
import type { Attendee, WantedGuest } from "../schema"

export type PartyChange = {
  readonly host: Attendee
  readonly before: readonly Attendee[]
  readonly wanted: readonly WantedGuest[]
}

async function removeGuests({ tx, event, now }: Writing, guests: readonly Attendee[]): Promise<void> {
  if (guests.length === 0) return
  const ids = guests.map(({ id }) => id)
  const withPast = (await placesWithPast(tx, event.id, ids, now)).map(({ id }) => id)
  await endListing(tx, event.id, withPast, now)
  await tx.participation.deleteMany({ where: { id: { in: ids, notIn: withPast } } })
  const unused = await unusedPersons(
    tx,
    guests.map(({ personId }) => personId),
  )
  await tx.person.deleteMany({ where: { id: { in: unused.map(({ id }) => id) } } })
}

/** A guest whom the office also knows from elsewhere keeps that record, and their place gets a new person. */
async function renameGuest(tx: Tx, guest: Attendee, name: string, isUnnamed: boolean): Promise<void> {
  const own = { id: guest.personId, keptFor: null, email: "", phone: "", participations: { every: { id: guest.id } } }
  const { count } = await tx.person.updateMany({ where: own, data: { name } })
  const personId = count > 0 ? guest.personId : (await tx.person.create({ data: { name } })).id
  await tx.participation.update({ where: { id: guest.id }, data: { personId, isUnnamed } })
}

/** Adds, renames and removes guests. Returns each party's ids in the order of `wanted`. A guest is never matched with the directory. */
export async function writeParties(writing: Writing, parties: readonly PartyChange[]): Promise<string[][]> {
  const { tx, event } = writing
  await removeGuests(
    writing,
    parties.flatMap(({ before, wanted }) => before.filter(({ id }) => wanted.every((guest) => guest.id !== id))),
  )
  const added: { id: string; personId: string; name: string; guestOfId: string; isUnnamed: boolean }[] = []
  const ids: string[][] = []
  for (const { host, before, wanted } of parties) {
    // Guests are listed by id, and the ids of one millisecond have no order of their own.
    const fresh = wanted.map(() => newId()).sort()
    const own = wanted.map(({ id }, at) => id ?? fresh[at] ?? newId())
    ids.push(own)
    for (const [at, guest] of wanted.entries()) {
      const isUnnamed = guest.name === ""
      const name = isUnnamed ? guestName(host.name, at) : guest.name
      const known = before.find(({ id }) => id === guest.id)
      if (!known) added.push({ id: own[at] ?? "", personId: newId(), name, guestOfId: host.id, isUnnamed })
      else if (known.isUnnamed !== isUnnamed || (!isUnnamed && known.name !== name))
        await renameGuest(tx, known, name, isUnnamed)
    }
  }
  if (added.length > 0) await tx.person.createMany({ data: added.map(({ personId: id, name }) => ({ id, name })) })
  await insertParticipations(
    tx,
    event.id,
    added.map(({ name: _, ...place }) => ({ ...place, eventId: event.id, category: "INVITED" })),
  )
  return ids
}

type Following = {
  id: string
  hostId: string
  hostName: string
  isAway: boolean
  beginsAt: Date | null
  returnedAt: Date | null
}

/** Guests without a reply of their own decline when these hosts do, and come again with them. Returns the ids of those who follow. */
export async function followReplies(tx: Tx, hostIds: readonly string[], now: Date): Promise<string[]> {
  const guests = await tx.$queryRaw<Following[]>`
    SELECT guest.id, host.id AS "hostId", (SELECT name FROM "Person" WHERE id = host."personId") AS "hostName", away.yes AS "isAway",
      leave."beginsAt", leave."returnedAt"
    FROM "Participation" guest JOIN "Participation" host ON host.id = guest."guestOfId"
      LEFT JOIN LATERAL (SELECT "beginsAt", "returnedAt" FROM "Presence" WHERE "participationId" = host.id AND answer = 'LEAVE'
        AND "noticeId" IS NULL AND "meetingId" IS NULL AND "from" IS NULL ORDER BY "saidAt" DESC, id DESC LIMIT 1) leave ON true,
      LATERAL (SELECT ${hasDeclined(Prisma.sql`host.id`)} AS yes) away
    WHERE guest."guestOfId" = ANY(${[...hostIds]}::text[]) AND guest."listedUntil" IS NULL AND CASE WHEN away.yes
      THEN ${followsHost(Prisma.sql`guest`)} AND NOT ${hasDeclined(Prisma.sql`guest.id`)}
      ELSE EXISTS (SELECT FROM "Presence" said WHERE said."participationId" = guest.id AND ${ABOUT_EVENT} AND said."saidById" = host.id
        AND said.answer = 'LEAVE') END
    ORDER BY guest.id`
  for (const { id: participationId, hostId, hostName, isAway, beginsAt, returnedAt } of guests) {
    const about = { participationId, ...WHOLE_EVENT, noticeId: null }
    await tx.presence.updateMany({
      where: { ...about, endedAt: null },
      data: { endedAt: now, returnedAt: isAway ? null : returnedAt },
    })
    const by = { saidAt: now, saidById: hostId, saidByName: hostName, decidedAt: now }
    if (isAway) await tx.presence.create({ data: { ...about, ...by, answer: "LEAVE", decision: "APPROVED", beginsAt } })
  }
  return guests.map(({ id }) => id)
}
