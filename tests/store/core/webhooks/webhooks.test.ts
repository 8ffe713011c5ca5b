import { addMinutes } from "date-fns"
import { Webhook } from "standardwebhooks"
import { beforeAll, beforeEach, expect, it } from "vitest"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { webhookLog, webhooksFor } from "@/lib/core/webhooks/queries"
import { registerWebhookInput } from "@/lib/core/webhooks/schema/inputs"
import { webhookBody } from "@/lib/core/webhooks/schema/kinds"
import { registerWebhook, renewWebhookSecret, sendWebhookAgain, testWebhook } from "@/lib/core/webhooks/store/addresses"
import { bookingNews, recordWebhooks } from "@/lib/core/webhooks/store/record"
import { sendWebhooks } from "@/lib/core/webhooks/store/send"
import { refuse } from "@/lib/kernel/outcome"
import { db, inTransaction } from "@/lib/platform/db"
import { createBookingInput, updateBookingInput } from "@/lib/schedule/bookings/schema"
import { cancelBooking } from "@/lib/schedule/bookings/store/cancel"
import { createBooking } from "@/lib/schedule/bookings/store/create"
import { updateBooking } from "@/lib/schedule/bookings/store/update"
import { repliesInput } from "@/lib/session/unit-receipts/schema"
import { takeReplies } from "@/lib/session/unit-receipts/store/replies"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { freshDatabase } from "@/tests/support/database"
import { localServer } from "@/tests/support/local-server"
import { accepted, MONDAY, refusalOf, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let office: SmallOffice
beforeAll(async () => {
  office = await smallOffice("县人大办", ["徐兰毅", "崔毅"])
})
beforeEach(() =>
  db()
    .webhook.deleteMany()
    .then(() => undefined),
)

const register = async (url: string, kinds: string[] = []) =>
  accepted(await registerWebhook(office.admin, registerWebhookInput.parse({ url, kinds }), MONDAY))
const sendAfter = (minutes: number) => sendWebhooks(() => addMinutes(MONDAY, minutes))
const logOf = async (webhookId: string) => (await webhookLog(office.admin, { webhookId })).rows
const book = (day: string) => ({ title: "人事专题会", roomId: office.roomId, day, from: "14:00", to: "15:00" })

it("a webhook that first failed is retried, and the standardwebhooks package verifies it", async () => {
  const { url, received } = await localServer((response) => response.writeHead(received.length > 1 ? 204 : 500).end())
  const { id, secret } = await register(url, ["booking.created"])
  const booking = accepted(await createBooking(office.admin, createBookingInput.parse(book("2027-03-02")), MONDAY))
  await sendAfter(0)
  await sendAfter(0.5)
  expect(await logOf(id)).toMatchObject([{ attempts: 1, status: 500, sentAt: null }])
  await Promise.all([sendAfter(1), sendAfter(1)])
  expect(await logOf(id)).toMatchObject([{ attempts: 2, status: 204, sentAt: addMinutes(MONDAY, 1) }])
  const [first, { body, headers }, third] = received
  expect([headers["webhook-id"], third]).toEqual([first.headers["webhook-id"], undefined])
  expect(new Webhook(secret).verify(body, headers)).toEqual({
    type: "booking.created",
    timestamp: MONDAY.toISOString(),
    data: { bookingId: booking.id },
  })
  accepted(await renewWebhookSecret(office.admin, { webhookId: id }))
  accepted(await sendWebhookAgain(office.admin, { webhookId: id, deliveryId: headers["webhook-id"] }, MONDAY))
  await sendAfter(2)
  const [renewed] = await webhooksFor(office.admin)
  expect(() => new Webhook(secret).verify(received[2].body, received[2].headers)).toThrow()
  expect(new Webhook(renewed.secret).verify(received[2].body, received[2].headers)).toEqual(JSON.parse(body))
})

it("each change tells its own kind with ids only, a move is no cancellation, and a refused change tells nothing", async () => {
  const { url, received } = await localServer((response) => response.end())
  await register(url)
  const { admin } = office
  const news = async (): Promise<string[]> => {
    await sendWebhooks(() => new Date("2100-01-01"))
    const bodies = received.splice(0).map(({ body }) => JSON.parse(body))
    expect(bodies.map((body) => webhookBody(body.type).parse(body))).toEqual(bodies)
    return bodies.map(({ type }) => type)
  }
  const { eventId, meetingId } = await office.hold()
  expect(await news()).toEqual([])
  accepted(await sendMeetingNotice(admin, { meetingId }, MONDAY))
  expect(await news()).toEqual(["event.published", "meeting.published"])
  await office.correct(meetingId, { day: "2027-03-10" })
  expect(await news()).toEqual(["event.published", "meeting.moved"])

  const place = await db().participation.findFirstOrThrow({ where: { eventId, personId: office.personIds[1] } })
  const lines = [{ participationId: place.id, answer: "LEAVE", reason: "因公出差" }]
  accepted(await takeReplies(admin, repliesInput.parse({ eventId, lines }), MONDAY))
  const leave = await db().presence.findFirstOrThrow({ where: { participationId: place.id } })
  accepted(await decidePresence(admin, leave.id, { decision: "APPROVED", note: "" }, MONDAY))
  expect(await news()).toEqual(["leave.decided"])
  const during = new Date("2027-03-10T03:00:00Z")
  for (const to of ["closed", "closed", "reopened"])
    accepted(await changeMeetingState(admin, { eventId, meetingId, to, reason: "补签" }, during))
  expect((await news()).sort()).toEqual(["meeting.closed", "meeting.reopened"])

  const other = await office.hold({ day: "2027-03-11" })
  accepted(await sendMeetingNotice(admin, other, MONDAY))
  await news()
  const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: other.meetingId } })
  accepted(await callOffMeeting(admin, { ...other, revision }, MONDAY))
  expect(await news()).toEqual(["event.published", "meeting.cancelled"])

  const input = createBookingInput.parse(book("2027-03-03"))
  const { id: bookingId } = accepted(await createBooking(admin, input, MONDAY))
  expect(refusalOf(await createBooking(admin, { ...input, title: "另一个会" }, MONDAY))).toBe("room_taken")
  accepted(
    await updateBooking(admin, updateBookingInput.parse({ ...book("2027-03-04"), bookingId, revision: 0 }), MONDAY),
  )
  accepted(await cancelBooking(admin, { bookingId, revision: 1, whole: false }, MONDAY))
  await inTransaction(async (tx) => {
    await recordWebhooks(tx, bookingNews("booking.decided", [bookingId]))
    return refuse({ code: "changed_meanwhile" })
  })
  expect(await news()).toEqual(["booking.created", "booking.moved", "booking.cancelled"])
})

it("a redirect is not followed, the pauses grow until it has failed, and 410 switches the address off", async () => {
  let status = 307
  const { url, received } = await localServer((response) => response.writeHead(status, { location: "/there" }).end())
  const { id: webhookId } = await register(`${url}/here`)
  await Promise.all([1, 2].map(() => testWebhook(office.admin, { webhookId }, MONDAY)))
  const pauses: number[] = []
  for (let at = MONDAY; ; ) {
    await sendWebhooks(() => at)
    const [{ failedAt, nextTryAt }] = await logOf(webhookId)
    if (failedAt) break
    pauses.push((+nextTryAt - +at) / 60_000)
    at = nextTryAt
  }
  expect(pauses).toEqual([1, 5, 30, 120, 720, 720, 1440, 1440])
  expect(received.map(({ path }) => path)).toEqual(Array(9).fill("/here"))
  expect(await webhooksFor(office.admin)).toMatchObject([{ failed: 1, waiting: 0 }])
  status = 410
  expect(accepted(await sendWebhookAgain(office.admin, { webhookId }, MONDAY))).toEqual({ count: 1 })
  await sendAfter(0)
  await inTransaction(async (tx) => ({
    ok: true,
    value: await recordWebhooks(tx, bookingNews("booking.moved", ["b"])),
  }))
  expect(await webhooksFor(office.admin)).toMatchObject([{ gone: true, disabledAt: MONDAY, failed: 1, waiting: 0 }])
})

it("an address that asks for an hour's pause gets nothing in that hour, and everything after it", async () => {
  const { url, received } = await localServer((response) =>
    response.writeHead(received.length > 1 ? 204 : 429, { "retry-after": "3600" }).end(),
  )
  const { id } = await register(url)
  for (const day of ["2027-04-06", "2027-04-07"])
    accepted(await createBooking(office.admin, createBookingInput.parse(book(day)), MONDAY))
  for (const minutes of [0, 1, 59]) await sendAfter(minutes)
  expect(received).toHaveLength(1)
  await sendAfter(60)
  expect((await logOf(id)).map(({ status }) => status)).toEqual([204, 204])
})

it("only an administrator sets an address, once, and the audit log has neither its path nor its secret", async () => {
  const { url } = await localServer((response) => response.end())
  const input = registerWebhookInput.parse({ url: `${url}/private-key` })
  const organiser = await makeUser("组织", "ORGANISER")
  expect([refusalOf(await registerWebhook(organiser, input, MONDAY)), await webhooksFor(organiser)]).toEqual([
    "not_allowed",
    null,
  ])
  const [first, second] = await Promise.all([register(input.url), register(input.url)])
  expect(second).toEqual(first)
  expect(refusalOf(await registerWebhook(office.admin, { ...input, name: "另一个" }, MONDAY))).toBe("webhook_exists")
  expect(refusalOf(await registerWebhook(office.admin, { ...input, url: "办公系统" }, MONDAY))).toBe(
    "address_unreadable",
  )
  const entries = await db().auditEntry.findMany({
    where: { subjectId: first.id },
    select: { subjectTitle: true, after: true },
  })
  expect(entries).toHaveLength(1)
  expect(JSON.stringify(entries)).not.toMatch(/private-key|whsec_/)
})
