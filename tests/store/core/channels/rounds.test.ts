// @module-tag long
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest"
import { chooseChannels } from "@/lib/core/channels/store"
import { deliveriesFor } from "@/lib/core/notices/queries/deliveries"
import { noticeSettingsInput, steerRoundInput } from "@/lib/core/notices/schema"
import { purgeOutbox } from "@/lib/core/notices/store/outbox"
import { dryRun, saveNoticeSettings, steerRound } from "@/lib/core/notices/store/rounds"
import { writeNotice } from "@/lib/core/notices/store/send"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { publish } from "@/lib/workflows/publishing/store/publish"
import { previewInput } from "@/lib/workflows/review/schema"
import { previewReview } from "@/lib/workflows/review/store/preview"
import { accepted, checked, codeOf, published } from "@/tests/store/workflows/publishing/flow"
import { at, type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { uncheckedVersion } from "@/tests/support/large-event"
import { expectConsole } from "@/tests/support/quiet"
import type { VendorName } from "@/tests/support/vendor-protocols"
import type { Vendors } from "@/tests/support/vendors"
import { startVendors } from "@/tests/support/vendors"
import { addObservers, deliveryStates, minute, noticeTo, notify, pumpAt, switchOn } from "./sending"

freshDatabase({ forEachTest: true })
let session: SmallSession
let vendors: Vendors
beforeEach(async () => {
  session = await smallSession()
  vendors = await startVendors()
})
afterEach(() => vendors.stop())

const use = (...names: VendorName[]) => switchOn(...names.map((name) => vendors.settingsOf(name)))
const steer = ({ noticeId }: { noticeId: string }, how: string, now: Date, by = session) =>
  steerRound(by.organiser, steerRoundInput.parse({ eventId: by.eventId, round: `notice:${noticeId}`, how }), now)
/** How many have arrived after two servers have sent what is due. */
async function arrivedAt(now: Date): Promise<number> {
  await Promise.all([pumpAt(now), pumpAt(now)])
  return vendors.received.length
}

it("goes by each person's own order and consent, and on to the next channel for a stranger", {
  tags: "ci",
}, async () => {
  await switchOn(vendors.settingsOf("wecom"), vendors.settingsOf("gateway"), {
    ...vendors.settingsOf("feishu"),
    optIn: true,
  })
  const ids = await addObservers(session, 4)
  const { organiser, eventId } = session
  accepted(
    await chooseChannels(organiser, { eventId, participationIds: ids.slice(2, 3), channels: ["feishu", "wecom"] }),
  )
  accepted(await chooseChannels(organiser, { eventId, participationIds: ids.slice(3), channels: [] }))
  vendors.strangers.add("13800000001")
  await notify(session, ids)
  await pumpAt(minute(0))
  expect(vendors.received.map(({ to, vendor }) => `${to.at(-1)} ${vendor}`).sort()).toEqual([
    "0 wecom",
    "1 gateway",
    "2 feishu",
  ])
  expect(await deliveryStates(session)).toEqual(["feishu accepted", "sms accepted", "wecom accepted", "wecom passed"])
})

it("leaves a channel that is down: urgent messages at once, others after ten minutes", async () => {
  await use("wecom", "gateway")
  expectConsole(/mail_server/)
  vendors.faults.set("wecom", "down")
  const ids = await addObservers(session, 5)
  await notify(session, ids.slice(2))
  accepted(await steer(await notify(session, ids.slice(0, 2)), "urgent", minute(0)))
  expect([await arrivedAt(minute(0)), await arrivedAt(minute(9)), await arrivedAt(minute(10))]).toEqual([2, 2, 5])
  vendors.faults.clear()
  expect(await arrivedAt(minute(20))).toBe(5)
})

it("holds a mass round for 30 seconds, keeps the office's quota, pauses and stops", { tags: "ci" }, async () => {
  await switchOn({ ...vendors.settingsOf("dingtalk"), perMinute: 20 })
  const sent = await notify(session, await addObservers(session, 45))
  expect([await arrivedAt(minute(0.4)), await arrivedAt(minute(0.5)), await arrivedAt(minute(1.4))]).toEqual([
    0, 20, 20,
  ])
  expect(codeOf(await steer(sent, "undo", minute(1.4)))).toBe("too_late_to_undo")
  expect(codeOf(await steer(sent, "stop", minute(2), await smallSession("other")))).toBe("no_such_message")
  accepted(await steer(sent, "pause", minute(2)))
  expect(await arrivedAt(minute(3))).toBe(20)
  accepted(await steer(sent, "resume", minute(3)))
  expect(await arrivedAt(minute(3))).toBe(40)
  accepted(await steer(sent, "stop", minute(4)))
  expect(await arrivedAt(minute(9))).toBe(40)
})

it("sends one member of 企业微信 at most 30 a minute, and the rest later", async () => {
  await use("wecom")
  for (let nth = 0; nth < 33; nth++) await notify(session, [session.people.王伟])
  await pumpAt(minute(0))
  expect([vendors.received.length, await arrivedAt(minute(3))]).toEqual([30, 33])
})

it("takes a notice back without a trace for its people", async () => {
  await use("wecom", "robot")
  accepted(await steer(await notify(session, await addObservers(session, 20)), "undo", minute(0.4)))
  expect([await arrivedAt(minute(1)), await db().noticeRecipient.count()]).toEqual([0, 0])
})

it("keeps quiet hours and avoids the full hour, unless somebody gives their name", async () => {
  await use("wecom")
  const night = at("2027-01-06", "23:10")
  await notify(session, [session.people.王伟], night)
  const urgent = await notify(session, [session.people.赵四], night)
  expect(await arrivedAt(night)).toBe(0)
  accepted(await steer(urgent, "urgent", night))
  expect([
    await arrivedAt(night),
    await arrivedAt(at("2027-01-07", "08:00")),
    await arrivedAt(at("2027-01-07", "08:01")),
  ]).toEqual([1, 1, 2])
  expect(await db().outboxMessage.count({ where: { urgentBy: session.organiser.name } })).toBe(1)
})

it("a dry run keeps nothing, and shows the words and the price of what is then sent", async () => {
  await use("gateway")
  const ids = await addObservers(session, 8)
  const tried = async (name: string) =>
    accepted(await dryRun((tx) => writeNotice(tx, session.organiser, noticeTo(session, ids), minute(0)), name))
  const { examples, sms } = await tried("")
  expect((await tried("孙辛")).examples).toMatchObject([{ name: "孙辛" }])
  expect([await db().notice.count(), await arrivedAt(minute(0))]).toEqual([0, 0])
  await notify(session, ids)
  await pumpAt(minute(0))
  expect(vendors.received.slice(0, 5).map(({ text }) => text.replace(/.{43}$/, "*".repeat(43)))).toEqual(
    examples.map(({ text }) => `【云溪人大】${text}`),
  )
  expect(sms).toMatchObject({ segments: 16, yuan: "0.80" })
})

it("uses the event's own short text, and refuses a field that its messages lack", async () => {
  await use("gateway")
  const save = (text: string) =>
    saveNoticeSettings(
      session.organiser,
      noticeSettingsInput.parse({ eventId: session.eventId, shortTexts: { "notice zh-CN": text } }),
    )
  for (const text of ["[地点]", "[称呼]"]) expect(codeOf(await save(text))).toBe("short_field_unknown")
  accepted(await save("[姓名]同志：[内容]"))
  await notify(session, [session.people.王伟])
  await pumpAt(minute(0))
  expect(vendors.received[0]?.text).toBe("【云溪人大】王伟同志：改在第四会议室。")
})

it("leaves one file for each message in the export folder", async () => {
  const url = mkdtempSync(path.join(tmpdir(), "huiwu-export-"))
  onTestFinished(() => rmSync(url, { recursive: true }))
  await switchOn({ kind: "folder", url })
  await notify(session, [session.people.王伟])
  await arrivedAt(minute(0))
  expect(readdirSync(url).map((name) => JSON.parse(readFileSync(path.join(url, name), "utf8")))).toMatchObject([
    { name: "王伟", to: "13900000000", subject: expect.stringContaining("会场调整") },
  ])
})

it("an urgent change replaces an older one that waits for the morning", async () => {
  await published(session)
  await db().handMessage.updateMany({ data: { toldAt: minute(0), how: "direct" } })
  await use("wecom")
  const night = at("2027-01-12", "23:10")
  for (const time of ["15:00", "16:00"]) {
    await db().meeting.update({ where: { id: session.debate }, data: { startsAt: at("2027-01-13", time) } })
    const { id, event } = await uncheckedVersion(session.organiser, session.eventId)
    await db().planVersion.update({ where: { id }, data: { urgent: time === "16:00" } })
    await db().$transaction((tx) => publish(tx, session.organiser, event, id, night, null))
    await pumpAt(night)
  }
  expect(vendors.received.map(({ text }) => text)).toEqual([
    expect.stringMatching(/14:30.*16:00/),
    expect.stringMatching(/14:30.*16:00/),
    expect.stringMatching(/请工作人员留意.*改为[^：]*16:00/s),
  ])
  expect(await arrivedAt(at("2027-01-13", "08:10"))).toBe(3)
  const { shown, rounds } = await deliveriesFor(session.organiser, session.eventId, { round: "", search: "" })
  expect(rounds.map(({ title }) => title).join()).toContain("请工作人员留意")
  expect(shown.title, "the deliveries open on the attendees' message").toContain("时间变更")
})

it("forgets what a messenger said of a number when its person is erased, and the rest after 30 days", {
  tags: "ci",
}, async () => {
  await use("wecom")
  const [first = "", second] = await addObservers(session, 2)
  await notify(session, [first, second])
  await pumpAt(minute(0))
  const kept = [await db().channelLookup.count()]
  accepted(await erasePerson(session.organiser, { eventId: session.eventId, participationId: first }))
  for (const days of [29, 31]) {
    await purgeOutbox(minute(days * 1440))
    kept.push(await db().channelLookup.count())
  }
  expect(kept).toEqual([2, 1, 0])
})

it("an urgent change to many does not wait to be taken back", async () => {
  await use("wecom")
  const to = await addObservers(session, 20)
  const { event } = await uncheckedVersion(session.organiser, session.eventId)
  const words = () => ({ title: "会场调整", body: "", lines: [] })
  await db().$transaction((tx) => tellPeople(tx, event, { key: "change:1", to, words, urgentBy: "张三" }, minute(0)))
  expect(await arrivedAt(minute(0))).toBe(20)
})

it("sends a first schedule by its own SMS template, with the day, time and place", async () => {
  const templates = { plan: { template: "PLAN", variables: "name, date, time, place" } }
  await switchOn({ ...vendors.settingsOf("tencent"), templates })
  await published(session)
  await notify(session, [session.people.王伟])
  await pumpAt(minute(1))
  expect(vendors.received.filter(({ text }) => text.startsWith("王伟"))).toMatchObject([
    { template: "PLAN", text: expect.stringMatching(/^王伟,1月13日,08:30,.*大礼堂/) },
    { template: "T1", text: "王伟,会场调整" },
  ])
})

it("a dry run of a version says when and where, and publishes nothing", async () => {
  await use("gateway")
  await checked(session)
  const asked = previewInput.parse({ eventId: session.eventId, name: "王伟", ofSubmitted: true })
  const { messages } = accepted(await previewReview(session.organiser, asked, minute(0), "zh-CN"))
  expect(messages.texts).toMatchObject([{ text: expect.stringMatching(/王伟.*1月13日.*08:30.*大礼堂/) }])
  expect([await latestPublished(db(), session.eventId), await arrivedAt(minute(1))]).toEqual([null, 0])
})
