import type { Assembly } from "@/lib/core/events/rules/assembly"
import type { Category } from "@/lib/core/people/schema"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SeatName } from "@/lib/core/venues/schema/seat-name"
import type { Zone } from "@/lib/kernel/zoned"
import type { QuorumRule } from "../rules/quorum"

/** What a device at a door may say. VOID takes an entry back; MISUSE does so because somebody else showed the code. */
export const DOOR_KINDS = ["IN", "OUT", "VOID", "MISUSE"] as const
/** What came of calling somebody who is missing. */
export const CALL_KINDS = ["ON_WAY", "ASKS_LEAVE", "UNREACHABLE"] as const
export type CallKind = (typeof CALL_KINDS)[number]
export type EntryKind = (typeof DOOR_KINDS)[number] | CallKind

export const DOOR_WAYS = ["code", "card", "name", "seat", "list"] as const
export type DoorWay = (typeof DOOR_WAYS)[number]
export type EntryWay = DoorWay | "self" | "paper" | "correction" | "call"

/** One line of the register. Instants of the register are milliseconds since the epoch, by the server's clock. */
export type LogEntry = {
  readonly nonce: string
  readonly participationId: string
  readonly kind: EntryKind
  readonly way: EntryWay
  readonly at: number
  readonly door: string
  /** The nonce of the entry that this one takes back, or "". */
  readonly voids: string
}

/** `awaited` (未到) becomes `absent` (缺席) once heads were counted; `out` becomes `leftEarly` when the meeting has ended. */
export const DAY_STANDINGS = [
  "present",
  "late",
  "out",
  "leftEarly",
  "excused",
  "represented",
  "awaited",
  "absent",
] as const
export type DayStanding = (typeof DAY_STANDINGS)[number]

/** Somebody of the event, as a door and the board know them. */
export type RollPerson = {
  readonly id: string
  /** A place that a unit holds without a name. */
  readonly awaitsName?: boolean
  /** With what tells namesakes apart. */
  readonly name: string
  readonly unit: string
  readonly group: string
  readonly duty: string
  readonly category: Category
  /** Whether the meeting is for them, and whether they count for its quorum. */
  readonly expected: boolean
  /** The session is open to them, although they are not expected. */
  readonly mayCome?: true
  readonly member: boolean
  /** Their own times, if they are called for some agenda items only. */
  readonly due?: { readonly from: number; readonly to: number }
  readonly seat?: SeatName & { readonly x: number; readonly y: number }
  readonly away?: "onLeave" | "substituted"
  /** Why a listed deputy may not take part. */
  readonly barred?: "outOfOffice" | "suspended"
  /** The name of the person they stand in for. */
  readonly standsFor?: string
  /** For those who are not expected: their own meeting at that time, or their next one. */
  readonly elsewhere?: string
}

/** The part of a hall that is in use, in seat units. `free`: an SVG path of the seats nobody has. */
export type RollHall = Pick<HallGeometry, "width" | "height" | "stage"> & {
  readonly doors: readonly { name: string; x: number; y: number; angle: number }[]
  readonly free: string
  /** The path of the tables and zones. */
  readonly furniture: string
}

export type MeetingTimes = {
  readonly startsAt: number
  /** When the meeting was closed. */
  readonly endedAt: number | null
  readonly lateMinutes: number
  /** Whether heads were counted. */
  readonly counted: boolean
}

/** 应到名单 of one meeting. People are in the order of importance. */
export type Roll = MeetingTimes & {
  readonly meetingId: string
  readonly title: string
  readonly kind: string
  readonly endsAt: number
  readonly room: string
  readonly eventTitle: string
  readonly assembly: Assembly
  readonly zone: Zone
  readonly version: number
  readonly quorum: QuorumRule | null
  /** All members in office. Differs from those listed when the event states a number of its own. */
  readonly inOffice: number
  /** How many of them are suspended from their duties. They are not expected. */
  readonly suspended?: number
  /** The newest frozen count. */
  readonly lastCount?: { readonly number: number; readonly at: number }
  readonly groups: readonly string[]
  readonly people: readonly RollPerson[]
  readonly hall: RollHall | null
}

/** What a door finds people by; numbers are places in `Roll.people`. */
export type DoorIndex = {
  readonly searchKeys: readonly string[]
  /** The last four digits of phones. They are searched, never shown. */
  readonly tails: readonly string[]
  /** By digest (rules/codes.ts): a device holds nothing that could be shown at another door. */
  readonly codes: Readonly<Record<string, number>>
  readonly cards: Readonly<Record<string, number>>
  readonly revoked: Readonly<Record<string, number>>
}

/** An entry on the wire; `person` is a place in `Roll.people`. */
export type PackedEntry = readonly [
  nonce: string,
  person: number,
  kind: EntryKind,
  way: EntryWay,
  at: number,
  door: string,
  voids?: string,
]

/** How far a reader has come: which roll it has, and the number of its newest entry. */
export type FeedCursor = { readonly stamp: string; readonly after: number }
/** What is new for a reader. With a roll, the entries are all there are. */
export type RegisterFeed = FeedCursor & {
  readonly roll?: Roll
  readonly index?: DoorIndex
  readonly entries: readonly PackedEntry[]
}
/** What a reader has put together from feeds. */
export type RegisterCopy = FeedCursor & {
  readonly roll: Roll
  readonly index?: DoorIndex
  readonly entries: readonly LogEntry[]
}

/** Milliseconds between the answer to a board and its next question. */
export const BOARD_PAUSE = 500

/** The most entries that a device sends at once. */
export const BATCH_SIZE = 500

/** A paired device as it knows itself. */
export type DeviceCard = {
  readonly name: string
  readonly door: string
  readonly zone: Zone
  readonly expiresAt: number
  readonly meetings: readonly {
    readonly id: string
    readonly title: string
    readonly startsAt: number
    readonly endsAt: number
  }[]
}

/** The server's answer to a device. All entries that were sent are saved, except those in `refused` (nonces). */
export type SyncAnswer = {
  readonly now: number
  readonly refused: readonly string[]
  readonly feed: RegisterFeed | null
  readonly device?: DeviceCard
  readonly selfCode?: string
}
