import { beforeAll, expect, it } from "vitest"
import { othersWithEntries, recordOf, recordsFor } from "@/lib/deputies/deputy-record/queries/records"
import { waitingDeputies } from "@/lib/deputies/deputy-record/queries/waiting"
import { addEntriesInput, recordView, reportEntryInput } from "@/lib/deputies/deputy-record/schema/inputs"
import { answerCorrection, restoreLine, strikeLine } from "@/lib/deputies/deputy-record/store/corrections"
import {
  addEntries,
  changeEntry,
  confirmEntry,
  deleteEntry,
  returnEntry,
} from "@/lib/deputies/deputy-record/store/entries"
import { askCorrection, reportEntry, takeBack } from "@/lib/deputies/deputy-record/store/own"
import { savePoints } from "@/lib/deputies/deputy-record/store/points"
import { enterItems, ledgerIntake } from "@/lib/deputies/suggestions/store/enter"
import type { Actor } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { createVisitInput, stopInput } from "@/lib/logistics/visits/schema/inputs"
import { addVisitPeople } from "@/lib/logistics/visits/store/people"
import { saveStop } from "@/lib/logistics/visits/store/programme"
import { createVisit } from "@/lib/logistics/visits/store/visit"
import { db, inTransaction } from "@/lib/platform/db"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { DEPUTIES, type OpeningDay, onTheDay, openingDay } from "@/tests/store/day/attendance/day"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()
const JUNE = new Date("2027-06-01T02:00:00Z")
const OPENING = "云溪县第十九届人民代表大会第二次会议 · 第一次全体会议"
const VIEW = recordView.parse({})

let day: OpeningDay
let bodyId: string
const ids: Record<string, string> = {}
const link = (name: string) => ({ ...day.delegate(name), personId: ids[name] })
const read = (name: string, reader: Actor | null = day.clerk, now = JUNE) => recordOf(ids[name], VIEW, reader, now)
const linesOf = async (name: string, now = JUNE) =>
  (await read(name, null, now)).lines.map(({ figure, title }) => `${figure} ${title}`)

beforeAll(async () => {
  day = await openingDay()
  for (const name of DEPUTIES)
    ids[name] = (await db().participation.findUniqueOrThrow({ where: { id: day.idOf(name) } })).personId
  const members = DEPUTIES.map((name, at) => ({
    personId: ids[name],
    delegation: at < 2 ? "城关镇" : "南坪镇",
    untilDay: name === "赵四" ? "2027-03-31" : null,
  }))
  const keepers = { create: [day.clerk, day.organiser].map(({ id }) => ({ userId: id })) }
  bodyId = (
    await db().body.create({ data: { name: "县人大", kind: "congress", members: { create: members }, keepers } })
  ).id
})

it("fills itself from attendance, speeches, inspections and suggestions, and a line can be struck out", async () => {
  const { organiser, clerk } = day
  await day.enter(["李龚", "王伟", "张三"])
  accepted(await changeMeetingState(organiser, { ...day.ask, to: "inSession" }, onTheDay("08:30")))
  expect(await linesOf("王伟")).toEqual([])
  accepted(await changeMeetingState(organiser, { ...day.ask, to: "closed" }, onTheDay("10:30")))

  const before = onTheDay("12:00")
  const visit = createVisitInput.parse({
    kind: "inspection",
    unit: "代表小组",
    purpose: "视察水厂",
    startsOn: "2027-03-02",
  })
  const { eventId } = accepted(await createVisit(organiser, visit, before))
  accepted(
    await addVisitPeople(
      organiser,
      { eventId, side: "deputy", everywhere: true, names: "", personIds: [ids.王伟] },
      before,
    ),
  )
  const attendeeIds = (await db().participation.findMany({ where: { eventId } })).map(({ id }) => id)
  accepted(
    await saveStop(
      organiser,
      stopInput.parse({
        eventId,
        day: "2027-03-02",
        from: "09:00",
        to: "10:00",
        title: "水厂",
        place: "城北",
        attendeeIds,
      }),
      before,
    ),
  )
  await inTransaction(async (tx) => {
    const item = { number: "1", text: { title: "修桥" }, handedInAt: before, handedOverOn: "", units: [] }
    const signers = ["王伟", "赵四"].map((name) => ({ personId: ids[name], name }))
    return accept(
      await enterItems(tx, "主任", [
        { ...item, signers, intakeId: await ledgerIntake(tx, { title: "二次会议", year: 2027 }) },
      ]),
    )
  })
  expect(await linesOf("王伟", before)).toEqual([`meeting ${OPENING}`, "suggestion 修桥"])
  expect(await linesOf("王伟")).toEqual([`meeting ${OPENING}`, "suggestion 修桥", "inspection 视察水厂"])
  expect(await linesOf("赵四")).toEqual([`absent ${OPENING}`, "cosigned 修桥"])

  const written = {
    delegation: "南坪镇代表团",
    day: "2027-01-14",
    text: "张三：修路",
    revision: 1,
    writerId: clerk.id,
    writtenBy: "记录员",
    writtenAt: before,
  }
  const confirmed = { state: "confirmed", number: 1, confirmedAt: before }
  const bulletin = await db().bulletin.create({ data: { eventId: day.eventId, ...written, ...confirmed } })
  await db().speech.create({ data: { bulletinId: bulletin.id, participationId: day.idOf("张三") } })
  expect((await linesOf("张三")).at(-1)).toBe("speech 云溪县第十九届人民代表大会第二次会议 · 南坪镇代表团")

  const line = { personId: ids.王伟, lineKey: `inspection:${eventId}` }
  accepted(await strikeLine(clerk, { ...line, reason: "未参加" }))
  expect((await read("王伟", null)).lines.at(-1).struckFor).toBe("未参加")
  accepted(await restoreLine(clerk, line))
  expect((await read("王伟", null)).lines.at(-1).struckFor).toBeUndefined()

  await db().eventMember.deleteMany({ where: { userId: clerk.id } })
  expect((await read("王伟")).lines[0]).toMatchObject({ figure: "meeting", title: "", path: undefined })
})

it("enters one thing for many, once, and only for the deputies of that day", async () => {
  const add = (more: object) =>
    addEntries(
      day.clerk,
      addEntriesInput.parse({ bodyId, kind: "training", day: "2027-05-01", title: "培训", ...more }),
      JUNE,
    )
  expect(await add({ personIds: [ids.李龚, ids.赵四] })).toMatchObject({
    refusal: { code: "record_not_deputy", names: ["赵四"] },
  })
  expect(codeOf(await add({ personIds: [ids.李龚], day: "2027-06-02" }))).toBe("record_day_ahead")
  expect(codeOf(await add({}))).toBe("record_nobody")
  expect(accepted(await add({ personIds: [ids.李龚], delegations: ["南坪镇"] }))).toEqual({ count: 2 })
  expect(codeOf(await add({ personIds: [ids.张三] }))).toBe("record_entry_twice")

  const entryOf = async (name: string) => (await read(name)).lines.find(({ figure }) => figure === "training")?.entry
  const change = async (name: string, more: object) => {
    const entry = await entryOf(name)
    return changeEntry(day.clerk, { ...entry, entryId: entry.id, forAll: false, ...more }, JUNE)
  }
  expect([...(await othersWithEntries(day.clerk, (await read("张三")).lines)).values()]).toEqual([1])
  accepted(await change("张三", { note: "迟到" }))
  accepted(await change("李龚", { title: "预算培训", note: "党校", forAll: true }))
  const [first, second] = [await entryOf("李龚"), await entryOf("张三")]
  expect([first, second]).toMatchObject([
    { title: "预算培训", note: "党校" },
    { title: "预算培训", note: "迟到" },
  ])
  accepted(await deleteEntry(day.clerk, { entryId: first.id, revision: first.revision, forAll: true }, JUNE))
  expect(await db().deputyEntry.count()).toBe(0)
})

it("counts what a deputy reports once the office has confirmed the text that it read", async () => {
  const report = (more: object = {}) =>
    reportEntry(
      link("王伟"),
      reportEntryInput.parse({ kind: "voters", day: "2027-05-02", title: "走访", ...more }),
      JUNE,
    )
  const waiting = async () =>
    (await read("王伟")).unconfirmed.map(({ id: entryId, revision }) => ({ entryId, revision }))
  for (const twice of await Promise.all([report(), report()])) accepted(twice)
  const [seen, second] = await waiting()
  expect([second, await waitingDeputies(day.clerk)]).toMatchObject([undefined, [{ name: "王伟", entries: 1 }]])
  expect(await linesOf("王伟")).not.toContain("voters 走访")

  accepted(await returnEntry(day.clerk, { ...seen, reason: "请写明地点" }, JUNE))
  expect(await waitingDeputies(day.clerk)).toEqual([])
  accepted(await report({ entryId: seen.entryId, title: "走访东街" }))
  expect(codeOf(await confirmEntry(day.clerk, seen, JUNE))).toBe("record_entry_changed")
  accepted(await confirmEntry(day.clerk, (await waiting())[0], JUNE))
  expect(await linesOf("王伟")).toContain("voters 走访东街")
  expect(codeOf(await report({ entryId: seen.entryId }))).toBe("record_entry_changed")
  expect(codeOf(await takeBack(link("王伟"), { takeBack: seen.entryId }))).toBe("record_entry_changed")
})

it("keeps every link and every other account from a deputy's entries and requests", async () => {
  const fields = { kind: "group", day: "2027-02-01", title: "小组活动" }
  for (const name of DEPUTIES) {
    accepted(await reportEntry(link(name), reportEntryInput.parse({ ...fields, note: name }), JUNE))
    for (const _ of [1, 2])
      accepted(await askCorrection(link(name), { year: 2027, about: "", text: `${name}有遗漏` }, JUNE))
  }
  const all = () => Promise.all(DEPUTIES.map((name) => read(name, null)))
  const before = await all()
  expect(
    before.map(({ unconfirmed, corrections }) => [
      ...unconfirmed.map(({ note }) => note),
      ...corrections.map(({ text }) => text),
    ]),
  ).toEqual(DEPUTIES.map((name) => [name, `${name}有遗漏`]))
  for (const {
    deputy,
    unconfirmed: [entry],
    corrections: [request],
  } of before) {
    for (const other of DEPUTIES.filter((name) => name !== deputy.name).map(link)) {
      expect(codeOf(await reportEntry(other, reportEntryInput.parse({ ...fields, entryId: entry.id }), JUNE))).toBe(
        "record_entry_changed",
      )
      for (const { id } of [entry, request]) await takeBack(other, { takeBack: id })
    }
    for (const actor of [day.second, day.checker, link(deputy.name)]) {
      const input = { entryId: entry.id, revision: entry.revision }
      const answer = { correctionId: request.id, state: "corrected", answer: "" }
      const tried = [
        await confirmEntry(actor, input, JUNE),
        await deleteEntry(actor, input, JUNE),
        await answerCorrection(actor, answer, JUNE),
      ]
      expect(tried.map(codeOf)).toEqual(Array(3).fill("no_such_deputy"))
      expect([
        await read(deputy.name, actor),
        await recordsFor(actor, VIEW, JUNE),
        await waitingDeputies(actor),
      ]).toEqual([null, null, []])
    }
  }
  expect(await all()).toEqual(before)

  const decline = (answer: string) =>
    answerCorrection(day.clerk, { correctionId: before[0].corrections[0].id, state: "declined", answer }, JUNE)
  expect(codeOf(await decline(""))).toBe("correction_needs_reason")
  accepted(await decline("已有记录"))
  expect((await read("李龚", null)).corrections).toMatchObject([{ state: "declined", answer: "已有记录" }])
})

it("holds a table of points from its year on, and lists a former deputy only in their years", async () => {
  const points = { training: { each: 4 } }
  expect(codeOf(await savePoints(day.clerk, { bodyId, fromYear: 2027, points }))).toBe("not_allowed")
  accepted(await savePoints(day.organiser, { bodyId, fromYear: 2027, points }))
  const years = await Promise.all([2026, 2027, 2028].map((year) => recordsFor(day.clerk, { ...VIEW, year }, JUNE)))
  expect(years.map((records) => [records.points, records.deputies.length])).toEqual([
    [{}, 4],
    [points, 4],
    [points, 3],
  ])
})
