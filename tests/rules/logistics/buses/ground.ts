import { eventSettings } from "@/lib/core/events/schema"
import { presenceIndex } from "@/lib/core/presence/rules/at-meeting"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import type { Bus, BusContext, BusRun } from "@/lib/logistics/buses/schema"
import type { Arrival } from "@/lib/logistics/buses/schema/arrival"
import { meeting, NINE } from "@/tests/rules/workflows/readiness/clean-event"
import { person, room } from "@/tests/support/plain"

export const EVENT = {
  startsOn: "2027-01-13",
  endsOn: "2027-01-14",
  zone: "Asia/Shanghai",
  settings: eventSettings.parse({}),
}

export const bus = (id: string, seats: number, more: Partial<Bus> = {}): Bus => ({
  id,
  seats,
  name: id,
  stop: "云溪宾馆门前",
  plate: "",
  driverName: "",
  driverPhone: "",
  leaderId: null,
  revision: 0,
  ...more,
})

export const run = (busId: string, meetingId = "opening", more: Partial<BusRun> = {}): BusRun => ({
  id: `${busId} ${meetingId}`,
  busId,
  meetingId,
  before: 45,
  after: 10,
  minutes: 15,
  stop: "",
  ...more,
})

export const arrival = (participationId: string, at: number, more: Partial<Arrival> = {}): Arrival => ({
  participationId,
  at,
  due: at,
  lateMinutes: 0,
  station: "东站",
  service: "",
  destination: "云溪宾馆",
  along: 0,
  fetched: true,
  receiptText: "",
  pickUpKey: "",
  ...more,
})

export const onLeave = (participationId: string, scope: object = WHOLE_EVENT, substituteId: string | null = null) =>
  presenceIndex([
    {
      participationId,
      scope,
      substituteId,
      answer: substituteId ? "SUBSTITUTE" : "LEAVE",
      decision: "APPROVED",
      saidAt: new Date(0),
      reason: "",
      substituteName: "",
      substitutePost: "",
    },
  ])

/** Delegations g0, g1 … of these sizes, with the deputies g0-0, g0-1 …, and an opening from nine to ten. */
export const contextOf = (sizes: readonly number[], more: Partial<BusContext> = {}): BusContext => ({
  participants: sizes.flatMap((length, group) =>
    Array.from({ length }, (_, at) => person(`g${group}-${at}`, { groupId: `g${group}`, groupName: `g${group}` })),
  ),
  meetings: [meeting("opening", "开幕会", "PLENARY", NINE)],
  presence: new Map(),
  rooms: [room("大礼堂")],
  hotels: new Map(),
  ...more,
})
