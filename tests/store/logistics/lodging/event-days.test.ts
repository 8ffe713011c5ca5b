// @module-tag long
import { expect, test } from "vitest"
import { updateEvent } from "@/lib/core/events/store/update"
import { lodgingFor, misfitsIn } from "@/lib/logistics/lodging/queries/page-data"
import { fittingOf } from "@/lib/logistics/lodging/rules/misfits"
import type { MisfitKind } from "@/lib/logistics/lodging/schema"
import { fitNights } from "@/lib/logistics/lodging/store/fit-nights"
import { mealsFor } from "@/lib/logistics/meals/queries/meals"
import { mealFittings } from "@/lib/logistics/meals/rules/days"
import { fitMeals } from "@/lib/logistics/meals/store/sittings"
import { db } from "@/lib/platform/db"
import { fillHoles } from "@/lib/workflows/coverage/store"
import { RESPONDERS } from "@/lib/workflows/publishing/queries/responders"
import { readinessFor } from "@/lib/workflows/readiness/queries/readiness"
import { addBus, addMeal, coverOf, lodge, move, type Session, session } from "@/tests/store/workflows/coverage/ground"
import { lateDesk, saidBy } from "@/tests/store/workflows/late-change/desk"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

/** Four deputies sleep from the 12th to the 14th, ride to the opening, and eat at its two days. */
async function catered(): Promise<Session> {
  const s = await session()
  await lodge(s)
  await addBus(s)
  await move(s, s.debate, "2027-01-14", "08:30")
  await addMeal(s, "2027-01-13", "晚餐", "18:00")
  for (const day of ["2027-01-13", "2027-01-14"]) {
    await addMeal(s, day, "早餐", "07:00", "lodged")
    await addMeal(s, day, "午餐", "12:00")
  }
  return s
}

const setDays = async ({ organiser, eventId }: Session, startsOn: string, endsOn: string) =>
  accepted(
    await updateEvent(organiser, eventId, {
      title: "二次会议",
      shortTitle: "",
      zone: "Asia/Shanghai",
      startsOn,
      endsOn,
    }),
  )

async function found({ organiser, eventId }: Session): Promise<string[]> {
  const { findings } = (await readinessFor(organiser, eventId)) ?? expect.unreachable()
  const own = findings.filter(({ noun }) => ["lodging", "meals", "buses"].includes(noun))
  return [...new Set(own.map(({ code, severity }) => `${code} ${severity}`))].sort()
}

async function pressNights(s: Session, kind: MisfitKind, actor = s.organiser) {
  const page = (await lodgingFor(s.organiser, s.eventId, NOW)) ?? expect.unreachable()
  const { seen } = fittingOf((await misfitsIn(page, NOW))[kind])
  return codeOf(await fitNights(actor, { eventId: s.eventId, kind, seen }, NOW))
}

async function pressMeals(s: Session, kind: "missing" | "spare", actor = s.organiser) {
  const { sittings, context, now } = (await mealsFor(s.organiser, s.eventId, NOW)) ?? expect.unreachable()
  return codeOf(
    await fitMeals(actor, { eventId: s.eventId, kind, seen: mealFittings(sittings, context, now)[kind].seen }, NOW),
  )
}

const nightsOf = async ({ eventId }: Session): Promise<string[]> =>
  (await db().stay.findMany({ where: { participation: { eventId } } }))
    .map(({ arrivesOn, leavesOn }) => `${arrivesOn.slice(8)}-${leavesOn.slice(8)}`)
    .sort()
const mealsOf = async ({ eventId }: Session): Promise<string[]> =>
  (await db().sitting.findMany({ where: { eventId }, orderBy: { startsAt: "asc" } })).map(
    ({ startsAt, name }) => `${new Date(startsAt.getTime() + 8 * 3_600_000).getUTCDate()}${name}`,
  )

test("a session that is prolonged lacks nights and meals, and one press adds each", { tags: "ci" }, async () => {
  const s = await catered()
  expect(await found(s)).toEqual([])
  await setDays(s, "2027-01-13", "2027-01-15")
  await move(s, s.opening, "2027-01-15", "08:30")
  await move(s, s.debate, "2027-01-13", "08:30")
  await db().meeting.create({
    data: {
      ...(await db().meeting.findUniqueOrThrow({
        where: { id: s.debate },
        select: { eventId: true, title: true, kind: true },
      })),
      startsAt: new Date("2027-01-14T07:00Z"),
      endsAt: new Date("2027-01-14T08:00Z"),
    },
  })
  expect(await found(s)).toEqual([
    "bus_from_empty_hotel warning",
    "day_without_meals warning",
    "meeting_outside_stay blocksGate",
  ])
  const covers = async () => [
    await coverOf(s, "bed", "王伟", "2027-01-15"),
    await coverOf(s, "meals", "王伟", "2027-01-15"),
  ]
  expect(await covers()).toEqual(["hole", "hole"])

  expect([await pressNights(s, "missing", s.clerk), await pressMeals(s, "missing", s.outsider)]).toEqual([
    "not_allowed",
    "no_such_event",
  ])
  expect([await pressNights(s, "missing"), await pressMeals(s, "missing")]).toEqual(["accepted", "accepted"])
  expect([await pressNights(s, "missing"), await pressMeals(s, "missing")]).toEqual([
    "changed_meanwhile",
    "changed_meanwhile",
  ])
  expect(await nightsOf(s)).toEqual(Array(4).fill("12-15"))
  expect(await db().groupBedNeed.findMany({ where: { eventId: s.eventId } })).toMatchObject([
    { leavesOn: "2027-01-15" },
  ])
  expect((await mealsOf(s)).slice(5)).toEqual(["14晚餐", "15早餐", "15午餐"])
  expect([await found(s), await covers()]).toEqual([[], ["has", "has"]])
})

test("only those who come to the later meeting stay longer, and the coverage table adds one person's nights", async () => {
  const s = await catered()
  await setDays(s, "2027-01-13", "2027-01-15")
  await move(s, s.debate, "2027-01-15", "08:30")
  expect(await coverOf(s, "bed", "张三")).toBe("has")
  accepted(
    await fillHoles(
      s.organiser,
      { eventId: s.eventId, id: s.people.王伟, chosen: [{ column: "bed", key: "nights" }] },
      NOW,
    ),
  )
  expect(await nightsOf(s)).toEqual(["12-14", "12-14", "12-14", "12-15"])
  expect(await pressNights(s, "missing")).toBe("accepted")
  expect(await nightsOf(s)).toEqual(["12-14", "12-14", "12-15", "12-15"])
})

test("a session that begins a day earlier is offered the night before and that day's meals", async () => {
  const s = await catered()
  await setDays(s, "2027-01-12", "2027-01-14")
  await move(s, s.opening, "2027-01-12", "08:30")
  expect(await found(s)).toEqual(["day_without_meals warning", "early_meeting_on_arrival warning"])
  expect([await pressNights(s, "eve"), await pressMeals(s, "missing")]).toEqual(["accepted", "accepted"])
  expect([await nightsOf(s), (await mealsOf(s)).slice(0, 3)]).toEqual([
    Array(4).fill("11-14"),
    ["12早餐", "12午餐", "12晚餐"],
  ])
  expect(await found(s)).toEqual([])
})

test("a session that is shortened gives up the nights and meals beyond it", async () => {
  const s = await catered()
  await move(s, s.debate, "2027-01-13", "14:30")
  await setDays(s, "2027-01-13", "2027-01-13")
  expect(await found(s)).toEqual(["meal_beyond_event warning", "nights_beyond_event warning"])
  expect([await pressNights(s, "spare"), await pressMeals(s, "spare")]).toEqual(["accepted", "accepted"])
  expect([await nightsOf(s), (await mealsOf(s)).includes("14午餐"), await found(s)]).toEqual([
    Array(4).fill("12-13"),
    false,
    [],
  ])
})

test("a late change beyond the stay says which nights and meals are lacking, until they are added", async () => {
  const late = await lateDesk()
  const s = late.session
  await lodge(s)
  await addMeal(s, "2027-01-13", "午餐", "12:00")
  await setDays(s, "2027-01-13", "2027-01-15")
  const to = (day: string) => late.asked({ what: "time", meetingId: s.debate, day, from: "14:30" })
  expect(saidBy((await late.desk(to("2027-01-13"))).lines, "lodging.nights")).toEqual([])
  const { lines } = await late.desk(to("2027-01-15"))
  expect.soft(saidBy(lines, "lodging.nights")).toEqual([expect.stringMatching(/^\d 人.*缺 \d 晚：李龚、王伟。/)])
  expect(saidBy(lines, "meals.days")).toEqual([expect.stringMatching(/1月15日.*午餐/)])
  const { changeId } = accepted(await late.confirm(to("2027-01-15")))
  const { answers } = (await db().lateChange.findUniqueOrThrow({ where: { id: changeId } })).record
  const done = () =>
    Promise.all(
      ["lodging.nights", "meals.days"].map(async (by) => {
        const { kept } = answers.find((part) => part.by === by)
        return (await RESPONDERS.get(by).progress(kept, db()))[0].done
      }),
    )
  expect(await done()).toEqual([false, false])
  const sameDay = late.asked({ what: "time", meetingId: s.debate, day: "2027-01-15", from: "16:00" })
  expect.soft(saidBy((await late.desk(sameDay)).lines, "lodging.nights")).toEqual([])
  expect([await pressNights(s, "missing"), await pressMeals(s, "missing")]).toEqual(["accepted", "accepted"])
  expect(await done()).toEqual([true, true])
})
