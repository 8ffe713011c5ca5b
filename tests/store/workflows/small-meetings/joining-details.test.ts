import { readFileSync } from "node:fs"
import QRCode from "qrcode"
import { renderToStaticMarkup } from "react-dom/server"
import { afterAll, beforeAll, beforeEach, expect, test, vi } from "vitest"
import NoticePage from "@/app/p/[link]/n/[recipientId]/page"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { revokeLink } from "@/lib/core/accounts/store/links"
import { currentRoll } from "@/lib/day/attendance/queries/roll"
import { codeDigest } from "@/lib/day/attendance/rules/codes"
import { readInvitation } from "@/lib/kernel/joining/invitation"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"
import { sentNoticeBlocks } from "@/lib/session/documents/queries/sent-notices"
import { DOCUMENT_KINDS } from "@/lib/session/documents/schema"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { noticePageData } from "@/lib/workflows/small-meetings/queries/notice"
import { formStart } from "@/lib/workflows/small-meetings/queries/start"
import { call } from "@/tests/support/api/client"
import { freshDatabase } from "@/tests/support/database"
import { jar } from "@/tests/support/framework/headers"
import { newLink } from "@/tests/support/new-link"
import { textInFile } from "@/tests/support/readers/file-text"
import { get } from "@/tests/support/releases/visitor"
import { discoverRoutes } from "@/tests/support/routes/discover"
import { makeUser } from "@/tests/support/users"
import { addressOf, EVERYBODY, type SentMeeting, sentMeeting } from "./sent-meeting"

freshDatabase()

const { details: ZOOM } = readInvitation(readFileSync("tests/fixtures/invitations/zoom-17-numbers.txt", "utf8"))
const SECRETS = ["zoom.us/j/", "841 0552 7396", "602417", "+12125550101"]
const secretsIn = (text: string) => SECRETS.filter((secret) => text.includes(secret))

let sent: SentMeeting
beforeAll(async () => {
  vi.stubEnv("SMTP_URL", "smtp://127.0.0.1:1")
  sent = await sentMeeting()
})
beforeEach(async () => {
  await sent.reset()
  await sent.edit({ ...ZOOM, note: "请带好材料", onlineIds: [sent.personIds[1]] })
})
afterAll(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

const signIn = async ({ id }: { id: string }) =>
  jar.set(SESSION_COOKIE, await makeSessionToken({ userId: id, sessionId: id, since: nowSeconds() }))
const read = async (address: string) => textInFile(Buffer.from(await (await get(address)).arrayBuffer()))
const waitingFor = async (name: string) =>
  JSON.stringify(
    (await db().outboxMessage.findMany({ where: { sentAt: null } }))
      .map(({ payload }) => payload)
      .filter(({ to }) => to === addressOf(name)),
  )

test("an invitee has all four details in the mail, on the page and in the calendar, until she is taken off the list", async () => {
  const link = await newLink(sent.admin, sent.eventId, (await sent.placeOf("丁一")).id)
  const path = new URL(link, "http://localhost").pathname
  jar.clear()
  for (const text of [
    await waitingFor("丁一"),
    await read(path),
    (await read(`${path}/calendar.ics`)).replaceAll("\r\n ", ""),
  ])
    expect(secretsIn(text)).toEqual(SECRETS)
  await sent.deliver()
  const { personIds } = await sent.form()
  await sent.edit({
    personIds: personIds.filter((id) => id !== sent.personIds[1]),
    without: [sent.personIds[1]],
    onlineIds: [],
    joinPasscode: "777777",
  })
  expect(await waitingFor("高峰")).toContain("777777")
  expect(await waitingFor("丁一")).toMatch(/subject/)
  expect(await waitingFor("丁一")).not.toMatch(/777777|602417/)
})

test("a new passcode alone is told to everybody, and can be undone", async () => {
  await sent.deliver()
  await sent.edit({ joinPasscode: "777777" })
  expect(await waitingFor("丁一")).toContain("会议密码：777777")
  expect(await sent.deliver()).toEqual(EVERYBODY)
  await sent.turn("undo")
  expect(await sent.form()).toMatchObject(ZOOM)
})

test("only the newest notice on a page has them, and as they are now", async () => {
  await sent.deliver()
  await sent.edit({ joinPasscode: "777777" })
  const { id } = await sent.placeOf("丁一")
  const link = (await newLink(sent.admin, sent.eventId, id)).split("/").at(-1)
  const copies = await db().noticeRecipient.findMany({ where: { participationId: id }, orderBy: { id: "desc" } })
  jar.clear()
  const open = async ({ id: recipientId }) =>
    renderToStaticMarkup(await NoticePage({ params: Promise.resolve({ link, recipientId }) }))
  const newest = await open(copies[0])
  const earlier = await open(copies[1])
  expect(newest).toContain("会议密码：777777")
  expect(earlier).toContain("本通知已更新")
  expect(secretsIn(earlier)).toEqual([])
  const { event } = await smallMeetingFor(sent.admin, sent.meetingId)
  const archived = JSON.stringify(await sentNoticeBlocks(event, new Map(), "zh-CN"))
  expect([archived.includes("请带好材料"), secretsIn(archived)]).toEqual([true, []])
})

test("no paper, export or audit entry has them", async () => {
  await signIn(sent.admin)
  const { eventId, meetingId } = sent
  const addresses = [
    ...DOCUMENT_KINDS.map((kind) => `/api/events/${eventId}/documents/${kind}?meeting=${meetingId}`),
    ...["xml", "json", "ics", "xlsx"].map((format) => `/events/${eventId}/schedule/export/${format}`),
    `/api/events/${eventId}/documents/event-file?personal=no`,
    "/admin/audit/export",
  ]
  const texts = []
  for (const address of addresses) texts.push(await read(address))
  expect(texts.filter((text) => text.includes("请带好材料")).length).toBeGreaterThan(4)
  expect(addresses.filter((_, at) => secretsIn(texts[at]).length > 0)).toEqual([])
})

test.each(["slips", "links?who=all"])(
  "a code on the paper %s opens its holder's pages without them, passes the door, and ends with the link",
  async (paper) => {
    await sent.deliver()
    await sent.edit({ joinPasscode: "602418" })
    const { eventId, meetingId } = sent
    const { id } = await sent.placeOf("丁一")
    await signIn(sent.admin)
    const drawn = vi.spyOn(QRCode, "toString").mockClear()
    await read(`/api/events/${eventId}/documents/${paper}`)
    jar.clear()
    const paths = drawn.mock.calls.map(([address]) => new URL(address).pathname)
    const holders = await Promise.all(paths.map((path) => delegateByToken(path.slice("/p/".length))))
    const slip = paths[holders.findIndex(({ participationId }) => participationId === id)]

    const routes = await discoverRoutes((path) => /^\/p\/\[link\](\/[^[]+)?$/.test(path))
    const pages = routes.filter(({ method }) => method === "GET").map(({ path }) => path.replace("/p/[link]", slip))
    const texts = []
    for (const page of [...pages, ...["schedule", "notices", "me"].map((tab) => `${slip}?tab=${tab}`)])
      texts.push((await read(page)).replaceAll("\r\n ", ""))
    for (const { id: recipientId } of await db().noticeRecipient.findMany({ where: { participationId: id } }))
      texts.push(
        renderToStaticMarkup(await NoticePage({ params: Promise.resolve({ link: slip.slice(3), recipientId }) })),
      )
    expect(texts.filter((text) => text.includes("不显示入会方式")).length).toBeGreaterThan(2)
    expect([secretsIn(texts.join()), texts.join().includes("602418")]).toEqual([[], false])

    const { index } = await currentRoll({ eventId, meetingId }, clock.now())
    expect(Object.keys(index.codes)).toEqual(expect.arrayContaining(paths.map(codeDigest)))
    await revokeLink(sent.admin, eventId, id)
    expect(await delegateByToken(slip.slice(3))).toBeNull()
  },
)

test("a clerk reads them in the notice and in a copy only if she sends notices or edits meetings", async () => {
  const clerk = await makeUser("clerk", "CLERK", { eventId: sent.eventId })
  const readNotice = async (areas: string[]) => {
    await db().eventMember.updateMany({ where: { userId: clerk.id }, data: { areas } })
    const notice = await noticePageData(clerk, await smallMeetingFor(clerk, sent.meetingId))
    return JSON.stringify([notice, await formStart(clerk, { after: sent.meetingId })])
  }
  expect(await readNotice(["seating"])).toContain("请带好材料")
  expect(secretsIn(await readNotice(["seating"]))).toEqual([])
  for (const area of ["notices", "meetings"]) expect(secretsIn(await readNotice([area]))).toEqual(SECRETS)
})

test("the API keeps the details with their link, and drops them with it", async () => {
  const patch = async (body: object) => (await call(sent.token, `PATCH /meetings/${sent.meetingId}`, body)).body
  expect(await patch({ title: "调度会" })).toMatchObject(ZOOM)
  const renumbered = await patch({ joinNumber: "841 0000 1111" })
  expect(renumbered.joinUrl).toMatch(/zoom\.us\/j\/84100001111$/)
  expect(JSON.stringify(renumbered)).not.toContain("84105527396")
  const other = { joinUrl: "https://video.example.org/2", joinNumber: "123 456 789" }
  expect(await patch(other)).toMatchObject({ ...other, joinPasscode: "", joinDialIn: "" })
})
