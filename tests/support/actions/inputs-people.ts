import type { Trial } from "./inputs"
import { WORLD } from "./world"

const { eventId, groupId, personId, thirdPersonId, otherEventId, strangePersonId } = WORLD
const texts = { ethnicity: "汉族", unit: "县医院", post: "医生", phone: "", email: "", duty: "", diet: "", remark: "" }
const standing = { category: "DEPUTY", groupId, rank: null, presidiumDuty: "", executiveGroup: "", listNumber: 9 }
const needs = { accessNeeds: "", wheelchair: false, nearExit: false, companions: 0 }
const atEvent = { tableName: "", honorific: "", attendsOnline: false }
const person = { name: "新代表", sex: "FEMALE", ...texts, ...atEvent, ...standing, ...needs }
const file = () => new File(["姓名,类别\n赵新,出席\n"], "roster.csv", { type: "text/csv" })
const group = { kind: "DELEGATION", shortName: "" }
const OF_ORDINARY = { mayRefuse: ["no_guest_list"] }

export const peopleInputs: Record<string, Trial> = {
  previewImportAction: { input: { eventId, file: file(), answers: {} } },
  // The digest is of another reading of the file: seen by those who may, before anything is imported.
  confirmImportAction: {
    input: { eventId, file: file(), answers: {}, digest: "0".repeat(64) },
    mayRefuse: ["import_changed_meanwhile"],
  },
  createParticipantAction: { input: { eventId, ...person } },
  updateParticipantAction: { input: { eventId, id: personId, patch: { name: "改名" } } },
  readPlacesAction: { input: { eventId, text: "县财政局 张三" } },
  readReplyFormAction: { input: { eventId, file: new File(["县财政局\t张三"], "回执.txt") } },
  readTypedNameAction: { input: { eventId, id: personId, text: "张三" }, mayRefuse: ["no_such_person"] },
  changePlacesAction: {
    input: { eventId, changes: [{ kind: "leave", id: personId, was: "王伟", reason: "出差" }] },
    mayRefuse: ["no_such_person"],
  },
  checkInPlacesAction: { input: { eventId, ids: [personId], isPresent: true }, mayRefuse: ["no_such_event"] },
  editCellAction: { input: { eventId, id: personId, patch: { unit: "县中学" } } },
  bulkUpdateAction: { input: { eventId, ids: [personId, thirdPersonId], patch: { diet: "清真" } } },
  // The seeded event is a congress. tests/store/core/guest-list has these at an ordinary one.
  setAnswersAction: { input: { eventId, ids: [personId], column: "reply", values: ["COMING"] }, ...OF_ORDINARY },
  changeSignUpAction: { input: { eventId, participationId: personId, optionId: groupId }, ...OF_ORDINARY },
  signUpChoicesAction: { input: { eventId, optionId: groupId } },
  saveReplyFormAction: { input: { eventId, isOpen: true, lastDay: "", mostGuests: 1, guestsAtId: "" }, ...OF_ORDINARY },
  saveRegistrationAction: {
    input: { eventId, isOn: true, needsApproval: false, privacyNote: "仅用于会务" },
    ...OF_ORDINARY,
  },
  decideRegistrationsAction: { input: { eventId, ids: [groupId], isApproved: true }, ...OF_ORDINARY },
  deskCheckInAction: {
    input: { eventId, day: "2027-01-12", ids: [personId], isHere: true },
    allowedFor: ["door"],
    ...OF_ORDINARY,
  },
  walkInAction: {
    input: { eventId, day: "2027-01-12", name: "丁一", unit: "", email: "" },
    allowedFor: ["door"],
    ...OF_ORDINARY,
  },
  inviteAction: { input: { eventId, body: "欢迎", toAll: false }, ...OF_ORDINARY },
  saveQuestionAction: {
    input: { eventId, id: null, label: "尺码", kind: "TEXT", isAsked: true, options: [] },
    ...OF_ORDINARY,
  },
  deleteQuestionAction: { input: { eventId, id: groupId }, ...OF_ORDINARY },
  deleteParticipantsAction: { input: { eventId, ids: [thirdPersonId] } },
  copyParticipantsAction: { input: { eventId, fromEventId: otherEventId, ids: [strangePersonId] } },
  setStrokesAction: { input: { eventId, character: "𰻝", strokes: "12345" } },
  setSortAsAction: { input: { eventId, participationId: personId, spelling: "丁一" } },
  createGroupAction: { input: { eventId, ...group, name: "东山镇代表团" } },
  updateGroupAction: { input: { eventId, id: groupId, ...group, name: "城关代表团" } },
  orderGroupsAction: { input: { eventId, ids: [groupId] } },
  deleteGroupAction: { input: { eventId, id: groupId } },
  showLinkAction: { input: { eventId, participationId: personId } },
  revealPhoneAction: { input: { eventId, id: personId } },
  erasePersonAction: { input: { eventId, participationId: thirdPersonId } },
  revokeLinkAction: { input: { eventId, participationId: personId } },
}
