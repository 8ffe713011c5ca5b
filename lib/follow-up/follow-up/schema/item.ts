import { z } from "zod"
import { calendarDay } from "@/lib/core/events/schema"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { dayPeriod } from "@/lib/core/office/schema/period"
import type { Actor } from "@/lib/kernel/actor"

/** 会议决定, 领导批示, 视察表态, 审议意见, 年度计划, 代表建议, 答复承诺, 民生实事, and anything else. */
export const SOURCE_KINDS = [
  "decision",
  "instruction",
  "visit",
  "opinion",
  "plan",
  "suggestion",
  "promise",
  "project",
  "other",
] as const
export type SourceKind = (typeof SOURCE_KINDS)[number]

/** 待接收, 办理中, 待销号, 已销号, 已终止. */
export const ITEM_STATES = ["assigned", "accepted", "done", "closed", "withdrawn"] as const
export type ItemState = (typeof ITEM_STATES)[number]
/** The states in which the unit is at work. */
export const AT_WORK = ["assigned", "accepted"] as const satisfies readonly ItemState[]
/** 在办: the states of an item that has not ended. */
export const STILL_OPEN = [...AT_WORK, "done"] as const satisfies readonly ItemState[]
export const isAtWork = (state: ItemState): boolean => AT_WORK.some((each) => each === state)
export const isStillOpen = (state: ItemState): boolean => STILL_OPEN.some((each) => each === state)

/** What those who do an item enter. */
export const DOER_MOVES = ["accept", "progress", "assist", "askExtension", "done"] as const
/** What those who follow it enter. */
export const SUPERVISOR_MOVES = [
  "extend",
  "declineExtension",
  "urge",
  "handOver",
  "close",
  "sendBack",
  "lookAgain",
  "reopen",
  "withdraw",
] as const
export const MOVE_KINDS = [...DOER_MOVES, ...SUPERVISOR_MOVES] as const
export type MoveKind = (typeof MOVE_KINDS)[number]
/** `correct`: a deadline that was mistyped. `recount`: a holiday notice has moved it. `passOn`: it has got another supervisor. */
export const STEP_KINDS = ["open", "correct", "recount", ...MOVE_KINDS, "passOn"] as const
export type StepKind = (typeof STEP_KINDS)[number]

/** 按期办结, 延期后办结, 逾期办结. */
export const ENDINGS = ["onTime", "extended", "late"] as const
export type Ending = (typeof ENDINGS)[number]
export const RETURNS = ["sendBack", "reopen"] as const

/** The deadline of a standing item (长期坚持). It is never late, and no rate counts it. */
export const NO_DEADLINE = "9999-12-31"

/** The items of suggestions are numbered above this, so that they leave no gaps among the numbers of the ledger. */
export const LAST_LEDGER_NUMBER = 1_000_000

/** A deadline that is counted, and so moves with the holidays. */
export const counting = z.object({ from: calendarDay, period: dayPeriod })
export type Counting = z.output<typeof counting>

/** Days are ISO days, in the office's zone. The columns of FollowUpStep say what each member means. */
export type Step = {
  readonly kind: StepKind
  readonly day: string
  readonly knownOn: string
  readonly due: string | null
  readonly firstDue: string | null
  readonly unitId: string | null
  readonly ownerId: string | null
  readonly ownerName: string
}

/** Where an item stands after some of its steps. */
export type Standing = {
  readonly state: ItemState
  readonly unitId: string
  readonly ownerId: string | null
  /** The name of an owner who is not in the directory. */
  readonly ownerName: string
  /** When it was given to the present unit. */
  readonly assignedOn: string
  readonly acceptedOn: string | null
  readonly firstDue: string
  readonly due: string
  readonly extensions: number
  /** The day asked for by a request for an extension that is not decided. */
  readonly askedDue: string | null
  readonly progressOn: string | null
  /** Why it is at work again after it was reported done. */
  readonly returned: (typeof RETURNS)[number] | null
  readonly doneOn: string | null
  /** When it was closed or withdrawn. */
  readonly endedOn: string | null
  /** 回头看 that is still to be made. */
  readonly lookAgainOn: string | null
  readonly ending: Ending | null
}

export type Helper = {
  readonly id: string
  readonly unitId: string | null
  readonly personId: string | null
  readonly name: string
  readonly due: string | null
  readonly answeredOn: string | null
}
export type CheckPoint = { readonly day: string; readonly text: string }

/** An item without its steps. `owner` and `asker` are names to show, "" for nobody. */
export type Item = Standing & {
  readonly id: string
  readonly year: number
  readonly number: number
  readonly ledgerNumber: string
  readonly title: string
  readonly demand: string
  readonly sourceKind: SourceKind
  readonly sourceId: string
  readonly sourceText: string
  readonly sourcePath: string
  readonly answerPath: string
  readonly linkPath: string
  readonly askerId: string | null
  readonly asker: string
  readonly supervisorId: string
  readonly supervisor: string
  readonly unit: string
  readonly owner: string
  /** The owner has died, so the item needs another. */
  readonly ownerGone: boolean
  readonly excuse?: Excuse
  readonly handedOn: string
  readonly helpers: readonly Helper[]
  readonly checkPoints: readonly CheckPoint[]
  readonly keptColumns: KeptColumns
  readonly revision: number
}

/** A step as the item's page shows it. */
export type ShownStep = Step & {
  readonly id: string
  readonly enteredOn: string
  readonly imported: boolean
  readonly byName: string
  readonly byUserId: string | null
  readonly byPersonId: string | null
  readonly text: string
  readonly evidence: string
  readonly reply: string
  readonly approver: string
  readonly selfApproved: boolean
  readonly counting: Counting | null
  readonly unit: string
  readonly owner: string
  readonly files: readonly { readonly id: string; readonly name: string }[]
}
export type WholeItem = Item & { readonly steps: readonly ShownStep[] }

/** The holder of a link: a person, a unit, or a person who is the liaison of a unit. */
export type LinkParty = {
  readonly kind: "link"
  readonly id: string
  readonly name: string
  readonly personId: string | null
  readonly unitId: string | null
}
/** Whoever enters a step. */
export type Party = Actor | LinkParty

/** A party as the rules see it. */
export type Who = {
  readonly name: string
  readonly userId: string | null
  readonly personId: string | null
  readonly unitId: string | null
}

export const itemPath = (id: string): string => `/follow-up/items/${id}`

/**
 * Why a unit is not blamed for not having accepted an item: it has nobody to tell, its message was never passed on, or its deadline
 * was extended. `issued`: it had one of these when a circular went out.
 */
export type Excuse = "nobody" | "untold" | "extended" | "issued"
