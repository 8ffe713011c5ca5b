import type { FormName } from "@/components/session/itinerary/post-form"
import type { Trial } from "./inputs"
import { WORLD } from "./world"

const {
  eventId,
  meetingId,
  taskId,
  staffId,
  noticeId,
  recipientId,
  leaveId,
  partLeaveId,
  mailId,
  versionId,
  personId,
} = WORLD
const task = { title: "布置会场", standard: "", meetingId, ownerId: staffId, helperIds: [], dueAt: null, priority: 2 }

export const otherInputs: Record<string, Trial> = {
  createTaskAction: { input: { eventId, ...task } },
  updateTaskAction: { input: { eventId, taskId, revision: 0, ...task } },
  assignOwnerAction: { input: { eventId, taskIds: [taskId], ownerId: staffId } },
  deleteTaskAction: { input: { eventId, taskId } },
  sendTaskNowAction: { input: { eventId, taskId } },
  reopenTaskAction: { input: { eventId, taskId } },
  acceptTaskAction: { input: { eventId, taskId } },
  finishTaskAction: { input: { eventId, taskId, result: "已发完" } },
  reportProblemAction: { input: { eventId, taskId, text: "没有钥匙" }, mayRefuse: ["no_such_work"] },
  answerProblemAction: { input: { eventId, problemId: taskId, answer: "在前台" }, mayRefuse: ["no_such_problem"] },
  applyKeyTasksAction: { input: { eventId } },

  sendNoticeAction: { input: { eventId, title: "通知", body: "请到会", audience: { everybody: true } } },
  enterAnswerAction: { input: { recipientId, answer: "ATTEND" } },
  decideAction: { input: { presenceId: leaveId, decision: "APPROVED" } },
  previewReturnAction: { input: { eventId, id: leaveId }, mayRefuse: ["no_such_leave"] },
  recordReturnAction: { input: { eventId, id: leaveId }, mayRefuse: ["no_such_leave"] },
  correctLeavePeriodAction: { input: { eventId, id: leaveId }, mayRefuse: ["no_such_leave", "period_not_past"] },
  correctListedPeriodAction: { input: { eventId, id: personId }, mayRefuse: ["period_not_past"] },
  remindAction: { input: { eventId, noticeId } },
  replyDeadlineAction: { input: { eventId, noticeId } },
  retryMailAction: { input: { eventId, messageId: mailId } },

  // It acts only on the visitor's own list.
  settleWaitingAction: { input: { code: "leave_to_decide", id: "none" }, mayRefuse: ["no_such_waiting_item"] },
  proposeAction: { input: { eventId, note: "" }, mayRefuse: ["not_ready"] },
  // Whoever checks is a second person: here the checker of the event.
  checkAction: { input: { versionId }, allowedFor: ["checker"] },
  returnAction: { input: { versionId, reason: "座位未定" }, allowedFor: ["checker"] },
  publishDraftAction: { input: { eventId, draftRevision: 0, number: 1 }, mayRefuse: ["check_comes_first"] },
  previewReviewAction: { input: { eventId } },
  withdrawAction: { input: { versionId } },
  publishAction: { input: { versionId, answerBy: null }, mayRefuse: ["not_yet_checked"] },

  // The list has no such person, so nothing is done; others are refused before.
  reportChangeAction: {
    input: { eventId, happened: { what: "leave", who: versionId, scope: "event" } },
    mayRefuse: ["nothing_known"],
  },
  checkAfterAction: { input: { versionId, wrong: "" }, allowedFor: ["checker"], mayRefuse: ["not_urgent"] },
  undoOrRedoAction: { input: { eventId, stepId: "1" }, mayRefuse: ["no_such_step"] },
  turnSeatsAction: { input: { eventId, stepId: "1" }, mayRefuse: ["no_such_step"] },
  undoChangeAction: { input: { eventId, changeId: versionId }, mayRefuse: ["no_such_change"] },
  confirmUrgentAction: { input: { versionId }, allowedFor: ["checker"], mayRefuse: ["not_urgent"] },
}

/** What each form of a delegate's pages is tried with. */
export const FORM_INPUTS: Readonly<Record<FormName, Record<string, string>>> = {
  "own-data": {},
  "check-in": { code: "000000" },
  "ask-swap": { shiftId: "shift", otherId: "other" },
  "answer-swap": { shiftId: "shift", otherId: "other", answer: "yes" },
  "shift-note": { shiftId: "shift", note: "无异常" },
  "take-over": { shiftId: "shift", seen: "" },
  "report-incident": { planId: "other", place: "东门" },
  "unit-reply": { participationId: personId, answer: "ATTEND" },
  "unit-replies": { lines: JSON.stringify([{ participationId: personId, answer: "ATTEND" }]) },
  "give-name": { participationId: personId, text: "张三" },
  "unit-places": { [`was.${personId}`]: "", [`text.${personId}`]: "张三" },
  "notice-reply": { noticeId, participationId: personId, answer: "ATTEND" },
  endorse: { presenceId: leaveId, decision: "APPROVED" },
  "name-approver": { unit: "教育局", role: "approver", participationId: staffId },
  channels: { 0: "mail" },
  "write-bulletin": { groupId: "none", day: "2027-01-12", revision: "0", text: "张三：赞成。" },
  "answer-bulletin": { bulletinId: "none", revision: "1", answer: "confirmed" },
  "accept-task": { taskId },
  "accept-tasks": {},
  "confirm-shifts": { seen: "" },
  "take-shift": { shiftId: "shift" },
  "give-back-shift": { shiftId: "shift" },
  "report-problem": { taskId, text: "没有钥匙" },
  "save-note": { materialId: "paper", version: "1", page: "1", text: "" },
  "finish-task": { taskId, result: "已发完" },
  "reopen-task": { taskId },
  acknowledge: { version: "1" },
  answer: { recipientId, version: "0", answer: "ATTEND" },
  leave: { scope: `meeting:${meetingId}`, reason: "住院", version: "0" },
  "withdraw-leave": { presenceId: partLeaveId },
}
