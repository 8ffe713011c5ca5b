import { readdirSync, readFileSync } from "node:fs"
import { expect, it, onTestFinished, vi } from "vitest"
import { setDisabled } from "@/lib/core/accounts/store/access"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { createFeedLink, feedByToken } from "@/lib/core/accounts/store/feed-links"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { eventsOfLink, standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { mergePersons } from "@/lib/core/directory/store/merge"
import { followStandingLink, issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { addDevice, addOwnDevice, pairDevice } from "@/lib/day/attendance/store/devices"
import { hashOfLink } from "@/lib/integration/neighbours/queries/links"
import { neighboursFor } from "@/lib/integration/neighbours/queries/neighbours"
import { requestByToken, requestsFor } from "@/lib/integration/neighbours/queries/requests"
import { saveNeighbour, setShareLink } from "@/lib/integration/neighbours/store/neighbours"
import { screenByToken, screensFor } from "@/lib/integration/screens/queries/screens"
import { saveScreen } from "@/lib/integration/screens/store"
import { createTokenInput } from "@/lib/integration/tokens/schema"
import { callerOf } from "@/lib/integration/tokens/store/caller"
import { createToken } from "@/lib/integration/tokens/store/tokens"
import { db } from "@/lib/platform/db"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { linksLeftBehind } from "@/lib/workflows/links/queries/left-behind"
import { linksPage } from "@/lib/workflows/links/queries/page-data"
import { disableInput, linksView } from "@/lib/workflows/links/schema"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { endLinks, replaceAllLinks, replaceKnownLinks, setDisabledWithLinks } from "@/lib/workflows/links/store/end"
import { accepted, codeOf, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { rowsWithTokens } from "@/tests/support/stored-tokens"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const tokenIn = (path: string): string => path.split("/")[2]
const personOf = async (id: string) => (await db().participation.findUniqueOrThrow({ where: { id } })).personId
const listed = async (actor, view = {}) => (await linksPage(actor, linksView.parse(view), NOW)).rows

async function shownToken(actor, holder): Promise<string> {
  accepted(await issueStandingLink(actor, holder, NOW))
  return tokenIn((await standingLinksFor(actor, holder))[0].path)
}

async function sentMails() {
  const mails = []
  await drainOutbox(() => NOW, { send: async (mail) => ({ sent: mails.push(mail) > 0 }), close: () => undefined })
  return mails
}

it("a link outlasts its maker's place in the event, is listed with its last use, and names who should no longer know it", async () => {
  const session = await smallSession("1")
  const { organiser, second, outsider, eventId } = session
  await published(session)
  const token = await shownToken(organiser, { personId: await personOf(session.people.李龚) })
  expect(await listed(second, { kind: "standing" })).toMatchObject([
    { holder: "李龚", usedAt: null, knowers: [{ id: organiser.id, isOutsider: false }] },
  ])
  await db().eventMember.deleteMany({ where: { userId: organiser.id } })
  expect(await eventsOfLink(await standingLinkByToken(token))).toMatchObject([{ id: eventId }])
  const [line] = await listed(second, { knownBy: organiser.id })
  expect(line).toMatchObject({ usedAt: expect.any(Date), knowers: [{ id: organiser.id, isOutsider: true }] })
  await standingLinkByToken(token)
  expect((await listed(second, { kind: "standing" }))[0].usedAt, "a second visit writes nothing").toEqual(line.usedAt)

  expect([await listed(outsider), await listed(session.clerk)]).toEqual([[], []])
  const chosen = { linkIds: [line.id], renew: false }
  expect(codeOf(await endLinks(outsider, chosen, NOW))).toBe("no_such_link")
  await sentMails()
  expect(accepted(await endLinks(second, chosen, NOW))).toMatchObject({ unreached: [], byHand: [] })
  expect(await standingLinkByToken(token)).toBeNull()
  // The mail to 张三 has made his.
  expect(await listed(second, { kind: "standing" })).toMatchObject([{ holder: "张三", knowers: [] }])
  expect(await sentMails()).toEqual([])
})

it("a disabled account keeps no way in once the links that it knows are replaced, and their holders are told", async () => {
  // Mail counts as set up. `sentMails` takes the messages, so nothing is sent.
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  onTestFinished(() => void vi.unstubAllEnvs())
  const session = await smallSession("2")
  const { eventId, people, opening } = session
  await published(session)
  const [admin, leaver] = [await makeUser("admin", "ADMINISTRATOR"), await makeUser("leaver", "ADMINISTRATOR")]
  const ownId = await personOf(people.周海燕)
  await db().user.update({ where: { id: leaver.id }, data: { personId: ownId } })
  await db().person.update({ where: { id: await personOf(people.赵四) }, data: { unit: "县医院" } })
  const personId = await personOf(people.李龚)
  const standing = await shownToken(leaver, { personId })
  const unit = await shownToken(leaver, { unit: "县医院" })
  const own = await shownToken(admin, { personId: ownId })
  const followed = await followStandingLink(await standingLinkByToken(standing), eventId)
  const slips = accepted(await linkTokensFor(leaver, eventId, [people.李龚, people.张三, people.王伟]))
  const [unseen] = accepted(await linkTokensFor(admin, eventId, [people.赵四]))
  const feed = accepted(await createFeedLink(leaver, { kind: "EVENT", subjectId: eventId }))
  const ownFeed = accepted(await createFeedLink(leaver, { kind: "PERSON", subjectId: ownId }))
  accepted(await saveScreen(admin, { name: "大厅", withBookings: false }))
  const [screen] = (await screensFor(leaver)).screens
  const { id: neighbourId } = accepted(
    await saveNeighbour(admin, { name: "政协办", liaisonName: "", liaisonPhone: "" }, NOW),
  )
  accepted(await setShareLink(admin, { neighbourId, open: true }))
  const [{ path: busy }] = await neighboursFor(leaver, NOW)
  const asked = {
    neighbourId,
    meetingId: opening,
    leaderName: "主席",
    matter: "开幕",
    askedById: admin.id,
    askedByName: "",
  }
  await db().timeRequest.create({ data: { ...asked, id: "request", tokenHash: hashOfLink("request") } })
  const [request] = await requestsFor(leaver, { meetingId: opening })
  const { code } = accepted(
    await addDevice(leaver, { eventId, name: "东门", door: "东门", meetingIds: [opening] }, NOW),
  )
  accepted(await pairDevice(code, "", NOW))
  const { id: sessionId } = await db().session.create({ data: { userId: leaver.id } })
  accepted(await addOwnDevice(leaver, { eventId, meetingId: opening, door: "西门", sessionId }, NOW))
  const { token } = accepted(await createToken(leaver, leaver.id, createTokenInput.parse({ name: "OA" }), NOW))
  await sentMails()
  const waysIn = async () =>
    Object.entries({
      session: await db().session.findUnique({ where: { id: sessionId } }),
      api: await callerOf(token, NOW),
      ownDevice: await db().doorDevice.findFirst({ where: { door: "西门", endedAt: null } }),
      ownFeed: await feedByToken(tokenIn(ownFeed.path)),
      device: await db().doorDevice.findFirst({ where: { door: "东门", endedAt: null } }),
      standing: await standingLinkByToken(standing),
      unit: await standingLinkByToken(unit),
      own: await standingLinkByToken(own),
      followed: await delegateByToken(tokenIn(followed)),
      slip: await delegateByToken(tokenIn(slips[1].path)),
      feed: await feedByToken(tokenIn(feed.path)),
      screen: await screenByToken(tokenIn(screen.path)),
      busy: (await neighboursFor(admin, NOW)).find(({ path }) => path === busy),
      request: await requestByToken(tokenIn(request.path)),
    })
      .filter(([, opened]) => opened)
      .map(([way]) => way)
  const offers = async () => (await waitingFor(admin, NOW)).filter(({ code }) => code === "links_left_behind")
  const all = await waysIn()
  expect(all).toHaveLength(14)
  expect(codeOf(await replaceKnownLinks(admin, { userId: leaver.id }, NOW))).toBe("no_such_account")

  accepted(await setDisabled(admin, leaver.id, true))
  expect(await waysIn()).toEqual(all.slice(4))
  const [left] = await linksLeftBehind(admin, NOW)
  expect(left.links.filter(({ kind }) => kind === "personal").map(({ holder }) => holder)).toEqual(
    expect.arrayContaining(["李龚", "张三", "王伟"]),
  )
  expect([(await offers()).length, await linksLeftBehind(session.organiser, NOW)]).toEqual([1, []])
  const [officer] = await linksLeftBehind({ ...admin, role: "SYSTEM_ADMINISTRATOR" }, NOW)
  expect(JSON.stringify(officer)).not.toContain("第二次会议")

  const ended = accepted(await replaceKnownLinks(admin, { userId: leaver.id }, NOW))
  expect([await waysIn(), await offers(), await linksLeftBehind(admin, NOW)]).toEqual([[], [], []])
  expect(ended.unreached).toEqual(["王伟"])
  expect(ended.byHand.map(({ kind }) => kind).sort()).toEqual([
    "calendar",
    "device",
    "neighbour",
    "request",
    "screen",
    "standing",
  ])
  expect(await delegateByToken(tokenIn(unseen.path))).not.toBeNull()
  expect(await standingLinksFor(admin, { personId: ownId })).toEqual([])
  expect((await screensFor(admin)).screens).toMatchObject([{ name: "大厅", path: expect.any(String) }])
  const [{ path }] = await standingLinksFor(admin, { personId })
  const mails = await sentMails()
  const [other] = await standingLinksFor(admin, { personId: await personOf(people.张三) })
  expect(mails.map(({ text }) => [path, other.path].findIndex((address) => text.includes(address))).sort()).toEqual([
    0, 1,
  ])
  expect(await rowsWithTokens(process.env.DATABASE_URL)).toEqual([])
})

it("disabling an account replaces the links that it saw, unless the administrator keeps them or it is refused", async () => {
  const session = await smallSession("disabling")
  const { organiser, second, eventId, people } = session
  const admin = await makeUser("disabler", "ADMINISTRATOR")
  const stillOpens = async (viewer, name: string, choice: object) => {
    const [{ path }] = accepted(await linkTokensFor(viewer, eventId, [people[name]]))
    const input = disableInput.parse({ userId: viewer.id, disabled: true, ...choice })
    return [codeOf(await setDisabledWithLinks(admin, input, NOW)), (await delegateByToken(tokenIn(path))) !== null]
  }
  expect(await stillOpens(organiser, "李龚", {})).toEqual(["accepted", false])
  expect(await stillOpens(second, "张三", { replacesLinks: false })).toEqual(["accepted", true])
  expect(await stillOpens(admin, "王伟", {})).toEqual(["not_yourself", true])
  expect((await linksLeftBehind(admin, NOW)).map(({ userId }) => userId)).toEqual([second.id])
})

it("a link of an earlier release opens no more to its maker than before, until it is replaced", async () => {
  const [first, second] = [await smallSession("3"), await smallSession("4")]
  const personId = await personOf(first.people.李龚)
  const token = await shownToken(first.organiser, { personId })
  const whole = await shownToken(await makeUser("root", "ADMINISTRATOR"), {
    personId: await personOf(first.people.张三),
  })
  accepted(await linkTokensFor(first.organiser, first.eventId, [first.people.王伟]))
  await db().participation.update({ where: { id: second.people.李龚 }, data: { personId } })
  await db().knownLink.deleteMany()
  const folder = readdirSync("prisma/migrations").find((name) => name.endsWith("_known_links"))
  const migration = readFileSync(`prisma/migrations/${folder}/migration.sql`, "utf8")
  for (const statement of migration.slice(migration.indexOf("-- Whoever")).split(";\n\n"))
    await db().$executeRawUnsafe(statement)

  const opened = await standingLinkByToken(token)
  expect(opened.nouns).toEqual(["suggestions"])
  expect([first, second].map(({ eventId }) => opened.reach.includes(eventId))).toEqual([true, false])
  expect(await standingLinkByToken(whole)).toMatchObject({ reach: null, nouns: null })
  expect(await standingLinksFor(first.organiser, { personId })).toMatchObject([{ path: `/s/${token}` }])
  const [slip] = await listed(first.second, { kind: "personal", q: "王伟" })
  const members = [first.organiser, first.second, first.clerk, first.checker, first.outsider]
  expect(members.map(({ id }) => slip.knowers.some((knower) => knower.id === id))).toEqual([
    true,
    true,
    false,
    false,
    false,
  ])

  await db().eventMember.updateMany({ where: { userId: first.organiser.id }, data: { eventId: second.eventId } })
  expect((await standingLinkByToken(token)).reach).toEqual(expect.arrayContaining([first.eventId, second.eventId]))
  const [limited] = await listed(first.organiser, { kind: "limited" })
  accepted(await endLinks(first.organiser, { linkIds: [limited.id], renew: true }, NOW))
  expect(await standingLinksFor(first.organiser, { personId })).toMatchObject([{ path: null, nouns: null }])
})

it.each([
  ["the person's page", 5],
  ["the page of links", 7],
])("one action on %s ends all a person's addresses, and sends one that leads everywhere", async (where, nth) => {
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  onTestFinished(() => void vi.unstubAllEnvs())
  const [first, second] = [await smallSession(`${nth}`), await smallSession(`${nth + 1}`)]
  await published(first)
  await published(second)
  const admin = await makeUser(`all${nth}`, "ADMINISTRATOR")
  const [personId, goneId] = [await personOf(first.people.李龚), await personOf(second.people.李龚)]
  const standing = [await shownToken(admin, { personId }), await shownToken(admin, { personId: goneId })]
  const pages = [await followStandingLink(await standingLinkByToken(standing[0]), first.eventId)]
  const feeds = []
  for (const [{ eventId, people }, subjectId] of [
    [first, personId],
    [second, goneId],
  ] as const) {
    pages.push(accepted(await linkTokensFor(admin, eventId, [people.李龚]))[0].path)
    feeds.push(accepted(await createFeedLink(admin, { kind: "PERSON", subjectId })).path)
  }
  const [other] = accepted(await linkTokensFor(admin, first.eventId, [first.people.张三]))
  accepted(await mergePersons(admin, { keptId: personId, goneIds: [goneId] }, NOW))
  const working = async () =>
    (
      await Promise.all([
        ...standing.map((token) => standingLinkByToken(token)),
        ...pages.map((path) => delegateByToken(tokenIn(path))),
        ...feeds.map((path) => feedByToken(tokenIn(path))),
      ])
    ).filter(Boolean).length
  expect(codeOf(await replaceAllLinks(first.outsider, { personId }, NOW))).toBe("no_such_person")
  expect(await working()).toBe(7)
  await sentMails()

  const [slip] = await listed(first.organiser, { kind: "personal", q: "李龚" })
  const ended =
    where === "the page of links"
      ? await endLinks(first.organiser, { linkIds: [slip.id], renew: true }, NOW)
      : await replaceAllLinks(first.organiser, { personId }, NOW)
  expect(accepted(ended).reprint.map(({ event }) => event)).toEqual([slip.event.title, null])
  expect(await working()).toBe(0)
  expect(await delegateByToken(tokenIn(other.path))).not.toBeNull()
  expect(await standingLinksFor(first.organiser, { personId })).toMatchObject([{ path: null }])
  const [{ path }] = await standingLinksFor(admin, { personId })
  expect((await sentMails()).map(({ text }) => text.includes(path))).toEqual([true])
  const link = await standingLinkByToken(tokenIn(path))
  for (const { eventId } of [first, second]) expect(await followStandingLink(link, eventId)).toMatch(/^\/p\//)
})
