// @module-tag long
import { mkdirSync, writeFileSync } from "node:fs"
import { beforeAll, describe, expect, it } from "vitest"
import { recordMeetingLeave } from "@/lib/core/presence/store/meeting-leave"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { bookFor } from "@/lib/day/attendance/queries/book"
import { headFigures } from "@/lib/day/attendance/rules/tally"
import { attendancePaperInput } from "@/lib/day/attendance/schema/inputs"
import { enterAttendance } from "@/lib/day/attendance/store/enter"
import { countHeads } from "@/lib/day/attendance/store/head-count"
import { printAttendance } from "@/lib/day/attendance/store/papers"
import { groupedBy } from "@/lib/kernel/grouped"
import { setOfficeProfile } from "@/lib/kernel/office-profile"
import { db, transaction } from "@/lib/platform/db"
import { readDocumentLines, readTables } from "@/lib/platform/xlsx"
import { DOCUMENT_KINDS, documentInput } from "@/lib/session/documents/schema"
import { type PrintedFile, printDocument } from "@/lib/session/documents/store/print"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { meetingPapers } from "@/lib/workflows/meeting-page/queries/papers"
import { loadPlaces } from "@/lib/workflows/placeholders/queries/places"
import { countPlaces } from "@/lib/workflows/placeholders/rules/count-places"
import { giveName } from "@/lib/workflows/placeholders/store/give-name"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { unitPaperInput } from "@/lib/workflows/small-meetings/schema/unit-papers"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { printMeetingPapers, printUnitPaper } from "@/lib/workflows/small-meetings/store/print"
import { approveSubstitute } from "@/tests/support/approve-substitute"
import { freshDatabase } from "@/tests/support/database"
import { CHINESE_COMPANY } from "@/tests/support/office-profile"
import { collisions, textOf } from "@/tests/support/pdf-text"
import { accepted, MONDAY, refusalOf, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { makeUser } from "@/tests/support/users"

// The files stay in test-results/papers/by-unit.

freshDatabase()

const LEADERS = { 周建国: "区长", 李明华: "常务副区长", 赵铁军: "副区长", 陈晓东: "副区长", 孙立新: "办公室主任" }
const BUREAUS =
  "发改 教育 工信 民政 财政 人社 住建 交通 水务 商务 文旅 卫健 城管 应急 统计 审计 市场监督管理 自然资源和规划"
    .split(" ")
    .map((name) => `区${name}局`)
const TOWNS = "白沙镇 青山镇 河口镇 石桥乡 东城街道 西城街道 南苑街道 临江经济技术开发区管理委员会".split(" ")
const NAMES = [..."刘杨钱林梁郑唐秦董武彭韩冯蒋沈陆姜贺"].flatMap((family) => [`${family}志强`, `${family}丽`])
const CONGRESS_WORDS = /常委会|代表|秘书长|主席团|大会(?!议)|人大/
const PAPERS = unitPaperInput.shape.paper.options.filter((paper) => paper !== "reasons")
const FORMATS = ["pdf", "docx", "xlsx"] as const
const at = (time: string, day = "2027-03-09"): Date => new Date(`${day}T${time}:00+08:00`)
const when = { now: at("10:30"), locale: "zh-CN" } as const

let office: SmallOffice
let ids: { eventId: string; meetingId: string }
let beforeMeeting: string

const placesOf = async (meetingId: string, now = when.now) =>
  loadPlaces(office.admin, await smallMeetingFor(office.admin, meetingId), now)

/** All text of a file, without white space. */
async function read({ bytes, fileName }: PrintedFile): Promise<string> {
  mkdirSync("test-results/papers/by-unit", { recursive: true })
  writeFileSync(`test-results/papers/by-unit/${fileName}`, bytes)
  const file = { name: fileName, bytes }
  const parts = fileName.endsWith("pdf")
    ? (await textOf(bytes)).flatMap(({ boxes }) => boxes.map(({ text }) => text))
    : fileName.endsWith("docx")
      ? accepted(await readDocumentLines(file))
      : accepted(await readTables(file)).flatMap(({ rows }) => rows.flat())
  return parts.join("").replace(/\s/g, "")
}
const byUnit = async (paper, format, moment: Parameters<typeof printUnitPaper>[2] = when) =>
  accepted(await printUnitPaper(office.admin, { ...ids, paper, format }, moment))
const document = (ask: object) =>
  printDocument(
    office.admin,
    ids.eventId,
    documentInput.parse({ meeting: ids.meetingId, version: "draft", ...ask }),
    when,
  )
const checkIn = async (meeting: typeof ids, participationIds: string[], now: Date) => {
  const entry = { participationIds, kind: "IN", way: "paper", time: "09:55", reason: "签到表" } as const
  accepted(await enterAttendance(office.admin, { ...meeting, ...entry }, now))
  accepted(await countHeads(office.admin, { ...meeting, purpose: "opening" }, now))
}

/** The units whose people do not sit side by side in one row. */
async function unitsApart(meetingId: string): Promise<string[]> {
  const { hall, assignments: seats } = await db().seatingPlan.findUnique({
    where: { meetingId },
    include: { hall: true, assignments: { include: { participation: true } } },
  })
  const drawn = new Map(hallGeometry(hall.description as never).seats.map((seat) => [seat.id, seat]))
  const units = [...groupedBy(seats, ({ participation }) => participation.forUnit)].filter(([unit]) => unit !== "")
  expect(units.filter(([, own]) => own.length > 1)).not.toEqual([])
  return units
    .filter(([, own]) => {
      const places = own.map(({ seatId }) => drawn.get(seatId)).sort((a, b) => a.seatIndex - b.seatIndex)
      return places.some(
        (seat, n) => seat.rowIndex !== places[0].rowIndex || seat.seatIndex !== places[0].seatIndex + n,
      )
    })
    .map(([unit]) => unit)
}

// 40 places. Three are never named, one is on leave, and two unnamed ones and one named one do not come.
beforeAll(async () => {
  office = await smallOffice("临江区人民政府办公室", Object.keys(LEADERS))
  setOfficeProfile({ ...CHINESE_COMPANY, organisation: "public" })
  for (const [index, post] of Object.values(LEADERS).entries()) {
    const personId = office.personIds[index]
    await db().person.update({ where: { id: personId }, data: { unit: "区政府", post } })
    await db().leaderRank.create({ data: { personId, position: index + 1 } })
  }
  const hall = accepted(
    await addRoom(office.admin, { venue: "机关", layout: "课桌式", name: "一楼会议厅", capacity: 80 }),
  )
  const lines = [...BUREAUS.map((unit) => `${unit}1人`), ...TOWNS.map((unit) => `${unit}2人`), "区城投集团1人"]
  const form = { title: "全区安全生产工作会议", roomId: hall.id, names: lines.join("\n"), chair: office.personIds[0] }
  const { eventId, meetingId } = await office.hold(form)
  ids = { eventId, meetingId }
  accepted(await sendMeetingNotice(office.admin, { meetingId }, MONDAY))
  const places = (await placesOf(meetingId)).filter(({ isUnitPlace }) => isUnitPlace)
  for (const [index, { id }] of places.slice(0, -3).entries())
    accepted(await giveName(office.admin, { eventId, participationId: id, text: `${NAMES[index]} 主任` }, MONDAY))
  await db().participation.update({ where: { id: places[4].id }, data: { inPlaceOf: "马文斌", inPlaceReason: "住院" } })
  const { event } = await smallMeetingFor(office.admin, meetingId)
  const leave = { participationId: places[0].id, meetingId, substitute: null, reason: "住院", approvedBy: "" }
  accepted(await transaction((tx) => recordMeetingLeave({ tx, actor: office.admin, event, now: MONDAY }, leave)))
  beforeMeeting = await read(await byUnit("absences", "pdf", { ...when, now: MONDAY }))
  const away = [places[0], places[1], ...places.slice(-2)].map(({ id }) => id)
  const all = (await placesOf(meetingId)).map(({ id }) => id)
  await checkIn(
    ids,
    all.filter((id) => !away.includes(id)),
    when.now,
  )
})

describe("the counts", () => {
  const tallyOf = async (meeting: typeof ids, now: Date) => {
    const { roll, lines } = await bookFor(office.admin, meeting, now)
    const { due, came, excused, missing } = headFigures(roll, lines, "opening").tally
    return { expected: due, present: came, leave: excused, absent: missing }
  }

  it("are the same in the register and in the table, and include places that were never named", async () => {
    const figures = { expected: 40, present: 36, leave: 1, absent: 3 }
    expect(countPlaces(await placesOf(ids.meetingId))).toMatchObject(figures)
    expect(await tallyOf(ids, when.now)).toEqual(figures)
    for (const paper of ["count", "statistics"]) {
      const input = attendancePaperInput.parse({ ...ids, meeting: ids.meetingId, paper, number: 1 })
      const text = await read(accepted(await printAttendance(office.admin, input, when)))
      expect(text).toContain("40人，实到36人，请假1人，缺席3人")
    }
  })

  it("agree about observers and an approved substitute", async () => {
    const day = "2027-03-10"
    const { eventId, meetingId } = await office.hold({ day, names: "区财政局1人\n列席：区审计局1人" })
    const meeting = { eventId, meetingId }
    accepted(await sendMeetingNotice(office.admin, { meetingId }, MONDAY))
    await approveSubstitute(office.admin, eventId, (await placesOf(meetingId))[1].id, "吴海燕")
    const now = at("10:30", day)
    const coming = (await placesOf(meetingId, now)).filter(({ isObserver }) => !isObserver)
    await checkIn(
      meeting,
      coming.map(({ attendeeId }) => attendeeId),
      now,
    )
    const figures = { expected: 7, present: 6, leave: 0, absent: 1 }
    expect(countPlaces(await placesOf(meetingId, now))).toMatchObject({ ...figures, substitutes: 1 })
    expect(await tallyOf(meeting, now)).toEqual(figures)
  })
})

describe.each(FORMATS)("as %s", (format) => {
  it("the attendee list has the leaders first, and says who came, stood in, was on leave or was absent", async () => {
    const text = await read(await byUnit("list", format))
    expect(text).toMatch(/参会名单.*应到40人，实到36人，请假1人，缺席3人；替会1人。.*1区政府周建国区长/)
    expect(text).toMatch(/孙立新办公室主任已到6区发改局刘志强主任请假.*区财政局钱志强主任替马文斌.*40区城投集团缺席/)
  })

  it("the sign-in sheet has a line for each place, with no name where none was given", async () => {
    expect(await read(await byUnit("sign-in", format))).toMatch(/签名.*1区政府周建国.*40区城投集团\d+排\d+座/)
  })

  it("the report of absences gives the figures, then who of which unit", async () => {
    const text = await read(await byUnit("absences", format))
    expect(text).toContain("应到40人，实到36人，请假1人，缺席3人；替会1人。")
    expect(text).toMatch(
      /1请假区发改局刘志强主任2缺席区教育局刘丽主任3缺席临江.*未报4缺席区城投集团未报5替会区财政局钱志强/,
    )
  })
})

it("calls nobody absent before the meeting", () => {
  expect(beforeMeeting).toMatch(/已报36人，请假1人，未报3人.*尚无签到记录.*2未报临江/)
})

it("words the papers in English, with nothing printed over anything else", async () => {
  for (const paper of PAPERS) {
    const file = await byUnit(paper, "pdf", { ...when, locale: "en" })
    expect(await read(file)).toContain("40expected")
    expect((await textOf(file.bytes)).flatMap(collisions)).toEqual([])
  }
})

it("gives no paper to door staff or to an account that may not see the meeting", { tags: "ci" }, async () => {
  const door = await makeUser("门岗", "DOOR")
  await db().eventMember.create({ data: { eventId: ids.eventId, userId: door.id } })
  const input = { ...ids, paper: "list", format: "pdf" } as const
  expect(refusalOf(await printUnitPaper(door, input, when))).toBe("no_files")
  expect(refusalOf(await printUnitPaper(await makeUser("别科", "CLERK"), input, when))).toBe("nothing_to_print")
})

it("lists the papers on the meeting's page, and ends the bundle with the sign-in sheet by unit", async () => {
  const page = await meetingPageFor(office.admin, ids.meetingId, "zh-CN", when.now)
  const papers = Object.values(await meetingPapers(office.admin, page, "zh-CN", when.now)).flat()
  expect(papers.map(({ excel }) => excel)).toEqual(
    expect.arrayContaining(PAPERS.map((paper) => `/meetings/${ids.meetingId}/by-unit?paper=${paper}&format=xlsx`)),
  )
  expect(papers.filter(({ pdf }) => pdf?.includes("posts=unit"))).toHaveLength(1)
  const bundle = await read(accepted(await printMeetingPapers(office.admin, ids.meetingId, when)))
  expect(bundle).toMatch(/座次图.*签到表.*序号单位姓名职务座位签名备注/)
  expect(bundle).not.toContain("序号姓名")
})

describe("the seats", () => {
  it("put the leaders at the top table, and each unit's people side by side", async () => {
    const places = await placesOf(ids.meetingId)
    expect(places.filter(({ seat }) => seat?.section === "主席台").map(({ name }) => name)).toEqual(
      Object.keys(LEADERS),
    )
    expect(await unitsApart(ids.meetingId)).toEqual([])
  })

  it("keep a unit together around tables, also one that is invited after the notice", async () => {
    const room = accepted(await addRoom(office.admin, { venue: "机关", layout: "回形", name: "东厅", capacity: 36 }))
    const names = "区财政局1人\n白沙镇2人\n青山镇3人\n河口镇2人"
    const { meetingId } = await office.hold({ roomId: room.id, names, chair: office.personIds[0] })
    expect(await unitsApart(meetingId)).toEqual([])
    accepted(await sendMeetingNotice(office.admin, { meetingId }, MONDAY))
    await office.correct(meetingId, { names: "石桥乡2人" })
    expect(await unitsApart(meetingId)).toEqual([])
  })

  it("are in a workbook with the top table, the numbers of the rows and the units", async () => {
    const file = accepted(await document({ kind: "seat-chart", format: "xlsx" }))
    const [{ rows }] = accepted(await readTables({ name: file.fileName, bytes: file.bytes }))
    const lines = rows.map((row) => row.join("|").replace(/\s/g, ""))
    const stage = lines.findIndex((line) => line.replaceAll("|", "").startsWith("主席台"))
    expect(lines[stage + 1]).toContain("周建国区政府")
    expect(lines.find((line) => line.includes("刘丽区教育局"))).toMatch(/^\|*1排\|/)
  })

  it("have cards that show the unit whose place it is, and the names of the leaders", async () => {
    await db().person.updateMany({ where: { name: "刘丽" }, data: { unit: "区第一中学" } })
    const text = await read(accepted(await document({ kind: "name-cards", posts: "unit" })))
    expect(text).toMatch(/周建国.*区教育局/)
    expect(text).not.toMatch(/刘丽|第一中学|志强/)
  })
})

it("gives the reasons for leave in the report that is asked for with them", { tags: "ci" }, async () => {
  const file = accepted(await printUnitPaper(office.admin, { ...ids, paper: "reasons", format: "docx" }, when))
  expect(await read(file)).toContain("住院")
})

it("prints no word of a congress, and no reason for leave, on any other paper", { tags: "ci" }, async () => {
  const { admin } = office
  const asked = []
  for (const kind of DOCUMENT_KINDS) for (const format of ["pdf", "xlsx"]) asked.push(() => document({ kind, format }))
  for (const format of FORMATS) {
    for (const paper of PAPERS) asked.push(() => printUnitPaper(admin, { ...ids, paper, format }, when))
    for (const paper of attendancePaperInput.shape.paper.options) {
      const input = attendancePaperInput.parse({ ...ids, meeting: ids.meetingId, paper, number: 1, format })
      asked.push(() => printAttendance(admin, input, when))
    }
  }
  const files: PrintedFile[] = []
  for (const print of asked) {
    const made = await print()
    if (made.ok) files.push(made.value)
  }
  expect(files.length).toBeGreaterThan(30)
  const { roll } = await bookFor(admin, ids, when.now)
  const texts = [["the door's list", roll.people.map(({ duty }) => duty).join()]]
  for (const file of files) texts.push([file.fileName, await read(file)])
  const found = texts.map(([name, text]) => [name, (CONGRESS_WORDS.exec(text) ?? /住院/.exec(text))?.[0]])
  expect(found.filter(([, word]) => word)).toEqual([])
})
