import { readFileSync } from "node:fs"
import path from "node:path"
import { must } from "@/lib/cli/demo/must"
import { eventFor } from "@/lib/core/events/queries/access"
import { previewRecords } from "@/lib/day/absence-rules/queries/import"
import { absencesFor } from "@/lib/day/absence-rules/queries/page-data"
import { NOT_BEGUN } from "@/lib/day/run-sheet/rules/run"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { letterVersion } from "@/lib/session/letters/schema/scan"
import { repliesInput } from "@/lib/session/unit-receipts/schema"
import { takeReplies } from "@/lib/session/unit-receipts/store/replies"
import { pressSteps } from "@/lib/workflows/proceedings/store"
import { readinessIn } from "@/lib/workflows/readiness/queries/readiness"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { closeGate } from "@/lib/workflows/readiness/store/gates"
import { saveTemplate } from "../imports/template"
import { plainPdf } from "../plain-pdf"
import type { SmallSession } from "./make-plan"
import { INPUTS } from "./recorded"
import { act, actAs, get } from "./visitor"

const eventOf = async ({ admin, ids }: SmallSession) =>
  must("event", (await eventFor(admin, ids.eventId)) ?? undefined).event

/** Channels, units' receipts, calls and an official paper. */
export async function makeNotices({ admin, ids, idOf }: SmallSession): Promise<void> {
  const { eventId, meetingId, recipientId } = ids
  await act("saveChannel", { kind: "feishu", account: "app", secret: "made-up" })
  await act("chooseChannels", { eventId, participationIds: [idOf("韦涛")], channels: ["sms"] })
  await act("noticeSettings", { eventId, invitations: true })
  await act("inviteEverybody", { eventId })
  await act("unitAgent", { eventId, unit: "县教育局", role: "liaison", participationId: idOf("闫芳") })
  const lines = [{ participationId: idOf("谭天"), answer: "ATTEND" }]
  must("receipt", await takeReplies(admin, repliesInput.parse({ eventId, lines }), clock.now()))
  await act("recordCall", { eventId, recipientId, result: "noAnswer" })
  await makeLetter(eventId, meetingId)
}

const pdfOf = (title: string): File => new File([new Uint8Array(plainPdf([title]))], `${title}.pdf`)

/** A meeting's official notice with an attachment, signed and scanned. */
export async function makeLetter(eventId: string, meetingId: string): Promise<void> {
  await act("draftLetter", { eventId, kind: "meeting", meetingId })
  const letter = async () => {
    const { id: letterId, revision, content } = await db().letter.findFirstOrThrow({ where: { eventId } })
    return { eventId, letterId, revision, content }
  }
  const fields = { series: "云人常办", contact: "苏波 5550100", reason: "听取政府工作报告" }
  await act("editLetter", {
    ...(await letter()),
    edit: "fields",
    fields: Object.assign({}, (await letter()).content, fields),
  })
  await act("editLetter", { ...(await letter()), edit: "attach", file: pdfOf("议程") })
  const { id: userId } = await db().user.findUniqueOrThrow({ where: { loginName: "shenhe" } })
  await act("putMember", { eventId, userId, areas: [] })
  await actAs("shenhe")
  await act("signLetter", await letter())
  await actAs("admin")
  const { id, version } = letterVersion(await db().letter.findFirstOrThrow({ where: { eventId } }))
  await act("scanLetter", { eventId, id, version, file: pdfOf("通知扫描件") })
}

/** What is made ready before the day: tasks, wordings, a run sheet, duty, contingency plans and a late change. */
export async function makePreparations(session: SmallSession): Promise<void> {
  const { ids, idOf } = session
  const { eventId, meetingId } = ids
  const staffId = idOf("苏波")
  const { id: taskId } = await db().task.findFirstOrThrow({ where: { title: "布置会场" } })
  await act("finishTask", { eventId, taskId, result: "已布置", file: new File(["会标、话筒"], "清单.txt") })
  await act("areaLeads", { eventId, leads: [{ area: "cards", ownerId: staffId, backupId: null, leaderId: null }] })
  const template = new File(["编号,适用,板块,任务,期限\n1,活动,会场,开门,会前1个工作日"], "例会.csv")
  must("template", await saveTemplate(session.admin, { eventId, name: "例会", file: template }))
  await act("saveWording", { eventId, wordingId: null, meetingId, kind: "banner", text: "第一次全体会议" })
  await act("confirmRostrum", { eventId, meetingId, participationIds: [idOf("崔毅")] })
  await act("draftRunSheet", { eventId, meetingId, template: "opening", revision: null })
  await act("dutyMembers", { eventId, leader: [idOf("陆翔")], staff: [staffId] })
  const shift = { role: "staff", from: "2027-01-13T08:00", to: "2027-01-13T20:00", holderId: staffId }
  await act("saveShift", { eventId, shiftId: null, ...shift })
  await act("dutyLeave", { eventId, from: "2027-01-14", to: "2027-01-14", participationId: staffId })
  const owner = { ownerId: staffId, backupId: null, phone: "5550100" }
  const fire = { title: "火警", trigger: "警报响起", steps: "疏散", reportMinutes: 5, drillOn: "" }
  await act("saveContingency", { eventId, planId: null, ...owner, ...fire })
  await get(`/api/events/${eventId}/documents/attendance?paper=badges`)

  const change = {
    eventId,
    happened: { what: "leave", who: idOf("魏雅瑶"), scope: "event", reason: "出差", approvedBy: "秘书长" },
  }
  await act("reportChange", change)

  const file = new File([readFileSync(path.join(INPUTS, "attendance.csv"))], "考勤.csv")
  const sent = { name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) }
  const read = await previewRecords(session.admin, { eventId, file: sent, answers: {}, locale: "zh-CN" }, clock.now())
  await act("importRecords", { eventId, file, answers: {}, digest: must("records", read).digest })
  const [proposal] = (await absencesFor(session.admin, eventId, clock.now()))?.proposals ?? []
  const decision = { statement: "因病未能请假", outcome: "pending", decidedOn: "2026-12-01" }
  await act("decideAbsence", { eventId, participationId: idOf("王伟"), proposalKey: proposal?.key, ...decision })
}

/** A count sheet counts once two people have typed the same. */
export async function typeTwice(action: string, sheet: object): Promise<void> {
  for (const loginName of ["shenhe", "admin"]) {
    await actAs(loginName)
    await act(action, sheet)
  }
}

/** The first plenary itself: doors, the register, a vote, an election and an incident. */
export async function makeTheDay(session: SmallSession): Promise<void> {
  const { admin, ids, idOf } = session
  const { eventId, meetingId } = ids
  const meeting = { eventId, meetingId }
  const gate = (await readinessIn(await eventOf(session))).gates.find(({ row }) => row.id === meetingId)
  const { gate: which, seen, opensAt } = must("gate", gate)
  must("signature", await closeGate(admin, { ...meeting, gate: which, seen, reason: "已报秘书长同意" }, opensAt))
  await act("addDevice", { eventId, name: "一号机", door: "东门", meetingIds: [meetingId] })
  await act("bindCard", { eventId, participationId: idOf("王伟"), card: "00123456" })
  const participationIds = ["崔毅", "徐兰", "王伟", "欧阳静", "刘洋", "韦涛"].map(idOf)
  await act("enterAttendance", {
    ...meeting,
    participationIds,
    kind: "IN",
    way: "paper",
    time: "08:50",
    reason: "纸质签到",
  })
  await act("countHeads", { ...meeting, purpose: "opening" })
  const press = {
    nonce: "first-press",
    kind: "next",
    stepId: NOT_BEGUN,
    minutes: 0,
    at: clock.now().getTime(),
  } as const
  must("press", await pressSteps(admin, meeting, [press], clock.now()))
  await act("recordVote", {
    ...meeting,
    title: "议程",
    method: "hands",
    share: "moreThanHalf",
    yes: 6,
    no: 0,
    abstain: 0,
  })

  const posts = [{ id: "副主任", office: "vice", round: "first", seats: 1, candidates: ["徐兰", "刘洋"] }]
  const helpers = { tellers: ["欧阳静", "韦涛"], chiefTellers: ["韦涛"], counters: ["陆翔"] }
  await act("saveElection", {
    ...meeting,
    electionId: null,
    title: "选举",
    colour: "pink",
    setup: { posts, ...helpers },
  })
  const election = { ...meeting, electionId: (await db().election.findFirstOrThrow()).id }
  await act("approveElection", election)
  await act("issueBallots", { ...election, issued: 6 })
  const candidates = [5, 1].map((votes) => ({ for: votes, against: 6 - votes, abstain: 0 }))
  await typeTwice("typeSheet", {
    ...election,
    boxId: "1",
    returned: 6,
    posts: [{ valid: 6, void: 0, candidates, others: [] }],
  })
  await act("announceElection", election)

  const { id: planId } = await db().contingencyPlan.findFirstOrThrow()
  await act("reportIncident", { eventId, planId, place: "东门", another: true })
  await act("addMandate", {
    eventId,
    participationId: idOf("丁一"),
    cause: "resigned",
    day: "2027-01-14",
    time: "00:00",
    basis: "公告",
  })
}

/** An event file has only the waivers of findings that still stand, so one is waived after all other steps. */
export async function makeWaiver(session: SmallSession): Promise<void> {
  const { findings } = await findingStream(await eventOf(session), db())
  const finding = findings.find(({ severity }) => severity === "warning")
  await act("waiveFinding", { eventId: session.ids.eventId, findingKey: finding?.key, reason: "已报秘书长同意" })
}

/** The papers of events, gathered for keeping. */
export async function makeArchives(eventIds: readonly string[]): Promise<void> {
  await act("saveArchiveRules", { fonds: "0012" })
  for (const eventId of eventIds) await act("gatherArchive", { eventId })
}

/** Two hotels are added, and the second is taken back. That leaves a step to undo and one to redo. */
export async function makeSteps({ ids: { eventId } }: SmallSession) {
  const add = async (name: string): Promise<string> => {
    await act("saveHotel", { eventId, name })
    return String((await db().step.findFirstOrThrow({ orderBy: { id: "desc" } })).id)
  }
  const steps = { doneStep: await add("望江楼"), undoneStep: await add("听松楼") }
  await act("undoOrRedo", { eventId, stepId: steps.undoneStep })
  return steps
}
