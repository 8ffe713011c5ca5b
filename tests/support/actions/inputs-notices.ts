import type { Trial } from "./inputs"
import { WORLD } from "./world"

const { eventId, personId, staffId, recipientId, leaveId, otherPersonId } = WORLD
const line = { round: "buses:1", participationId: personId }
const letter = { eventId, letterId: "letter", revision: 0 }
const chain = { eventId, noticeId: WORLD.noticeId, file: new File(["#接龙\n"], "接龙.txt"), answers: {} }
const message = { kind: "message", title: "通知", body: "请到会" }
const mayRefuse = ["changed_meanwhile"]

export const noticeInputs: Record<string, Trial> = {
  tryNoticeAction: { input: { eventId, title: "通知", body: "请到会", audience: { everybody: true } } },
  steerRoundAction: { input: { eventId, round: "notice:1", how: "pause" }, mayRefuse: ["no_such_message"] },
  noticeSettingsAction: { input: { eventId, headsFirst: true } },
  saveInvitationAction: { input: { eventId, subject: "邀请", opening: "欢迎" } },
  previewMailAction: { input: { eventId, readerId: personId, draft: message } },
  sendTestMailAction: {
    input: { eventId, readerId: personId, draft: message, to: "test@example.org" },
    mayRefuse: ["no_mail_server"],
  },
  saveReminderAction: {
    input: { eventId, audience: "COMING", daysBefore: 1, minute: 600 },
    mayRefuse: ["reminder_past"],
  },
  cancelReminderAction: { input: { eventId, id: "reminder" }, mayRefuse: ["no_such_reminder"] },
  chooseChannelsAction: { input: { eventId, participationIds: [personId], channels: ["sms"] } },
  inviteEverybodyAction: { input: { eventId } },
  unitAgentAction: {
    input: { eventId, unit: "教育局", role: "liaison", participationId: staffId },
    mayRefuse: ["no_such_group"],
  },
  previewRepliesAction: { input: { eventId, file: new File(["姓名,答复\n"], "回执.csv"), answers: {} } },
  importRepliesAction: {
    input: { eventId, file: new File(["姓名,答复\n"], "回执.csv"), answers: {}, digest: "0".repeat(64) },
    mayRefuse: ["import_changed_meanwhile"],
  },
  previewChainAction: { input: chain },
  importChainAction: { input: { ...chain, digest: "0".repeat(64) }, mayRefuse: ["import_changed_meanwhile"] },
  adoptRepliesAction: { input: { eventId, seen: "" }, mayRefuse },
  settleReplyAction: { input: { eventId, participationId: personId, how: "own", seen: "" }, mayRefuse },
  endorseLeaveAction: { input: { eventId, presenceId: leaveId, decision: "APPROVED" }, mayRefuse: ["no_such_leave"] },
  recordCallAction: { input: { eventId, recipientId, result: "calling" } },
  tickLinesAction: { input: { ...line, how: "direct" } },
  untickLinesAction: { input: { ...line, participationId: otherPersonId } },
  noteLineCallAction: { input: { ...line, result: "noAnswer" } },
  copySharedTextAction: { input: { round: line.round, isSelection: true } },
  ownTextAction: { input: line },
  draftLetterAction: { input: { eventId, kind: "meeting", meetingId: null } },
  editLetterAction: { input: { ...letter, edit: "refill" }, mayRefuse },
  submitLetterAction: { input: { ...letter, signerId: "signer" }, mayRefuse },
  signLetterAction: { input: letter, mayRefuse, allowedFor: ["checker"] },
  scanLetterAction: { input: { eventId, id: "letter", version: "" }, mayRefuse },
  sendLetterAction: { input: letter, mayRefuse },
  tryLetterAction: { input: letter, mayRefuse },
  saveChannelAction: { input: { kind: "feishu", account: "app", secret: "secret" } },
  resumeSendingAction: { input: { decision: "send" }, mayRefuse: ["nothing_held"] },
  askAllToCheckAction: { input: {}, mayRefuse: ["nothing_held"] },
  chooseBackupFolderAction: { input: { folder: "" } },
  testChannelAction: { input: { kind: "sms", to: "13900000000" }, mayRefuse: ["channel_off"] },
}
