import type { MeetingStates } from "@/lib/core/meeting-state/schema"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Sentence } from "@/lib/kernel/sentence"

/** Something on a personal page that the person has to do or know next. */
export type PersonLine = {
  /** Minutes since the epoch; null when it has no time. */
  readonly at: number | null
  /**
   * Where it stands. `toDo`: the person has to do it. `next`: a trip, a visit or a shift, which can be what comes next. `day`: among
   * the things of its day. `stay`: their bed. `reply`: their own reply. `papers`: it leads to the tab of papers. `own`: among their other pages.
   * `ofMeeting`: a link in the row of its meeting, and nowhere else.
   */
  readonly section: "toDo" | "next" | "day" | "stay" | "reply" | "papers" | "own" | "ofMeeting"
  /** `now`: it cannot wait, and stands above all else. `late`: its time has passed. `planned`: it takes its turn by time. */
  readonly urgency: "now" | "late" | "planned"
  /** In the noun's own messages. */
  readonly sentence: Sentence
  /** The same without its time, for a row that has the time beside it: a title, and details in a second line. */
  readonly brief?: Sentence
  /** It stands with this meeting, if that is one of the person's. */
  readonly meetingId?: string
  /** What follows the address of the link: "/tasks". */
  readonly path?: string
  /** The path exists only below a standing link. */
  readonly needsStandingLink?: boolean
  /** The words of the button of something to do, in `delegate.do`. */
  readonly button?: "rate" | "sign" | "revise" | "read" | "reply"
  /** The person's copy of the notice that the line asks them to answer. */
  readonly recipientId?: string
  /** It asks for the usual reply to one date of a series. A home with several dates asks only for the next. */
  readonly isSeriesReply?: boolean
  /** A message that 已知悉 puts away. Its sentence has a title, and below it one line for each thing that it says. */
  readonly isNews?: boolean
  /** A shift or a task, which the person answers in its row. `seen` goes with the confirmation, and says what was shown. */
  readonly work?: {
    readonly kind: "shift" | "task"
    readonly id: string
    readonly isConfirmed: boolean
    readonly seen?: string
    readonly instructions?: string
  }
}

/** `away`: the person is excused from it. */
type OwnMeeting = {
  readonly meetingId: string
  readonly title: string
  readonly startsAt: string
  readonly away?: unknown
}

/** What the page has read already. All of it is part of the state by which the page is kept. */
export type PersonNow = {
  /** Open sessions are still to come. They are not among `meetings`. */
  readonly hasChoices?: boolean
  /** They are staff with no meeting of their own, and the event still takes replies. */
  readonly repliesAsStaff?: boolean
  readonly eventId: string
  readonly participationId: string
  /** Minutes since the epoch. */
  readonly now: number
  /** The published plan, and the person's meetings in it that are neither cancelled nor over, earliest first. */
  readonly plan: object | null
  readonly meetings: readonly OwnMeeting[]
  readonly stateOf: MeetingStates
}

/**
 * A page is kept until the minute passes or the rows of some noun differ, so lines that are made of `rows` and `PersonNow` are
 * never stale. All nouns' rows are read in one statement at every request: select few, by an index.
 */
export type PersonLines<Now extends PersonNow = PersonNow> = {
  /** Its lines are about the person, whatever the event. A standing link asks for them once, as for a place in the office. */
  readonly isOfPerson?: boolean
  /** An ordered SELECT, in which `place` is the person's participation and `e` its event. */
  readonly rows?: (now: Date) => Prisma.Sql
  /** `rows` arrive as JSON. Whatever else is read here needs a column in them that changes with it. */
  readonly lines: (rows: unknown, person: Now) => readonly PersonLine[] | Promise<readonly PersonLine[]>
}
