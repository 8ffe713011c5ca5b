// @module-tag long
import { afterAll, expect, test, vi } from "vitest"
import { enterAttendanceAction } from "@/app/(office)/events/[eventId]/attendance/actions"
import { changeMeetingStateAction } from "@/app/(office)/events/[eventId]/meeting-state/actions"
import { costsFor } from "@/lib/logistics/costs/queries/costs"
import { officeFenOf } from "@/lib/logistics/costs/rules/sums"
import { costAccountInput } from "@/lib/logistics/costs/schema/inputs"
import { saveCostAccount, setSubsidyClaims } from "@/lib/logistics/costs/store/account"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { freshDatabase } from "@/tests/support/database"
import { DAYS, DEPUTIES, NEWCOMER, STARTS } from "../../workflows/by-hand/week/cast"
import { atDesk, publish, type Scene, withdrawLeave } from "../../workflows/by-hand/week/changes"
import { makeOffice } from "../../workflows/by-hand/week/office"
import { join } from "../../workflows/by-hand/week/session-days"
import { loadTruth } from "../../workflows/by-hand/week/truth"
import { press } from "../../workflows/late-change/walk/ways"
import { accepted } from "../../workflows/publishing/flow"
import { at } from "../../workflows/publishing/session"

freshDatabase()
afterAll(() => void vi.restoreAllMocks())

test("three days with illness, a return, a newcomer and unclosed meetings settle as worked out beforehand", async () => {
  const now = vi.spyOn(clock, "now").mockReturnValue(at("2027-01-08", "09:00"))
  const office = await makeOffice()
  const { admin, organiser, eventId, ids } = office
  await db().hotelRoom.updateMany({ data: { priceFen: 20_000 } })
  await db().sitting.updateMany({ data: { priceFen: 5000 } })
  const plan: Scene["plan"] = { hasDraft: false, undoable: [] }
  const onDay = async (day: number, time: string): Promise<Scene> => {
    now.mockReturnValue(at(DAYS[day - 1], time))
    return { ...office, plan, truth: await loadTruth(office), isInvited: () => true, pick: (choices) => choices[0] }
  }
  const fallIll = (scene: Scene, name: string): Promise<void> =>
    atDesk(scene, { what: "leave", who: ids[name], scope: "event", reason: "住院", approvedBy: "韩秋实" })
  const close = async (title: string, names: readonly string[]): Promise<void> => {
    const meeting = { eventId, meetingId: ids[title] }
    const entry = { kind: "IN", way: "paper", time: STARTS[title], reason: "纸质签到表" }
    await press(organiser, enterAttendanceAction, {
      ...meeting,
      ...entry,
      participationIds: names.map((name) => ids[name]),
    })
    await press(organiser, changeMeetingStateAction, { ...meeting, to: "closed" })
  }

  // Nobody closes the first day's meeting, or the first delegation's on the second day.
  await fallIll(await onDay(1, "08:00"), "钱秀英")
  await withdrawLeave(await onDay(2, "08:00"))
  await publish(await onDay(2, "08:30"))
  await fallIll(await onDay(2, "09:00"), "赵建国")
  await join(await onDay(2, "10:00"))
  ids[NEWCOMER] = (await db().participation.findFirstOrThrow({ where: { eventId, person: { name: NEWCOMER } } })).id
  await onDay(2, "16:00")
  await close("教育审议", ["钱秀英", "李海燕", "吴丽华", "王守业", NEWCOMER])
  await onDay(3, "11:00")
  await close("闭幕大会", [...DEPUTIES.filter((name) => name !== "赵建国"), NEWCOMER])

  now.mockReturnValue(at("2027-01-20", "09:00"))
  const participationIds = ["赵建国", "钱秀英", "孙志强", NEWCOMER].map((name) => ids[name])
  accepted(await saveCostAccount(admin, costAccountInput.parse({ eventId, meetingClass: 3, subsidy: "120" })))
  accepted(await setSubsidyClaims(admin, { eventId, participationIds, known: [] }))
  const { people, personDays, lines } = (await costsFor(admin, eventId)).costs.present.settlement
  // Four of the staff and seven deputies were there throughout. Then come 赵, 钱 and the newcomer.
  expect([people, personDays]).toEqual([14, 11 * 3 + 1 + 2 + 2])
  expect(Object.fromEntries(lines.map(({ kind, title, quantity }) => [title || kind, quantity]))).toEqual({
    云溪宾馆: 7 * 3 + 2 + 2 + 1,
    午餐: 7 + 1 + 0 + 0,
    晚餐: 7 + 0 + 1 + 1,
    赵建国: 1,
    钱秀英: 2,
    孙志强: 3,
    [NEWCOMER]: 2,
  })
  expect(officeFenOf(lines)).toBe(26 * 20_000 + 17 * 5000 + 8 * 12_000)
  expect(lines.filter(({ estimated }) => !estimated).map(({ title }) => title)).toEqual([NEWCOMER])
})
