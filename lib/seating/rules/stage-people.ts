import { kindRules } from "@/lib/core/meetings/schema/kinds"
import type { Participant } from "@/lib/core/people/schema"
import type { SeatHallInput, SeatingNote } from "../schema"
import { attendingOf } from "./attending"

type StageRole = "standing" | "executive" | "presidium" | "chair" | "guest"
export type StagePerson = { person: Participant; as: StageRole }
/** The people on the stage: `front` in the first row, `behind` in the others, both in order of precedence. */
export type StagePeople = { front: StagePerson[]; behind: StagePerson[]; notes: SeatingNote[] }

const STANDING = "常务主席"

type Input = Pick<SeatHallInput, "participants" | "attendIds" | "chairGroup" | "chairIds" | "kind" | "settings">

/**
 * The people on the stage of a meeting. 全体会议: the standing chairpersons and this plenary's executive chairpersons in front, the
 * rest of the presidium behind; an invited guest with a rank sits where that rank falls. 主席团会议: the whole presidium by rank.
 * 预备会议: nobody, because the presidium has not been elected and its members sit with their delegations. Other kinds: the chairs.
 * Precedence is the stored rank, never guessed from titles; without a rank, list order.
 */
export function stagePeople(input: Input, strokeRank: ReadonlyMap<string, number>): StagePeople {
  const mode = input.settings.rostrum === "byKind" ? kindRules(input.kind).rostrum : input.settings.rostrum
  if (mode === "empty") return { front: [], behind: [], notes: [{ code: "rostrum_not_elected" }] }
  const chairs = new Set(input.chairIds)
  const attending = attendingOf(input.attendIds)
  const present = (belongs: (person: Participant) => boolean): Participant[] =>
    input.participants.filter((person) => belongs(person) && attending.has(person.id)).sort(byRank)
  if (mode === "chairs") {
    return {
      front: present(({ id }) => chairs.has(id)).map((person) => ({ person, as: "chair" })),
      behind: [],
      notes: [],
    }
  }
  const guests = mode !== "presidium"
  const roled = present(
    (person) => person.presidiumDuty !== "" || chairs.has(person.id) || (guests && isRankedGuest(person)),
  ).map((person): StagePerson => ({ person, as: roleOf(person, input.chairGroup, chairs) }))
  if (mode === "presidium") return { front: [], behind: roled, notes: [] }
  const byOffice = roled.filter(({ as }) => as === "standing" || as === "executive")
  const lastRank = Math.max(0, ...byOffice.filter(({ as }) => as === "standing").map(({ person }) => person.rank ?? 0))
  const inFront = ({ person, as }: StagePerson): boolean =>
    as === "guest" ? (person.rank ?? UNRANKED) <= lastRank : as !== "presidium"
  const front = roled.filter(inFront)
  const behind = roled.filter((member) => !inFront(member))
  if (input.settings.behindOrder === "stroke") {
    const strokes = ({ person, as }: StagePerson): number => (as === "guest" ? -1 : (strokeRank.get(person.id) ?? 0))
    behind.sort((a, b) => strokes(a) - strokes(b))
  }
  // Nobody sits alone in the first row: it is filled by rank around the chair.
  if (byOffice.length === 0) return { front: [], behind: [...front, ...behind], notes: [] }
  return { front, behind, notes: [] }
}

const isRankedGuest = ({ category, rank }: Participant): boolean => category === "INVITED" && rank !== null

function roleOf(person: Participant, group: string | null, chairs: ReadonlySet<string>): StageRole {
  if (person.presidiumDuty === STANDING) return "standing"
  if (person.executiveGroup !== "" && person.executiveGroup === group) return "executive"
  if (chairs.has(person.id)) return "chair"
  return person.presidiumDuty === "" ? "guest" : "presidium"
}

const UNRANKED = Number.MAX_SAFE_INTEGER

/** Sorts by stored rank, then list order, then id, so that no two people are equal. */
export function byRank(a: Participant, b: Participant): number {
  return (
    (a.rank ?? UNRANKED) - (b.rank ?? UNRANKED) ||
    a.groupPosition - b.groupPosition ||
    a.listNumber - b.listNumber ||
    (a.id < b.id ? -1 : 1)
  )
}
