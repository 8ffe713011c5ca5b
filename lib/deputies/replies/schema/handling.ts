import type { CountStep } from "@/lib/core/office/schema/period"
import type { ItemKind, UnitPart } from "@/lib/deputies/suggestions/schema/item"
import type { Actor, LinkActor, LinkHolder } from "@/lib/kernel/actor"
import type { DECISIONS, Rating, ReplyClass, RequestKind } from "./kinds"

/** A unit behind its standing link, and a person behind a link of either kind. */
export type UnitActor = LinkActor & { readonly unitId: string }
export type SignerActor = LinkHolder & { readonly personId: string }
export type HandlingActor = Actor | UnitActor | SignerActor

/** The first signer's rating of a reply or of a report. `ratingBy`: the account that entered it from paper. */
export type Rated = {
  readonly id: string
  readonly round: number
  readonly revision: number
  readonly text: string
  readonly attitude: Rating | null
  readonly result: Rating | null
  readonly ratingReason: string
  readonly ratedOn: string
  readonly ratingBy: string
}

export type PromiseReport = Rated & { readonly isKept: boolean; readonly reportedOn: string }

export type ReplyPromise = {
  readonly id: string
  readonly text: string
  /** The day that the reply names, and the day that holds. */
  readonly promisedBy: string
  readonly dueOn: string
  readonly carriedTo: number | null
  readonly followUpId: string | null
  readonly reports: readonly PromiseReport[]
  /** A later reply has taken its place. Only its own reply still shows it. */
  readonly isReplaced: boolean
}

export type Reply = Rated & {
  readonly unitName: string
  readonly replyClass: ReplyClass | null
  readonly number: string
  readonly signedBy: string
  readonly contact: string
  readonly answeredOn: string
  /** The day on which the unit last changed what it says; "" = never. */
  readonly correctedOn: string
  readonly dueOn: string
  readonly promise: ReplyPromise | null
}

export type HandlingRequest = {
  readonly id: string
  readonly kind: RequestKind
  readonly reason: string
  readonly proposedUnit: string
  readonly askedOn: string
  readonly decision: (typeof DECISIONS)[number]
  readonly remark: string
  readonly decidedBy: string
  readonly decidedOn: string
}

export type HandledItem = {
  readonly id: string
  readonly kind: ItemKind
  readonly number: string
  readonly title: string
  readonly subject: string
  readonly year: number
  readonly intakeTitle: string
  readonly isWithdrawn: boolean
  /** The same for items that are merged: the id of their main item. */
  readonly mergeId: string
  /** The first signer first. */
  readonly signers: readonly { readonly personId: string | null; readonly name: string }[]
  /** Null unless it is a key suggestion. Its leader may have been erased. */
  readonly key: { readonly leaderId: string | null; readonly name: string } | null
}

/** What has happened in one unit's part of an item. Its id is that of the assignment; replies and requests are in order. */
export type HandlingRecord = {
  readonly id: string
  readonly item: HandledItem
  readonly part: UnitPart
  readonly unitId: string | null
  /** The unit's name today, and on the day of the hand-over. */
  readonly unitName: string
  readonly handedAs: string
  readonly handedOn: string
  readonly endedOn: string
  readonly followUpId: string | null
  /** The day of the first reply that the item has got; null while it has none. */
  readonly leadRepliedOn: string | null
  readonly replies: readonly Reply[]
  readonly requests: readonly HandlingRequest[]
  /** The follow-up items of the part and of its promises. */
  readonly followed: readonly { readonly id: string; readonly state: string; readonly supervisorId: string }[]
}

export type Handling = HandlingRecord & {
  /** The deadline of its follow-up item. `steps` are empty where that is not the day which the period gives. */
  readonly dueOn: string
  readonly steps: readonly CountStep[]
  /** The last day on which the unit can ask to give it back. */
  readonly giveBackBy: string
  /** For a lead unit before its first reply: the assisting units whose opinion has not come. */
  readonly missingOpinions: readonly string[]
}

/** Where a part stands on the page of its item. */
export const handlingPath = ({ id, item }: { id: string; item: { id: string } }): string =>
  `/suggestions/items/${item.id}#${id}`
