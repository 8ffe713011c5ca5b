import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { NoticeList } from "@/lib/core/notices/checks"
import type { Participant } from "@/lib/core/people/schema"
import { badgeMark } from "@/lib/day/attendance/rules/badges"
import type { StageFacts } from "@/lib/seating/checks"
import { besideHoles } from "@/lib/seating/rules/holes"
import type { CheckedText } from "@/lib/session/proofreading/schema"
import type { TaskRecord } from "@/lib/session/tasks/schema"
import { rows } from "@/tests/rules/seating/constraints/small"
import { person } from "@/tests/support/plain"
import { type CleanEvent, iso, meeting as meetingAt, NINE, type Open, scopeOf, soundTask } from "./clean-event"

/** Breaks one rule. `n`, a whole number, chooses where and by how much; neighbours in the table get different places. */
type Fault = (event: CleanEvent, n: number) => unknown
const pick = <T>(all: readonly T[], n: number): T => all[n % all.length] as T
const deputy = ({ plan }: CleanEvent, n: number) => pick(plan.participants.slice(4, 72), n)
const other = ({ plan }: CleanEvent, n: number) => pick(plan.meetings.slice(6, 18), n)

const inMeeting =
  (change: (n: number) => Partial<MeetingPlan>): Fault =>
  (event, n) =>
    Object.assign(other(event, n), change(n))
const movedTo = (from: number) => ({ from, to: from + 60 })
const item = (title: string, minutes: number, speaker = "") => ({ agenda: [{ title, minutes, speaker }] })
const inPerson =
  (change: Partial<Participant>): Fault =>
  (event, n) =>
    Object.assign(deputy(event, n), change)
const inNotices =
  (list: NoticeList): Fault =>
  (event, n) =>
    event.notices[list].push(deputy(event, n).id)
const inText =
  (kind: CheckedText["kind"], ...texts: string[]): Fault =>
  (event, n) =>
    event.texts.push({ id: `t${n}`, kind, meetingId: "p0", text: pick(texts, n) })
const inTask =
  (change: (n: number) => Partial<TaskRecord>): Fault =>
  (event, n) =>
    event.work.push(soundTask(`t${n}`, { meetingId: `p${n % 6}`, ...change(n) }))
const inStage =
  (change: Partial<Open<StageFacts>>): Fault =>
  (event, n) =>
    Object.assign(pick(event.stages, n), change)
const onLeave = ({ plan }: CleanEvent, participationId: string, meetingId: string | null) =>
  plan.said.push({
    participationId,
    meetingId,
    answer: "LEAVE",
    decision: "APPROVED",
    substituteId: null,
    from: null,
    to: null,
    saidAt: 0,
  })

const ofPlan: Record<string, Fault> = {
  agenda_too_long: inMeeting((n) => item("审议预算", 61 + n)),
  speech_too_long: inMeeting((n) => item("代表发言", 16 + (n % 45), "王建国")),
  item_without_speaker: inMeeting((n) => item(pick(["听取报告", "领导讲话", "宣读名单"], n), 10)),
  speaker_lost: inMeeting(() => ({ lostSpeaker: true, agenda: [] })),
  without_chair: inMeeting(() => ({ chairText: "" })),
  scope_without_people: inMeeting((n) => ({
    scopes: [
      scopeOf("DEPUTY"),
      { role: "ATTEND", kind: pick(["DUTY", "GROUP", "TEXT"] as const, n), ref: "秘书长", participationId: null },
    ],
  })),
  outside_the_event: inMeeting((n) => movedTo(NINE + 1440 * (3 + n))),
  in_the_night: inMeeting((n) => movedTo(NINE + 900 + (n % 360))),
  agenda_needs_equipment: inMeeting((n) => item(pick(["观看专题片", "视频连线", "电子表决"], n), 10)),
  without_microphone: inMeeting(() => ({ roomId: "小会议室" })),
  not_step_free: inMeeting(() => ({ roomId: "三楼会议室" })),
  speaker_not_there: (event, n) => onLeave(event, "chair", other(event, n).id),
  register_left_open: (event, n) => event.day.open.push(Object.assign(other(event, n), movedTo(NINE - 1440)).id),
  task_owner_busy(event, n) {
    const meeting = other(event, n)
    meeting.scopes.push(scopeOf("STAFF"))
    event.work.push(soundTask("busy", { leadDays: null, dueAt: iso((meeting.from ?? 0) + 1 + (n % 58)) }))
  },
  ordinal_out_of_turn: ({ plan }, n) => Object.assign(pick(plan.meetings.slice(1, 6), n), { title: "第八次全体会议" }),
  out_of_course: ({ plan }, n) =>
    Object.assign(pick(plan.meetings, n % 2 ? 1 : 4), item(n % 2 ? "宣布开幕" : "宣布闭幕", 5)),
  meal_not_planned({ plan }, n) {
    const starts = n % 2 ? [0, 270 + (n % 200)] : [420, 600 + (n % 60)]
    plan.meetings.push(...starts.map((after) => meetingAt(`late${after}`, "座谈", "OTHER", NINE + 2880 + after)))
  },
  in_no_meeting: inPerson({ category: "OBSERVER" }),
  without_contact: ({ event }) => Object.assign(event.settings, { contactPhone: "" }),
  too_many_days: ({ event }, n) => Object.assign(event.settings.limits, { mostDays: 1 + (n % 3) }),
  quorum_at_risk(event, n) {
    for (let at = 0; at < 30; at++) onLeave(event, deputy(event, n + at).id, `p${n % 6}`)
  },
  out_of_office_on_list: (event, n) =>
    Object.assign(event.day, {
      mandates: [{ participationId: deputy(event, n).id, cause: n % 2 ? "suspended" : "resigned", at: new Date(0) }],
    }),
  not_seated_yet: inStage({ seated: false }),
  rostrum_unconfirmed: inStage({ rostrum: [{ id: "chair", name: "王建国", confirmedAt: NINE - 541 }] }),
  photo_too_small: (event, n) => inStage({ photoShort: 1 + n })(event, n),
  halal_not_apart: inStage({ banquet: { mixedTables: ["3"], misplaced: [], emptyMain: [] } }),
  main_table_order: inStage({ banquet: { mixedTables: [], misplaced: ["王建国"], emptyMain: [] } }),
  main_table_empty: inStage({ banquet: { mixedTables: [], misplaced: [], emptyMain: ["1号桌"] } }),
  rostrum_middle_aisle: inStage({ middleAisle: true }),
  holes_in_block(event, n) {
    const row = [0, 4, 8].map((step) => deputy(event, (n % 50) + step))
    const seats = row.map(({ id }, at) => ({ participationId: id, seatId: `0/1/${at > n % 2 ? at + 1 : at}` }))
    const names = besideHoles(rows([4], [4]), { seats, holds: [] }, row).map(({ name }) => name)
    inStage({ besideHoles: names })(event, n)
  },
  cards_to_change(event, n) {
    const meeting = pick(event.plan.meetings.slice(1, 6), n)
    meeting.from = (meeting.from ?? 0) - 11 - (n % 20)
    const stage = pick(event.stages.slice(1), n)
    stage.rostrum = [...stage.rostrum, { ...deputy(event, n), confirmedAt: NINE - 130 }]
  },
  cards_not_printed: ({ papers }, n) => papers.withCards.splice(n % 6, 1),
  handouts_outdated: ({ papers }, n) =>
    Object.assign(papers, { slips: n % 9, programme: n % 3 === 0 ? ["schedule"] : [] }),
}

const ofPeople: Record<string, Fault> = {
  listed_twice(event, n) {
    event.plan.participants.push({ ...deputy(event, n), id: "again" })
    event.list.doubles.push([deputy(event, n).id, "again"])
  },
  leads_two_groups: ({ list }) => list.doubles.push(["d0", "d1"]),
  namesakes_alike: (event, n) => event.plan.participants.push({ ...deputy(event, n), id: "namesake" }),
  names_look_alike(event, n) {
    const like = deputy(event, n)
    event.plan.participants.push({ ...like, id: "alike", name: like.name.replace("生", pick(["升", "声", "胜"], n)) })
  },
  badges_outdated(event, n) {
    const { id, ...face } = deputy(event, n)
    const printed = pick([{ name: "张三" }, { category: "OBSERVER" }, { groupName: "解放军代表团" }, null] as const, n)
    for (const listed of event.plan.participants) if (listed.id !== id) event.list.badges[listed.id] = badgeMark(listed)
    if (printed) event.list.badges[id] = badgeMark({ ...face, ...printed })
  },
  name_with_stray_sign: (event, n) => inPerson({ name: pick(["张?明", "张明1", "张\u2f26明"], n) })(event, n),
  name_unprintable: (event, n) => event.list.unprintable.push(deputy(event, n).name.charAt(1)),
  unreachable: (event, n) => event.list.unreachable.push(deputy(event, n).id),
  group_without_head: inPerson({ groupId: "new", groupName: "解放军代表团" }),
  group_with_two_heads: inPerson({ duty: "团长" }),
  without_delegation: inPerson({ groupId: null, groupName: "" }),
  rank_twice: inPerson({ rank: 1 }),
  too_many_staff({ plan }, n) {
    for (let at = 0; at < 11 + (n % 9); at++) plan.participants.push(person(`hand${at}`, { category: "STAFF" }))
  },
  too_many_people: ({ event }, n) => Object.assign(event.settings.limits, { mostPeople: 1 + (n % 77) }),
  notice_late: ({ notices }, n) => Object.assign(notices, { firstSentAt: NINE - 1440 * (1 + (n % 6)) }),
  receipts_open: inNotices("unanswered"),
  never_notified: inNotices("never"),
  change_unseen: inNotices("unseen"),
  receipt_outdated: inNotices("outdated"),
  substitute_undecided: inNotices("substituteOpen"),
  leave_undecided: inNotices("leaveOpen"),
  leave_against_rules: (event, n) =>
    event.notices.leaves.push({
      participationId: deputy(event, n).id,
      meetingId: n % 3 === 0 ? null : "p0",
      from: null,
      to: null,
      saidAt: iso(n % 2 ? NINE - 2 * 1440 + n : NINE - 9 * 1440),
      reason: n % 2 ? "住院" : "另有安排",
    }),
  refusal_untold: inNotices("refusalUntold"),
}

const ofTextsAndTasks: Record<string, Fault> = {
  ordinal_wrong: inText(
    "speech",
    "现在举行第三次全体会议。",
    "云溪县第十八届人民代表大会第二次会议开幕。",
    "县十九届人大三次会议开幕。",
  ),
  date_wrong: inText("notice", "定于1月14日召开。", "时间：2026年1月13日", "定于二月十三日召开。"),
  weekday_wrong: inText("notice", "定于1月13日（星期四）召开。", "请于1月12日周一报到。"),
  time_wrong: inText("notice", "定于上午8时30分召开。", "时间：9:30", "定于晚上9点召开。"),
  place_wrong: inText("notice", "地点：小会议室", "定于1月13日在三楼会议室召开。"),
  banner_wrong: inText("banner", "云溪县第十九界人民代表大会第二次会议", "云溪县第十九届人民代表会第二次会议"),
  name_misspelt: inText("speech", "请王健国同志讲话。", "请汪建国作报告。"),
  post_wrong: inText("speech", "请副县长王建国讲话。"),
  headcount_wrong: inText("speech", "应到代表37人。", "本次会议应出席二百四十五人。"),
  salutation_wrong: inText("speech", "各位委员：", "尊敬的各位委员、同志们："),
  blank_left: inText("speech", "请×××同志讲话。", "请某某发言。"),
  item_not_in_script: inText("script", "现在开会。"),
  annex_missing: inText("notice", "日程见附件。", "名单附后。"),
  task_unassigned: inTask(() => ({ ownerId: null })),
  task_owner_away(event, n) {
    onLeave(event, "s2", null)
    inTask(() => ({ ownerId: "s2" }))(event, n)
  },
  task_without_due: inTask(() => ({ dueAt: null })),
  task_due_too_late: inTask((n) => ({ dueAt: iso(NINE + 451 + n) })),
  task_overdue: inTask((n) => ({ dueAt: iso(NINE - 121 - n) })),
  task_unaccepted: inTask((n) => ({ status: "OPEN", assignedAt: iso(NINE - 541 - n) })),
  task_before_its_turn: inTask((n) => ({ afterIds: ["p0equipment"], dueAt: iso(NINE - 31 - (n % 80)) })),
  task_without_backup: inTask(() => ({ priority: 1, backupId: null })),
  too_many_at_once({ work }, n) {
    for (let at = 0; at < 9; at++)
      work.push(soundTask(`rush${at}`, { ownerId: "s3", leadDays: null, dueAt: iso(NINE - at * (n % 8)) }))
  },
  area_without_task: ({ work }, n) => work.splice(1 + (n % 23), 1),
}

export const FAULTS = { ...ofPlan, ...ofPeople, ...ofTextsAndTasks }
