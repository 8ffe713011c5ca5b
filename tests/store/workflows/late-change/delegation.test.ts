import { beforeEach, expect, it } from "vitest"
import { db, inTransaction } from "@/lib/platform/db"
import { seatingSettings } from "@/lib/seating/schema"
import { arrangeSeats } from "@/lib/seating/store/arrange"
import { changesSince } from "@/lib/session/itineraries/queries/changes-since"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { editionFor } from "@/lib/workflows/handbook/queries/edition"
import { correctionsSince } from "@/lib/workflows/handbook/rules/erratum"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { undoAndReview } from "@/tests/support/late-change"
import { accepted, published } from "../publishing/flow"
import { type LateDesk, lateDesk, later, saidBy } from "./desk"

freshDatabase()
filesAgree()

let late: LateDesk
let eventId: string
beforeEach(async () => {
  late = await lateDesk()
  eventId = late.session.eventId
  await db().participation.updateMany({ where: { eventId }, data: { wheelchair: false } })
})

async function moveTo(name: string, shortName: string) {
  const { id: groupId } = await db().group.findFirstOrThrow({ where: { eventId, shortName } })
  return late.asked({ what: "delegation", who: late.idOf(name), groupId })
}
const publish = async (versionId: string | null) =>
  accepted(await confirmUrgent(late.session.checker, versionId ?? "", later(6)))
const delegate = (name: string) => ({ kind: "delegate" as const, participationId: late.idOf(name), eventId, name })
async function pageOf(name: string) {
  const part = (await ownPart(delegate(name))) ?? expect.fail()
  const meetings = part.entries.flatMap(({ removed, title }) => (removed ? [] : title))
  return { group: part.groupName, meetings, news: JSON.stringify(await changesSince(delegate(name), part, 0)) }
}
const handbook = async () =>
  (await editionFor(late.session.organiser, eventId, "DEPUTY", { now: later(7), locale: "zh-CN" }))?.laidOut.rows ?? []

it("shows another delegation on the page and in the erratum only once it is published, and takes it back", async () => {
  const bus = await db().bus.create({ data: { eventId, name: "1号车", seats: 30 } })
  await db().busRider.create({ data: { busId: bus.id, participationId: late.idOf("赵四") } })
  await db().participation.update({ where: { id: late.idOf("赵四") }, data: { duty: "团长" } })
  await published(late.session)
  const before = { page: await pageOf("赵四"), seats: await late.seats(), printed: await handbook() }
  const input = await moveTo("赵四", "城关镇")
  const { lines } = await late.desk(input)
  expect(saidBy(lines, "itineraries.delegation")).toEqual(["赵四由南坪镇代表团改编入城关镇代表团，不再担任团长"])
  const { changeId, versionId } = accepted(await late.confirm(input))
  expect((await late.seats()).赵四).not.toBe(before.seats.赵四)
  expect(await pageOf("赵四")).toEqual(before.page)
  expect(correctionsSince(before.printed, await handbook())).toEqual([])

  await publish(versionId)
  expect(await pageOf("赵四")).toMatchObject({
    group: "城关镇代表团",
    meetings: ["第一次全体会议", "代表团审议"],
    news: expect.stringContaining("您改编入城关镇代表团"),
  })
  expect(correctionsSince(before.printed, await handbook())).toContainEqual(
    expect.objectContaining({ key: expect.stringMatching(/^buses/), is: expect.stringContaining("城关镇") }),
  )
  const duty = async () => (await db().participation.findUniqueOrThrow({ where: { id: late.idOf("赵四") } })).duty
  expect(await duty()).toBe("")

  await publish(accepted(await undoAndReview(late.session.organiser, { eventId, changeId }, later(9))).versionId)
  expect([await late.seats(), await duty()]).toEqual([before.seats, "团长"])
  expect(await pageOf("赵四")).toMatchObject({ group: "南坪镇代表团", meetings: before.page.meetings })
})

it("leaves a seat on the rostrum and a wheelchair's place as they are", async () => {
  await db().participation.update({ where: { id: late.idOf("王伟") }, data: { wheelchair: true } })
  for (const name of ["李龚", "王伟"]) expect((await late.desk(await moveTo(name, "南坪镇"))).lines.seats).toEqual([])
})

it("seats a rostrum again whose order is that of the list", async () => {
  const { organiser, planId } = late.session
  await db().participation.updateMany({ where: { eventId, category: "DEPUTY" }, data: { presidiumDuty: "主席团成员" } })
  const settings = seatingSettings.parse({ rostrum: "presidium" })
  accepted(await inTransaction((tx) => arrangeSeats(tx, organiser, { eventId, planId, settings })))
  await published(late.session)
  const before = await late.seats()
  await publish(accepted(await late.confirm(await moveTo("李龚", "南坪镇"))).versionId)
  expect((await late.seats()).王伟).toBe(before.李龚)
})

it("knows no delegation of another event, and no change to one's own", async () => {
  const other = await db().group.findFirstOrThrow({ where: { eventId: { not: eventId } } })
  const foreign = late.asked({ what: "delegation", who: late.idOf("赵四"), groupId: other.id })
  expect((await late.confirm(foreign)).refusal.code).toBe("no_such_group")
  expect((await late.confirm(await moveTo("赵四", "南坪镇"))).refusal.code).toBe("nothing_differs")
})
