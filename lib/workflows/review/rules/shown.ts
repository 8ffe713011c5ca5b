import { fingerprint } from "@/lib/kernel/fingerprint"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { PROBLEMS } from "@/lib/workflows/late-change/rules/problems"
import { type FollowUp, keyOf, type Part, type PendingChange, type Shown } from "../schema"
import type { PlanPair } from "./compare"

type Pending = {
  readonly pair: PlanPair
  readonly changes: readonly PendingChange[]
  readonly leaves: readonly { readonly id: string; readonly participationId: string }[]
}

/** The key of a part. An absence also has one for each leave, because each has its own decisions. */
export const keysOfPart = ({ leaves }: Pending, { kind, id }: Part): string[] => [
  keyOf(kind, id),
  ...leaves.filter((leave) => kind === "absence" && leave.participationId === id).map((leave) => keyOf(kind, leave.id)),
]

/** Whether a part that a reply has made can leave seats, roles or work to decide. */
function needsDecision({ people }: PlanPair, { kind, id }: Part): boolean {
  if (kind !== "person") return kind === "absence" || kind === "record"
  return people.is.has(id) && people.is.get(id)?.name !== people.was.get(id)?.name
}

/**
 * The keys of the parts that stay in the draft when a preview is confirmed after replies: those that it held back, and new ones that
 * need a decision or belong to a change in `heldKeys`. A reply never holds back a part that the preview included.
 */
export function heldAfterReplies(pending: Pending, heldKeys: ReadonlySet<string>, shown: Shown): Set<string> {
  const included = new Set(shown.included)
  const waitingKeys = new Set([...heldKeys, ...shown.held])
  return new Set(
    pending.changes
      .flatMap(({ parts }) => parts)
      .filter((part) => keysOfPart(pending, part).some((key) => !included.has(key)))
      .filter((part) => waitingKeys.has(keyOf(part.kind, part.id)) || needsDecision(pending.pair, part))
      .map(({ kind, id }) => keyOf(kind, id)),
  )
}

/** Identifies each choice and each tick of these follow-ups with its value. */
export const listDecisions = (followUps: readonly FollowUp[]): string[] =>
  followUps.flatMap(({ key: followUpKey, answers }) =>
    answers
      .filter(({ by }) => by !== PROBLEMS)
      .flatMap(({ by, lines }) =>
        lines
          .filter(({ choice, ticked }) => choice || ticked !== undefined)
          .map(({ key, choice, ticked }) => fingerprint(JSON.stringify([followUpKey, by, key, choice?.value, ticked]))),
      ),
  )

export const listStage = ({ meetings }: PlanSnapshot): Shown["stage"] =>
  meetings
    .filter(({ cancelled }) => !cancelled)
    .flatMap(({ id: meetingId, chair, speak }) => [...chair, ...speak].map((id) => [meetingId, id] as const))

/** The first chair or speaker whom a preview has shown and the plan lacks, with the title of their meeting. */
export function findVacatedRole(plan: PlanSnapshot, { stage }: Shown): { name: string; title: string } | undefined {
  const present = new Set(listStage(plan).map(String))
  const [meetingId, participationId] = stage.find((role) => !present.has(String(role))) ?? []
  const meeting = plan.meetings.find(({ id }) => id === meetingId)
  const person = plan.people.find(({ id }) => id === participationId)
  return meeting && person && { name: person.name, title: meeting.title }
}
