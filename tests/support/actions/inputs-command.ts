import type { Trial } from "./inputs"
import { WORLD } from "./world"

const { eventId, meetingId, staffId, personId } = WORLD
const days = { from: "2027-01-12", to: "2027-01-14" }
const shift = { eventId, shiftId: "shift" }
const hours = { from: "2027-01-12T08:00", to: "2027-01-12T10:00" }
const helper = { eventId, participationId: staffId }
const people = { ownerId: staffId, backupId: null, phone: "5550100" }

export const commandInputs: Record<string, Trial> = {
  draftRunSheetAction: { input: { eventId, meetingId, template: "opening", revision: null } },
  editRunSheetAction: { input: { eventId, meetingId, revision: 0, edit: "follow" }, mayRefuse: ["changed_meanwhile"] },
  dutyMembersAction: { input: { eventId, leader: [personId], staff: [staffId] } },
  officePeopleAction: {
    input: { personIds: [], role: "staff" },
    allowedFor: ["other_organiser"],
    mayRefuse: ["no_person_picked"],
  },
  adoptRosterAction: {
    input: { eventId, ...days, leader: "08:00", staff: "08:00", seen: "" },
    mayRefuse: ["duty_without_members"],
  },
  saveShiftAction: {
    input: {
      eventId,
      shiftId: null,
      role: "staff",
      from: "2027-01-12T08:00",
      to: "2027-01-12T20:00",
      holderId: staffId,
    },
  },
  saveRotaShiftAction: { input: { eventId, post: "签到台", needed: 2, ...hours } },
  deleteRotaShiftAction: { input: shift, mayRefuse: ["no_such_shift"] },
  addHolderAction: { input: { ...shift, personId: staffId }, mayRefuse: ["no_such_shift"] },
  removeHolderAction: { input: { ...shift, participationId: staffId }, mayRefuse: ["no_such_shift"] },
  confirmForAction: { input: { ...shift, participationId: staffId }, mayRefuse: ["no_such_shift"] },
  proposeFillAction: { input: { eventId } },
  adoptFillAction: { input: { eventId, seen: "" }, mayRefuse: ["changed_meanwhile"] },
  sendRotaAction: { input: { eventId }, mayRefuse: ["rota_empty"] },
  writeToHelpersAction: { input: { eventId, text: "请走侧门" }, mayRefuse: ["no_helpers_to_write_to"] },
  allowSignUpAction: { input: { eventId, allowsSignUp: true } },
  addHelpersAction: { input: { eventId, personIds: [staffId], lines: "何苗 hemiao@example.org" } },
  removeHelperAction: { input: helper },
  helperContactAction: { input: { ...helper, email: "", phone: "" }, mayRefuse: ["helper_details_elsewhere"] },
  markAwayAction: { input: { ...helper, ...hours } },
  endAwayAction: { input: { eventId, awayId: "away" }, mayRefuse: ["no_such_person"] },
  dutyLeaveAction: { input: { eventId, ...days, participationId: staffId } },
  endDutyLeaveAction: { input: { eventId, leaveId: "leave" }, mayRefuse: ["changed_meanwhile"] },
  askSwapAction: { input: { ...shift, otherId: "other" }, mayRefuse: ["no_such_shift"] },
  answerSwapAction: { input: { ...shift, otherId: "other", answer: "yes" }, mayRefuse: ["swap_not_open"] },
  shiftNoteAction: { input: { ...shift, note: "无异常" }, mayRefuse: ["no_such_shift"] },
  takeOverAction: { input: { ...shift, seen: "" }, mayRefuse: ["no_such_shift"] },
  usualPlansAction: { input: { eventId, ...people } },
  saveContingencyAction: {
    input: {
      eventId,
      ...people,
      planId: null,
      title: "火警",
      trigger: "警报响起",
      steps: "疏散",
      reportMinutes: 5,
      drillOn: "",
    },
  },
  planNoteAction: {
    input: { eventId, planId: "plan", text: "顺利", drilledOn: "2026-01-01" },
    mayRefuse: ["no_such_contingency"],
  },
  reportIncidentAction: {
    input: { eventId, planId: null, place: "东门", another: true },
    allowedFor: ["idle_clerk", "checker", "door"],
  },
  incidentEntryAction: {
    input: { eventId, incidentId: "incident", kind: "handled", who: "苏波", text: "到场" },
    mayRefuse: ["no_such_incident"],
  },
}
