import type { Trial } from "./inputs"
import { HALL, WORLD } from "./world"

const { eventId, personId, staffId, roomId, otherRoomId } = WORLD
const hall = { file: new File([JSON.stringify(HALL)], "hall.json"), sheet: 0 }
const ofVenues = ["other_organiser", "other_clerk"] as const
const ofDirectory = ["other_organiser", "other_clerk", "idle_clerk"] as const
const phoneList = () => ({ file: new File(["姓名,手机\n赵新,13900000001\n"], "通讯录.csv"), answers: {} })

export const startInputs: Record<string, Trial> = {
  recogniseFileAction: {
    input: { file: new File(["姓名,单位\n王伟,县委办"], "a.csv") },
    allowedFor: ["other_organiser"],
  },
  nameOfficeAction: { input: { name: "县人大常委会办公室" } },
  endSetUpAction: { input: {} },
  bodyForListAction: { input: { name: "主任会议", kind: "chairpersons" }, allowedFor: ["other_organiser"] },
  previewPhoneListAction: { input: phoneList(), allowedFor: ofDirectory },
  importPhoneListAction: {
    input: { ...phoneList(), digest: "0".repeat(64) },
    allowedFor: ofDirectory,
    mayRefuse: ["import_changed_meanwhile"],
  },
  createSessionAction: {
    input: { title: "县十届人大三次会议", startsOn: "2027-03-02", endsOn: "2027-03-03", zone: "Asia/Shanghai" },
    allowedFor: ["other_organiser"],
  },
  previewHallFileAction: { input: hall, allowedFor: ofVenues },
  placeHallFileAction: { input: { ...hall, roomId: otherRoomId }, allowedFor: ofVenues },
  saveOrdinalAction: { input: { eventId, term: "第十届", sessionOfTerm: 3 } },
  nameHeadsAction: { input: { eventId, ids: [personId] } },
  saveRanksAction: { input: { eventId, ranks: [{ id: personId, rank: 1 }] } },
  addStaffAction: { input: { eventId, name: "陶慧", phone: "" } },
  nameOwnersAction: { input: { eventId, owners: [{ area: "cards", ownerId: staffId }] } },
  createCheckerAction: { input: { eventId, loginName: "checker2", displayName: "陈国平" } },
  addDinnerAction: { input: { eventId, title: "晚宴", roomId } },
  seatMeetingsAction: { input: { eventId } },
}
