// @module-tag long
import { expect, test } from "vitest"
import { previewLodgingFile } from "@/lib/logistics/lodging/queries/import"
import { lodgingFor } from "@/lib/logistics/lodging/queries/page-data"
import { search } from "@/lib/logistics/lodging/queries/search"
import { allocate } from "@/lib/logistics/lodging/rules/allocate"
import { lodgedOf } from "@/lib/logistics/lodging/rules/nights"
import { lodgingPaperInput, saveNeedInput } from "@/lib/logistics/lodging/schema/inputs"
import { importLodgingFile } from "@/lib/logistics/lodging/store/import"
import { saveNeed } from "@/lib/logistics/lodging/store/needs"
import { printLodging } from "@/lib/logistics/lodging/store/paper"
import { moveGuests } from "@/lib/logistics/lodging/store/stays"
import { db } from "@/lib/platform/db"
import { readTables } from "@/lib/platform/xlsx"
import { pastImportsFor } from "@/lib/workflows/undo/queries/imports"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { newestStep, turnStep } from "@/tests/support/row-steps"

freshDatabase({ forEachTest: true })

/** Four men, each in a room of this hotel. Its room 305 is empty. */
async function lodged(hotel: string) {
  const { eventId, organiser, people } = await smallSession()
  await db().participation.updateMany({ where: { eventId }, data: { wheelchair: false } })
  await db().person.updateMany({ where: { participations: { some: { eventId } } }, data: { sex: "MALE" } })
  const upload = async (what: "rooms" | "guests", content: string | Uint8Array, name = "表.csv") => {
    const input = { eventId, what, file: { name, bytes: Buffer.from(content) }, answers: {} }
    const { digest, notes } = accepted(await previewLodgingFile(organiser, input, NOW))
    return { notes, outcome: codeOf(await importLodgingFile(organiser, { ...input, digest }, NOW)) }
  }
  const state = async () => (await lodgingFor(organiser, eventId, NOW)) ?? expect.unreachable()
  const rooms = async () => {
    const beds = lodgedOf((await state()).lodging)
    return ["李龚", "王伟", "张三", "赵四"].map((name) => beds.get(people[name])?.room.number ?? "-").join(" ")
  }
  await upload("rooms", `宾馆,房号,床位,朝向\n${hotel},301-305,1,朝南`)
  await upload("guests", "房号,姓名,车牌\n301,李龚,浙A12345\n302,王伟,\n303,张三,\n304,赵四,")
  const move = async (name: string, number: string) => {
    const { lodging } = await state()
    const was = lodgedOf(lodging).get(people[name])?.roomId ?? null
    const roomId = lodging.rooms.find((room) => room.number === number)?.id ?? null
    accepted(
      await moveGuests(
        organiser,
        { eventId, moves: [{ participationId: people[name], was, roomId, pinned: true }] },
        NOW,
      ),
    )
  }
  return { eventId, organiser, people, upload, state, rooms, move }
}

const WRONG = "房号,姓名,是否住宿\n901,李龚,是\n902,王伟,是\n,张三,否"

test("the preview names who is displaced, and the undo gives them their rooms back", async () => {
  const { eventId, organiser, upload, rooms, state } = await lodged("云溪宾馆")
  expect((await upload("guests", WRONG)).notes).toEqual([
    { code: "guests_moved", data: { count: 2, names: { list: ["李龚 (云溪宾馆 301)", "王伟 (云溪宾馆 302)"] } } },
    { code: "guests_unlodged", data: { count: 1, names: { list: ["张三 (云溪宾馆 303)"] } } },
  ])
  expect(await rooms()).toBe("901 902 - 304")
  const { imports } = await pastImportsFor(organiser, "lodging", "lodging.import", eventId)
  expect(imports[0]).toMatchObject({ updated: 3, mayUndo: true })
  const countOf = async (list: string) =>
    (await pastImportsFor(organiser, "lodging", "lodging.import", eventId, list)).imports.length
  expect([await countOf("guests"), await countOf("hotel-rooms")]).toEqual([2, 1])
  accepted(await turnStep(organiser, await newestStep()))
  const { lodging } = await state()
  expect([await rooms(), lodging.rooms.length, lodging.needs.length]).toEqual(["301 302 303 304", 5, 4])
})

test("the undo leaves whoever was moved since, and whose old bed another has got", async () => {
  const { organiser, upload, rooms, move } = await lodged("青禾宾馆")
  await upload("guests", WRONG)
  const step = await newestStep()
  await move("李龚", "305")
  await move("赵四", "302")
  accepted(await turnStep(organiser, step))
  expect(await rooms()).toBe("305 902 303 302")
})

test("kept columns outlast an edit, are found and exported, and the export changes nothing", async () => {
  const { eventId, organiser, people, upload, state } = await lodged("东湖饭店")
  const need = { eventId, participationId: people.李龚, how: "bed", arrivesOn: "2027-01-12", leavesOn: "2027-01-13" }
  accepted(await saveNeed(organiser, saveNeedInput.parse(need), NOW))
  for (const [list, what, kept] of [
    ["rooms", "rooms", "朝南"],
    ["needs", "guests", "浙A12345"],
  ] as const) {
    const paper = lodgingPaperInput.parse({ eventId, list, format: "xlsx" })
    const { bytes } = accepted(await printLodging(organiser, paper, { now: NOW, locale: "zh-CN" }))
    expect(JSON.stringify(await readTables({ name: "表.xlsx", bytes }))).toContain(kept)
    expect((await upload(what, bytes, "表.xlsx")).outcome).toBe("nothing_to_import")
  }
  const { event, lodging } = await state()
  expect(await search({ actor: organiser, event, query: "朝南", locale: "zh-CN", best: () => [] })).toHaveLength(3)
  expect(JSON.stringify(lodging)).not.toMatch(/朝南|浙A12345/)
})

test("somebody without a sex is lodged alone, and a proposal leaves them their room", async () => {
  const { eventId, people, upload, rooms, state } = await lodged("南湖宾馆")
  await db().person.updateMany({
    where: { participations: { some: { id: people.赵四, eventId } } },
    data: { sex: null },
  })
  await upload("guests", "房号,姓名\n305,赵四")
  expect(await rooms()).toBe("301 302 303 305")
  const { situation } = await state()
  expect(situation.lodgers.get(people.赵四)?.lack).toBeNull()
  const guests = [...situation.lodgers.values()].flatMap(({ wanted }) => wanted ?? [])
  expect(allocate(guests, situation.rooms).get(people.赵四)).toBe(situation.lodgers.get(people.赵四)?.stay?.roomId)
})
