import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { Sentence, SentenceValue } from "@/lib/kernel/sentence"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import type { Finding } from "@/lib/schedule/conflicts/schema"
import { LOSS } from "./from-plan/candidates"
import type { MoveReason } from "./from-plan/reasons"

/** The room of a finding that belongs to somebody else then, and for how long. */
function takenSentence(finding: Finding & { kind: "room_taken" }, room: string, prepared: Prepared): Sentence {
  const hold = prepared.plan.outside.find(
    (candidate) => candidate.causeId === finding.b && candidate.subjectId === finding.roomId,
  )
  const when = hold ? { from: hold.heldFrom, to: hold.heldTo } : { from: finding.from, to: finding.to }
  return { key: finding.b === LOSS ? "why.room_lost" : "why.room_elsewhere", values: { room, when } }
}

/** The few words that say why the meeting does not stay (messages `arrangement`). `prepared`: the plan of the proposal. */
export function whySentence(reason: MoveReason, meetingId: string, prepared: Prepared): Sentence {
  const titleOf = (id: string | null): string => prepared.meetings.get(id ?? "")?.title ?? ""
  if (reason.why === "unplaced" || reason.why === "better") return { key: `why.${reason.why}`, values: {} }
  if (reason.why !== "finding") return { key: `why.${reason.why}`, values: { title: titleOf(reason.meetingId) } }
  const { finding } = reason
  const title = titleOf(finding.a === meetingId ? finding.b : finding.a)
  const values: Record<string, SentenceValue> = { title }
  if ("roomId" in finding && finding.roomId !== null) {
    const room = prepared.rooms.get(finding.roomId)
    values.room = room ? roomTitle(room) : ""
  }
  switch (finding.kind) {
    case "room_taken":
      if (finding.outsideTitle === null) return { key: "why.room_taken", values }
      return takenSentence(finding, String(values.room ?? ""), prepared)
    case "order_broken":
      return { key: finding.a === meetingId ? "why.after" : "why.before", values }
    case "child_outside_parent":
    case "child_against_parent":
      return { key: finding.a === meetingId ? "why.inside" : "why.around", values }
    case "person_twice":
      return { key: finding.outsideTitle === null ? "why.person_twice" : "why.person_elsewhere", values }
    case "break_too_short":
      return { key: "why.break_too_short", values: { meal: finding.meal } }
    default:
      return { key: `why.${finding.kind}`, values }
  }
}
