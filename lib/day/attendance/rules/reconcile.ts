import type { Standing } from "@/lib/core/presence/rules/answer"
import type { ApprovalWords } from "@/lib/core/presence/rules/approval"
import type { Movements } from "./fold"
import { type RollLine, WHEREABOUTS } from "./tally"

/** What somebody had answered for a meeting. `reason` and `approval` are those of their leave. */
export type MeetingReceipt = { readonly standing: Standing; readonly reason: string; readonly approval?: ApprovalWords }
export const NO_RECEIPT: MeetingReceipt = { standing: "unanswered", reason: "" }

/** Their request for leave or a substitute has not been decided. */
export const isUndecided = ({ standing }: MeetingReceipt): boolean =>
  standing === "asksLeave" || standing === "asksSubstitute"

/** A second scan after this many milliseconds, or at another door, is no slip of the hand. */
const SLIP = 60_000

function scannedTwice({ arrived, steps }: Movements): boolean {
  const scans = steps.filter(
    ({ entry, meaning }) => meaning === "again" && (entry.way === "code" || entry.way === "card"),
  )
  return arrived !== null && scans.some(({ entry }) => entry.door !== arrived.door || entry.at - arrived.at > SLIP)
}

/** Where sign-in, seat and receipt of one person disagree. `seated`: the meeting has a seating plan. */
export function mismatchesOf({ person, moves, standing }: RollLine, receipt: MeetingReceipt, seated: boolean) {
  const came = moves.arrived !== null
  const missing = person.expected && WHEREABOUTS[standing] === "missing"
  const found = {
    // Guests, the public and the press need no leave.
    unexcused: missing && (person.member || person.category === "OBSERVER"),
    promised: missing && receipt.standing === "attends",
    undecided: missing && (isUndecided(receipt) || moves.call === "ASKS_LEAVE"),
    emptySeat: !came && person.seat !== undefined,
    cameOnLeave: came && person.away !== undefined,
    notExpected: came && !person.expected && !person.mayCome && person.category !== "STAFF",
    noSeat: came && seated && !person.seat && person.category !== "STAFF",
    misuse: moves.steps.some(({ meaning }) => meaning === "MISUSE"),
    twice: scannedTwice(moves),
  }
  return (Object.keys(found) as (keyof typeof found)[]).filter((key) => found[key])
}
