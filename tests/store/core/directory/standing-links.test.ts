import { expect, it } from "vitest"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { linkTokensFor, revokeLink } from "@/lib/core/accounts/store/links"
import { eventsOfLink, standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import type { LinkHolder } from "@/lib/core/directory/schema/inputs"
import { followStandingLink, issueStandingLink, revokeStandingLink } from "@/lib/core/directory/store/standing-links"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import type { UserActor } from "@/lib/kernel/actor"
import type { Mail } from "@/lib/platform/channels/sender"
import { db } from "@/lib/platform/db"
import { unitFeed } from "@/lib/session/itineraries/queries/feeds/unit"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { personFeed } from "@/lib/workflows/personal-page/queries/person-feed"
import { accepted, codeOf, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { rowsWithTokens } from "@/tests/support/stored-tokens"
import { makeUser } from "@/tests/support/users"

freshDatabase()

/** Before the clock of any machine, by which the links of events are revoked. */
const ISSUED = new Date("2020-01-01")
const tokenIn = (path: string | null | undefined): string => path?.split("/")[2] ?? ""

async function issued(actor: UserActor, holder: LinkHolder) {
  accepted(await issueStandingLink(actor, holder, ISSUED))
  const [line] = await standingLinksFor(actor, holder)
  const open = async () => (await standingLinkByToken(tokenIn(line?.path))) ?? expect.fail("the link does not open")
  return { path: line?.path, open }
}

it("one address leads to a person's page in each event, whoever made it, is in the notices, and ends when it is revoked", async () => {
  const first = await smallSession("1")
  const second = await smallSession("2")
  const { organiser } = first
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: first.people.李龚 } })
  await db().participation.update({ where: { id: second.people.李龚 }, data: { personId } })
  await db()
    .$executeRaw`UPDATE "Meeting" SET "startsAt" = "startsAt" + interval '7 days', "endsAt" = "endsAt" + interval '7 days' WHERE "eventId" = ${second.eventId}`
  await db().event.update({ where: { id: second.eventId }, data: { startsOn: "2027-01-20", endsOn: "2027-01-21" } })
  accepted(await issueStandingLink(organiser, { personId }, ISSUED))
  const { path, open } = await issued(await makeUser("admin", "ADMINISTRATOR"), { personId })
  expect(await eventsOfLink(await open()), "a draft is not announced").toEqual([])
  await published(first)
  await published(second)

  const mails: Mail[] = []
  await drainOutbox(() => NOW, { send: async (mail) => ({ sent: mails.push(mail) > 0 }), close: () => undefined })
  const own = mails.filter(({ to }) => to.startsWith("ligong"))
  expect(own.map(({ text }) => text.includes(path))).toEqual([true, true])
  expect((await personFeed(personId, (await open()).reach))?.parts).toHaveLength(2)
  for (const each of [organiser, second.organiser])
    expect(await standingLinksFor(each, { personId }), "it opens the other's event").toMatchObject([{ path: null }])
  expect(codeOf(await revokeStandingLink(second.organiser, { personId }, NOW))).toBe("standing_link_of_another")
  await db().event.update({ where: { id: first.eventId }, data: { shared: true } })
  expect(await standingLinksFor(second.organiser, { personId }), "sharing opens no leave").toMatchObject([
    { path: null },
  ])
  await db().eventMember.create({ data: { eventId: first.eventId, userId: second.organiser.id } })
  expect(await standingLinksFor(second.organiser, { personId })).toMatchObject([{ path }])
  const body = await db().body.create({ data: { name: "专班", kind: "other", members: { create: { personId } } } })
  expect(await standingLinksFor(second.organiser, { personId }), "a restricted body").toMatchObject([{ path: null }])
  await db().body.delete({ where: { id: body.id } })
  await db().eventMember.create({ data: { eventId: second.eventId, userId: organiser.id } })

  expect((await eventsOfLink(await open())).map(({ id }) => id)).toEqual([second.eventId, first.eventId])
  accepted(await revokeLink(second.organiser, second.eventId, second.people.李龚))
  expect(await followStandingLink(await open(), second.eventId), "the event has revoked this person's links").toBeNull()

  const page = await followStandingLink(await open(), first.eventId)
  expect(await followStandingLink(await open(), first.eventId)).toBe(page)
  expect(await delegateByToken(tokenIn(page))).toMatchObject({ participationId: first.people.李龚 })
  const [slip] = accepted(await linkTokensFor(organiser, first.eventId, [first.people.李龚]))
  expect(await rowsWithTokens(process.env.DATABASE_URL ?? "")).toEqual([])
  accepted(await revokeStandingLink(organiser, { personId }, NOW))
  expect(await standingLinkByToken(tokenIn(path))).toBeNull()
  expect(await delegateByToken(tokenIn(page))).toBeNull()
  expect(await delegateByToken(tokenIn(slip?.path))).not.toBeNull()
})

it("a unit's link lists the events of its people, leads to its liaison's page, and has each meeting once in its calendar", async () => {
  const session = await smallSession("3")
  const { eventId, people } = session
  await db().person.updateMany({
    where: { participations: { some: { eventId, category: "DEPUTY" } } },
    data: { unit: "县医院" },
  })
  await published(session)
  const link = await (await issued(session.organiser, { unit: "县医院" })).open()
  expect(await eventsOfLink(link)).toMatchObject([{ id: eventId, participationId: null }])
  await db().unitAgent.create({ data: { eventId, unit: "县医院", role: "liaison", participationId: people.周海燕 } })
  const page = await followStandingLink(link, eventId)
  expect(page).toMatch(/\/unit$/)
  expect(await delegateByToken(tokenIn(page))).toMatchObject({ name: "周海燕" })
  const entries = (await unitFeed(link.id, link.name, link.reach)).parts.flatMap((part) => part.entries)
  expect(entries.map(({ meetingId, seat }) => [meetingId, seat]).sort()).toEqual(
    [
      [session.opening, null],
      [session.debate, null],
    ].sort(),
  )
})
