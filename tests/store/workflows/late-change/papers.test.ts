// @module-tag long
import { expect, test } from "vitest"
import { printSlips } from "@/lib/cars/car-accounts/store/papers"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { attendancePaperInput } from "@/lib/day/attendance/schema/inputs"
import { printAttendance } from "@/lib/day/attendance/store/papers"
import { busPaperInput } from "@/lib/logistics/buses/schema/inputs"
import { printBuses } from "@/lib/logistics/buses/store/paper"
import { db, inTransaction } from "@/lib/platform/db"
import { editionFor } from "@/lib/workflows/handbook/queries/edition"
import { printChange } from "@/lib/workflows/late-change/store/papers"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { accepted, NOW, published } from "../publishing/flow"
import { busySession } from "./busy-session"
import { lateDesk, later } from "./desk"

freshDatabase()

const when = { now: later(20), locale: "zh-CN" as const }
const read = async (printed: ReturnType<typeof printBuses>): Promise<string> =>
  (await textInFile(Buffer.from(accepted(await printed).bytes))).replace(/\s/g, "")

test("the papers of a ride say who has no bus or rides once, whom to ring, and whose they are", async () => {
  const { organiser, eventId, opening, people, askCar } = await busySession()
  const { id: busId } = await db().bus.findFirstOrThrow({ where: { eventId } })
  await db().rideChoice.create({ data: { participationId: people.张三, meetingId: opening, busId } })
  const lists = await read(printBuses(organiser, busPaperInput.parse({ eventId }), when))
  expect.soft(lists).toMatch(/草稿.*\d人尚未安排车辆.*单场乘车.*张三.*尚未安排车辆的人员.*王伟/)
  const { gaps } = await editionFor(organiser, eventId, "DEPUTY", when)
  expect.soft(gaps.map(({ sentence }) => sentence).join()).toContain("人尚未安排车辆")

  const rider = await db().person.create({ data: { name: "闵红", phone: "13900002207" } })
  const { requestId } = accepted(await askCar({ riderIds: [rider.id], alone: true, contact: "郝文静" }))
  accepted(await inTransaction((tx) => dispatchRequests(tx, organiser, [requestId], NOW)))
  const settings = { name: "云溪县人大办" }
  await db().officeSettings.upsert({
    where: { id: "office" },
    create: { id: "office", settings },
    update: { settings },
  })
  const slips = await read(printSlips(organiser, { day: "2027-01-13", by: "trip" }, when))
  expect.soft(slips).toContain("联系人郝文静联系电话闵红13900002207")
  expect.soft(slips.match(/派车单云溪县人大办/g)).toHaveLength(await db().trip.count())
  const sheets = await read(printSlips(organiser, { day: "2027-01-13", by: "car" }, when))
  expect.soft(sheets.match(/出车单云溪县人大办/g)).toHaveLength(2)
})

test("after a leave and a later version, the papers are of one version and say so, and no badge is made", async () => {
  const { session, asked, idOf, confirm } = await lateDesk()
  const { organiser, eventId, opening } = session
  const leave = asked({ what: "leave", who: idOf("王伟"), scope: "event", reason: "住院", approvedBy: "李秋实" })
  const { changeId, versionId } = accepted(await confirm(leave))
  accepted(await confirmUrgent(session.checker, versionId ?? "", later(6)))
  await db().meeting.update({ where: { id: opening }, data: { title: "开幕大会" } })
  await published(session)
  const pack = await read(printChange(organiser, { eventId, changeId }, when))
  expect.soft([...new Set(pack.match(/第\d版(?=·印制)/g))]).toEqual(["第3版"])
  expect.soft(pack).toContain("本次变动随第2版发布")

  const badges = (person: string) =>
    read(printAttendance(organiser, attendancePaperInput.parse({ eventId, paper: "badges", person }), when))
  expect.soft(await badges("")).not.toContain("王伟")
  expect(await badges("")).toContain("张三")
  expect(await badges(idOf("王伟"))).toContain("王伟")
})
