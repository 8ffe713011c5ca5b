import { expect, test } from "vitest"
import type { MeetingPlan } from "@/lib/meetings/schema"
import { draftSteps, followsAgenda, sheetChange } from "@/lib/run-sheet/rules/edit"
import type { SheetGround } from "@/lib/run-sheet/rules/fields"
import { shownSteps } from "@/lib/run-sheet/rules/fields"
import type { RunContent, SheetEdit } from "@/lib/run-sheet/schema"
import { runContent, runStep } from "@/lib/run-sheet/schema"
import type { ScriptTemplate } from "@/lib/run-sheet/schema/choices"
import { SCRIPT_TEMPLATES } from "@/lib/run-sheet/schema/choices"
import { cleanEvent } from "@/tests/rules/checks/clean-event"

let ids = 0
const makeId = () => `step-${ids++}`
const ASK = { eventId: "", meetingId: "", revision: 0 }

function groundWith(...titles: string[]): SheetGround {
  const event = cleanEvent()
  const agenda = titles.map((title) => ({ title, minutes: 40, speaker: title.includes("听取") ? "王建国" : "" }))
  return { ...event, rostrum: [], meeting: { ...(event.plan.meetings[0] as MeetingPlan), agenda } }
}
const sheetFor = ({ meeting }: SheetGround, template: ScriptTemplate = "opening") =>
  runContent.parse({ chairId: "d0", steps: draftSteps(template, meeting, makeId) })
const spoken = (sheet: RunContent, ground: SheetGround) =>
  shownSteps(sheet, ground)
    .flatMap(({ script, minutes }) => (minutes ? script : []))
    .join("\n")
function edited(sheet: RunContent, ask: SheetEdit, ground: SheetGround): RunContent {
  const change = sheetChange(sheet, ask, ground, makeId)
  return { ...sheet, ...(change.ok && change.value) }
}

test.each(SCRIPT_TEMPLATES)(
  "the template %s leaves no field open, and each item has the agenda's minutes",
  (template) => {
    const ground = groundWith("听取政府工作报告", "表决选举办法", "补选常委会委员", "宪法宣誓", "其他", "其他")
    const sheet = sheetFor(ground, template)
    const steps = shownSteps(sheet, ground)
    expect(steps.flatMap(({ open }) => open)).toEqual([])
    expect(followsAgenda(sheet.steps, ground.meeting)).toBe(true)
    expect(steps.reduce((sum, { minutes }, at) => sum + (sheet.steps[at]?.item ? minutes : 0), 0)).toBe(240)
  },
)

test("names, posts, ordinals and times come from the plan, and no quorum is claimed before the count", () => {
  const ground = groundWith("审查预算", "听取政府工作报告")
  const text = spoken(sheetFor(ground), ground)
  for (const words of [
    "云溪县第十九届人民代表大会第二次会议开幕",
    "有两项议程",
    "第二项议程：听取政府工作报告",
    "请县长王建国作报告",
    "第二次全体会议定于1月13日上午10时30分在大礼堂举行",
    "实到＿＿＿人",
  ])
    expect(text).toContain(words)
})

test("following a changed agenda keeps what was written", () => {
  const before = groundWith("甲", "乙", "丙")
  const drafted = sheetFor(before, "plain")
  const sheet = edited(
    drafted,
    {
      ...ASK,
      edit: "step",
      stepId: null,
      remove: false,
      afterId: drafted.steps[1]?.id ?? "",
      step: runStep.parse({ id: "own", title: "休息" }),
    },
    before,
  )
  const ground = groundWith("丙", "丁", "甲")
  expect(followsAgenda(sheet.steps, ground.meeting)).toBe(false)
  const after = edited(sheet, { ...ASK, edit: "follow" }, ground)
  expect(shownSteps(after, ground).map(({ title, minutes }) => title + minutes)).toEqual([
    "宣布开会2",
    "丙40",
    "丁40",
    "甲40",
    "休息10",
    "乙0",
    "宣布散会1",
  ])
  expect(spoken(after, ground)).toContain("第三项议程：甲")
})

test("awards are read whole, and go up in rounds", () => {
  const ground = groundWith("颁奖")
  const sheet = edited(
    sheetFor(ground),
    { ...ASK, edit: "awards", lines: "甲，优秀，王建国\n乙\t优秀\t陆翔\n\n丙,优秀,王建国" },
    ground,
  )
  expect(spoken(sheet, ground)).toContain("甲、乙上台领奖。请王建国、陆翔颁奖。\n请获得“优秀”的丙上台")
  expect(
    sheetChange(sheet, { ...ASK, edit: "awards", lines: "甲，优秀\n乙，优秀，陆翔，多余" }, ground, makeId),
  ).toEqual({ ok: false, refusal: { code: "award_line_wrong", line: 2 } })
})
