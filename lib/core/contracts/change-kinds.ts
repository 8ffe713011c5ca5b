import { roomsKey } from "@/lib/core/meetings/rules/rooms"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { isSame } from "@/lib/kernel/same"
import type { Change } from "./change"

/** Somebody does not come, and what they hold has to pass on. */
export const AWAY = ["absent", "replaced"] as const
/** Somebody stays on the list as another: in another delegation or work group, with another name or post, or at another rank. */
export const DETAILS = ["regrouped", "renamed", "reranked"] as const
export const GONE = ["mandateLost", "died"] as const
export const OF_PERSON = [...AWAY, "added", "removed", ...DETAILS, ...GONE] as const
/** A meeting has another start, another length (also a shorter one) or another room. */
export const PLACED = ["moved", "lengthened", "relocated"] as const
export const OF_MEETING = [...PLACED, "cancelled", "agendaChanged"] as const
export const DAYS = ["eventDays", "visitDays"] as const
export const OF_HALL = ["roomLost", "seatLost"] as const
export const OF_FLEET = ["carLost", "driverLost"] as const
export const LOSSES = [...OF_HALL, ...OF_FLEET] as const

/** Every way in which a fact changes. None is stored: records keep the `what` of a change. */
export const CHANGE_KINDS = [...OF_PERSON, ...OF_MEETING, ...DAYS, ...LOSSES] as const
export type ChangeKind = (typeof CHANGE_KINDS)[number]

/** The kinds that can be entered at the desk of late changes for one person, meeting or room. The desk also takes `eventDays`. */
export const AT_THE_DESK = [...AWAY, "added", ...DETAILS, "moved", "relocated", ...OF_HALL] as const

/** How a noun answers some kinds of change. A kind may stand in several cells of its row. */
export type Cell = {
  readonly kinds: readonly ChangeKind[]
  /** The noun's tables of which the cell speaks, with spaces between them. Each that refers to what can change stands in a cell. */
  readonly tables?: string
} & (
  | {
      /** Keys of the noun's `onChange`. They are asked for these kinds and for no others. */ readonly answeredBy: readonly string[]
    }
  | { /** Codes of the checks that name what the change leaves wrong. */ readonly namedBy: readonly string[] }
  | {
      /** The file of the store that follows the change, or of the code that works it out on reading. */ readonly followedBy: string
    }
  | { /** The reason, in one sentence. */ readonly notConcerned: string }
)

type Supposed = Pick<Change, "what" | "absence" | "before" | "after">

/** What the states before and after do not show. */
const KIND_OF_WHAT: Partial<Record<Change["what"], ChangeKind>> = {
  details: "renamed",
  rank: "reranked",
  seat: "seatLost",
  hall: "roomLost",
  days: "eventDays",
}

function ofPeople({ absence, before, after }: Supposed): ChangeKind[] {
  const kinds: ChangeKind[] = absence ? [absence.substitute ? "replaced" : "absent"] : []
  const unmet = new Map(before.participants.map((person) => [person.id, person]))
  for (const is of after.participants) {
    const was = unmet.get(is.id)
    unmet.delete(is.id)
    if (!was && is.id !== absence?.substitute?.id) kinds.push("added")
    if (was && was.groupId !== is.groupId) kinds.push("regrouped")
    if (was && (was.name !== is.name || was.post !== is.post)) kinds.push("renamed")
  }
  return unmet.size > 0 ? [...kinds, "removed"] : kinds
}

const lengthOf = ({ from, to }: MeetingPlan): number | null => (from === null || to === null ? null : to - from)

/** A meeting that is deleted counts as cancelled. */
function ofMeeting(was: MeetingPlan, is: MeetingPlan | undefined): ChangeKind[] {
  if (!is || is.cancelled) return was.cancelled ? [] : ["cancelled"]
  const differs = {
    moved: was.from !== is.from,
    lengthened: lengthOf(was) !== lengthOf(is),
    relocated: roomsKey(was) !== roomsKey(is),
    agendaChanged: !isSame(was.agenda, is.agenda),
  }
  return ([...PLACED, "agendaChanged"] as const).filter((kind) => differs[kind])
}

/** The kinds of one change. A lost room, for example, also relocates or moves its meetings. */
export function kindsOf(change: Supposed): ReadonlySet<ChangeKind> {
  const own = KIND_OF_WHAT[change.what]
  const meetings = new Map(change.after.meetings.map((meeting) => [meeting.id, meeting]))
  return new Set([
    ...(own ? [own] : []),
    ...ofPeople(change),
    ...change.before.meetings.flatMap((was) => ofMeeting(was, meetings.get(was.id))),
  ])
}

/** The kinds for which a row names this responder. */
export const kindsAnsweredBy = (row: readonly Cell[], responder: string): ChangeKind[] =>
  row.filter((cell) => "answeredBy" in cell && cell.answeredBy.includes(responder)).flatMap(({ kinds }) => kinds)
