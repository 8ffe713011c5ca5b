import { z } from "zod"
import type { Leg } from "@/lib/cars/cars/schema/request"
import type { Progress, RideKey } from "@/lib/cars/cars/schema/trip"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import { type Car, LONGEST_NOTE, LONGEST_WISH, STOP_RESULTS, WAY_CHANGES } from "./phone"
import { MOST_VETERANS, perhapsDay, perhapsId, revision, TEXT_LIMITS } from "./veteran"

/** 节日慰问, 送报上门, 探望病人, 健康体检. */
export const ROUND_KINDS = ["festival", "papers", "sick", "checkUp"] as const
export type RoundKind = (typeof ROUND_KINDS)[number]
/** Whom a round is for: the whole roll, the roll without surviving spouses, those who take a newspaper, or those who are picked. */
export const ROUND_SCOPES = ["all", "veterans", "readers", "picked"] as const
export type RoundScope = (typeof ROUND_SCOPES)[number]
/** The last four follow a festival of the lunar calendar: 春节, 端午, 中秋, 重阳. */
export const REPEATS = ["none", "week", "month", "quarter", "year", "spring", "dragon", "moon", "ninth"] as const
export type Repeat = (typeof REPEATS)[number]
/** Everybody on the roll of a round is in exactly one of these. */
export const STOP_STATES = ["visited", "arranged", "declined", "missing"] as const
export type StopState = (typeof STOP_STATES)[number]
export type MissingCause =
  | "unplanned"
  | "far"
  | "notMet"
  | "notToday"
  | "overdue"
  | "noLeader"
  | "noAddress"
  | "noRide"
  | "noCar"
  | "notHome"

export const MOST_ROUND_DAYS = 92
export const MOST_TEAMS = 30
/** A wish is due after so many days, unless the office says otherwise. */
export const WISH_DAYS = 7

/** What a new round of each kind starts with. */
export const USUAL_ROUND = {
  festival: { scope: "all", repeat: "none", start: "09:00", end: "17:00", stopMinutes: 20 },
  papers: { scope: "readers", repeat: "none", start: "09:00", end: "17:00", stopMinutes: 5 },
  sick: { scope: "picked", repeat: "none", start: "09:00", end: "17:00", stopMinutes: 30 },
  checkUp: { scope: "veterans", repeat: "none", start: "07:30", end: "09:30", stopMinutes: 120 },
} as const satisfies Record<RoundKind, { scope: RoundScope; repeat: Repeat; [more: string]: unknown }>

/** Its fields are described in prisma/schema/veterans.prisma. */
export type Round = {
  readonly id: string
  readonly kind: RoundKind
  readonly scope: RoundScope
  readonly repeat: Repeat
  readonly title: string
  readonly fromDay: string
  readonly untilDay: string
  readonly everyDay: boolean
  readonly startMinute: number
  readonly endMinute: number
  readonly stopMinutes: number
  readonly destination: string
  readonly bring: string
  readonly closed: boolean
  readonly revision: number
}

/** `leader` is null when the responsible person has been erased or has died. */
export type Team = {
  readonly id: string
  readonly name: string
  readonly others: string
  readonly printed: string
  /** Of a team that goes by car: the days for which it has a request, each with its car or null. */
  readonly cars?: Readonly<Record<string, Car | null>>
  readonly leader: { readonly personId: string; readonly name: string; readonly phone: string } | null
}

/** Where a stop stands in the plan. */
export type Placement = {
  readonly personId: string
  readonly teamId: string | null
  readonly day: string
  readonly position: number
  readonly minute: number | null
  readonly result: (typeof STOP_RESULTS)[number]
}
export type Stop = Placement & {
  readonly address: string
  readonly note: string
  readonly resultBy: string
  /** The day on which they were visited; "" = the planned one. */
  readonly visitedOn: string
  readonly counted: boolean
  readonly backMinute: number | null
  readonly ownWay: boolean
  readonly ownLeg?: Leg
  /** A car has been thought of. It has not for somebody who was examined before their day. */
  readonly carAsked: boolean
}

/** One leg of a stop: the ride that serves it, and its trip if it has a car. */
export type RideLeg = {
  readonly key: RideKey
  readonly trip: Readonly<{ id: string; isDone: boolean; progress: Progress; ticked: Progress }> | null
}

/** The request for a car. `approval`: it waits for the approver. `open`: a way has no car yet. */
export type Ride = {
  readonly state: "approval" | "open" | "served"
  readonly cars: readonly Car[]
  /** When the car sets them down at the check-up, after midnight. */
  readonly arrival?: number
  /** When the car sets them down at home. */
  readonly homeAt?: number
  readonly legs: Readonly<Record<Leg, RideLeg>>
}

/** What a veteran has asked for, as its task stands. */
export type WishLine = {
  readonly id: string
  readonly personId: string
  readonly name: string
  readonly diedOn: string | null
  readonly text: string
  readonly owner: {
    readonly personId: string
    readonly name: string
    readonly unit: string
    readonly post: string
  } | null
  readonly dueDay: string
  readonly done: boolean
  readonly result: string
  readonly roundTitle: string
}

const clockTime = z.string().regex(/^([01]?\d|2[0-3]):[0-5]\d$/)
const text = (most: number) => z.string().trim().max(most).default("")

export const oneRoundInput = z.object({ roundId: idInput })
/** Without `roundId` the round is new. Its kind never changes. */
export const roundInput = z.object({
  roundId: perhapsId,
  revision,
  kind: z.enum(ROUND_KINDS),
  scope: z.enum(ROUND_SCOPES),
  repeat: z.enum(REPEATS),
  title: z.string().trim().min(1).max(60),
  fromDay: calendarDay,
  untilDay: calendarDay,
  everyDay: z.boolean().default(false),
  start: clockTime,
  end: clockTime,
  stopMinutes: z.int().min(1).max(480),
  destination: text(TEXT_LIMITS.area),
  bring: text(TEXT_LIMITS.bring),
})
export const teamInput = oneRoundInput.extend({
  teamId: perhapsId,
  name: z.string().trim().min(1).max(30),
  leaderIds: z.array(idInput).max(1),
  others: text(100),
  byCar: z.boolean().optional(),
})
export const oneTeamInput = oneRoundInput.extend({ teamId: idInput })
export const pickPeopleInput = oneRoundInput.extend({ personIds: z.array(idInput).max(MOST_VETERANS).default([]) })
/** `anew`: also those who are arranged are shared out again. */
export const shareOutInput = oneRoundInput.extend({ anew: z.boolean().default(false) })

const oneStopInput = oneRoundInput.extend({ personId: idInput })
/** Without a team the stop leaves the plan. Without a `number` it goes where it makes the shortest way. */
export const arrangeStopInput = oneStopInput.extend({
  teamId: perhapsId,
  day: perhapsDay,
  number: z.int().min(1).max(MOST_VETERANS).optional(),
  time: z.union([z.literal(""), clockTime]).default(""),
  address: text(TEXT_LIMITS.address),
})
/** `was`: the result that the user saw. */
const mark = { result: z.enum(STOP_RESULTS), was: z.enum(STOP_RESULTS), note: text(LONGEST_NOTE) }
/** `day`: that of a visit, where the user names it. */
export const markStopInput = oneStopInput.extend({ ...mark, day: z.union([z.literal(""), calendarDay]).optional() })

/** `day`: the stop's day as the user saw it. */
const way = { day: calendarDay, change: z.enum(WAY_CHANGES), time: z.union([z.literal(""), clockTime]).default("") }
export const changeWayInput = oneStopInput.extend(way)

/** The steps of a check-up's day, in their order. */
export const DAY_STEPS = ["fetched", "visited", "home"] as const
export const tickSeveralInput = oneRoundInput.extend({
  personIds: z.array(idInput).min(1).max(MOST_VETERANS),
  step: z.enum(DAY_STEPS),
})

const wishText = z.string().trim().min(1).max(LONGEST_WISH)
/** The form of a new wish gives it its id, so that sending it twice makes one task. */
export const wishInput = z.object({
  wishId: idInput,
  personId: idInput,
  roundId: perhapsId,
  text: wishText,
  ownerIds: z.array(idInput).max(1),
  dueDay: calendarDay,
})
export const oneWishInput = z.object({ wishId: idInput })
export const finishWishInput = oneWishInput.extend({ done: z.boolean(), result: text(2000) })

/** What a team's phone sends. Phones keep these across releases: only add to it. */
export const teamDeed = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("mark"), personId: idInput, ...mark }),
  z.object({ kind: z.literal("way"), personId: idInput, ...way }),
  z.object({ kind: z.literal("wish"), personId: idInput, text: wishText }),
])
export type TeamDeed = z.output<typeof teamDeed>

export const veteranPaperInput = z.object({
  paper: z.enum(["roll", "rounds", "wishes", "round", "routes"]),
  round: perhapsId,
  team: perhapsId,
  format: z.enum(["pdf", "xlsx"]).default("pdf"),
})
