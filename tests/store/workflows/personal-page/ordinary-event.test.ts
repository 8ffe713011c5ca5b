// @module-tag long
import { NextIntlClientProvider } from "next-intl"
import { createElement } from "react"
import { renderToStaticMarkup } from "react-dom/server"
import { beforeEach, expect, test } from "vitest"
import PreviewPage from "@/app/(office)/events/[eventId]/preview/page"
import { GET as feedCalendar } from "@/app/feeds/[token]/calendar.ics/route"
import { GET as programme } from "@/app/feeds/[token]/route"
import { GET as calendar } from "@/app/p/[link]/calendar.ics/route"
import { GET as look } from "@/app/p/[link]/look/route"
import { GET as home } from "@/app/p/[link]/route"
import { createFeedLink, revokeFeedLink } from "@/lib/core/accounts/store/feed-links"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { liveLinks } from "@/lib/core/accounts/store/live-links"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { remindOpen } from "@/lib/core/notices/store/remind"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { mailOfEnvironment } from "@/lib/platform/mail"
import { messagesOf } from "@/lib/platform/messages"
import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"
import { loadParticipantPreview } from "@/lib/session/itineraries/queries/preview"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { publishDraft } from "@/lib/workflows/review/store/submit"
import { approveSubstitute } from "@/tests/support/approve-substitute"
import { freshDatabase } from "@/tests/support/database"
import { jar } from "@/tests/support/framework/headers"
import { makeChange } from "@/tests/support/late-change"
import { LONDON } from "@/tests/support/office-profile"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"
import { makeUser } from "@/tests/support/users"
import { accepted, codeOf } from "../publishing/flow"

freshDatabase()
beforeEach(() => saveOfficeProfile(LONDON))

const CHINESE = /[\u3000-\u9fff\uff00-\uffef]/
const DAY = "2027-03-27"

function get(handler, path, headers = {}) {
  const token = path.split(/[/?]/)[2]
  return handler(new Request(`http://localhost${path}`, { headers }), {
    params: Promise.resolve({ token, link: token }),
  })
}
const read = async (handler, path) => (await get(handler, path)).text()

/** Two parallel open workshops and then a lunch for everybody. Alan chairs one workshop. `returning`: Ada's person, if she exists. */
async function conference(title, returning?) {
  const dates = { startsOn: DAY, endsOn: DAY, zone: LONDON.zone }
  const { id: eventId } = await db().event.create({
    data: { title, shortTitle: title, ...dates, settings: initialSettings() },
  })
  const organiser = await makeUser(title.toLowerCase(), "ORGANISER", { eventId })
  const join = async (name, known?) => {
    const personId =
      known ?? (await db().person.create({ data: { name, email: `${name.split(" ")[0]}@example.org` } })).id
    return db().participation.create({ data: { eventId, personId, category: "DEPUTY" } })
  }
  const alan = await join("Alan Reed")
  const ada = await join("Ada Finch", returning)
  const venue = await db().venue.create({ data: { name: `${title} House` } })
  const add = async (name, hour, scopes, more = {}) => {
    const room = await db().room.create({
      data: { venueId: venue.id, name: `${name} Room`, layouts: [{ layout: "Theatre", capacity: 50 }] },
    })
    const times = { startsAt: new Date(`${DAY}T${hour}:00Z`), endsAt: new Date(`${DAY}T${hour}:45Z`) }
    return db().meeting.create({
      data: { eventId, title: name, kind: "OTHER", roomId: room.id, ...times, scopes: { create: scopes }, ...more },
    })
  }
  await add("Maps", 10, [{ role: "CHAIR", kind: "PERSON", participationId: alan.id }], {
    chairText: "Alan Reed",
    note: "Ask Ada Finch",
  })
  const coins = await add("Coins", 10, [])
  await add("Lunch", 13, [{ role: "ATTEND", kind: "CATEGORY", ref: "DEPUTY" }], { scopeText: "Ada Finch, Alan Reed" })
  return {
    eventId,
    organiser,
    alan,
    ada,
    coins,
    async publish(number = 1) {
      const { draftRevision } = await db().event.findUniqueOrThrow({ where: { id: eventId } })
      accepted(await publishDraft(organiser, { eventId, draftRevision, number, answerBy: null }, clock.now()))
    },
    linkOf: async ({ id }) => accepted(await linkTokensFor(organiser, eventId, [id]))[0].path,
    async mailsTo({ id }) {
      const rows = await db().outboxMessage.findMany({
        where: { payload: { path: ["pageOf"], equals: id } },
        orderBy: { createdAt: "asc" },
      })
      return rows.map(({ payload }) => `${payload.subject}\n${payload.text}`)
    },
  }
}

test("an English office's mails, calendars and pages have no Chinese but the switch", async () => {
  const { eventId, organiser, ada, publish, linkOf, mailsTo } = await conference("English")
  await publish()
  accepted(await remindOpen(organiser, eventId, null, clock.now()))
  const link = await linkOf(ada)
  const mails = await mailsTo(ada)
  expect(mails).toEqual([expect.stringContaining("Dear Ada Finch,"), expect.stringContaining("Please RSVP:")])
  for (const text of [...mails, mailOfEnvironment().sign, await read(calendar, link)]) expect(text).not.toMatch(CHINESE)
  for (const search of ["", "?tab=notices", "?tab=own", "?leave=choose"]) {
    const page = await read(home, link + search)
    expect(page.replace(/<details.*?<\/details>/gs, "")).toContain(">中文</a>")
    expect(page.replace("中文", "")).not.toMatch(CHINESE)
  }
})

test("open sessions are a choice and free time, except for their chair, and their changes are mailed", async () => {
  const { eventId, organiser, ada, alan, coins, publish, linkOf, mailsTo } = await conference("Choices")
  await publish()
  const link = await linkOf(ada)
  expect(await read(home, link)).toContain("<h2>10:00 Parallel sessions")
  expect(await read(home, await linkOf(alan))).toContain("<h2>10:00 Maps")
  expect(await read(home, `${link}?tab=schedule`)).toMatch(
    /Parallel sessions.*Maps.*Open to all.*Coins.*Open to all.*Lunch/s,
  )
  const entries = (await read(calendar, link)).split("BEGIN:VEVENT").slice(1)
  expect(entries.map((entry) => entry.includes("TRANSP:TRANSPARENT"))).toEqual([true, true, false])
  expect(entries.map((entry) => entry.includes("VALARM"))).toEqual([false, false, true])

  const change = changeInput.parse({
    eventId,
    happened: { what: "time", meetingId: coins.id, day: DAY, from: "11:00" },
  })
  accepted(await makeChange(organiser, change, clock.now()))
  for (const person of [ada, alan])
    expect((await mailsTo(person)).at(-1)).toMatch(/Coins on 27 Mar now starts later, at 11:00/)
  await db().meeting.update({ where: { id: coins.id }, data: { cancelledAt: clock.now() } })
  await publish(3)
  expect((await mailsTo(ada)).at(-1)).toContain("Coins, planned for Sat 27 Mar at 11:00, is cancelled")
})

test("somebody with only open sessions is still asked to reply", async () => {
  const { eventId, ada, publish, linkOf } = await conference("Festival")
  await db().meeting.deleteMany({ where: { eventId, title: "Lunch" } })
  await publish()
  expect(await read(home, await linkOf(ada))).toMatch(/I will attend.*Maps.*Open to all/s)
})

test("an approved substitute can be withdrawn, but not cancelled with one press", async () => {
  const { eventId, organiser, ada, publish, linkOf } = await conference("Substitute")
  await publish()
  await approveSubstitute(organiser, eventId, ada.id, "Sam Reed")
  const link = await linkOf(ada)
  expect(await read(home, link)).toMatch(/<summary[^>]*>Withdraw/)
  expect(await read(home, `${link}?tab=notices`)).not.toContain("I will attend")
})

test("staff without a session can give the reply that their notice asks for", async () => {
  const { eventId, ada, publish, linkOf } = await conference("Staff")
  await db().meeting.deleteMany({ where: { eventId, title: { not: "Lunch" } } })
  await db().participation.update({ where: { id: ada.id }, data: { category: "STAFF" } })
  await publish()
  const link = await linkOf(ada)
  for (const search of ["", "?tab=notices"]) expect(await read(home, link + search)).toContain("I will attend")
  expect(await read(home, `${link}?leave=choose`)).toContain('name="reason"')
})

test("the public programme has one listed link, shows the published sessions without names, and ends", {
  tags: "ci",
}, async () => {
  const { eventId, organiser, coins, publish } = await conference("Public")
  const subject = { kind: "PROGRAMME", subjectId: eventId } as const
  const { id, path } = accepted(await createFeedLink(organiser, subject))
  expect((await get(programme, path)).status).toBe(404)
  expect(codeOf(await createFeedLink(organiser, subject))).toBe("too_many_feed_links")
  await publish()
  await db().meeting.update({ where: { id: coins.id }, data: { title: "Unpublished" } })
  for (const handler of [programme, feedCalendar]) {
    const text = await read(handler, path)
    expect(text).toMatch(/Maps.*Coins.*Lunch/s)
    expect(text).not.toMatch(/Finch|Reed|Unpublished/)
    expect(text.replace("中文", "")).not.toMatch(CHINESE)
  }
  expect(await liveLinks.list(db(), { actor: organiser, ids: [id], now: clock.now() })).toMatchObject([
    { kind: "programme" },
  ])
  const other = accepted(await createFeedLink(organiser, { ...subject, kind: "EVENT" }))
  expect((await get(programme, other.path)).status).toBe(404)
  accepted(await revokeFeedLink(organiser, { linkId: id }))
  for (const handler of [programme, feedCalendar]) expect((await get(handler, path)).status).toBe(404)
})

test("the preview shows the draft and then the published version, and opens no link", async () => {
  const { eventId, organiser, alan, coins, publish } = await conference("Preview")
  expect(await loadParticipantPreview(organiser, eventId)).toMatchObject({
    number: null,
    person: { name: "Ada Finch" },
  })
  await publish()
  await db().meeting.update({ where: { id: coins.id }, data: { title: "Unpublished" } })
  await db().user.update({ where: { id: organiser.id }, data: { mustChangePassword: false } })
  const { id: sessionId } = await db().session.create({ data: { userId: organiser.id } })
  jar.set(SESSION_COOKIE, await makeSessionToken({ userId: organiser.id, sessionId, since: nowSeconds() }))
  const page = renderToStaticMarkup(
    createElement(
      NextIntlClientProvider,
      { locale: "en", timeZone: LONDON.zone, messages: messagesOf("en") },
      await PreviewPage({ params: { eventId }, searchParams: { person: alan.id } }),
    ),
  )
  expect(page).toMatch(/<h2>10:00 Maps.*Coins.*Open to all.*Lunch/s)
  expect(page).not.toContain('"/p/')
  expect(await db().personalLink.findMany({ where: { participationId: alan.id } })).toMatchObject([
    { lastOpenedAt: null },
  ])
  expect(await loadParticipantPreview(await makeUser("door", "DOOR", { eventId }), eventId)).toBeNull()
})

test("the reminder of a small meeting follows a receiver who has switched since its notice", async () => {
  const { eventId, organiser, ada, publish, linkOf, mailsTo } = await conference("Board")
  await db().meeting.deleteMany({ where: { eventId, title: { not: "Lunch" } } })
  await publish()
  await db().event.update({ where: { id: eventId }, data: { kind: "meeting" } })
  await get(look, `${await linkOf(ada)}/look?language=zh-CN`)
  accepted(await remindOpen(organiser, eventId, null, clock.now()))
  const [subject] = (await mailsTo(ada))[1].split("\n")
  expect(subject.replaceAll("Board", "")).not.toMatch(/[a-z]/i)
})

test("a chosen language holds on another phone and at a later event, without a congress's words", async () => {
  const first = await conference("Spring")
  await first.publish()
  const link = await first.linkOf(first.ada)
  expect(await read(home, link)).toContain('<html lang="en"')
  const switched = await get(look, `${link}/look?language=zh-CN`, { referer: `http://localhost${link}?tab=schedule` })
  expect(switched.headers.get("location")).toBe(`${link}?tab=schedule`)
  const page = await get(home, link)
  expect(await page.text()).toContain('<html lang="zh-CN"')
  expect(page.headers.get("set-cookie")).toContain("huiwu-link-locale=zh-CN")

  await db().event.update({ where: { id: first.eventId }, data: { archivedAt: clock.now() } })
  await db().meeting.deleteMany({ where: { eventId: first.eventId } })
  const later = await conference("Autumn", first.ada.personId)
  await later.publish()
  const [mail] = await later.mailsTo(later.ada)
  expect(mail).toContain("邀请函：Autumn")
  const laterLink = await later.linkOf(later.ada)
  for (const search of ["", "?tab=notices", "?tab=own", "?leave=choose"])
    expect(mail + (await read(home, laterLink + search))).not.toMatch(/代表|大会秘书处/)
  jar.set("huiwu-locale", "en")
  expect(await read(home, laterLink)).toContain('<html lang="en"')
  jar.clear()
})
