import type { EventHead } from "@/lib/core/events/schema"
import type { Category } from "@/lib/core/people/schema"
import type { Locale } from "@/lib/kernel/locale"

export type HandbookInput = {
  readonly event: EventHead
  readonly locale: Locale
  /** Whose edition this is. A part holds only what all of them may see. */
  readonly readers: Category
}

/** A table on an A5 page, so of about five columns at most. */
export type HandbookTable = {
  readonly title: string
  /** Headings with their relative widths. */
  readonly columns: readonly (readonly [header: string, width: number])[]
  /**
   * The erratum slip compares rows by their key, which is unique in the part and stays when a cell changes. The row of a person
   * has their participation id as its key.
   */
  readonly rows: readonly { readonly key: string; readonly cells: readonly string[] }[]
  /** Short rows, such as a name and a number, stand in this many columns side by side. */
  readonly abreast?: number
}

/** A chapter of the handbook (会议手册), which the office can switch off. One without rows is left out. */
export type HandbookPart = {
  readonly key: string
  /** Notes 10, agenda 20, schedule 30, lists 40, seats 50, discussion rooms 60, buses 70, rooms 80, meals 90, staff 100. */
  readonly order: number
  readonly title: string
  readonly tables: readonly HandbookTable[]
}

export type HandbookParts = {
  /** `facts` are those of all nouns, as the checks read them. */
  handbookParts(input: HandbookInput, facts: object): readonly HandbookPart[] | Promise<readonly HandbookPart[]>
}
