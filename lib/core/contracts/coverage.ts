import type { EventHead } from "@/lib/core/events/schema"
import type { WorkArea } from "@/lib/core/findings/schema/areas"
import type { Interval } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import type { Worded } from "@/lib/kernel/worded"
import type { Writing } from "./change"

export type CoverageInput = {
  readonly event: EventHead
  readonly locale: Locale
  readonly now: Date
  /** One day of the event, from midnight to midnight. Null: all of it. */
  readonly day: Interval | null
  /** The ids of the meetings that are new, or have another time or room, since the newest published version. */
  readonly unannounced: ReadonlySet<string>
}

/**
 * has: the person has all that they need. waiting: it is under way, and nobody can hurry it with a button. hole: something is
 * missing. none: they need nothing, for instance because they are absent or the event offers no such thing.
 */
export type Cover = "has" | "waiting" | "hole" | "none"

/** One way to fill a person's hole, for all days. */
export type Filling = {
  /** Given back to `fill`. */
  readonly key: string
  /** What the person gets, in words that they can be told: "云溪宾馆 312，12—14日 3 晚". */
  readonly words: Worded
  /** Why so, for the clerk. */
  readonly because?: Worded
  /** What it adds to the event's costs. */
  readonly fen?: number
  /** For a column without `fill`: the address of the file that fills the hole once it is printed. */
  readonly paper?: string
  /** For a column without `fill` or a paper: the address of the page on which it is done. */
  readonly href?: string
}

/** A column, read for all people at once. Ids are participation ids. */
export type Covered = {
  /** Asked for each of thousands of people. */
  coverOf(id: string): Cover
  /** A few words for one cell: "312", "无房". Asked only for those who are shown. */
  textOf(id: string): string
  /** Best first, five at most. None: the hole has to be mended on the column's page. */
  fillings?(id: string): readonly Filling[] | Promise<readonly Filling[]>
  /** Those who are absent and still hold something that can be released, with what they hold in all: "床位 2 个（共 6 晚）". */
  readonly leftBehind?: { readonly ids: readonly string[]; readonly text: string }
}

/** One thing that nobody should be without. */
export type CoverageColumn = {
  readonly key: string
  /** Notice 10, seat 20, name card 30, badge 40, bus 50, bed 60, meals 70, papers 80. */
  readonly order: number
  /** Its owner is named beside a filling. */
  readonly area: WorkArea
  /** The page of the event on which it is kept, such as "lodging". */
  readonly page: string
  label(locale: Locale): string
  /** `facts` are those of all nouns, as the checks read them. */
  read(input: CoverageInput, facts: object): Covered | Promise<Covered>
  /** Writes with its audit row and tells nobody. It reads again in the transaction, and refuses a filling that is gone. */
  fill?(writing: Writing, id: string, key: string): Promise<Outcome<unknown>>
  /** Releases what these people hold for the times at which they are absent. */
  release?(writing: Writing, ids: readonly string[]): Promise<Outcome<unknown>>
}
