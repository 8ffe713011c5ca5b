import fc from "fast-check"
import { expect, test } from "vitest"
import { workingDay } from "@/lib/core/office/rules/working-day"
import { dayAfter } from "@/lib/kernel/when/days"
import { wordsFor } from "@/lib/platform/messages"
import { type LawTopic, lawOrigin } from "@/lib/workflows/year/data/law"
import { type Branch, periodAround, treeOf } from "@/lib/workflows/year/rules/periods"
import { type PlannedBody, type ProposalContext, proposeYear } from "@/lib/workflows/year/rules/propose"
import { isUsualBreak, rhythmOf } from "@/lib/workflows/year/rules/rhythm"
import { type EventFact, type Happenings, standingLines } from "@/lib/workflows/year/rules/standing"
import { monthsWithoutMeeting, plannedTime, type Surroundings, warningsOf } from "@/lib/workflows/year/rules/warnings"
import { type Line, lineFields, SPANS } from "@/lib/workflows/year/schema"
import { CHINESE_COMPANY, pretendProfile } from "@/tests/support/office-profile"

const TODAY = "2026-03-01"
const line = (given: Partial<Line> = {}): Line => ({
  ...lineFields.parse({ kind: "meeting", span: "day", day: "2026-04-15", title: "常委会会议", bodyId: "standing" }),
  id: "line",
  year: 2026,
  parentId: null,
  source: "hand",
  origin: null,
  madeEventId: "",
  madeRoundId: "",
  notEventIds: [],
  doneOn: "",
  result: "",
  revision: 0,
  ...given,
})
const event = (given: Partial<EventFact> = {}): EventFact => ({
  id: "event",
  what: "event",
  name: "第九次会议",
  title: "第九次会议",
  href: "/",
  day: "2026-04-20",
  lastDay: given.day ?? "2026-04-20",
  state: "arranged",
  isSession: false,
  bodyId: "standing",
  bodyKind: "standing",
  agenda: [],
  ...given,
})
const standing = (lines: Line[], happened: Partial<Happenings> = {}) =>
  standingLines(lines, { today: TODAY, events: [], rounds: [], items: [], ...happened })
const item = (state: EventFact["state"]) => ({ ...event({ id: state, state }), what: "item" as const, lineId: "line" })

test.each<[string, Partial<Line>, Partial<Happenings>, string]>([
  ["nothing has happened", {}, {}, "planned"],
  ["its day has passed", {}, { today: "2026-04-16" }, "overdue"],
  ["its body meets later that month", {}, { today: "2026-04-16", events: [event()] }, "arranged"],
  ["that meeting is over", {}, { events: [event({ state: "done" })] }, "done"],
  ["its body meets in another month", {}, { events: [event({ day: "2026-05-02" })] }, "planned"],
  ["its own meeting moved there", { madeEventId: "event" }, { events: [event({ day: "2026-05-02" })] }, "arranged"],
  ["its meeting was cancelled", { madeEventId: "event" }, { events: [event({ state: "calledOff" })] }, "calledOff"],
  [
    "another took its place",
    { madeEventId: "event" },
    { events: [event({ state: "calledOff" }), event({ id: "new" })] },
    "arranged",
  ],
  ["its meeting was deleted", { madeEventId: "gone" }, {}, "planned"],
  [
    "a topic of the law was heard",
    { kind: "topic", origin: "law accounts" },
    { events: [event({ state: "done", agenda: ["批准2025年县级决算"] })] },
    "done",
  ],
  [
    "a topic was not on the agenda",
    { kind: "topic", origin: "law accounts" },
    { events: [event({ state: "done" })] },
    "planned",
  ],
  ["its item was withdrawn and another closed", { kind: "work" }, { items: [item("calledOff"), item("done")] }, "done"],
])("a line stands as it should when %s", (_, given, happened, state) => {
  expect(standing([line(given)], happened)[0]?.state).toBe(state)
})

const topic = (key: LawTopic["key"], more: Partial<Line> = {}): Line =>
  line({ kind: "topic", origin: lawOrigin(key), title: wordsFor("zh-CN", "year")(`law.${key}.title`), ...more })
const afterHearing = (own: Line, agenda: string[], more: Partial<EventFact> = {}) =>
  standing([own], { events: [event({ state: "done", agenda, ...more })] })[0] ?? expect.unreachable()
const PLAN = "听取和审议区政府关于2026年1至9月国民经济和社会发展计划执行情况的报告"

test.each<[LawTopic["key"], ...string[]]>([
  ["filing", "审议《青屿区人大常委会规范性文件备案审查办法（草案）》"],
  ["assets", "听取区人大财经工委关于国有资产管理情况的调研报告"],
  ["assets", "审议《青屿区国有资产管理情况监督办法（草案）》"],
  ["assets", "审议关于建立国有资产管理情况报告制度的意见"],
  ["debt", "听取关于政府债务管理情况报告审议意见研究处理情况的报告"],
  ["halfYear", PLAN],
  ["halfYear", PLAN, "听取和审议2025年度预算执行情况的审计工作报告"],
  ["halfYear", "听取2025年计划执行情况与2026年计划草案的报告", "听取2025年预算执行情况与2026年预算草案的报告"],
  ["accounts", "审议《预算决算审查监督办法》"],
  ["accounts", "听取财经委关于2025年决算草案的审查报告"],
  ["audit", "听取审计工作报告反映问题整改情况的报告"],
  ["corrections", "审议审计查出问题整改监督办法"],
  ["suggestions", "审议《代表建议办理办法（修订草案）》"],
  ["inspection", "审议《义务教育法》执法检查方案"],
  ["environment", "听取水环境状况的调研报告"],
  ["fiveYears", "审议规划纲要中期评估工作方案"],
  ["supervisionPlan", "通报上年度监督工作计划完成情况"],
  ["specialReports", "听取代表工委关于代表联络站工作情况的报告"],
  ["specialReports", "听取和审议区政府关于代表建议办理工作情况的报告"],
])("%s is neither ticked nor moved by %s, which is only offered", (key, ...agenda) => {
  expect(afterHearing(topic(key), agenda)).toMatchObject({
    state: "planned",
    shownDay: "2026-04-15",
    alike: [{ id: "event" }],
  })
})

test.each<[LawTopic["key"], ...string[]]>([
  ["filing", "听取和审议法工委关于2026年备案审查工作情况的报告"],
  ["assets", "审议《区政府关于2025年度国有资产管理情况的综合报告》（书面）"],
  ["debt", "听取和审议区政府关于2025年度政府债务管理情况的报告"],
  ["halfYear", PLAN, "听取和审议2025年决算草案和2026年上半年预算执行情况的报告"],
  ["halfYear", "听取和审议上半年计划和预算执行情况的报告"],
  ["accounts", "听取和审议2025年决算草案和2026年上半年预算执行情况的报告"],
  ["audit", "听取和审议2025年度预算执行和其他财政收支的审计工作报告"],
  ["corrections", "听取和审议审计查出问题整改情况的报告"],
  ["suggestions", "听取和审议区政府关于代表建议、批评和意见办理情况的报告"],
  ["inspection", "听取和审议执法检查组关于检查《物业管理条例》实施情况的报告"],
  ["environment", "听取和审议2025年度环境状况和环境保护目标完成情况的报告"],
  ["fiveYears", "听取和审议“十五五”规划纲要实施情况中期评估报告"],
  ["supervisionPlan", "讨论通过2026年度监督工作计划（草案）"],
  ["specialReports", "听取和审议区政府关于养老服务工作情况的报告"],
])("%s is ticked by %s", (key, ...agenda) => {
  expect(afterHearing(topic(key), agenda)).toMatchObject({ state: "done", shownDay: "2026-04-20", alike: [] })
})

test("a topic in the office's own words is ticked by those words alone, and an agenda is offered only to its readers", () => {
  const own = line({ kind: "topic", title: "听取和审议养老服务情况的报告" })
  const longer = ["听取和审议养老服务情况的报告审议意见的落实情况"]
  const chosen = topic("inspection", { title: "义务教育法执法检查" })
  expect([
    afterHearing(own, ["审议关于养老服务情况的报告"]).state,
    afterHearing(own, longer).state,
    afterHearing(chosen, ["听取和审议消防法执法检查报告"]).state,
  ]).toEqual(["done", "planned", "planned"])
  expect([afterHearing(own, longer).alike.length, afterHearing(own, longer, { href: "" }).alike.length]).toEqual([1, 0])
})

test("another body's agenda is offered and counts by the clerk's word, but either body adopts the plan of supervision", () => {
  const chairs = { bodyId: "chairs", bodyKind: "chairpersons" }
  const plan = topic("supervisionPlan", { bodyId: "chairs" })
  const adopted = ["通过2026年度监督工作计划"]
  const audit = ["听取审计工作报告"]
  const offered = { state: "planned", alike: [{ id: "event" }] }
  expect([
    afterHearing(plan, adopted),
    afterHearing(plan, adopted, { bodyId: "finance", bodyKind: "committee" }),
    afterHearing(topic("audit"), audit, chairs),
    afterHearing(topic("audit", { madeEventId: "event" }), audit, chairs),
  ]).toMatchObject([{ state: "done" }, offered, offered, { state: "done" }])
})

test("one meeting settles the nearer of two lines, and a point is done when its lines are", () => {
  const lines = [
    line({ day: "2026-04-02" }),
    line({ id: "late", parentId: "point" }),
    line({ id: "point", kind: "work", span: "year" }),
  ]
  expect(standing(lines, { events: [event({ state: "done" })] }).map(({ state }) => state)).toEqual([
    "planned",
    "done",
    "done",
  ])
})

test("every line stands exactly once in the tree of its year, at any depth", () => {
  const some = fc.record({
    span: fc.constantFrom(...SPANS),
    offset: fc.nat(364),
    days: fc.integer({ min: 1, max: 31 }),
  })
  const all = (branch: Branch<Line>): string[] => [...branch.own.map(({ id }) => id), ...branch.parts.flatMap(all)]
  const property = fc.property(fc.array(some, { minLength: 1 }), fc.constantFrom(...SPANS), (drawn, leaves) => {
    const lines = standing(
      drawn.map(({ offset, ...given }, at) => line({ ...given, id: `${at}`, day: dayAfter("2026-01-01", offset) })),
    )
    expect(all(treeOf(periodAround("year", TODAY), lines, leaves)).sort()).toEqual(lines.map(({ id }) => id).sort())
  })
  fc.assert(property, { seed: 1, numRuns: 40, endOnFailure: true })
})

test("a rhythm follows past meetings, but a standing committee never meets less often than the law allows", () => {
  const quarterly = ["2025-03-10", "2025-06-12", "2025-09-11", "2025-12-09"]
  expect(rhythmOf("committee", quarterly)).toMatchObject({ everyMonths: 3, firstMonth: 3, date: 11 })
  expect(rhythmOf("standing", quarterly).everyMonths).toBe(2)
  expect(rhythmOf("list", quarterly.slice(2)).everyMonths).toBe(0)
})

test("the long holidays are expected where they usually lie", () => {
  // 6 February 2027 is the Spring Festival.
  const days = ["02-04", "02-05", "02-12", "02-13", "05-05", "05-06", "09-30", "10-07", "10-08"]
  expect(days.filter((day) => isUsualBreak(`2027-${day}`))).toEqual(["02-05", "02-12", "05-05", "10-07"])
})

const bodies: PlannedBody[] = (["congress", "standing", "chairpersons"] as const).map((kind) => ({
  id: kind,
  name: kind,
  kind,
  rhythm: rhythmOf(kind, []),
}))
const context: ProposalContext = {
  year: 2026,
  today: "2025-11-20",
  bodies,
  lines: [],
  lastLines: [line({ kind: "work", day: "2025-10-02", title: "2025年代表培训", bodyId: "" })],
  events: [
    event({
      isSession: true,
      bodyId: "congress",
      name: "县第十九届人民代表大会第四次会议",
      day: "2025-02-17",
      lastDay: "2025-02-19",
    }),
  ],
  rounds: [],
  works: (day) => workingDay(day).works,
  t: wordsFor("zh-CN", "year"),
}

test("a proposal has the session, the rhythms, the law and last year, on working days of their own, and only once", () => {
  const proposed = proposeYear(context)
  const of = (kind: string) => proposed.filter((own) => own.kind === kind)
  // 17 February 2026 is the Spring Festival.
  expect(of("session")).toMatchObject([{ title: "县第十九届人民代表大会第五次会议", day: "2026-02-24", days: 3 }])
  expect(of("work")).toMatchObject([{ title: "2026年代表培训", day: "2026-10-08" }])
  const days = of("meeting").map(({ day }) => day)
  expect([days.length, new Set(days).size, days.filter((day) => !workingDay(day).works)]).toEqual([18, 18, []])
  expect(proposed.find(({ origin }) => origin === "law accounts")).toMatchObject({
    day: "2026-08-01",
    bodyId: "standing",
  })
  expect(proposed.map(({ origin }) => origin)).toEqual(
    expect.arrayContaining(["law filing", "law specialReports", "law inspection"]),
  )
  const lines = standing(proposed.map((own) => line({ ...own, id: own.origin })))
  expect(monthsWithoutMeeting(lines, "standing", 1)).toEqual([])
  expect(
    monthsWithoutMeeting(
      lines.filter(({ origin }) => origin !== "rhythm standing 6"),
      "standing",
      1,
    ),
  ).toEqual([5])
  expect(proposeYear({ ...context, lines })).toEqual([])
})

test("a session that is already arranged for early next year is not proposed again", () => {
  const next = event({
    isSession: true,
    bodyId: "congress",
    name: "县第十九届人民代表大会第五次会议",
    day: "2027-01-12",
  })
  const proposed = proposeYear({ ...context, events: [...context.events, next] })
  expect(proposed.filter(({ kind }) => kind === "session")).toEqual([])
})

const [usual = expect.unreachable()] = standing([line()])
const around: Surroundings = {
  today: TODAY,
  zone: "Asia/Shanghai",
  ownDays: {},
  leaders: [{ personId: "wang", name: "王建国", bodyIds: ["standing"] }],
  busy: [],
  noticeDays: new Map([["standing", 7]]),
}
const busy = [{ personId: "wang", ...(plannedTime(usual, around.zone) ?? expect.unreachable()) }]

test.each<[string, Partial<Line>, Partial<Surroundings>, object[]]>([
  ["nothing", {}, {}, []],
  ["a holiday", { day: "2026-10-01" }, {}, [{ code: "dayOff", holiday: "国庆节" }]],
  ["a leader who is busy", {}, { busy }, [{ code: "leaderBusy", names: ["王建国"] }]],
  ["no leader of another body", { bodyId: "other" }, { busy }, []],
  ["nothing on the last day of notice", {}, { today: "2026-04-08" }, []],
  ["the notice on the day after", {}, { today: "2026-04-09" }, [{ code: "noticeLate", day: "2026-04-08" }]],
  [
    "a session's month of notice",
    { kind: "session" },
    { today: "2026-03-16" },
    [{ code: "noticeLate", day: "2026-03-15" }],
  ],
  [
    "final accounts in November",
    { kind: "topic", span: "month", day: "2026-11-01", origin: "law accounts" },
    {},
    [{ code: "outsideLaw" }],
  ],
])("a line warns of %s", (_, given, changed, warnings) => {
  const lines = standing([line(given)])
  expect(lines.flatMap((own) => warningsOf(own, lines, { ...around, ...changed }))).toMatchObject(warnings)
})

test("two lines that need one leader at the same time name each other", () => {
  const lines = standing([line(), line({ id: "other", title: "座谈会", bodyId: "", from: "10:30", to: "12:00" })])
  expect(lines.flatMap((own) => warningsOf(own, lines, around))).toEqual([
    { code: "sameTime", title: "座谈会" },
    { code: "sameTime", title: "常委会会议" },
  ])
})

test("a line that is done no longer says that its topic is to be chosen", () => {
  const title = wordsFor("zh-CN", "year")("law.inspection.title")
  const lines = [line({ kind: "topic", title }), line({ id: "done", kind: "topic", title, doneOn: TODAY })]
  expect(standing(lines).map((own) => own.title)).toEqual([title, "组织执法检查"])
})

test("only a congress is proposed the duties of the law", () => {
  const sources = () => proposeYear(context).map(({ source }) => source)
  expect(sources()).toContain("law")
  pretendProfile(CHINESE_COMPANY)
  expect(new Set(sources())).toEqual(new Set(["rhythm", "lastYear"]))
})
