import { beforeAll, expect, test } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { db } from "@/lib/platform/db"
import { shiftPaperInput } from "@/lib/session/shifts/schema"
import { archivePart } from "@/lib/session/shifts/store/archive"
import { printShifts, printTasksWithDuties } from "@/lib/session/shifts/store/papers"
import { taskPaperInput } from "@/lib/session/tasks/schema"
import { loadOutdatedReports } from "@/lib/workflows/reprints/queries/outdated"
import { reprintOutdated } from "@/lib/workflows/reprints/store/reprint"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"
import { addPerson, at, type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { textOf } from "@/tests/support/pdf-text"
import { storeShift } from "@/tests/support/shifts/stored"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let session: SmallSession
let other: SmallSession
let an: string
const when = { now: NOW, locale: "zh-CN" } as const
const print = (input: object, actor = session.organiser) =>
  printShifts(actor, shiftPaperInput.parse({ eventId: session.eventId, ...input }), when)
const pagesOf = async (input: object): Promise<string[]> =>
  (await textOf(new Uint8Array(accepted(await print(input)).bytes))).map(({ boxes }) =>
    boxes.map(({ text }) => text.replace(/\s/g, "")).join(""),
  )

beforeAll(async () => {
  session = await smallSession()
  other = await smallSession("2")
  const { eventId } = session
  await db().event.update({
    where: { id: eventId },
    data: { settings: { contactName: "周主任", contactPhone: "6621000" } },
  })
  an = await addPerson(eventId, "安宁", null, false, "STAFF")
  const bai = await addPerson(eventId, "白露", null, false, "STAFF")
  const hours = (day: string, from: string, to: string) => ({ eventId, startsAt: at(day, from), endsAt: at(day, to) })
  await storeShift({ ...hours("2027-01-14", "08:00", "09:00"), post: "引导", place: "东门" }, [an])
  const desk = { post: "签到", place: "大厅", needed: 4, instructions: "钥匙在门卫处" }
  await storeShift({ ...hours("2027-01-13", "07:30", "10:00"), ...desk }, [an, bai])
  await storeShift({ ...hours("2027-01-13", "14:00", "15:00"), post: "递话筒", cancelled: true }, [an])
  const task = await db().task.findFirstOrThrow({ where: { eventId }, omit: { id: true } })
  const own = { eventId, kind: "OTHER", area: task.area, ownerId: an }
  await db().task.createMany({
    data: [
      { ...own, title: "领取胸牌" },
      { ...own, title: "订水", status: "DONE" },
    ],
  })
})

test("the rota shows each day's shifts with names and open places, and no phone number or cancelled shift", async () => {
  const page = (await pagesOf({ paper: "rota" })).join("|")
  expect(page).toMatch(/1月13日.*签到大厅0?7:30–10:00安宁、白露□缺2人[^|]*1月14日.*引导东门0?8:00–0?9:00安宁/)
  expect(page).not.toMatch(/递话筒|13900000000|6621000/)
  expect(accepted(await print({ paper: "rota", format: "xlsx" })).fileName).toBe("排班表.xlsx")
})

test("each person has a page with their own shifts in order, their open tasks and whom to ring", async () => {
  const [first, second, ...rest] = await pagesOf({ paper: "people" })
  expect(rest).toEqual([])
  expect(first).toMatch(/安宁.*周主任6621000.*签到大厅白露钥匙在门卫处.*引导东门.*领取胸牌/)
  expect(first).not.toMatch(/递话筒|订水/)
  expect(second).toMatch(/^白露.*周主任6621000.*签到大厅安宁/)
  expect(second).not.toMatch(/引导|领取胸牌/)
  expect(await pagesOf({ paper: "people", of: an })).toEqual([expect.stringContaining("领取胸牌")])
})

test("a notebook holds the shifts of a rota that has been sent, and the time and room of a task's meeting", async () => {
  const { eventId, organiser, debate } = session
  const task = { eventId, kind: "OTHER", title: "摆茶水", ownerId: an, meetingId: debate }
  await db().task.create({ data: { ...task, dueAt: at("2027-01-13", "13:00") } })
  const notebooks = async (): Promise<string> => {
    const input = taskPaperInput.parse({ eventId, paper: "notebook" })
    const { bytes } = accepted(await printTasksWithDuties(organiser, input, when))
    const pages = await textOf(new Uint8Array(bytes))
    return pages.map(({ boxes }) => boxes.map(({ text }) => text.replace(/\s/g, "")).join("")).join("|")
  }
  await db().rota.deleteMany({ where: { eventId } })
  expect(await notebooks()).not.toContain("钥匙在门卫处")
  await db().rota.create({ data: { eventId, sentAt: NOW } })
  const pages = await notebooks()
  expect(pages).toMatch(
    /安宁[^|]*7:30–10:00班次：签到大厅钥匙在门卫处[^|]*摆茶水代表团审议1月13日[^|]*14:30[^|]*第四会议室[^|]*班次：引导东门[^|]*领取胸牌/,
  )
  expect(pages).toMatch(/白露[^|]*班次：签到大厅/)
  expect(pages).not.toContain("递话筒")
})

test("outsiders and door staff get nothing, and nothing is printed or archived where there are no shifts", async () => {
  const door = await makeUser("door", "DOOR", { eventId: session.eventId })
  for (const actor of [session.outsider, door])
    expect(codeOf(await print({ paper: "rota" }, actor))).toBe("no_such_event")
  for (const input of [{ paper: "rota" }, { paper: "people", of: an }])
    expect(codeOf(await print({ ...input, eventId: other.eventId }, other.organiser))).toBe("nothing_to_print")
  const archived = async ({ organiser: actor, eventId }: SmallSession) => {
    const { event } = (await eventFor(actor, eventId)) ?? expect.unreachable()
    return (await archivePart({ actor, event, ...when } as Parameters<typeof archivePart>[0])).papers
  }
  expect(await archived(session)).toMatchObject([{ day: "2027-01-13", title: expect.stringContaining("排班表") }])
  expect(await archived(other)).toEqual([])
})

test("a printed rota is outdated by another person, place or time, until everything outdated is printed again", async () => {
  const { eventId, organiser, outsider } = session
  const where = { eventId, post: "引导" }
  const isPrintedRotaOutdated = async (actor: typeof organiser): Promise<boolean> =>
    (await loadOutdatedReports(actor, eventId, NOW)).some(({ kind }) => kind === "rota")
  const changes = [
    () => db().dutyShift.updateMany({ where, data: { place: "西门" } }),
    () => db().dutyShift.updateMany({ where, data: { endsAt: at("2027-01-14", "09:30") } }),
    () => db().shiftHolder.deleteMany({ where: { participationId: an } }),
  ]
  accepted(await print({ paper: "rota" }))
  for (const change of changes) {
    expect(await isPrintedRotaOutdated(organiser)).toBe(false)
    await change()
    expect(await isPrintedRotaOutdated(organiser)).toBe(true)
    expect(await isPrintedRotaOutdated(outsider)).toBe(false)
    expect(accepted(await reprintOutdated(organiser, eventId, when)).bytes.includes("排班表.pdf")).toBe(true)
  }
  expect(codeOf(await reprintOutdated(organiser, eventId, when))).toBe("nothing_changed")
})

test("each day of a rota that is too long for one page begins a page", async () => {
  const hours = { eventId: session.eventId, startsAt: at("2027-01-14", "10:00"), endsAt: at("2027-01-14", "11:00") }
  for (let number = 1; number <= 6; number++) await storeShift({ ...hours, post: `验票${number}` })
  expect(await pagesOf({ paper: "rota" })).toEqual([
    expect.not.stringContaining("引导"),
    expect.stringContaining("引导"),
  ])
})
