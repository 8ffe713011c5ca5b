import type { MeetingStates } from "@/lib/core/meeting-state/schema"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Sentence } from "@/lib/kernel/sentence"

/** Something on a personal page that the person has to do or know next. */
export type PersonLine = {
  /** Minutes since the epoch; null when it has no time. */
  readonly at: number | null
  /** `now`: it cannot wait, and stands above all else. `late`: its time has passed. `planned`: it takes its turn by time. */
  readonly urgency: "now" | "late" | "planned"
  /** In the noun's own messages. */
  readonly sentence: Sentence
  /** What follows the address of the personal page: "/tasks", "#receipt". */
  readonly path?: string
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
  /** An ordered SELECT, in which `place` is the person's participation and `e` its event. */
  readonly rows?: (now: Date) => Prisma.Sql
  /** `rows` arrive as JSON. Whatever else is read here needs a column in them that changes with it. */
  readonly lines: (rows: unknown, person: Now) => readonly PersonLine[] | Promise<readonly PersonLine[]>
}
