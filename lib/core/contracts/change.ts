import type { EventHead } from "@/lib/core/events/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import type { Participant } from "@/lib/core/people/schema"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import type { PresenceScope } from "@/lib/core/presence/rules/scope"
import type { Bar } from "@/lib/core/presence/schema"
import type { Actor } from "@/lib/kernel/actor"
import type { Interval } from "@/lib/kernel/interval"
import type { Outcome } from "@/lib/kernel/outcome"
import type { Worded } from "@/lib/kernel/worded"
import type { Tx } from "@/lib/platform/db"
import type { ToldArrangement } from "./arrangement"

/** A person as a change names them. */
export type Named = { readonly id: string; readonly name: string }

/** The people and meetings of an event, before or after a change. */
export type EventState = {
  readonly participants: readonly Participant[]
  readonly meetings: readonly MeetingPlan[]
  readonly presence: Presence
}

/** When a role is needed: at a meeting, at an instant, or (null) throughout the event. */
export type Occasion = Pick<MeetingPlan, "id" | "from"> | Date | null

/** Somebody does not come. */
export type Absence = {
  readonly person: Participant
  readonly scope: PresenceScope
  readonly substitute: Participant | null
  /** It is no leave: the person may not attend. */
  readonly bar?: Bar
  /** It is no leave: the person is taken off the list, or has died. */
  readonly goes?: boolean
  /** The ids of all who go with the same edit, this person included. */
  readonly together?: readonly string[]
  /** Whether this absence keeps the person away then. */
  readonly covers: (occasion: Occasion) => boolean
  /** Everybody else who is not away then: the substitute first, then the others by rank. */
  readonly others: (occasion: Occasion) => Participant[]
  /** Everybody else who is at no other session then, also those who are listed for other days. */
  readonly freeAt?: (session: MeetingPlan) => Participant[]
}

/** Somebody is called otherwise. Both have the same id. */
export type Renaming = { readonly from: Named; readonly to: Named }

/** The name cards of a meeting that have to be moved, made or taken away. `startsAt`: ISO instant. */
export type CardsToMove = {
  readonly meetingId: string
  readonly startsAt: string | null
  /** Seat ids; null for a card that is made or taken away. */
  readonly moves: readonly { participationId: string; from: string | null; to: string | null }[]
}

/** A change as the nouns see it. Its own rows are written, and nothing that follows from it. */
export type Change = {
  readonly what:
    | "leave"
    | "substitute"
    | "joins"
    | "details"
    | "rank"
    | "delegation"
    | "seat"
    | "time"
    | "hall"
    | "days"
  readonly event: EventHead
  /** The new last day of the event, if that changes. `event` has the old one. */
  readonly lastDay?: string
  readonly now: Date
  /** It does not come from a review, and no version carries what its answers tell: they tell people themselves. */
  readonly atOnce?: true
  /** A version is being published, and `before` has the hours of the last one. Its moves may have been answered when they were made. */
  readonly isPublishing?: boolean
  /** The person, seat, meeting or room that it is about. */
  readonly subject: Named
  readonly before: EventState
  readonly after: EventState
  /** The meetings to come that it touches, as they will be. */
  readonly meetings: readonly MeetingPlan[]
  /** Those of them that go to another time or room, or are cancelled. */
  readonly moved: readonly MeetingPlan[]
  readonly absence: Absence | null
  /** Whom the user has named for all roles of the absent person. */
  readonly standInId?: string
  readonly renaming: Renaming | null
  readonly lostRoom: { readonly roomId: string; readonly slot: Interval } | null
  /** Empty for the answers that come before the seats. */
  readonly cards: readonly CardsToMove[]
  /** What the user chose in the noun's line with this key. Undefined: what the noun proposes. */
  readonly chosen: (key: string) => string | undefined
}

export const NEW_NAME = "new:"

/** One sentence of an answer. */
export type AnswerLine = {
  /** Unique within the noun, and the same whenever the same thing is asked. */
  readonly key: string
  readonly words: Worded
  /** warning: worth a look. open: somebody has to settle it; it is settled once the noun answers without this line. */
  readonly tone?: "warning" | "open"
  /** The line has a tick box, and its words say what a tick does. `chosen` gives "" for one that the user has cleared. */
  readonly ticked?: boolean
  readonly choice?: {
    readonly label: Worded
    readonly value: string
    readonly options: readonly { readonly value: string; readonly label: Worded }[]
    /** People to search, where they are too many for a list. The `options` then only say what it means to choose nobody. */
    readonly people?: readonly Candidate[]
    /** A name that is not among the `people` can be chosen too. Its value begins with `NEW_NAME`. */
    readonly takesNew?: boolean
  }
}

/** What one person is told when the change is published. All that is told to one person goes into one notice. */
export type Told = {
  readonly id: string
  readonly words: Worded
  /** Of several lines about the same thing, a person's page shows only the latest. */
  readonly about?: string
  /** It takes back a line `about` the same. Somebody who has heard neither is told neither. */
  readonly ends?: boolean
  /** The state of that thing before and after. Untold lines that lead back to the first state are dropped. */
  readonly was?: string
  readonly is?: string
  /** It lapses at this minute since the epoch, or when this meeting is over or cancelled. */
  readonly until?: number
  readonly meetingId?: string
  /** For a line about a fact: its part, and the arrangement or version that the person had heard. The message is then worded from the present facts. */
  readonly part?: string
  readonly heard?: ToldArrangement | number
}

/** The transaction of a change, or of its undo. The event is locked, and the actor runs it. */
export type Writing<Who extends Actor = Actor> = {
  readonly tx: Tx
  readonly actor: Who
  readonly event: EventHead
  readonly now: Date
}

/** The same before an event is locked. */
export type Reporting = Omit<Writing, "event">

type Undoing = Writing & {
  readonly subject: Named
  /** From the new name to the old one. */
  readonly renaming: Renaming | null
  readonly cards: readonly CardsToMove[]
  /** The person was on leave before the change, and still is. */
  readonly leaveStands?: boolean
  /** The request that the change has approved waits again. */
  readonly reopens?: boolean
}

/** What a noun shows and whom it tells, of a change or of its undo. */
export type Said = { readonly lines: readonly AnswerLine[]; readonly told?: readonly Told[] }

export type Answer = Said & {
  /** The people for whom it changes what its noun has `arranged`. They are told the differences, so it needs no `told` for them. */
  readonly affectedIds?: readonly string[]
  /** Meetings that get another chair, speaker or attendee, as they will be. Only from an answer that comes before the seats. */
  readonly recast?: readonly MeetingPlan[]
  /**
   * Does what the lines say, and tells nobody. The value is kept as JSON for `undo` and `progress`, which have to read it in
   * every later version.
   */
  readonly apply?: (writing: Writing) => Promise<Outcome<unknown>>
}

/** Work that a change has left for somebody. */
type FollowUp = { readonly key: string; readonly words: Worded; readonly done: boolean; readonly by?: string }

/** One way in which a noun answers late changes. */
export type Responder = {
  /** The heading of its lines. Lines with the same heading stand together. */
  readonly title: () => Worded
  /** The page of the event on which its open lines are settled, such as "tasks". */
  readonly page?: string
  /** The seats depend on it, so it is asked and applied before them. */
  readonly beforeSeats?: boolean
  /** Who may hold anything of it. When people are taken off the list, it is asked about each of these, and about nobody else. */
  readonly holders?: (ground: Pick<Change, "event" | "before">, tx: Tx) => Promise<readonly (string | null)[]>
  /** It compares the whole event before and after, so it is asked once for all who are taken off the list together. */
  readonly comparesAll?: boolean
  /** What it keeps is a list of the roles that it has passed on. */
  readonly passesRoles?: boolean
  /** It is undone as soon as the person withdraws their leave. Seats and roles wait for the office. */
  readonly returnsWithPerson?: boolean
  /** Is asked for the kinds that the noun's `changes` name it for. Writes nothing. No lines: the change touches nothing here. */
  readonly answer: (change: Change, tx: Tx) => Promise<Answer>
  /** Runs while the rest of the change still stands. Its own `kept` is for `progress`. */
  readonly undo?: (undoing: Undoing, kept: unknown) => Promise<Outcome<Said & { readonly kept?: unknown }>>
  /** The names of those who were told at once and whom no message reaches, from what `apply` has kept. */
  readonly toCall?: (kept: unknown) => readonly string[]
  readonly progress?: (kept: unknown, tx: Tx) => Promise<FollowUp[]>
}

/** A noun's responders. Records of changes store their keys, so these are never renamed. */
export type OnChange = Readonly<Record<string, Responder>>
