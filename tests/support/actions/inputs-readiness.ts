import type { Trial } from "./inputs"
import { WORLD } from "./world"

const template = {
  name: "例会",
  file: new File(["编号,适用,板块,任务,期限\n1,活动,会场,开门,会前1个工作日"], "例会.csv"),
  answers: {},
}

const { eventId, meetingId, taskId, staffId } = WORLD

export const readinessInputs: Record<string, Trial> = {
  editTasksAction: { input: { eventId, taskIds: [taskId], priority: "1" } },
  handOverAction: {
    input: { eventId, fromId: staffId, toId: null, reason: "生病" },
    mayRefuse: ["tasks_without_backup", "nothing_to_hand_over"],
  },
  areaLeadsAction: { input: { eventId, leads: [{ area: "cards", ownerId: staffId, backupId: null, leaderId: null }] } },
  applyTemplateAction: { input: { eventId, name: "座谈会" } },
  previewTemplateAction: { input: { eventId, ...template } },
  importTemplateAction: {
    input: { eventId, ...template, digest: "0".repeat(64) },
    mayRefuse: ["import_changed_meanwhile"],
  },
  removeTemplateAction: { input: { eventId, name: "例会" } },
  acceptOwnTasksAction: { input: { eventId }, mayRefuse: ["no_such_task"] },
  ownTaskPageAction: { input: { eventId }, mayRefuse: ["no_such_task"] },
  closeGateAction: { input: { eventId, meetingId, gate: "eve", seen: "" }, mayRefuse: ["gate_looks_different"] },
  mendFindingAction: { input: { eventId, findingKey: "none" }, mayRefuse: ["no_such_finding"] },
  confirmRostrumAction: { input: { eventId, meetingId, participationIds: [staffId] }, mayRefuse: ["no_such_person"] },
  saveWordingAction: { input: { eventId, wordingId: null, meetingId, kind: "banner", text: "第一次全体会议" } },
  saveLimitsAction: { input: { eventId, limits: { noticeDays: 30 } } },
  importEventAction: {
    input: { file: new File(["{"], "event.json") },
    allowedFor: ["other_organiser"],
    mayRefuse: ["event_file_broken"],
  },
}
