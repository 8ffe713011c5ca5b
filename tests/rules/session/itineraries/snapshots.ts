import { eventSettings } from "@/lib/core/events/schema"
import type { Participant } from "@/lib/core/people/schema"
import type { PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { person as plainPerson, snapshotMeeting } from "@/tests/support/plain"

export const person = (id: string, different: Partial<Participant> = {}): Participant =>
  plainPerson(id, { personId: `person-${id}`, ...different })

export const meeting = (different: Partial<SnapshotMeeting> = {}): SnapshotMeeting =>
  snapshotMeeting("opening", different)

export const event = {
  id: "event",
  title: "云溪县第十九届人民代表大会第二次会议",
  shortTitle: "县人大二次会议",
  startsOn: "2027-01-13",
  endsOn: "2027-01-14",
  zone: "Asia/Shanghai",
  settings: eventSettings.parse({}),
}

export const plan = (different: Partial<PlanSnapshot> = {}): PlanSnapshot => ({
  format: 2,
  event,
  groups: [],
  people: [],
  rooms: [{ id: "room", name: "大礼堂", floor: "一楼", venueId: "venue", venueName: "人民会堂", address: "中山路1号" }],
  halls: [],
  meetings: [],
  seating: [],
  ...different,
})

/** One plenary with these people. */
export const snapshot = ({ people, attend }: { people: string[]; attend: string[] }): PlanSnapshot =>
  plan({ people: people.map((id) => person(id)), meetings: [meeting({ attend })] })
