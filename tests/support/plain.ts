import type { Participant } from "@/lib/core/people/schema"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"

// Plain values for tests of the rules: say what matters to the test, the rest is as empty as it can be.

/** A deputy without delegation, named by the id. */
export const person = (id: string, more: Partial<Participant> = {}): Participant => ({
  id,
  personId: id,
  name: id,
  sex: null,
  ethnicity: "",
  unit: "",
  post: "",
  category: "DEPUTY",
  groupId: null,
  groupName: "",
  groupShortName: "",
  groupPosition: 0,
  duty: "",
  rank: null,
  presidiumDuty: "",
  executiveGroup: "",
  listNumber: 0,
  wheelchair: false,
  nearExit: false,
  companions: 0,
  ...more,
})

/** A room for a hundred, open day and night, without margins. */
export const room = (id: string, more: Partial<RoomDto> = {}): RoomDto => ({
  id,
  venueId: "hall",
  venueName: "会堂",
  address: "",
  name: id,
  floor: "1",
  layouts: [{ layout: "课桌式", capacity: more.capacity ?? 100 }],
  capacity: 100,
  equipment: [],
  opensAt: 0,
  closesAt: 1440,
  setUpMinutes: 0,
  clearAwayMinutes: 0,
  hallId: null,
  ...more,
})

/** A plenary of a published plan on the morning of 13 January 2027, with nobody in it. */
export const snapshotMeeting = (id: string, more: Partial<SnapshotMeeting> = {}): SnapshotMeeting => ({
  id,
  parentId: null,
  code: "",
  title: "第一次全体会议",
  kind: "PLENARY",
  startsAt: "2027-01-13T00:30:00.000Z",
  endsAt: "2027-01-13T02:30:00.000Z",
  roomId: "room",
  scopeText: "",
  chairText: "",
  note: "",
  dress: "",
  cancelled: false,
  agenda: [],
  attend: [],
  chair: [],
  speak: [],
  serve: [],
  ...more,
})
