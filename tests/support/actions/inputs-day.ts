import type { Trial } from "./inputs"
import { WORLD } from "./world"

const { eventId, meetingId, personId: participationId } = WORLD
const meeting = { eventId, meetingId }
const election = { ...meeting, electionId: "none" }
const reason = "登记有误"
const posts = [{ id: "副主任", office: "vice", round: "first", seats: 1, candidates: ["人员甲", "人员乙"] }]

/** The seeded event is not published; tests/store/day/attendance has one that is. */
const unpublished = (input: object, allowedFor?: Trial["allowedFor"]): Trial => ({
  input,
  allowedFor,
  mayRefuse: ["meeting_not_published"],
})

export const dayInputs: Record<string, Trial> = {
  addDeviceAction: unpublished({ eventId, name: "一号机", door: "东门", meetingIds: [meetingId] }),
  ownDeviceAction: unpublished({ ...meeting, door: "东门" }, ["door"]),
  endDeviceAction: { input: { eventId, deviceId: "none" }, mayRefuse: ["no_such_device"] },
  bindCardAction: { input: { eventId, participationId, card: "00123456" } },
  enterAttendanceAction: unpublished({
    ...meeting,
    participationIds: [participationId],
    kind: "IN",
    way: "paper",
    time: "08:20",
    reason,
  }),
  voidEntriesAction: unpublished({ ...meeting, nonce: null, reason }),
  noteCallAction: unpublished({ ...meeting, participationId, kind: "ON_WAY" }, ["door"]),
  countHeadsAction: unpublished({ ...meeting, purpose: "opening" }),
  changeMeetingStateAction: { input: { ...meeting, to: "doorsOpen" } },
  stillOpenAction: { input: meeting },
  attendanceSettingsAction: { input: { eventId, settings: { lateMinutes: 10 } } },
  addMandateAction: {
    input: { eventId, participationId, cause: "resigned", day: "2027-01-12", time: "00:00", basis: "公告" },
  },
  removeMandateAction: { input: { eventId, changeId: "none" }, mayRefuse: ["no_such_entry"] },

  recordVoteAction: unpublished({
    ...meeting,
    title: "议程",
    method: "hands",
    share: "moreThanHalf",
    yes: 3,
    no: 0,
    abstain: 0,
  }),
  annulVoteAction: unpublished({ ...meeting, voteId: "none", reason }),
  saveElectionAction: unpublished({ ...meeting, electionId: null, title: "选举", colour: "pink", setup: { posts } }),
  approveElectionAction: unpublished(election),
  issueBallotsAction: unpublished({ ...election, issued: 3 }),
  returnBallotsAction: unpublished({ ...election, returned: [3] }),
  typeSheetAction: unpublished({ ...election, boxId: "1", returned: 3, posts: [] }, ["checker"]),
  recountBoxAction: unpublished({ ...election, boxId: "1" }),
  announceElectionAction: unpublished(election),
  annulElectionAction: unpublished({ ...election, reason }),
  followElectionAction: unpublished(election),

  savePollAction: unpublished({
    ...meeting,
    electionId: null,
    kind: "projects",
    title: "票决",
    colour: "pink",
    lines: "修路",
  }),
  approvePollAction: unpublished(election),
  deletePollAction: unpublished(election),
  issuePollBallotsAction: unpublished({ ...election, issued: 3 }),
  returnPollBallotsAction: unpublished({ ...election, returned: [3] }),
  typePollSheetAction: unpublished({ ...election, boxId: "1", returned: 3, posts: [] }, ["checker"]),
  recountPollBoxAction: unpublished({ ...election, boxId: "1" }),
  announcePollAction: unpublished(election),
  annulPollAction: unpublished({ ...election, reason }),
  followPollAction: unpublished(election),
  followProjectsAction: unpublished({
    ...election,
    supervisorId: WORLD.memberId,
    deadline: "2098-12-31",
    projects: [],
  }),

  previewRecordsAction: {
    input: { eventId, file: new File(["姓名,日期,会议,到会\n人员甲,2025-03-01,视察,出席"], "考勤.csv"), answers: {} },
  },
  importRecordsAction: {
    input: {
      eventId,
      file: new File(["姓名,日期,会议,到会\n人员甲,2025-03-01,视察,出席"], "考勤.csv"),
      answers: {},
      digest: "0".repeat(64),
    },
    // The digest is of another reading of the file.
    mayRefuse: ["import_changed_meanwhile"],
  },
  enterRecordsAction: {
    input: {
      eventId,
      participationIds: [participationId],
      date: "2025-03-01",
      meeting: "视察",
      category: "activity",
      standing: "present",
    },
  },
  removeRecordAction: { input: { eventId, recordId: "none" }, mayRefuse: ["no_such_entry"] },
  decideAbsenceAction: {
    input: {
      eventId,
      participationId,
      proposalKey: "none",
      statement: "因病",
      outcome: "pending",
      decidedOn: "2025-03-01",
    },
    mayRefuse: ["no_such_finding"],
  },
  absenceSettingsAction: { input: { eventId, settings: { ruleSets: ["nangong"] } } },
}
