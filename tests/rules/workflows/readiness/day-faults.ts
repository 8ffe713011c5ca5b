import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { DutyFacts } from "@/lib/day/duty/schema"
import type { IncidentFacts, IncidentLine } from "@/lib/day/incidents/schema"
import { incidentEntryKind } from "@/lib/day/incidents/schema"
import { draftSteps } from "@/lib/day/run-sheet/rules/edit"
import { paperMark, rostrumMark } from "@/lib/day/run-sheet/rules/fields"
import type { StoredSheet } from "@/lib/day/run-sheet/schema"
import { runContent } from "@/lib/day/run-sheet/schema"
import { KEY_POSTS } from "@/lib/day/run-sheet/schema/choices"
import { dutyOffice, rostered, withIllness } from "@/tests/support/duty-year"
import { engagement, rotaShift } from "@/tests/support/shifts/rotas"
import { cleanEvent, NINE, type Open, soundTask } from "./clean-event"

const ROSTER = rostered(dutyOffice(3, 5), {
  from: "2027-01-13",
  to: "2027-01-19",
  leader: "08:00",
  staff: "08:00 20:00",
})

/** The clean event with a run sheet for each plenary, a roster and a contingency plan. */
export function cleanDay() {
  const event = cleanEvent()
  const sheets: Open<StoredSheet>[] = event.stages.map(({ meetingId, rostrum }, at) => {
    const meeting = event.plan.meetings[at] as MeetingPlan
    let ids = 0
    const steps = draftSteps("opening", meeting, () => `step-${ids++}`).map((step) => ({ ...step, cues: [] }))
    const crew = KEY_POSTS.map((post, nth) => ({ post, personId: `s${nth}`, backupId: "s4", early: 30 }))
    const content = runContent.parse({
      chairId: "chair",
      steps,
      crew,
      rostrumSeen: rostrumMark({ ...event, meeting, rostrum }),
    })
    return { ...content, meetingId, revision: 0, printed: {} }
  })
  const duty = structuredClone(ROSTER) as Open<DutyFacts>
  for (const shift of duty.shifts) shift.holderId = shift.holderId?.replace("p", "d") ?? null
  const plan = {
    id: "plan",
    title: "停电",
    trigger: "",
    steps: [],
    ownerId: "s0",
    backupId: "s1",
    phone: "5550100",
    reportMinutes: 10,
    drillOn: "",
    drilledOn: "2026-12-01",
    version: 1,
  }
  const contingencies: Open<IncidentFacts> = { plans: [plan], incidents: [] }
  for (const { id, kind } of event.plan.meetings)
    if (kind === "PRESIDIUM")
      event.work.push(soundTask(`minutes-${id}`, { meetingId: id, title: "会议记录", area: "people" }))
  const holders = [{ id: "s0", confirmed: true }]
  const desk = rotaShift("签到台", NINE / 60 + 2, NINE / 60 + 3, { holders })
  return { ...event, sheets, duty, contingencies, rota: { shifts: [desk], helperIds: [], engagements: new Map() } }
}

type Day = ReturnType<typeof cleanDay>
type Fault = (day: Day, n: number) => unknown

const nth = <T>(all: readonly T[], n: number): T => all[n % all.length] as T
/** One of `changes`, made to what `find` finds. */
const changing =
  <T extends object>(find: (day: Day, n: number) => T) =>
  (...changes: Partial<T>[]): Fault =>
  (day, n) =>
    Object.assign(find(day, n), nth(changes, n))
const inSheet = changing(({ sheets }, n) => nth(sheets, n))
const inStep = changing(({ sheets }, n) => nth(nth(sheets, n).steps, n))
const inCrew = changing(({ sheets }, n) => nth(nth(sheets, n).crew, n))
const inPlan = changing(({ contingencies }) => nth(contingencies.plans, 0))
/** An incident with lines so many minutes ago. */
const incident =
  (...courses: Partial<Record<IncidentLine["kind"], number>>[]): Fault =>
  ({ contingencies, now }, n) => {
    const entries = Object.entries(nth(courses, n)).map(([kind, ago]) => ({
      id: kind,
      kind: incidentEntryKind.parse(kind),
      at: now - ago,
      who: "",
      text: "",
      authorName: "",
    }))
    contingencies.incidents.push({
      id: "incident",
      title: "停电",
      place: "",
      planVersion: 1,
      reportMinutes: 10,
      taskIds: [],
      entries,
    })
  }

export const DAY_FAULTS: Record<string, Fault> = {
  run_sheet_missing: ({ sheets }, n) => sheets.splice(n % 6, 1),
  script_behind_agenda: ({ plan }, n) =>
    nth(plan.meetings, n % 6).agenda.push({ title: "审查预算", minutes: 5, speaker: "" }),
  script_behind_rostrum: ({ stages }, n) =>
    nth(stages, n).rostrum.push({ id: "d0", name: "赵春生", confirmedAt: null }),
  script_print_outdated(day, n) {
    const sheet = nth(day.sheets, n)
    const script = paperMark("script", sheet, { ...day, meeting: nth(day.plan.meetings, n % 6), rostrum: [] })
    Object.assign(sheet, { printed: { script } })
    nth(day.plan.participants, 72).post = "代县长"
  },
  script_field_open: inStep({ script: "请{@无此人}讲话" }, { script: "{constructor}" }),
  script_differs: inStep(
    { script: "请副县长王建国讲话。" },
    { script: "现在举行第九次全体会议。" },
    { script: "请王健国同志讲话。" },
  ),
  run_sheet_too_long: inStep({ minutes: 55 }),
  step_without_person: inStep(
    { script: "请工作人员宣读名单", whoId: "s0", hand: "" },
    { script: "请工作人员宣读名单" },
    { cues: [{ personId: "gone", text: "递稿", before: 0 }] },
    { script: "请工作人员发票" },
    { cues: [{ personId: null, text: "递稿", before: 0 }] },
    { script: "请工作人员发票" },
  ),
  step_person_away: ({ plan }, n) =>
    plan.said.push({
      participationId: `s${n % 3}`,
      meetingId: `p${n % 6}`,
      answer: "LEAVE",
      decision: "APPROVED",
      substituteId: null,
      from: null,
      to: null,
      saidAt: 0,
    }),
  chair_not_on_rostrum: inSheet({ chairId: "d0" }),
  step_without_microphone: inStep({ mic: "" }),
  anthem_without_music: inStep({ title: "奏唱国歌", music: "" }),
  post_unstaffed: inCrew({ personId: null }, { personId: "gone" }),
  without_recorder: changing(({ work }, n) => nth(work.slice(-12), n))({ ownerId: null }, { title: "倒茶" }),
  post_without_backup: inCrew({ backupId: null }, { personId: "s4" }),
  crew_arrives_late: inCrew({ early: 29 }),
  award_without_presenter: inSheet({ awards: [{ recipient: "赵春生", award: "优秀代表", presenter: "" }] }),
  duty_missing: ({ duty }) => duty.shifts.splice(0),
  duty_gap: ({ duty }, n) => (n % 2 ? duty.shifts.splice(n, 1) : nth(duty.shifts, n).to--),
  duty_rule_broken: (day, n) => Object.assign(day, { duty: withIllness(day.duty, nth(day.duty.shifts, n)) }),
  shift_not_taken(day, n) {
    day.now = NINE - 55 + n
    nth(day.duty.shifts, n % 2).takenAt = NINE - 60
  },
  duty_calendar_changed: ({ duty }, n) => Object.assign(nth(duty.shifts, n), { day: "holiday" }),
  shift_conflict({ rota }, n) {
    const kind = nth(["away", "speaking", "duty", "shift"] as const, n)
    rota.engagements.set("s0", [engagement(kind, NINE / 60, NINE / 60 + 2.5)])
  },
  shift_open: ({ rota }, n) => Object.assign(nth(rota.shifts, n), { needed: 2 + n }),
  contingency_missing: ({ contingencies }) => contingencies.plans.pop(),
  contingency_without_owner: inPlan({ ownerId: null }, { phone: "" }),
  contingency_without_backup: inPlan({ backupId: null }, { backupId: "s0" }),
  drill_overdue: inPlan({ drillOn: "2027-01-12" }, { drilledOn: "" }, { drilledOn: "2026-01-12" }),
  incident_reported_late: incident({ informed: 11 }, { informed: 30, reported: 19 }),
  incident_without_lesson: incident({ informed: 30, reported: 20, ended: 1 }),
}
