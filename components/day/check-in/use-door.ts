import { useMemo, useState } from "react"
import { type DoorDoubt, doubtAbout, holderOfCode, isStillIn, repeatsOf } from "@/lib/day/attendance/rules/door"
import { placesInRoll } from "@/lib/day/attendance/rules/feed"
import { type RollLine, rollLines } from "@/lib/day/attendance/rules/tally"
import type { SentEntry } from "@/lib/day/attendance/schema/inputs"
import type { DoorWay, RegisterCopy } from "@/lib/day/attendance/schema/register"
import type { DoorSession, DoorState } from "./session"

export const ANSWER_TONES = {
  in: "pine",
  back: "pine",
  list: "pine",
  out: "blue",
  listOut: "blue",
  again: "neutral",
  voided: "neutral",
  stillIn: "amber",
  stray: "amber",
  onLeave: "amber",
  elsewhere: "seal",
  notInvited: "seal",
  outOfOffice: "seal",
  suspended: "seal",
  closed: "seal",
  revoked: "seal",
  unknown: "seal",
  unreadable: "seal",
  refused: "seal",
} as const
type AnswerKind = keyof typeof ANSWER_TONES

/** What staff did: entries that were written, or a reason why none was. */
type Turn = {
  readonly at: number
  readonly way: DoorWay
  readonly personId?: string
  readonly entries: readonly SentEntry[]
  readonly doubt?: DoorDoubt | "unknown" | "unreadable"
}
/** `waiting`: the server has not confirmed it yet. */
export type DoorAnswer = Turn & { readonly kind: AnswerKind; readonly line?: RollLine; readonly waiting: boolean }

const REMEMBERED = 30
/** A reader that sends one code twice does so within this time (milliseconds). */
const DOUBLE_READ = 10_000

/** True for an answer whose entries have not been taken back. */
export const isUndoable = ({ entries, kind }: DoorAnswer): boolean =>
  entries.length > 0 && kind !== "voided" && kind !== "stillIn" && kind !== "refused"

/** The answer follows the register as it is known now: a scan turns out to be the second when the other door's arrives. */
function kindOf({ doubt, entries, way }: Turn, line: RollLine | undefined): AnswerKind {
  if (doubt) return doubt
  const meaning = line?.moves.steps.find(({ entry }) => entry.nonce === entries[0]?.nonce)?.meaning
  if (meaning === undefined) return "refused"
  if (meaning === "voided" && way !== "list" && line && isStillIn(line.moves, entries[0]?.nonce ?? "")) return "stillIn"
  if (meaning === "afterEnd") return "closed"
  if (way === "list" && meaning !== "voided") return entries[0]?.kind === "OUT" ? "listOut" : "list"
  return meaning as AnswerKind
}

/** The register of the open meeting as this device knows it, and what staff can do with it. */
export function useDoor(session: DoorSession, { pending, device }: DoorState, copy: RegisterCopy) {
  const { roll, index } = copy
  const closed = roll.endedAt !== null
  const door = device?.door ?? ""
  const [leaving, setLeaving] = useState(false)
  const [turns, setTurns] = useState<readonly Turn[]>([])
  const lines = useMemo(() => {
    const own = pending
      .filter(({ meetingId }) => meetingId === copy.roll.meetingId)
      .map((entry) => ({ ...entry, door }))
    return rollLines(copy.roll, [...own, ...copy.entries])
  }, [copy, pending, door])

  const tell = (turn: Omit<Turn, "at">) => {
    const at = session.now()
    const settled = (earlier: Turn) => earlier.doubt !== undefined && earlier.personId === turn.personId
    setTurns((before) => [{ ...turn, at }, ...before.filter((earlier) => !settled(earlier))].slice(0, REMEMBERED))
  }
  const write = async (ids: readonly string[], way: DoorWay, kind: "IN" | "OUT" = "IN") =>
    closed
      ? tell({ way, personId: ids[0], entries: [], doubt: "closed" })
      : tell({
          way,
          personId: ids[0],
          entries: await session.record(ids.map((participationId) => ({ participationId, kind, way }))),
        })
  const meet = (line: RollLine, way: DoorWay, doubt = leaving || closed ? null : doubtAbout(line)) =>
    doubt
      ? tell({ way, personId: line.person.id, entries: [], doubt })
      : void write([line.person.id], way, leaving ? "OUT" : "IN")
  /** The entries of a turn with this device's repetitions of them, no further from it than `within`. */
  const withRepeats = (turn: Turn, within: number): readonly SentEntry[] => {
    const line = lines[placesInRoll(roll).get(turn.personId ?? "") ?? -1]
    if (turn.way === "list" || !line) return turn.entries
    const repeats = repeatsOf(line.moves, turn.entries[0]?.nonce ?? "").map(({ nonce }) => nonce)
    const others = turns
      .filter(({ way, at }) => way !== "list" && Math.abs(at - turn.at) <= within)
      .flatMap(({ entries }) => entries)
    return [...new Set([...turn.entries, ...others.filter(({ nonce }) => repeats.includes(nonce))])]
  }

  return {
    roll,
    index,
    door,
    lines,
    leaving,
    setLeaving,
    write,
    meet,
    answers: turns.map((turn): DoorAnswer => {
      const line = lines[placesInRoll(roll).get(turn.personId ?? "") ?? -1]
      return {
        ...turn,
        line,
        kind: kindOf(turn, line),
        waiting: pending.some(({ nonce }) => nonce === turn.entries[0]?.nonce),
      }
    }),
    /** `text`: undefined when a picture holds no code. */
    scan(text: string | undefined) {
      const holder = text !== undefined && index ? holderOfCode(index, text) : null
      const line = holder && lines[holder.place]
      if (!holder || !line)
        return tell({ way: "code", entries: [], doubt: text === undefined ? "unreadable" : "unknown" })
      meet(line, holder.way, holder.revoked ? "revoked" : undefined)
    },
    /** `shownBy`: who showed a code that was not theirs, "" when that is not known. Its owner's earlier arrival stays then. */
    takeBack: (turn: Turn, shownBy?: string) =>
      void session.record(
        withRepeats(turn, shownBy === undefined ? Infinity : DOUBLE_READ).map(({ participationId, way, nonce }) => ({
          participationId,
          way,
          voids: nonce,
          kind: shownBy === undefined ? "VOID" : "MISUSE",
          note: shownBy ?? "",
        })),
      ),
  }
}
export type DoorDesk = ReturnType<typeof useDoor>
