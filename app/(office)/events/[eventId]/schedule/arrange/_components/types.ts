import type { z } from "zod"
import type { Outcome } from "@/lib/kernel/outcome"
import type { Asked } from "@/lib/schedule/arrangement/rules/from-plan/asked"
import type { Loss } from "@/lib/schedule/arrangement/rules/from-plan/candidates"
import type { ProposalEffect } from "@/lib/schedule/arrangement/rules/from-plan/effect"
import type { MoveReason } from "@/lib/schedule/arrangement/rules/from-plan/reasons"
import type { ArrangeConflict, Arranged, Assignment, Problem } from "@/lib/schedule/arrangement/schema"
import type {
  applyArrangementInput,
  PlanProblem,
  ProposedMove,
  undoArrangementInput,
} from "@/lib/schedule/arrangement/schema/wishes"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"

type ServerAction<S extends z.ZodType, T> = (input: z.input<S>) => Promise<Outcome<T>>

export type ArrangeActions = {
  apply: ServerAction<typeof applyArrangementInput, { meetings: number; closed: boolean }>
  undo: ServerAction<typeof undoArrangementInput, { meetings: number }>
}

/** Messages to the worker. `repairs`: what to repair with as few changes as possible before anything else is tried. */
export type ArrangeInput =
  | {
      kind: "start"
      problem: Problem
      seed: number
      seconds: number
      from?: readonly (Assignment | null)[]
      repairs?: Asked
    }
  | { kind: "stop" }

/** Messages from the worker. `best` is sent when the plan has improved, at most a few times per second. */
export type ArrangeNews =
  | { kind: "repaired"; moves: readonly ProposedMove[]; elapsedMs: number }
  | { kind: "best"; arranged: Arranged; steps: number; elapsedMs: number; done: boolean }
  | { kind: "impossible"; conflict: ArrangeConflict; arranged: Arranged }

/** A search with its results. */
export type Run = {
  built: PlanProblem
  /** The plan searched, including a lost room. */
  plan: ConflictPlan
  loss: Loss | null
  /** Meetings that may move. Conflicts among others are ignored. */
  about: ReadonlySet<string>
  state: "running" | "done" | "failed"
  arranged: Arranged | null
  /** The plan repaired with as few changes as possible; null = `arranged` counts. */
  repaired: readonly ProposedMove[] | null
  /** Nothing moves that could stay. */
  keepsMuch: boolean
  /** Meetings that cannot be placed together, if the search found any. */
  conflict: ArrangeConflict | null
  steps: number
  /** Milliseconds. */
  spent: number
}

/** The evaluation of a proposal, and the reason for each move. */
export type Proposal = {
  moves: readonly ProposedMove[]
  effect: ProposalEffect
  reasons: ReadonlyMap<string, readonly MoveReason[]>
  /** How many findings that block publishing remain of these meetings. */
  left: number
  /** The ids of those that were there before and have nothing to do with the proposal. */
  elsewhere: ReadonlySet<string>
}

/** A day of the event as the page names it. */
export type ArrangeDay = { iso: string; label: string; from: number; to: number }
