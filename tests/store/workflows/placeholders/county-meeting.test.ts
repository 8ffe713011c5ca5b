// @module-tag long
import { beforeAll, expect, it } from "vitest"
import { receiptLines } from "@/lib/core/notices/queries/receipts"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { tickLines } from "@/lib/workflows/by-hand/store/tick"
import { giveName } from "@/lib/workflows/placeholders/store/give-name"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { freshDatabase } from "@/tests/support/database"
import { accepted, MONDAY, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { pasteIntoTable, unitPlaces } from "@/tests/support/unit-table"

freshDatabase()

const LEADERS = ["周建国", "吴海燕"]
const HEADS = { 县财政局: "钱伟", 县教育局: "褚强", 县应急管理局: "蒋勇", 县发改局: "韩梅" }
let office: SmallOffice
let day = 10
beforeAll(async () => {
  office = await smallOffice("县政府办公室", LEADERS)
  for (const [unit, name] of Object.entries(HEADS)) await db().person.create({ data: { name, unit, post: "局长" } })
})

async function announce(names: string) {
  const { eventId, meetingId } = await office.hold({ names, day: `2027-03-${day++}`, chair: office.personIds[0] })
  accepted(await sendMeetingNotice(office.admin, { meetingId }, MONDAY))
  const matters = async () => (await untoldFor(office.admin, MONDAY, eventId)).matters
  const post = async (): Promise<string> => {
    const [matter] = await matters()
    const { text } = await groupTextOf(matter)
    accepted(await tickLines(office.admin, { round: matter.round, how: "group", via: "" }, MONDAY))
    return text
  }
  return { eventId, meetingId, matters, post, places: () => unitPlaces(office.admin, eventId) }
}

it("names whom a group's text tells, and reaches both places of a unit", async () => {
  const { eventId, meetingId, post } = await announce("县财政局2人")
  const unreached = async () => (await receiptLines(db(), eventId, null)).filter(({ reach }) => reach === "none")
  expect(await unreached()).toHaveLength(4)
  expect((await untoldFor(office.admin, MONDAY, eventId)).people).toBe(4)
  expect(await post()).toMatch(/参加人员：\n副主任周建国、吴海燕；\n县财政局2人。\n/)
  expect(await unreached()).toEqual([])
  await db().person.create({ data: { name: "郑立新", post: "副县长" } })
  await office.correct(meetingId, { names: "郑立新", without: [office.personIds[1]] })
  expect(await post()).toContain("通知对象：郑立新。")
})

it("keeps units and observers out of the leaders' row, and announces a new room without seats", async () => {
  const { eventId, meetingId, matters, post, places } = await announce("各局主要负责人")
  const besideChair = async (): Promise<string[]> => {
    const { people, seating } = (await latestPublished(db(), eventId)).snapshot
    const rows = new Map(
      seating[0].seats.map(({ participationId, section, row }) => [participationId, `${section} ${row}`]),
    )
    return people.filter(({ id }) => rows.get(id) === rows.get(people[0].id)).map(({ name }) => name)
  }
  expect((await places()).map(({ unit }) => unit)).toEqual(Object.keys(HEADS))
  expect(await besideChair()).toEqual(LEADERS)
  const { settings } = await db().event.findUnique({ where: { id: eventId } })
  await db().event.update({
    where: { id: eventId },
    data: { settings: { ...(settings as object), eventType: "ordinary" } },
  })
  await db().seatingPlan.update({ where: { meetingId }, data: { settings: { rostrum: "leaders" } } })
  await post()
  accepted(await giveName(office.admin, { eventId, participationId: (await places())[0].id, text: "钱伟" }, MONDAY))
  const hall = accepted(
    await addRoom(office.admin, { venue: "机关", layout: "剧院式", name: "大会议室", capacity: 100 }),
  )
  await office.correct(meetingId, { roomId: hall.id })
  expect(await besideChair()).toEqual(LEADERS)
  expect(await post()).not.toContain("座位")
  expect(await matters()).toEqual([])
  await db().person.create({ data: { name: "苏婷", post: "科员" } })
  await office.correct(meetingId, { names: "列席：苏婷" })
  expect(await besideChair()).toEqual(LEADERS)
  expect(await db().seatAssignment.count({ where: { participation: { eventId, category: "OBSERVER" } } })).toBe(1)
})

it.each(["褚强局长出差，卫红副局长代会", "褚强请假，卫红代"])(
  "reads %s in a chain, and asks about a title and a misspelling",
  async (words) => {
    const { eventId, places } = await announce("各局主要负责人")
    await pasteIntoTable(office.admin, eventId, `1. 教育局 ${words}\n2. 发改局 韩局长\n3. 应急局 蒋永 局长`, 2)
    expect((await places()).map(({ name }) => name)).toEqual(["", "卫红", "蒋勇", "韩梅"])
  },
)

it("tells a new room as a change beside a new unit, names units that have reported, and asks only for missing names", async () => {
  const { eventId, meetingId, matters, post, places } = await announce("县财政局")
  await post()
  accepted(await giveName(office.admin, { eventId, participationId: (await places())[0].id, text: "钱伟" }, MONDAY))
  if ((await matters()).length > 0) await post()
  const room = accepted(await addRoom(office.admin, { venue: "机关", layout: "剧院式", name: "东厅", capacity: 100 }))
  await office.correct(meetingId, { roomId: room.id, names: "县教育局2人" })
  const unit = (await matters())[0].open.find(({ awaitsName }) => awaitsName)
  expect(JSON.stringify(unit.words.lines).match(/\d座/g)).toHaveLength(2)
  const text = await post()
  expect(text).toMatch(/东厅召开，时间不变。.*通知对象：.*县财政局（钱伟）.*接龙报送.*县教育局/s)
  expect(text).not.toContain("能否参加")
  expect(text).toContain("新增参会：县教育局。此前未通知，请按上述时间、地点参加。")
})
