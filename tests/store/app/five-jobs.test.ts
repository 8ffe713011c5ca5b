import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { issueClaim } from "@/lib/core/accounts/store/claim"
import { db } from "@/lib/platform/db"
import { freshDatabase } from "@/tests/support/database"
import { textOf } from "@/tests/support/pdf-text"
import { act, actAs, get } from "@/tests/support/releases/visitor"

freshDatabase()

const input = (name) => readFileSync(`tests/fixtures/releases/inputs/${name}`, "utf8")

/** The plenary and a delegation's meeting overlap in one room. */
const SCHEDULE = `编号,会议名称,类型,日期,开始,结束,会场,参加范围,主持
1,第一次全体会议,全体会议,2027-01-13,09:00,11:00,人民会堂·大礼堂,全体代表；列席人员,崔毅
2,城关镇代表团审议,代表团会议,2027-01-13,10:30,12:00,人民会堂·大礼堂,城关镇代表团,崔毅
`

async function importFile(preview, confirm, text, more = {}) {
  const upload = { ...more, file: new File([text], "list.csv"), answers: {} }
  const { digest } = JSON.parse(new TextDecoder().decode(await act(preview, upload)))
  await act(confirm, { ...upload, digest })
}

test("server actions lead from a list and a schedule to conflicts, seats, tasks, a notice, a phone and a chart", async () => {
  await act("claim", {
    token: (await issueClaim()).token,
    loginName: "admin",
    displayName: "周海燕",
    password: "qx7m-vk2t-hw9r-zp4c",
  })
  await actAs("admin")
  await act("createAccount", { loginName: "shenhe", displayName: "陈国平", role: "CHECKER" })
  const checker = await db().user.update({ where: { loginName: "shenhe" }, data: { mustChangePassword: false } })

  // Meetings
  await importFile("previewRooms", "importRooms", input("rooms.csv"))
  const hall = await db().room.findFirstOrThrow({ where: { name: "大礼堂" } })
  await act("saveHall", { roomId: hall.id, description: JSON.parse(input("hall.json")), confirmed: true, readAt: null })
  const titles = { title: "云溪县第十九届人民代表大会第二次会议", shortTitle: "县十九届人大二次会议" }
  await act("createEvent", { ...titles, startsOn: "2027-01-13", endsOn: "2027-01-13", zone: "Asia/Shanghai" })
  const { id: eventId } = await db().event.findFirstOrThrow({ where: titles })
  await act("putMember", { eventId, userId: checker.id, areas: [] })
  await importFile("previewImport", "confirmImport", input("roster.csv"), { eventId })
  await importFile("previewSchedule", "confirmSchedule", SCHEDULE, { eventId })
  const [plenary, group] = await db().meeting.findMany({ orderBy: { code: "asc" } })
  const idOf = async (name) => (await db().participation.findFirstOrThrow({ where: { eventId, person: { name } } })).id

  // Seating
  await act("createPlan", { eventId, meetingId: plenary.id })
  await act("arrange", { eventId, planId: (await db().seatingPlan.findFirstOrThrow()).id, settings: { gapRows: 0 } })

  // Tasks
  await act("applyKeyTasks", { eventId })
  await act("assignOwner", {
    eventId,
    taskIds: (await db().task.findMany()).map(({ id }) => id),
    ownerId: await idOf("陆翔"),
  })
  const task = { title: "布置会场", standard: "", dueAt: "2027-01-12T09:00:00.000Z", priority: 2, helperIds: [] }
  await act("createTask", { eventId, meetingId: plenary.id, ...task, ownerId: await idOf("苏波") })

  // Conflicts
  const move = (time, roomId) => {
    const from = Date.parse(`2027-01-13T${time}+08:00`) / 60_000
    return act("moveMeetings", {
      eventId,
      moves: [{ meetingId: group.id, revision: group.revision, from, to: from + 90, roomId }],
    })
  }
  await expect(act("propose", { eventId, note: "" })).rejects.toThrow("not_ready")
  await expect(move("10:00", hall.id)).rejects.toThrow(/room_taken.*第一次全体会议/)
  await move("14:30", (await db().room.findFirstOrThrow({ where: { name: "第一会议室" } })).id)

  // Notices
  await act("propose", { eventId, note: "" })
  const { id: versionId } = await db().planVersion.findFirstOrThrow()
  await actAs("shenhe")
  await act("check", { versionId })
  await actAs("admin")
  await act("publish", { versionId, answerBy: null })
  const { notice } = await db().noticeRecipient.findFirstOrThrow({
    where: { participationId: await idOf("王伟") },
    include: { notice: true },
  })
  expect(notice.body).toContain("开幕：1月13日 周三 09:00，人民会堂大礼堂")

  const read = async (name, page = "") => {
    const [link] = /\/p\/[\w-]+/.exec(
      JSON.stringify(await act("showLink", { eventId, participationId: await idOf(name) })),
    )
    return (await get(link + page)).text()
  }
  const phone = (await read("王伟")).replace(/<[^>]*>/g, "")
  for (const text of ["第一次全体会议", "09:00", "大礼堂", "2排1座"]) expect(phone).toContain(text)
  const calendar = await read("王伟", "/calendar.ics")
  expect(calendar).toMatch(/DTSTART[^:]*:20270113T(?:063000Z|143000\r)/)
  expect(calendar).toMatch(/DTSTART[^:]*:20270113T(?:010000Z|090000\r)/)
  expect(await read("苏波")).toContain("布置会场")

  const chart = await get(`/api/events/${eventId}/documents/seat-chart?version=1&meeting=${plenary.id}`)
  const pages = await textOf(new Uint8Array(await chart.arrayBuffer()))
  const printed = pages
    .flatMap(({ boxes }) => boxes.map(({ text }) => text))
    .join("")
    .replace(/\s/g, "")
  for (const text of ["第一次全体会议", "9:00至11:00", "崔毅", "王伟", "欧阳静"]) expect(printed).toContain(text)
})
