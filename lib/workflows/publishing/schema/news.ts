import type { HeardValue } from "@/lib/core/notices/schema/heard"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import type { Locale } from "@/lib/kernel/locale"

/** One thing that a person has yet to hear, in one language. */
export type NewsLine = {
  /** The `factId` of what it tells. */
  readonly factId: string
  readonly text: string
  /** What has happened, in a few words, for the subject of a mail. */
  readonly headline?: string
  /** The same as `text` for a group, where it can be said without names. */
  readonly forGroup?: string
  /** The same without the former value, for a group whose people have heard different ones. */
  readonly restated?: string
  /** A shorter `forGroup`, to follow the sentence about the fact with this id. */
  readonly sequel?: { readonly factId: string; readonly text: string }
  /** What is left of `text` for somebody who also reads the group's text. */
  readonly besideGroup?: string
  /** What they believe after that text alone. */
  readonly heardInGroup?: HeardValue
  /** It is never said after a name in a group. */
  readonly isPrivate?: boolean
  /** The person's own lists do not show it: something is gone, or a task's meeting has moved. */
  readonly isUnlisted?: boolean
}

/** A first notice for several people: what they share, and in brief what that leaves for each. */
export type Overview = { readonly lines: readonly string[]; readonly leftFor: (participationId: string) => string[] }

/** What a first notice, or any notice of a small meeting, opens with. */
export type Opening = Pick<ToldWords, "title" | "body"> &
  Pick<NewsLine, "forGroup" | "restated"> & {
    readonly isFirst: boolean
    readonly wantsAnswer: boolean
    /** The time is unchanged, so an earlier answer stands and a clerk does not ask again. */
    readonly keepsAnswer?: boolean
    /** A group's text lists its addressees, because a small meeting is posted in a group that has other members too. */
    readonly namesAddressees?: boolean
    /** The meeting moves while the reader is on leave. They may now be able to come, so they are among those addressees. */
    readonly movesOnLeave?: boolean
    /** The meeting's requirements give the deadline for replies, so no text adds one. */
    readonly statesDeadline?: boolean
    /** Whom a unit is asked to name. */
    readonly wanted?: string
    /** An event's programme and common arrangements, for these people or else for all. */
    readonly overview?: (ids?: readonly string[]) => Overview
    /** It is a first notice, and there are seats, rooms or buses, which a group's text leaves out. */
    readonly hasPersonalPart?: boolean
    /** The reader's own part, such as seat and bed. A group's text tells them enough without it. */
    readonly details: () => Pick<ToldWords, "essentials" | "lines" | "short" | "mail">
  }

export type NewsWords = {
  readonly title: string
  readonly opening?: Opening
  readonly lines: readonly NewsLine[]
  /** For a mail without an opening. */
  readonly mail?: ToldWords["mail"]
}

/** All that one person has yet to hear. */
export type News = (locale: Locale) => NewsWords
