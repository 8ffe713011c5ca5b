import { expect, test } from "vitest"
import { handbookParts } from "@/lib/logistics/lodging/queries/handbook"
import { allocationProposal, lodgingFor } from "@/lib/logistics/lodging/queries/page-data"
import { search } from "@/lib/logistics/lodging/queries/search"
import { guestsAt, guestsMark } from "@/lib/logistics/lodging/rules/hotel-list"
import { hotelNights, lodgedOf } from "@/lib/logistics/lodging/rules/nights"
import { lodgingPaperInput, saveNeedInput, saveRoomsInput } from "@/lib/logistics/lodging/schema/inputs"
import { saveBill } from "@/lib/logistics/lodging/store/bill"
import { noteHotelList } from "@/lib/logistics/lodging/store/hotel-list"
import { copyHotel, removeHotel, saveHotel, saveRooms } from "@/lib/logistics/lodging/store/hotels"
import { saveGroupNeed, saveNeed } from "@/lib/logistics/lodging/store/needs"
import { printLodging } from "@/lib/logistics/lodging/store/paper"
import { adoptAllocation, moveGuests } from "@/lib/logistics/lodging/store/stays"
import { db } from "@/lib/platform/db"
import { coverageFor } from "@/lib/workflows/coverage/queries"
import { fillHoles, releaseLeftBehind } from "@/lib/workflows/coverage/store"
import { eventFileOf } from "@/lib/workflows/event-file/store/export"
import { importEvent } from "@/lib/workflows/event-file/store/import"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { forgetFindings } from "@/lib/workflows/readiness/queries/stream"
import { later, saidBy } from "@/tests/store/workflows/late-change/desk"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { reviewChange, undoAndReview } from "@/tests/support/late-change"
import { textOf } from "@/tests/support/pdf-text"
import { textInFile } from "@/tests/support/readers/file-text"
import { undoNewest } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"
import { lodged, nights } from "./hotel"

freshDatabase()
const when = { now: NOW, locale: "zh-CN" } as const

test("a proposal is adopted once, changed by hand and taken back, and the database holds the rules", async () => {
  const { eventId, event, organiser, clerk, outsider, people, hotelId, roomId, rooms, found, state } =
    await lodged("云溪宾馆")
  expect(await found()).toEqual(["bed_missing"])
  expect((await waitingFor(organiser, NOW)).map(({ sentence }) => sentence)).toContain("4 人尚未安排房间")
  const input = { eventId, scope: "rest", seen: (await allocationProposal(event, "rest", NOW)).seen } as const
  expect([
    await rooms(),
    codeOf(await adoptAllocation(clerk, input, NOW)),
    await lodgingFor(outsider, eventId, NOW),
  ]).toEqual([{}, "not_allowed", null])
  accepted(await adoptAllocation(organiser, input, NOW))
  expect(codeOf(await adoptAllocation(organiser, input, NOW))).toBe("changed_meanwhile")
  const first = await rooms()
  expect([first.李龚 === first.王伟, new Set(Object.values(first)).size, await found()]).toEqual([true, 3, []])
  const holds = () => db().occupancy.count({ where: { eventId, subjectKind: "BED", exclusive: true } })
  expect(await holds()).toBe(4)

  const move = (who: string, to: string) =>
    moveGuests(
      organiser,
      { eventId, moves: [{ participationId: people[who], was: roomId(first[who]), roomId: roomId(to), pinned: true }] },
      NOW,
    )
  expect(await move("赵四", first.张三)).toMatchObject({ refusal: { code: "bed_refused", why: "other_sex" } })
  const { toCall } = accepted(await move("王伟", first.张三))
  const mails = (await db().outboxMessage.findMany({ where: { kind: "lodging" } })).map(({ payload }) => payload)
  expect([toCall, mails.find(({ name }) => name === "李龚").text]).toEqual([
    ["王伟"],
    expect.stringContaining(`云溪宾馆 ${first.李龚}`),
  ])
  expect(codeOf(await move("王伟", first.张三))).toBe("changed_meanwhile")
  accepted(await undoNewest(organiser))
  expect(await rooms()).toEqual(first)

  const force = (data: object) => db().stay.updateMany({ where: { participationId: people.赵四 }, data })
  await expect(force({ roomId: roomId(first.张三), bed: 2 })).rejects.toThrow(/stay_one_sex_in_a_room/)
  await expect(force({ bed: 3 })).rejects.toThrow(/no such bed/)
  const fewer = saveRoomsInput.parse({ eventId, hotelId, numbers: first.李龚, beds: 1 })
  expect(codeOf(await saveRooms(organiser, fewer, NOW))).toBe("beds_below_guests")

  const need = (more: object) =>
    saveNeed(
      organiser,
      saveNeedInput.parse({ eventId, participationId: people.赵四, how: "bed", ...nights, ...more }),
      NOW,
    )
  expect(codeOf(await need({ leavesOn: "2027-01-11" }))).toBe("stay_ends_first")
  accepted(await need({ arrivesAt: "02:00" }))
  expect(lodgedOf((await state()).lodging).get(people.赵四)?.arrivesOn).toBe("2027-01-11")
  const lines = [
    { night: "2027-01-11", rooms: 1, amount: "280" },
    { night: "2027-01-12", rooms: 3, amount: "840.00" },
  ]
  accepted(await saveBill(organiser, { eventId, hotelId, lines }, NOW))
  expect(await found()).toEqual([])
  accepted(await saveBill(organiser, { eventId, hotelId, lines: [{ ...lines[1], amount: "1,120" }] }, NOW))
  await db().person.updateMany({ where: { participations: { some: { id: people.王伟 } } }, data: { sex: "FEMALE" } })
  expect((await found()).sort()).toEqual(["bed_unsuited", "hotel_bill_differs", "room_mixed"])
  const mended = await allocationProposal(event, "rest", NOW)
  expect([...mended.changes]).toMatchObject([[people.王伟, { roomId: roomId(first.赵四) }]])

  await db().stay.deleteMany({ where: { participationId: people.张三 } })
  expect(await holds()).toBe(3)
  accepted(await removeHotel(organiser, { eventId, hotelId }, NOW))
  expect(await holds()).toBe(0)
})

test("lists are imported as they come and read back unchanged, and another event cannot have the same rooms", async () => {
  const { eventId, event, organiser, hotelId, rooms, upload, usual, state, found } = await lodged("东湖饭店")
  expect(await usual()).toEqual(["update", "update", "update", "accepted"])
  const list = "房号,姓名\n302,李龚\n301,张三\n301,赵四\n505,周海燕\n302,无此人"
  expect(await upload("guests", Buffer.from(list))).toEqual([
    "update",
    "update",
    "error bed_refused",
    "create stay_assumed hotel_room_added",
    "error not_on_list",
    "accepted",
  ])
  expect(await rooms()).toEqual({ 李龚: "302", 王伟: "301", 张三: "301", 赵四: "401", 周海燕: "505" })
  const print = async (input: object) =>
    accepted(await printLodging(organiser, lodgingPaperInput.parse({ eventId, ...input }), when)).bytes
  for (const [list, what] of [
    ["desk", "guests"],
    ["rooms", "rooms"],
  ] as const) {
    const read = await upload(what, await print({ list, format: "xlsx" }), "表.xlsx")
    expect([...new Set(read)], list).toEqual(["unchanged", "nothing_to_import"])
  }
  const [page] = await textOf(await print({ list: "envelopes" }))
  expect(
    page.boxes
      .map(({ text }) => text)
      .join("")
      .replace(/\s/g, ""),
  ).toMatch(/周海燕505/)
  const hits = await search({ actor: organiser, event, query: "301", locale: "zh-CN", best: (items) => [...items] })
  expect(hits).toMatchObject([{ text: "东湖饭店 301", aside: expect.stringContaining("王伟") }])
  const { lodging } = await state()
  const book = (readers: string) =>
    JSON.stringify(handbookParts({ event, locale: "zh-CN", readers }, { lodging, ...lodging }))
  expect(
    ["STAFF", "DEPUTY", "OBSERVER", "PRESS"].map(
      (readers) => ['"505"', '"401"', "东湖"].filter((text) => book(readers).includes(text)).length,
    ),
  ).toEqual([3, 2, 1, 0])

  const other = await lodged("东湖 饭店")
  expect(codeOf(await copyHotel(other.organiser, { eventId: other.eventId, hotelId }, NOW))).toBe("no_such_hotel")
  expect((await other.usual()).slice(-2)).toEqual(["error bed_refused", "nothing_to_import"])
  expect((await allocationProposal(other.event, "rest", NOW)).shortages.size).toBe(4)
  accepted(await saveHotel(organiser, { eventId, hotelId, name: "西湖饭店", address: "", phone: "" }, NOW))
  expect((await other.usual()).at(-1)).toBe("accepted")

  // An event's file holds its beds again, as contested. Next year's copy has the rooms and the delegations' nights, and no guests.
  const file = await eventFileOf(event, true, NOW)
  const copyOf = async (startsOn: string) => {
    const copy = accepted(await importEvent(organiser, file, { startsOn, title: "" }, NOW))
    const held = await db().occupancy.count({ where: { eventId: copy.eventId, subjectKind: "BED", exclusive: false } })
    const {
      rooms: copied,
      needs,
      stays,
    } = (await lodgingFor(organiser, copy.eventId, NOW))?.lodging ?? expect.unreachable()
    return [copied.length, needs[0]?.arrivesOn, stays.length, held]
  }
  expect([await copyOf(""), await copyOf("2028-01-12")]).toEqual([
    [4, "2027-01-12", 5, 5],
    [4, "2028-01-11", 0, 0],
  ])
  expect(await found()).toEqual(["bed_held_twice"])
})

test("a substitute of the other sex gets a bed that suits, and undoing gives the old one back", async () => {
  const { eventId, organiser, idOf, asked, desk, confirm, rooms, usual, roomId, found } = await lodged("南山宾馆")
  await usual()
  // Only those who are no deputies can send a substitute.
  await db().participation.update({ where: { id: idOf("王伟") }, data: { category: "OBSERVER" } })
  const { meetingId } = await db().seatingPlan.findFirstOrThrow({ where: { eventId } })
  await db().meetingScope.create({ data: { meetingId, role: "ATTEND", kind: "CATEGORY", ref: "OBSERVER" } })
  accepted(await saveGroupNeed(organiser, { eventId, groups: ["OBSERVER"], ...nights }, NOW))
  const happened = {
    what: "substitute",
    who: idOf("王伟"),
    scope: "event",
    approvedBy: "郑主任",
    name: "韩雪梅",
    post: "副镇长",
  }
  expect(saidBy((await desk(asked(happened))).lines, "lodging.beds")).toEqual([
    "韩雪梅需要住宿，选择性别后方可安排房间",
    "退掉王伟在南山宾馆 301 的床位 2 晚",
    "请将以上变动告知宾馆总台",
  ])
  const { changeId } = accepted(await confirm(asked(happened), { publish: false }))
  accepted(await reviewChange(organiser, { eventId, changeId, answers: { "lodging:sex": "FEMALE" } }, later(5)))
  const { record } = await db().lateChange.findUniqueOrThrow({ where: { id: changeId } })
  expect(saidBy(record, "lodging.beds")[1]).toMatch(/韩雪梅入住南山宾馆 401.*与赵四同住，同为女性；他人不动/)
  expect([await rooms(), await found()]).toEqual([{ 李龚: "301", 张三: "302", 赵四: "401", 韩雪梅: "401" }, []])
  accepted(await undoAndReview(organiser, { eventId, changeId }, later(6), "zh-CN"))
  expect(await rooms()).toEqual({ 李龚: "301", 王伟: "301", 张三: "302", 赵四: "401" })

  // A leave that keeps the bed leaves it to the table of coverage, where a hole is filled too.
  const leave = { what: "leave", who: idOf("赵四"), scope: "event", reason: "住院", approvedBy: "郑主任" }
  accepted(await confirm(asked(leave, { answers: { [`lodging:release ${idOf("赵四")}`]: "" } }), { publish: false }))
  expect(await found()).toEqual(["bed_left_behind"])
  accepted(await releaseLeftBehind(organiser, { eventId }, NOW))
  const id = idOf("周海燕")
  accepted(await saveNeed(organiser, saveNeedInput.parse({ eventId, participationId: id, how: "bed", ...nights }), NOW))
  forgetFindings(eventId)
  const table = await coverageFor(organiser, eventId, { day: "", group: "", person: id }, when)
  const fillings = table?.chosen?.holes.find(({ column }) => column === "bed")?.fillings
  expect(fillings?.map(({ key }) => key)).toEqual([roomId("302"), roomId("401")])
  accepted(await fillHoles(organiser, { eventId, id, chosen: [{ column: "bed", key: roomId("302") }] }, NOW))
  expect(await rooms()).toEqual({ 李龚: "301", 王伟: "301", 张三: "302", 周海燕: "302" })
})

test("an import gives no bed to somebody on leave, and tells those whom it lodges", async () => {
  const { eventId, people, usual } = await lodged("城南宾馆")
  const leave = { answer: "LEAVE", decision: "APPROVED", saidAt: NOW, saidById: "", saidByName: "" } as const
  await db().presence.create({ data: { participationId: people.赵四, ...leave } })
  expect(await usual()).toEqual(["update", "update", "error guest_on_leave", "accepted"])
  const mails = await db().outboxMessage.findMany({
    where: { kind: "lodging", payload: { path: ["eventId"], equals: eventId } },
  })
  expect(mails.map(({ payload }) => payload.name).sort()).toEqual(["张三", "李龚"])
})

test("a guest who is taken out of a room during the stay keeps the nights that are past, and is told", async () => {
  const { eventId, organiser, people, roomId, state, usual } = await lodged("东湖宾馆")
  await usual()
  const takeOut = (who: string, room: string, now: Date) =>
    moveGuests(
      organiser,
      { eventId, moves: [{ participationId: people[who], was: roomId(room), roomId: null, pinned: false }] },
      now,
    )
  const billed = async () => hotelNights((await state()).lodging).map(({ night, people: count }) => `${night} ${count}`)
  const secondDay = at("2027-01-13", "10:00")
  expect(accepted(await takeOut("王伟", "301", secondDay)).toCall).toEqual(["王伟"])
  expect(await billed()).toEqual(["2027-01-12 4", "2027-01-13 3"])
  expect(codeOf(await takeOut("王伟", "301", secondDay))).toBe("stay_over")
  accepted(await takeOut("张三", "302", at("2027-01-12", "15:00")))
  expect(await billed()).toEqual(["2027-01-12 3", "2027-01-13 2"])
})

test("a change sheet has what differs from the list that the hotel was last given", async () => {
  const { eventId, organiser, people, hotelId, roomId, state } = await lodged("变更宾馆")
  const print = (list: string) => printLodging(organiser, lodgingPaperInput.parse({ eventId, list }), when)
  const sheet = async () => (await textInFile(Buffer.from(accepted(await print("changes")).bytes))).replace(/\s/g, "")
  const move = async (name: string, was: string | null, to: string | null) => {
    const moves = [{ participationId: people[name], was: was && roomId(was), roomId: to && roomId(to), pinned: false }]
    accepted(await moveGuests(organiser, { eventId, moves }, NOW))
  }
  const mark = async () => guestsMark(guestsAt((await state()).lodging, hotelId))
  for (const name of ["李龚", "王伟"]) await move(name, null, "301")
  await move("赵四", null, "401")
  expect(codeOf(await print("changes"))).toBe("nothing_to_print")
  accepted(await print("desk"))
  const first = await mark()
  await move("王伟", "301", "302")
  await move("赵四", "401", null)
  await move("张三", null, "302")
  accepted(await print("desk"))
  expect(await sheet()).toMatch(/以下3人.*换房王伟男301，.*302，.*取消赵四女401，.*2晚无/)
  expect(await sheet()).toMatch(/新增张三男无302，[^，]*日，共2晚/)
  expect(await sheet()).toContain("尚未填写会务联系电话")
  const { settings } = await db().event.findUniqueOrThrow({ where: { id: eventId } })
  const contact = { contactName: "郝文静", contactPhone: "5550188" }
  await db().event.update({ where: { id: eventId }, data: { settings: { ...settings, ...contact } } })
  expect(await sheet()).toMatch(/联系人：郝文静5550188.*\d+年\d+月\d+日会务经办人/)
  expect(await sheet()).not.toContain("李龚")
  accepted(await erasePerson(await makeUser("管理员", "ADMINISTRATOR"), { eventId, participationId: people.赵四 }))
  expect(JSON.stringify(await db().hotelList.findUnique({ where: { hotelId } }))).not.toContain("赵四")

  expect(codeOf(await noteHotelList(organiser, { eventId, hotelId, seen: first }, NOW))).toBe("changed_meanwhile")
  accepted(await noteHotelList(organiser, { eventId, hotelId, seen: await mark() }, NOW))
  expect(codeOf(await print("changes"))).toBe("nothing_to_print")
  accepted(await undoNewest(organiser))
  expect(await sheet()).toContain("新增张三")
})
