import { expect, test } from "vitest"
import { allocationProposal, lodgingFor } from "@/lib/logistics/lodging/queries/page-data"
import { search } from "@/lib/logistics/lodging/queries/search"
import { hotelNights } from "@/lib/logistics/lodging/rules/nights"
import { choicesFor } from "@/lib/logistics/lodging/rules/propose"
import { lacking, leftBehind, shortened } from "@/lib/logistics/lodging/rules/situation"
import { lodgingPaperInput, saveNeedInput, saveRoomsInput } from "@/lib/logistics/lodging/schema/inputs"
import { lodgeGuest } from "@/lib/logistics/lodging/store/guest"
import { removeRoom, saveRooms } from "@/lib/logistics/lodging/store/hotels"
import { saveNeed } from "@/lib/logistics/lodging/store/needs"
import { inLodging } from "@/lib/logistics/lodging/store/open"
import { printLodging } from "@/lib/logistics/lodging/store/paper"
import { adoptAllocation, moveGuests } from "@/lib/logistics/lodging/store/stays"
import { writeBack, writeStays } from "@/lib/logistics/lodging/store/write"
import { db } from "@/lib/platform/db"
import { eventFileOf } from "@/lib/workflows/event-file/store/export"
import { importEvent } from "@/lib/workflows/event-file/store/import"
import { loadWholeSchedules } from "@/lib/workflows/personal-page/queries/schedule"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { makeChange, undoAndReview } from "@/tests/support/late-change"
import { textInFile } from "@/tests/support/readers/file-text"
import { undoNewest } from "@/tests/support/row-steps"
import { lodged, nights } from "./hotel"

freshDatabase()
const now = at("2027-01-13", "10:00")

/** 李龚 and 王伟 have slept one night of two in 301, and 张三 in 302. 赵四 leaves 401 this morning. */
async function secondDay(name: string) {
  const hotel = await lodged(name)
  const { eventId, organiser, people, roomId, upload } = hotel
  await upload(
    "guests",
    Buffer.from("房号,姓名,入住日期,退房日期\n301,李龚、王伟,,\n302,张三,,\n401,赵四,2027-01-12,2027-01-13"),
  )
  type Who = "李龚" | "王伟" | "张三" | "赵四"
  const state = async () => (await lodgingFor(organiser, eventId, now)) ?? expect.unreachable()
  const staysOf = async (who: Who) => {
    const where = { participationId: people[who] }
    const stays = await db().stay.findMany({ where, include: { room: true }, orderBy: { arrivesOn: "asc" } })
    return stays.map(({ room, arrivesOn, leavesOn }) => `${room.number} ${arrivesOn.slice(8)}-${leavesOn.slice(8)}`)
  }
  const move = async (moves: [who: Who, was: string, to: string][], corrects?: boolean) => {
    const asked = moves.map(([who, was, to]) => ({
      participationId: people[who],
      was: roomId(was),
      roomId: roomId(to) || null,
      pinned: true,
    }))
    return codeOf(await moveGuests(organiser, { eventId, moves: asked, corrects }, now))
  }
  const print = async (list: string, format?: string) => {
    const input = lodgingPaperInput.parse({ eventId, list, format })
    return Buffer.from(accepted(await printLodging(organiser, input, { now, locale: "zh-CN" })).bytes)
  }
  const read = async (list: string) => (await textInFile(await print(list))).replace(/\s/g, "")
  const billed = async () => hotelNights((await state()).lodging).map(({ people: count, fen }) => [count, fen])
  const send = (text: string) => upload("guests", Buffer.from(text), "表.csv", now)
  return { ...hotel, state, staysOf, move, print, read, billed, send }
}

test("a move keeps the nights slept in the old room, and the bill and papers follow", async () => {
  const { eventId, event, organiser, people, roomId, state, staysOf, move, read, billed } = await secondDay("西湖宾馆")
  expect((await read("desk")).split("西湖宾馆")).toHaveLength(2)
  expect(await move([["王伟", "301", "401"]])).toBe("accepted")
  expect(await staysOf("王伟")).toEqual(["301 12-13", "401 13-14"])
  expect(await billed()).toEqual([
    [4, 84_000],
    [3, 84_000],
  ])
  const { situation } = await state()
  expect([lacking(situation), leftBehind(situation), shortened(situation)]).toEqual([[], [], []])
  expect((await allocationProposal(event, "all", now)).changes.size).toBe(0)
  const sheet = await read("changes")
  expect(sheet).toMatch(/以下1人.*1换房王伟男301，1月13日[^，]*，共1晚401，1月13日[^，]*，共1晚.*1月13日23/)
  expect(sheet).not.toContain("1月12日")
  expect(await read("desk")).toMatch(/301王伟.*401王伟/)
  expect((await read("envelopes")).match(/王伟|30\d|401/g)?.sort()).toEqual(["301", "302", "401", "401", "王伟"])
  const found = await search({ actor: organiser, event, query: "王伟", locale: "zh-CN", best: (items) => [...items] })
  expect(found.map(({ text }) => text)).toEqual(["西湖宾馆 401"])
  const own = (await loadWholeSchedules([people.王伟], now, ["lodging"])).get(people.王伟)
  expect(own.arrangements.map(({ line }) => line.sentence.values.number)).toEqual(["401"])
  expect(await db().occupancy.count({ where: { eventId, subjectKind: "BED", exclusive: true } })).toBe(5)
  const twice = { participationId: people.王伟, roomId: roomId("302"), bed: 2, sharesAs: "MALE", ...nights } as const
  await expect(db().stay.create({ data: { ...twice, arrivesOn: "2027-01-11" } })).rejects.toThrow("stay_in_one_room")
  accepted(await undoNewest(organiser))
  expect(await staysOf("王伟")).toEqual(["301 12-14"])
})

test("a swap holds from tonight, moving back joins the stay, and a correction replaces every room", async () => {
  const { eventId, organiser, roomId, staysOf, move } = await secondDay("东湖宾馆")
  await move([
    ["王伟", "301", "302"],
    ["张三", "302", "301"],
  ])
  expect([await staysOf("王伟"), await staysOf("张三")]).toEqual([
    ["301 12-13", "302 13-14"],
    ["302 12-13", "301 13-14"],
  ])
  await move([["张三", "301", "302"]])
  expect(await staysOf("张三")).toEqual(["302 12-14"])
  expect(await move([["王伟", "302", "401"]], true)).toBe("bed_refused")
  expect([await move([["王伟", "302", "301"]], true), await staysOf("王伟")]).toEqual(["accepted", ["301 12-14"]])
  expect(await move([["赵四", "401", "302"]])).toBe("stay_over")
  await move([["张三", "302", "401"]])
  expect(codeOf(await removeRoom(organiser, { eventId, roomId: roomId("302") }, now))).toBe("room_slept_in")
  expect([await move([["张三", "401", ""]]), await staysOf("张三")]).toEqual(["accepted", ["302 12-13"]])
})

test("a file changes no night that has passed, its own list reads back unchanged, and undo joins the stay", async () => {
  const { organiser, staysOf, send, print, upload } = await secondDay("南湖宾馆")
  expect(
    await send(
      "房号,姓名,入住日期,退房日期\n401,王伟,,\n302,张三,2027-01-11,2027-01-14\n302,赵四,2027-01-12,2027-01-13",
    ),
  ).toEqual(["update", "unchanged nights_slept", "unchanged nights_slept", "accepted"])
  expect([await staysOf("王伟"), await staysOf("张三"), await staysOf("赵四")]).toEqual([
    ["301 12-13", "401 13-14"],
    ["302 12-14"],
    ["401 12-13"],
  ])
  for (const list of ["desk", "needs"]) {
    const statuses = await upload("guests", await print(list, "xlsx"), "表.xlsx", now)
    expect(statuses.slice(0, -1).filter((status) => !/^unchanged$|^skipped/.test(status))).toEqual([])
  }
  accepted(await undoNewest(organiser))
  expect([await staysOf("王伟"), await staysOf("李龚")]).toEqual([["301 12-14"], ["301 12-14"]])
})

test("whoever needs another room gets it from tonight, by allocation or by a choice that can be taken back", async () => {
  const { eventId, event, organiser, people, state, staysOf } = await secondDay("北湖宾馆")
  const need = saveNeedInput.parse({ eventId, participationId: people.王伟, how: "bed", single: "yes", ...nights })
  accepted(await saveNeed(organiser, need, now))
  const { situation } = await state()
  const choices = choicesFor(situation, situation.lodgers.get(people.王伟)?.wanted ?? expect.unreachable())
  const { changes } = (Array.isArray(choices) && choices[0]) || expect.unreachable()
  const back = accepted(await inLodging(organiser, eventId, now, (open) => writeStays(open, changes)))
  expect(await staysOf("王伟")).toEqual(["301 12-13", "401 13-14"])
  accepted(await inLodging(organiser, eventId, now, (open) => writeBack(open, back)))
  expect(await staysOf("王伟")).toEqual(["301 12-14"])
  const { seen } = await allocationProposal(event, "rest", now)
  accepted(await adoptAllocation(organiser, { eventId, scope: "rest", seen }, now))
  expect([await staysOf("王伟"), lacking((await state()).situation)]).toEqual([["301 12-13", "401 13-14"], []])
})

test("leave after a move gives up only the new room, and its undo brings that back", async () => {
  const { eventId, organiser, people, asked, staysOf, move } = await secondDay("前湖宾馆")
  await move([["王伟", "301", "401"]])
  const input = asked({ what: "leave", who: people.王伟, scope: "event", reason: "住院", approvedBy: "郑主任" })
  const { changeId } = accepted(await makeChange(organiser, { ...input, publish: false }, now))
  expect(await staysOf("王伟")).toEqual(["301 12-13"])
  accepted(await undoAndReview(organiser, { eventId, changeId }, now, "zh-CN"))
  expect(await staysOf("王伟")).toEqual(["301 12-13", "401 13-14"])
})

test("the form of a visit moves a guest from tonight, and saving it again keeps the first room", async () => {
  const { eventId, organiser, people, staysOf } = await secondDay("后湖宾馆")
  const room = { hotel: "后湖宾馆", room: "401", beds: 2, priceFen: 28_000, single: false }
  const save = async (days: typeof nights) =>
    accepted(
      await inLodging(organiser, eventId, now, (open) =>
        lodgeGuest(open, { ...room, ...days, participationId: people.王伟 }),
      ),
    )
  await save(nights)
  expect(await staysOf("王伟")).toEqual(["301 12-13", "401 13-14"])
  await save({ arrivesOn: "2027-01-13", leavesOn: "2027-01-15" })
  expect(await staysOf("王伟")).toEqual(["301 12-13", "401 13-15"])
})

test("each room is billed at its own price, also in the event that a file brings", async () => {
  const { eventId, event, organiser, hotelId, roomId, move, billed } = await secondDay("中湖宾馆")
  const dearer = { eventId, hotelId, roomId: roomId("401"), numbers: "401", beds: 2, price: "400" }
  accepted(await saveRooms(organiser, saveRoomsInput.parse(dearer), now))
  await move([["张三", "302", "401"]])
  expect(await billed()).toEqual([
    [4, 96_000],
    [3, 68_000],
  ])
  const file = await eventFileOf(event, true, now)
  const copy = accepted(await importEvent(organiser, file, { startsOn: "", title: "" }, now))
  const { lodging } = (await lodgingFor(organiser, copy.eventId, now)) ?? expect.unreachable()
  expect(hotelNights(lodging).map(({ fen }) => fen)).toEqual([96_000, 68_000])
})
