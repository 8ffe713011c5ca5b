import { must } from "@/lib/cli/demo/must"
import { askCorrection } from "@/lib/deputies/deputy-record/store/own"
import { minutesFor } from "@/lib/follow-up/minutes/queries/minutes"
import { changesBetween } from "@/lib/follow-up/minutes/rules/merge"
import { syncMinutes } from "@/lib/follow-up/minutes/store/text"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { personIdOf } from "./make-directory"
import type { SmallSession } from "./make-plan"
import { typeTwice } from "./make-records"
import { act } from "./visitor"

const unit = "县教育局"

/** An item with a helper, a check point and a file of evidence, and a month's circular. */
export async function makeFollowUp({ admin }: SmallSession) {
  const title = "校舍安全排查"
  await act("openItem", {
    title,
    askerName: "崔毅",
    sourceKind: "instruction",
    supervisorId: admin.id,
    unit,
    deadline: "3个月",
    helpers: [{ unit: "县财政局", due: "2027-02-01" }],
    checkPoints: [{ day: "2027-01-20", text: "报送排查方案" }],
  })
  const { id: itemId } = await db().followUpItem.findFirstOrThrow({ where: { title } })
  await act("moveItem", { itemId, kind: "accept", ownerName: "闫芳" })
  const files = [new File(["已排查12所学校"], "清单.txt")]
  await act("moveItem", { itemId, kind: "progress", text: "已排查过半", evidence: "排查清单", files })
  const month = "2026-11"
  await act("draftCircular", { month })
  return { itemId, month }
}

/** Two suggestions. One is handed over and answered with a promise, and the other has its unit planned. */
export async function makeSuggestions({ admin, ids: { eventId } }: SmallSession) {
  const intakeId = crypto.randomUUID()
  const source = `event:${eventId}`
  await act("saveIntake", { intakeId, title: "第二次会议", year: 2027, source, signersNeeded: 10 })
  const suggestionId = crypto.randomUUID()
  const plannedId = crypto.randomUUID()
  for (const [itemId, matter] of [
    [suggestionId, "整治校园周边交通秩序"],
    [plannedId, "增加普惠托位"],
  ]) {
    const text = { title: `关于${matter}的建议`, grounds: "群众多次反映。", plan: `建议尽快${matter}。` }
    await act("saveSuggestion", { ...text, itemId, intakeId, kind: "suggestion", lead: "王伟" })
    await act("acceptSuggestions", { itemIds: [itemId] })
  }
  await act("planUnits", { itemIds: [plannedId], unit })
  await act("handOverSuggestions", { itemIds: [suggestionId], unit, day: "2026-12-21", supervisorId: admin.id })
  const { id: assignmentId } = await db().suggestionAssignment.findFirstOrThrow()
  const row = () => ({ assignmentId, rowId: crypto.randomUUID() })
  await act("setKeyLeader", { assignmentId, leaderIds: [await personIdOf("崔毅")] })
  await act("enterHandlingRequest", { ...row(), kind: "hard", reason: "涉及面广" })
  await act("enterReply", {
    assignmentId,
    replyId: crypto.randomUUID(),
    replyClass: "B",
    text: "已会同交警部门制定方案。",
    signedBy: "闫芳",
    promise: "在12所学校门口设置护学岗。",
    promisedBy: "2027-09-01",
  })
  const { id: promiseId } = await db().replyPromise.findFirstOrThrow()
  await act("enterPromiseReport", { ...row(), promiseId, progress: "underWay", text: "已设置5处。" })
  return { intakeId, suggestionId, assignmentId }
}

/** The minutes of the first plenary with a decision, a delegation's bulletin, a poll and a lesson. */
export async function makeMinutes({ admin, ids: { eventId, meetingId }, idOf }: SmallSession) {
  await act("startMinutes", { meetingId })
  const { row, written } = must("minutes", (await minutesFor(admin, meetingId, clock.now())) ?? undefined)
  const partId = must("item", written.items[0]).id
  const changes = changesBetween(
    [],
    [
      { id: "speech", kind: "text", text: "王伟：乡镇卫生院留人难。" },
      { id: "decision", kind: "decision", text: "请县教育局书面报告校舍安全情况。" },
    ],
  )
  const sync = {
    minutesId: must("row", row ?? undefined).id,
    saves: [{ partId, nonce: "text", stint: "one", changes }],
  }
  must("text", await syncMinutes(admin, meetingId, { ...sync, known: [] }, clock.now()))
  await act("minutesDecision", { meetingId, partId, blockId: "decision", owner: "闫芳", unit, due: "3个月" })

  const { id: groupId } = await db().group.findFirstOrThrow({ where: { name: "城关镇代表团" } })
  await act("appointRecorder", { eventId, groupId, participationId: idOf("陆翔") })
  await act("writeBulletin", {
    eventId,
    groupId,
    day: "2027-01-13",
    revision: 0,
    text: "徐兰代表建议，加快农村公路建设。",
  })

  const draft = { electionId: null, kind: "projects", title: "民生实事项目票决", colour: "yellow", places: 1 }
  const { electionId } = await act("savePoll", { eventId, meetingId, ...draft, lines: "农村公路提升\n老旧小区改造" })
  const poll = { eventId, meetingId, electionId }
  await act("approvePoll", poll)
  await act("issuePollBallots", { ...poll, issued: 6 })
  const candidates = [5, 1].map((votes) => ({ for: votes, against: 6 - votes, abstain: 0 }))
  await typeTwice("typePollSheet", {
    ...poll,
    boxId: "1",
    returned: 6,
    posts: [{ valid: 6, void: 0, candidates, others: [] }],
  })
  await act("announcePoll", poll)

  const lesson = { source: "own", key: "spare-batteries", area: "equipment", form: "check", leadDays: 1 }
  await act("keepLesson", { eventId, ...lesson, text: "备好话筒电池" })
  return { pollId: String(electionId) }
}

/** A deputy's record with an entry, a line that is struck out and a request for a correction. */
export async function makeDeputyRecord(
  { linkOf }: SmallSession,
  { bodyId, personId, suggestionId }: Readonly<Record<"bodyId" | "personId" | "suggestionId", string>>,
): Promise<void> {
  await act("addRecordEntries", { bodyId, personIds: [personId], kind: "voters", day: "2027-01-05", title: "走访选民" })
  await act("saveRecordPoints", { bodyId, fromYear: 2027, points: { voters: { each: 2 } } })
  await act("strikeRecordLine", { personId, lineKey: `item:${suggestionId}`, reason: "重复登记" })
  const request = { year: 2027, about: "", text: "培训未记入，请补记。" }
  must("correction", await askCorrection({ ...linkOf("王伟"), personId }, request, clock.now()))
}
