import { utils, write } from "@e965/xlsx"
import { expect, test } from "vitest"
import { FILE_COUNTS } from "@/lib/core/imports/rules/by-hand"
import { roomsIn } from "@/lib/core/meetings/rules/places"
import { db } from "@/lib/platform/db"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { seenSchedule, takeSchedule } from "@/tests/support/imports/schedule"
import { event } from "./stage"

freshDatabase()

const LINK = "https://us06web.zoom.us/j/86655443322"
const fileOf = (heading, cell) => ({
  name: "programme.csv",
  bytes: Buffer.from(`Date,Time,Title,${heading}\n2027-01-12,9:00-10:00,Annual meeting,"${cell}"`),
})

test.each([
  ["Notes", "note", `Zoom ${LINK} Passcode: CODE`, "Zoom"],
  [
    "Notes",
    "note",
    `Bring your papers.\n${LINK}\nMeeting ID: 866 5544 3322\nPasscode: CODE\nTea first.`,
    "Bring your papers. Tea first.",
  ],
  ["Description", "description", `The year in review.\n${LINK}\nPasscode: CODE`, "The year in review."],
])(
  "an invitation under %s goes to the joining details, and follows the file until they are edited: %#",
  async (heading, field, cell, rest) => {
    const { eventId, actor } = await event()
    const withCode = (code) => fileOf(heading, cell.replace("CODE", code))
    const stored = () => db().meeting.findFirstOrThrow({ where: { eventId } })

    const [shown] = (await seenSchedule(actor, eventId, withCode("771204"))).rows
    expect(shown.further.joinUrl).toEqual([expect.stringMatching(/86655443322 · .*771204/)])
    accepted(await takeSchedule(actor, eventId, withCode("771204")))
    const { imported, ...meeting } = await stored()
    expect(meeting).toMatchObject({ joinUrl: LINK, joinPasscode: "771204", [field]: rest })
    expect(JSON.stringify(imported)).not.toContain("771204")
    expect((await seenSchedule(actor, eventId, withCode("771204"))).counts).toMatchObject({ unchanged: 1 })

    accepted(await takeSchedule(actor, eventId, withCode("880315")))
    expect(await stored()).toMatchObject({ joinPasscode: "880315", [field]: rest })

    await db().meeting.updateMany({ where: { eventId }, data: { joinPasscode: "123456" } })
    expect((await seenSchedule(actor, eventId, withCode("880315"))).rows).toMatchObject([
      { status: "unchanged", problems: [{ code: "by_hand_stays" }] },
    ])
    const chosen = await seenSchedule(actor, eventId, withCode("880315"), FILE_COUNTS)
    expect(chosen.rows[0].changes).toMatchObject([
      { from: expect.stringContaining("123456"), to: expect.stringContaining("880315") },
    ])
    accepted(await takeSchedule(actor, eventId, withCode("880315"), FILE_COUNTS))
    expect(await stored()).toMatchObject({ joinPasscode: "880315" })
    const logged = await db().auditEntry.findMany({ where: { eventId }, select: { before: true, after: true } })
    expect(JSON.stringify(logged)).not.toContain("880315")
  },
)

test("a file with only a passcode keeps the meeting's link", async () => {
  const { eventId, actor } = await event()
  accepted(await takeSchedule(actor, eventId, fileOf("Zoom link", LINK)))
  accepted(await takeSchedule(actor, eventId, fileOf("Passcode", "Wren555")))
  expect(await db().meeting.findFirstOrThrow({ where: { eventId } })).toMatchObject({
    joinUrl: LINK,
    joinPasscode: "Wren555",
  })
})

test.each([
  [
    "Zoom link,Meeting ID,Passcode",
    `${LINK},866 5544 3322,Wren555`,
    { joinNumber: "866 5544 3322", joinPasscode: "Wren555" },
  ],
  ["会议链接,会议号,会议密码", `${LINK},,0428`, { joinPasscode: "0428" }],
  ["Room", `Zoom ${LINK}`, { roomId: null }],
])(
  "the columns %s fill the joining details, and are not kept for all staff to read",
  async (headings, cells, expected) => {
    const { eventId, actor } = await event()
    const bytes = Buffer.from(`Date,Time,Title,${headings}\n2027-01-12,9:00-10:00,Annual meeting,${cells}`)
    accepted(await takeSchedule(actor, eventId, { name: "programme.csv", bytes }))
    expect(await db().meeting.findFirstOrThrow({ where: { eventId } })).toMatchObject({
      ...expected,
      joinUrl: LINK,
      keptColumns: [],
    })
  },
)

const TENCENT = { joinNumber: "523-881-406", joinPasscode: "741852" }
const NAMED = { ...TENCENT, joinNumber: "523-881-406（腾讯会议）" }

test.each([
  ["腾讯会议", "https://meeting.tencent.com/dm/Ab3kXy9QwE1r\n会议号：523-881-406\n密码：741852", TENCENT],
  ["腾讯会议", "523-881-406 密码：741852", TENCENT],
  ["腾讯会议", "523-881-406", { joinNumber: TENCENT.joinNumber }],
  ["其他说明", "腾讯会议 523-881-406，密码 741852", NAMED],
  ["Teams / Zoom", "Zoom 822 3344 5566 / 909311", { joinNumber: "822 3344 5566 (Zoom)", joinPasscode: "909311" }],
  [
    "Joining details",
    "Zoom ID 822 3344 5566, code 909311",
    { joinNumber: "822 3344 5566 (Zoom)", joinPasscode: "909311" },
  ],
  ["Zoom details", `${LINK} passcode 741852`, { joinUrl: LINK, joinPasscode: "741852" }],
  ["Zoom PW", "741852", { joinPasscode: "741852" }],
  ["Room", "线上（腾讯会议 523-881-406，密码 741852）", NAMED],
])("joining details are read under the heading %s: %j", async (heading, cell, expected) => {
  const { eventId, actor } = await event()
  accepted(await takeSchedule(actor, eventId, fileOf(heading, cell)))
  expect(await db().meeting.findFirstOrThrow({ where: { eventId } })).toMatchObject({ ...expected, keptColumns: [] })
})

test("a cell by which nobody can join is reported and kept, until a file has details in its place", async () => {
  const { eventId, actor } = await event()
  const stored = () => db().meeting.findFirstOrThrow({ where: { eventId } })
  const unread = fileOf("Joining details", "ask Wren for 741852")
  expect((await seenSchedule(actor, eventId, unread)).rows).toMatchObject([{ problems: [{ code: "joining_unread" }] }])
  accepted(await takeSchedule(actor, eventId, unread))
  expect((await stored()).keptColumns).toEqual([{ heading: "Joining details", text: "ask Wren for 741852" }])
  expect((await seenSchedule(actor, eventId, unread)).counts).toMatchObject({ unchanged: 1 })
  accepted(await takeSchedule(actor, eventId, fileOf("Joining details", LINK)))
  expect(await stored()).toMatchObject({ joinUrl: LINK, keptColumns: [] })
})

test.each([
  [LINK, "Teams passcode is Rt6Yw3", "Rt6Yw3"],
  [LINK, "Passcode: Zz9Kp4", "Zz9Kp4"],
  ["523-881-406", "密码 5566", "5566"],
])("beside the cell %s, the remark %j is the passcode and is not printed", async (cell, note, joinPasscode) => {
  const { eventId, actor } = await event()
  const bytes = Buffer.from(`Date,Time,Title,Teams / Zoom,Notes\n2027-01-12,9:00-10:00,Annual meeting,${cell},${note}`)
  accepted(await takeSchedule(actor, eventId, { name: "programme.csv", bytes }))
  expect(await db().meeting.findFirstOrThrow({ where: { eventId } })).toMatchObject({ joinPasscode, note: "" })
})

test.each([
  ["Online only", []],
  ["仅线上", []],
  ["报告厅（线上同步）", ["报告厅"]],
  ["Main Hall (hybrid)", ["Main Hall"]],
])("the place %s names the rooms %j", (place, rooms) => {
  expect(roomsIn(place)).toEqual(rooms)
})

test("a link that has lost its old passcode does not get it back from the same cell", async () => {
  const { eventId, actor } = await event()
  const withCode = (code) => fileOf("Joining details", `${LINK}?pwd=First1\nPasscode: ${code}`)
  for (const code of ["771204", "880315"]) accepted(await takeSchedule(actor, eventId, withCode(code)))
  expect((await seenSchedule(actor, eventId, withCode("880315"))).counts).toMatchObject({ unchanged: 1 })
  accepted(await takeSchedule(actor, eventId, withCode("990426")))
  expect(await db().meeting.findFirstOrThrow({ where: { eventId } })).toMatchObject({
    joinUrl: LINK,
    joinPasscode: "990426",
  })
})

test("a passcode in the remarks of an online session is not printed, even if its link was not read", async () => {
  const { eventId, actor } = await event()
  const bytes = Buffer.from(
    "Date,Time,Title,Room,Notes\n2027-01-12,9:00-10:00,Annual meeting,Zoom,Passcode 771204. Hearing loop on",
  )
  accepted(await takeSchedule(actor, eventId, { name: "programme.csv", bytes }))
  expect(await db().meeting.findFirstOrThrow({ where: { eventId } })).toMatchObject({
    joinPasscode: "771204",
    note: "Hearing loop on",
  })
})

test.each([
  ["a hyperlink", { l: { Target: `${LINK}?pwd=AAbb11.1&from=addon` } }],
  ["a formula", { f: `HYPERLINK("${LINK}?pwd=AAbb11.1&from=addon","Click to join")` }],
])("the address behind %s in a workbook is the link", async (_, linked) => {
  const { eventId, actor } = await event()
  const sheet = utils.aoa_to_sheet([
    ["Date", "Time", "Title", "Teams / Zoom"],
    ["2027-01-12", "9:00-10:00", "Annual meeting", "Click to join"],
  ])
  Object.assign(sheet.D2, linked)
  const bytes = write(utils.book_new(sheet, "Programme"), { type: "buffer", bookType: "xlsx" })
  accepted(await takeSchedule(actor, eventId, { name: "programme.xlsx", bytes }))
  expect((await db().meeting.findFirstOrThrow({ where: { eventId } })).joinUrl).toBe(`${LINK}?pwd=AAbb11.1&from=addon`)
})
