import { afterEach, expect, test, vi } from "vitest"
import { clock } from "@/lib/platform/clock"
import { createTaskInput } from "@/lib/session/tasks/schema"
import { createTask } from "@/lib/session/tasks/store/plan"
import { loadUntoldOwners, untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { tickInput } from "@/lib/workflows/by-hand/schema"
import { copySharedText, tickLines, untickLines } from "@/lib/workflows/by-hand/store/tick"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { withHelpers } from "@/tests/store/session/shifts/stage"
import { accepted, codeOf, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

/** Helpers in an office without mail, and a way to give a task to somebody new. */
async function withoutMail() {
  const stage = await withHelpers()
  vi.unstubAllEnvs()
  const { organiser, eventId } = stage
  const task = { eventId, standard: "", meetingId: null, helperIds: [], dueAt: null, priority: 2 }
  return {
    ...stage,
    give: async (title: string, name: string) =>
      accepted(
        await editPlan(createTask)(organiser, createTaskInput.parse({ ...task, title, ownerId: `new:${name}` })),
      ),
    waiting: async () => (await untoldFor(organiser, NOW, eventId)).matters,
  }
}

test("tasks and shifts go in one text to the staff's group, whose tick tells nothing else and can be undone", async () => {
  const { session, organiser, eventId, addShift, send, give, waiting } = await withoutMail()
  await published(session)
  await addShift("签到台", "07:30-10:00", ["何苗", "苏波"])
  await send()
  await give("核对选票", "曹骏")
  const [matter] = await waiting()
  const { round } = matter
  const text = accepted(await copySharedText(organiser, { round, isForStaff: true }, NOW))
  for (const line of [/何苗：签到台：1月13日/, /苏波：签到台/, /曹骏：新交办 · 核对选票/]) expect(text).toMatch(line)
  expect((await groupTextOf(matter))?.text).not.toMatch(/签到台|核对选票/)
  await give("订水", "袁媛")
  const tick = () => tickLines(organiser, tickInput.parse({ round, how: "group", isForStaff: true }), NOW)
  accepted(await tick())
  const untold = async (part: "tasks" | "shifts") =>
    (await loadUntoldOwners(organiser, NOW, eventId, part)).map(({ name }) => name).sort()
  expect([await untold("tasks"), await untold("shifts")]).toEqual([["袁媛"], []])
  const invited = ({ open }) => open.filter(({ news }) => news?.opening).length
  expect(invited((await waiting())[0])).toBe(invited(matter))
  expect(codeOf(await tick())).toBe("line_gone")
  accepted(await untickLines(organiser, { round }, NOW))
  expect(await untold("shifts")).toEqual(["何苗", "苏波"])
})

test("telling a shift by hand confirms it where its holder has no way to do so", async () => {
  const { organiser, addShift, send, holders, waiting, ids } = await withoutMail()
  vi.stubEnv("HUIWU_URL", "")
  const shiftId = await addShift("签到台", "07:30-10:00", ["何苗", "苏波"])
  await send()
  const [{ round }] = await waiting()
  accepted(await tickLines(organiser, tickInput.parse({ round, participationId: ids.何苗, how: "direct" }), NOW))
  expect(await holders(shiftId)).toEqual(["何苗✓", "苏波"])
})

test("an owner without an address is listed as untold at once, also at night", async () => {
  const { organiser, eventId, give } = await withoutMail()
  const night = at("2027-01-05", "23:30")
  vi.spyOn(clock, "now").mockReturnValue(night)
  await give("核对选票", "曹骏")
  expect((await loadUntoldOwners(organiser, night, eventId)).map(({ name }) => name)).toContain("曹骏")
})
