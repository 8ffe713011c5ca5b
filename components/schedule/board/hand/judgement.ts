import { movedMeetings } from "@/lib/core/meetings/rules/moved"
import { placeOfMeeting } from "@/lib/core/meetings/rules/steps"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { peopleAffected } from "@/lib/schedule/conflicts/rules/affected"
import { type Finder, finderFor } from "@/lib/schedule/conflicts/rules/finder/finder"
import { inputOfMeeting } from "@/lib/schedule/conflicts/rules/finder/input"
import type { RoomFit } from "@/lib/schedule/conflicts/rules/finder/reasons"
import { roomFits } from "@/lib/schedule/conflicts/rules/finder/room-fits"
import { mergeFindings } from "@/lib/schedule/conflicts/rules/gather"
import { type BoundByMeeting, type MoveImpact, moveImpact } from "@/lib/schedule/conflicts/rules/move-impact"
import { type EditJudge, editJudge } from "@/lib/schedule/conflicts/rules/one-edit/judge"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import { foldSlotConflicts } from "@/lib/schedule/conflicts/rules/slot-conflicts"
import type { Finding } from "@/lib/schedule/conflicts/schema"
import type { Hand } from "./hand"

/**
 * The evaluation of a dragged meeting: conflicts at its new place, the suitability of each room at that time, and what
 * the move affects.
 */
export type Judgement = {
  findings(hand: Hand): readonly Finding[]
  /** Null: the meeting has no time. */
  fit(hand: Hand, roomId: string): RoomFit | null
  touches(hand: Hand): MoveImpact
  people(hand: Hand): number
  /** The hint shown in a row. Returns the same object while the hint is the same. Null: no hint. */
  hint(hand: Hand, roomId: string): Hint | null
  /** Prepares the first answers in advance, in general or for one meeting. */
  ready(meeting?: MeetingPlan): void
}
export type Hint = Pick<RoomFit, "verdict" | "against">

/**
 * Uses the conflict engine and the room finder. The latest answers are cached, because several components need them.
 */
export function judgementOf(prepared: Prepared, bound: BoundByMeeting): Judgement {
  let judge: EditJudge | null = null
  let finder: { id: string; finder: Finder } | null = null
  let judged: { spot: Hand["spot"]; found: readonly Finding[] } | null = null
  let fitted: { key: string; fits: ReadonlyMap<string, RoomFit> } | null = null
  const hints = new Map<string, { said: string; hint: Hint }>()
  const judgeOf = (): EditJudge => {
    judge ??= editJudge(prepared)
    return judge
  }
  const finderOf = (meeting: MeetingPlan): Finder => {
    if (finder?.id !== meeting.id)
      finder = { id: meeting.id, finder: finderFor(inputOfMeeting(meeting, prepared), prepared) }
    return finder.finder
  }
  const judgement: Judgement = {
    findings(hand) {
      const { spot, meeting } = hand
      if (judged?.spot !== spot)
        judged = {
          spot,
          found: foldSlotConflicts(mergeFindings(judgeOf()({ meetingId: meeting.id, ...spot }), prepared), prepared),
        }
      return judged.found
    },
    fit(hand, roomId) {
      const { from, to } = hand.spot
      if (from === null || to === null) return null
      const key = `${hand.meeting.id} ${from} ${to}`
      if (fitted?.key !== key)
        fitted = { key, fits: new Map(roomFits(finderOf(hand.meeting), { from, to }).map((fit) => [fit.roomId, fit])) }
      return fitted.fits.get(roomId) ?? null
    },
    touches: ({ meeting, spot }) =>
      moveImpact(
        bound,
        (id) => prepared.meetings.get(id),
        movedMeetings(prepared.plan.meetings, { meetingId: meeting.id, ...spot, family: false }),
      ),
    people: ({ meeting, spot }) => peopleAffected([{ ...meeting, ...spot }], prepared).length,
    hint(hand, roomId) {
      const fit = judgement.fit(hand, roomId)
      if (!fit || fit.verdict === "fits") return null
      const against = fit.against.filter((reason) => reason.code !== "roomy")
      if (against.length === 0) return null
      const signature = `${fit.verdict} ${JSON.stringify(against)}`
      const known = hints.get(roomId)
      if (known?.said === signature) return known.hint
      const hint = { verdict: fit.verdict, against }
      hints.set(roomId, { said: signature, hint })
      return hint
    },
    ready(meeting) {
      const sample = meeting ?? prepared.plan.meetings.find(({ from, cancelled }) => from !== null && !cancelled)
      if (!sample) return
      const inHand: Hand = { meeting: sample, grip: "move", by: "keys", spot: placeOfMeeting(sample) }
      judgement.findings(inHand)
      if (sample.roomId !== null) judgement.fit(inHand, sample.roomId)
    },
  }
  return judgement
}
