import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { Interval } from "@/lib/kernel/interval"
import type { Arrival, ReceiptArrival } from "./schema/arrival"

/** To the meeting, and back from it. */
export const LEGS = ["out", "back"] as const
export type Leg = (typeof LEGS)[number]
export const BOARDING_MARKS = ["aboard", "ownWay", "awaited"] as const
export type BoardingMark = (typeof BOARDING_MARKS)[number]

/** People are participation ids, here and below. */
export type Bus = {
  readonly id: string
  /** 1号车 */
  readonly name: string
  /** For passengers, the leader among them. */
  readonly seats: number
  /** 上车地点: where its runs begin and end. */
  readonly stop: string
  readonly plate: string
  readonly driverName: string
  readonly driverPhone: string
  /** 带车人: rides along on every run, and counts the riders. */
  readonly leaderId: string | null
  readonly revision: number
}

export type BusRun = {
  readonly id: string
  readonly busId: string
  readonly meetingId: string
  /** It leaves so many minutes before the meeting begins, and so many after it ends. Null: it does not drive that way. */
  readonly before: number | null
  readonly after: number | null
  /** The length of the drive. */
  readonly minutes: number
  /** "": the usual stop of the bus. */
  readonly stop: string
}

/** Somebody's place on a bus: for one meeting, or with `meetingId` null for the whole event. `busId` null: they make their own way. */
export type BusSeat = {
  readonly participationId: string
  readonly meetingId: string | null
  readonly busId: string | null
}

/** What the office has decided. Buses are in the order of their names. */
export type BusPlan = {
  readonly buses: readonly Bus[]
  readonly runs: readonly BusRun[]
  readonly seats: readonly BusSeat[]
}

/** The event around the buses. `hotels`: the name of each lodged person's hotel. */
export type BusContext = {
  readonly participants: readonly Participant[]
  readonly meetings: readonly MeetingPlan[]
  readonly presence: Presence
  readonly rooms: readonly Pick<RoomDto, "id" | "venueName">[]
  readonly hotels: ReadonlyMap<string, string>
}

export type LoadedRun = BusRun & { readonly bus: Bus; readonly riders: readonly string[] }

/** The buses of one meeting. Everybody who comes to it rides one, makes their own way, or is without a bus. */
export type Shuttle = {
  readonly meeting: MeetingPlan & Interval
  readonly venue: string
  readonly runs: readonly LoadedRun[]
  readonly ownWay: readonly string[]
  readonly withoutBus: readonly string[]
  /** Riders who do not ride back, each with the further meeting for which they stay. */
  readonly stayingOn: ReadonlyMap<string, MeetingPlan & Interval>
  /** Riders who are not fetched, because they have stayed on after an earlier meeting. */
  readonly alreadyThere: ReadonlySet<string>
  /** When its last bus has arrived, in minutes since the epoch. */
  readonly endsAt: number
}

/** One leg of a run, from its departure to its arrival. */
export type Ride = Interval & {
  readonly key: string
  readonly leg: Leg
  readonly run: LoadedRun
  /** Those of the run who ride in this direction. */
  readonly riders: readonly string[]
  readonly meeting: Shuttle["meeting"]
  readonly start: string
  readonly end: string
}

export type BusFacts = BusPlan & {
  readonly hotels: BusContext["hotels"]
  /** Earliest first. */
  readonly shuttles: readonly Shuttle[]
  /** The ids of runs of fleet vehicles that the ledger does not hold. Only an installation knows. */
  readonly unheld: readonly string[]
  readonly arrivals: readonly Arrival[]
  /** What receipts say of arrivals, where it has not been entered. Reading their words is slow, and most callers need none. */
  readonly receipts: () => readonly ReceiptArrival[]
}

/** What the leader's phone shows. Phones keep it: only add to it. Instants are minutes since the epoch. */
export type LeaderView = {
  readonly zone: string
  readonly bus: Pick<Bus, "name" | "plate" | "driverName" | "driverPhone">
  readonly people: Readonly<Record<string, { readonly name: string; readonly group: string; readonly phone: string }>>
  readonly rides: readonly (Pick<Ride, "key" | "leg" | "from" | "to" | "start" | "end"> & {
    readonly runId: string
    readonly title: string
    readonly riders: readonly string[]
    readonly marks: Readonly<Record<string, BoardingMark>>
  })[]
}
