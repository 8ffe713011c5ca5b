import type { ToldWords } from "@/lib/core/notices/schema/words"
import type { Locale } from "@/lib/kernel/locale"

/** One thing that a person has yet to hear, in one language. */
export type NewsLine = {
  /** The `factId` of what it tells. */
  readonly factId: string
  readonly text: string
  /** The same for a group, where it can be said without names. */
  readonly forGroup?: string
  /** The same without the former value, for a group whose people have heard different ones. */
  readonly restated?: string
  /** It is never said after a name in a group. */
  readonly isPrivate?: boolean
  /** It says that an arrangement or a task is gone. */
  readonly isLoss?: boolean
}

/** What a first notice, or any notice of a small meeting, opens with. */
export type Opening = Pick<ToldWords, "title" | "body"> &
  Pick<NewsLine, "forGroup" | "restated"> & {
    readonly isFirst: boolean
    readonly wantsAnswer: boolean
    /** Whom a unit is asked to name. */
    readonly wanted?: string
    /** The reader's own part, such as seat and bed. A group's text tells them enough without it. */
    readonly details: () => Pick<ToldWords, "essentials" | "lines" | "short">
  }

export type NewsWords = { readonly title: string; readonly opening?: Opening; readonly lines: readonly NewsLine[] }

/** All that one person has yet to hear. */
export type News = (locale: Locale) => NewsWords
