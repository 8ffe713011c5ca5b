import type { Participant } from "@/lib/core/people/schema"
import type { RoomDto } from "@/lib/core/venues/schema"

/** A room known only by name: always open, of any size. */
export const roomNamed = (name: string): RoomDto => ({
  id: name,
  venueId: "",
  venueName: "",
  address: "",
  name,
  floor: "",
  layouts: [],
  capacity: 0,
  equipment: [],
  opensAt: 0,
  closesAt: 1440,
  setUpMinutes: 0,
  clearAwayMinutes: 0,
  hallId: null,
})

/** A person or group known only by name. */
export const personNamed = (id: string, name: string): Participant => ({
  id,
  personId: id,
  name,
  sex: null,
  ethnicity: "",
  unit: "",
  post: "",
  category: "INVITED",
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
})
