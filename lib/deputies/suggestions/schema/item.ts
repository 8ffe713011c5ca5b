import type { Intake } from "./intake"

/** 议案 and 建议. */
export const ITEM_KINDS = ["suggestion", "motion"] as const
export type ItemKind = (typeof ITEM_KINDS)[number]

/** 草稿, 待审核, 已退回, 已立案, 已交办, 已撤回. What follows the hand-over is kept with each assignment. */
export const ITEM_STATES = ["draft", "handedIn", "sentBack", "accepted", "handedOver", "withdrawn"] as const
export type ItemState = (typeof ITEM_STATES)[number]

/** The states of an item that has been handed in, and was neither sent back nor withdrawn. */
export const STANDING_STATES: readonly ItemState[] = ["handedIn", "accepted", "handedOver"]

/** "invited" is also the answer of somebody who has signed an earlier version. */
export const SIGNER_ANSWERS = ["invited", "signed", "declined"] as const
type SignerAnswer = (typeof SIGNER_ANSWERS)[number]

/** 单独办理, 主办, 会办, 分别办理. */
export const UNIT_PARTS = ["alone", "lead", "assisting", "separately"] as const
export type UnitPart = (typeof UNIT_PARTS)[number]

/** What the committee proposes for a motion: the agenda of this session, or a committee's review after it. */
export const MOTION_PROPOSALS = ["agenda", "committee"] as const
type MotionProposal = (typeof MOTION_PROPOSALS)[number]

/** 案由, 案据 and 方案 (代表法 art. 15). */
export const TEXT_PARTS = ["cause", "grounds", "plan"] as const
export type ItemText = { readonly title: string } & Readonly<Record<(typeof TEXT_PARTS)[number], string>>

export const ITEM_LIMITS = {
  /** Characters of a title, and of a reason. */
  title: 100,
  reason: 500,
  /** The most that an office can allow for the parts of a text together. */
  text: 20_000,
  signers: 200,
  units: 12,
  /** Items of one change at the desk. */
  bulk: 1000,
} as const

export type Signer = {
  readonly id: string
  readonly personId: string | null
  readonly name: string
  readonly delegation: string
  readonly position: number
  readonly answer: SignerAnswer
  readonly signedVersion: number | null
  readonly answeredAt: Date | null
  readonly onPaper: boolean
}

export type ItemUnit = { readonly name: string; readonly part: UnitPart }

/** An item with its present text. prisma/schema/suggestions.prisma explains the fields. */
export type Item = {
  readonly id: string
  readonly intake: Intake
  readonly kind: ItemKind
  readonly state: ItemState
  readonly wasMotion: boolean
  readonly number: string
  readonly version: number
  readonly text: ItemText
  readonly subject: string
  readonly delegation: string
  readonly contact: string
  readonly isOpen: boolean
  readonly mergedIntoId: string | null
  readonly reason: string
  readonly proposal: MotionProposal | ""
  readonly enteredBy: string
  readonly handedInAt: Date | null
  readonly handedOverOn: string
  /** The first signer first. */
  readonly signers: readonly Signer[]
  /** Those that have it; before the hand-over, those that are planned. */
  readonly units: readonly ItemUnit[]
}

/** The signatures of a motion, as of its deadline once that has passed. */
export type MotionCount = {
  readonly valid: number
  readonly needed: number
  /** Who has signed, and does not count because their mandate has ended. */
  readonly ended: readonly string[]
  /** It was handed in after the deadline. */
  readonly isLate: boolean
  /** The deadline has passed. */
  readonly isFinal: boolean
}

/** How far the handling of an item is. It is shown in place of 已交办. */
export type Progress = { readonly text: string; readonly isClosed: boolean }
