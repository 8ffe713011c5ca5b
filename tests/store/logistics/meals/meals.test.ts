// @module-tag long
import { expect, test } from "vitest"
import { toMinutes } from "@/lib/kernel/interval"
import { schedulePart } from "@/lib/logistics/meals/queries/arrangements"
import { handbookParts } from "@/lib/logistics/meals/queries/handbook"
import { mealsFor } from "@/lib/logistics/meals/queries/meals"
import { waiting } from "@/lib/logistics/meals/queries/waiting"
import { countsOf, differing, orderState, seenCounts } from "@/lib/logistics/meals/rules/orders"
import { planMealsInput, saveSittingInput } from "@/lib/logistics/meals/schema/inputs"
import { coverage } from "@/lib/logistics/meals/store/coverage"
import { enterServed, orderMeal } from "@/lib/logistics/meals/store/orders"
import { chooseMeals, enterDiet } from "@/lib/logistics/meals/store/people"
import { planMeals, removeSitting, saveSitting } from "@/lib/logistics/meals/store/sittings"
import { db, inTransaction } from "@/lib/platform/db"
import { nounSentence } from "@/lib/platform/noun-words"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { nextTime } from "@/lib/workflows/event-file/schema/file"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { uploadEvent } from "@/lib/workflows/event-file/store/import"
import { linesOfPerson } from "@/lib/workflows/personal-page/queries"
import { snapshotOf } from "@/lib/workflows/readiness/queries/snapshot"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { lateDesk, later, saidBy } from "@/tests/store/workflows/late-change/desk"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { undoAndReview } from "@/tests/support/late-change"

freshDatabase()
filesAgree()
const now = later(1)

/** A published session of five people, all of whom eat halal, with lunch on both days. The first is ordered. */
async function withLunches() {
  const late = await lateDesk()
  const { eventId, organiser } = late.session
  const { event } = await mealsFor(organiser, eventId, now)
  const lacksLunch = async () =>
    (await findingStream(event, db())).findings.some(({ code }) => code === "meal_not_planned")
  expect(await lacksLunch()).toBe(true)
  const meals = [{ wanted: true, name: "午餐", from: "12:00", to: "13:00", price: "42.5", audience: "everybody" }]
  const plan = planMealsInput.parse({
    eventId,
    firstDay: "2027-01-13",
    lastDay: "2027-01-14",
    place: "食堂",
    waveSize: 3,
    meals,
  })
  expect([await planMeals(organiser, plan, now), await planMeals(organiser, plan, now)].map(codeOf)).toEqual([
    "accepted",
    "meals_none_new",
  ])
  expect(await lacksLunch()).toBe(false)
  const first = async () => (await mealsFor(organiser, eventId, now)).sittings[0]
  const ask = { eventId, sittingId: (await first()).id }
  const order = async (seen?: string) =>
    orderMeal(organiser, { ...ask, seen: seen ?? seenCounts(await first()), withdraw: false }, now)
  accepted(await order())
  return { ...late, ...late.session, event, first, ask, order }
}

test("a sitting is planned, ordered, changed and served, and each slip gets its sentence", { tags: "ci" }, async () => {
  const { eventId, event, organiser, clerk, idOf, first, ask, order } = await withLunches()
  const save = (more: object, actor = organiser) =>
    saveSitting(
      actor,
      saveSittingInput.parse({
        eventId,
        name: "午餐",
        place: "食堂",
        day: "2027-01-13",
        from: "12:00",
        to: "13:00",
        ...more,
      }),
      now,
    )
  const slips = [
    {},
    { price: "六十" },
    { to: "11:00" },
    { day: "2028-01-13" },
    { audience: "meeting" },
    { ...ask, revision: 7 },
  ]
  const refused = [await save({}, clerk)]
  for (const slip of slips) refused.push(await save(slip))
  expect(refused.map(codeOf)).toEqual([
    "not_allowed",
    "sitting_twice",
    "meal_price_wrong",
    "ends_before_start",
    "meal_outside_event",
    "meal_needs_meeting",
    "changed_meanwhile",
  ])

  const seen = seenCounts(await first())
  await db().unitReply.create({
    data: {
      participationId: idOf("王伟"),
      content: { answer: "ATTEND", diet: "halal", drivers: 1 },
      authorName: "联络员",
      at: now,
    },
  })
  accepted(await enterDiet(organiser, { eventId, participationIds: [idOf("王伟")], diet: "", words: "" }, now))
  accepted(
    await chooseMeals(
      organiser,
      { eventId, participationIds: [idOf("李龚")], sittingIds: [ask.sittingId], choice: "packed" },
      now,
    ),
  )
  expect(await first()).toMatchObject({ priceFen: 4250, planned: { total: 6, halal: 4, ordinary: 2, packed: 1 } })
  expect([
    orderState(await first()),
    codeOf(await order(seen)),
    codeOf(await order()),
    orderState(await first()),
  ]).toEqual(["changed", "meal_counts_changed", "accepted", "ordered"])

  const ownLine = async (name: string) => {
    const person = {
      eventId,
      participationId: idOf(name),
      now: toMinutes(now),
      meetings: [{ meetingId: "any" }],
      stateOf: () => null,
    }
    const { sentence } = (await linesOfPerson(person)).find(({ noun }) => noun === "meals")
    return nounSentence("meals", sentence, { locale: "zh-CN", zone: event.zone })
  }
  expect([await ownLine("李龚"), await ownLine("张三")]).toEqual([
    "午餐：1月13日 周三 12:00 食堂（盒饭）",
    "午餐：1月13日 周三 12:15 食堂",
  ])
  const { snapshot: plan } = await latestPublished(db(), eventId)
  const mealsAt = async (time: string) =>
    (await schedulePart.read({ tx: db(), event, plan, now: at("2027-01-13", time) })).get(idOf("张三"))?.length
  expect([await mealsAt("17:00"), await mealsAt("20:00")], "up to eight hours after his last meeting").toEqual([
    1,
    undefined,
  ])
  const [{ tables }] = await handbookParts({ event, locale: "zh-CN", readers: "DEPUTY" }, await snapshotOf(event))
  expect(tables[0].rows[1].cells.slice(0, 4)).toEqual(["1月14日 周四", "午餐", "12:00–13:00", "食堂"])
  expect(tables.find(({ title }) => title.includes("1月14日")).rows.map(({ cells }) => cells)).toEqual([
    ["12:00", "城关镇代表团、工作人员"],
    ["12:15", "南坪镇代表团"],
  ])

  const afterwards = at("2027-01-13", "13:30")
  const events = new Map([[eventId, { ...event, membership: { areas: [] } }]])
  expect(
    (await waiting({ actor: organiser, now: afterwards, locale: "zh-CN", events })).map(({ code }) => code),
  ).toEqual(["meal_served", "meal_order"])
  const serve = (served: number | undefined, when = afterwards) => enterServed(organiser, { ...ask, served }, when)
  const remove = () => removeSitting(organiser, ask, now)
  expect(
    [await serve(5, now), await serve(5), await remove(), await serve(undefined), await remove()].map(codeOf),
  ).toEqual(["meal_not_begun", "accepted", "sitting_served", "accepted", "accepted"])
})

test("a late change amends the order and its undo restores it; other changes are holes and leftovers", async () => {
  const { eventId, event, organiser, idOf, asked, desk, confirm, first } = await withLunches()
  const ordered = async () => countsOf((await first()).ordered).total
  const joins = asked({ what: "joins", name: "韩雪梅", category: "OBSERVER" })
  expect(saidBy((await desk(joins)).lines, "meals.counts")).toEqual([
    "韩雪梅增加 2 餐",
    "已报餐的 1 个餐次随之更改，请通知厨房",
  ])
  const { changeId } = accepted(await confirm(joins))
  expect([await ordered(), orderState(await first())]).toEqual([6, "changed"])
  accepted(await undoAndReview(organiser, { eventId, changeId }, later(6)))
  expect(await ordered()).toBe(5)

  const by = { saidAt: now, saidById: "link", saidByName: "赵四", reason: "出差" }
  await db().presence.create({ data: { participationId: idOf("赵四"), answer: "LEAVE", decision: "APPROVED", ...by } })
  const { id } = await db().participation.create({
    data: { event: { connect: { id: eventId } }, category: "OBSERVER", person: { create: { name: "马淑平" } } },
  })
  const [column] = coverage
  const read = async () => column.read({ event, locale: "zh-CN", now, day: null }, await snapshotOf(event))
  const covered = await read()
  expect([id, idOf("赵四"), idOf("王伟")].map(covered.coverOf)).toEqual(["hole", "none", "has"])
  expect([covered.leftBehind, (await covered.fillings(id))[0].fen]).toEqual([
    { ids: [idOf("赵四")], text: "用餐 1 人次" },
    4250,
  ])
  accepted(await inTransaction((tx) => column.fill({ tx, actor: organiser, event, now }, id, "eats")))
  expect(await ordered()).toBe(6)
  accepted(
    await inTransaction((tx) => column.release({ tx, actor: organiser, event, now }, [idOf("赵四"), idOf("王伟")])),
  )
  expect([await ordered(), (await read()).coverOf(id), (await read()).leftBehind]).toEqual([5, "has", undefined])
})

test("an event's file brings its orders and riders along, and next year's copy only the plan", async () => {
  const { eventId, organiser, opening: meetingId, idOf } = await withLunches()
  const runs = { create: { meetingId, before: 40, minutes: 15 } }
  const riders = { create: { participationId: idOf("王伟") } }
  await db().bus.create({ data: { eventId, name: "1号车", seats: 9, driverPhone: "13900000601", runs, riders } })
  const fileOf = async (personalData: boolean) =>
    Buffer.from((await exportEvent(organiser, eventId, { personalData, packed: false }, now)).bytes)
  const copied = async (next: object) => {
    const copy = accepted(await uploadEvent(organiser, await fileOf(true), nextTime.parse(next), now))
    const { sittings, context, nameOf } = await mealsFor(organiser, copy.eventId, now)
    const [{ diners, ordered, priceFen, waves }] = sittings
    const kept = { priceFen, waves: waves.length, riders: context.buses.shuttles[0].runs[0].riders.map(nameOf) }
    expect(kept).toEqual({ priceFen: 4250, waves: 2, riders: ["王伟"] })
    return ordered && differing(ordered, diners)
  }
  expect([await copied({}), await copied({ startsOn: "2028-01-12" })]).toEqual([[], null])
  expect(String(await fileOf(false))).not.toMatch(/13900000601|halal/)
})

test("the preview says when a moved meeting runs into a meal", async () => {
  const { asked, desk, opening } = await withLunches()
  const said = async (from: string) =>
    saidBy((await desk(asked({ what: "time", meetingId: opening, day: "2027-01-13", from }))).lines, "meals.counts")
  expect(await said("10:00")).toEqual([])
  expect(await said("10:20")).toEqual([expect.stringMatching(/午餐.*12:00.*\d 人.*仍在开会/)])
})
