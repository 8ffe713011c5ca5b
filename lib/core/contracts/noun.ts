import type { CheckSet, MendPages } from "@/lib/core/findings/schema"
import type { Tables } from "@/lib/kernel/tables/table"
import type { Cell } from "./change-kinds"
import type { Facts } from "./facts"

/** Work that every server process repeats. A failure is logged as `<name>_failed`, and the next round tries again. */
export type Job = {
  readonly name: string
  readonly everySeconds: number
  readonly run: (now: Date) => Promise<unknown>
}

/** The answers to one question, by the name of the noun that gives each, in the order of lib/workflows/nouns/list.ts. */
export type ByNoun<Answer> = Readonly<Record<string, Answer>>

/**
 * What a noun declares without a database. What needs one stands in the lists of lib/workflows/nouns/answers/, one list for each question, so that a page
 * or a command carries only the answers that it asks for.
 */
export type Noun = {
  /** Stored records and output carry it, so it never changes. Usually its folder's name, and in camel case that of its messages. */
  readonly name: string

  /** Its tables. The event file, erasure, anonymising and next year's copy are derived from them (lib/kernel/tables/). */
  readonly tables?: Tables

  /** Its row of docs/reference/changes.md: how it answers every kind of change. A noun has one when its tables refer to what can change. */
  readonly changes?: readonly Cell[]

  /** What no page would have let anybody enter, in the rows of an event file: "Task.#.afterIds" → the first such row, or -1. */
  readonly faultsInFile?: (rows: never) => Readonly<Record<string, number>>

  /** What it adds to the stream of findings. */
  readonly checks?: readonly CheckSet<never>[]

  /** What its checks, and those of later nouns, read of an event. */
  readonly facts?: Facts

  /** Where its checks stand in the settings, and among findings of equal gravity and time. Without it they come last. */
  readonly checkOrder?: number

  /** The pages on which findings are mended, where the name of one is not simply its path. */
  readonly mendPages?: MendPages
}
