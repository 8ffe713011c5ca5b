import type { EventState } from "@/lib/core/contracts/change"
import { SEATED_ROLES } from "@/lib/core/meetings/rules/needs-seat"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import type { MeetingPlan, ScopeItem } from "@/lib/core/meetings/schema"
import { listedAt, whoComes } from "@/lib/core/presence/rules/at-meeting"
import { presenceFor, UNDATED } from "@/lib/core/presence/rules/is-here"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import type { Material } from "../schema"

export const meetingOf = (
  { meetingId }: Pick<Material, "meetingId">,
  { meetings }: Pick<EventState, "meetings">,
): MeetingPlan | undefined => meetings.find(({ id }) => id === meetingId)

/** Participation ids. */
export type Audience = {
  /** Those it is for, also when they are on leave, and their substitutes. They may read it. */
  readonly listed: readonly string[]
  /** Those of them who come. Each needs a copy. */
  readonly due: readonly string[]
}

/** Who gets a paper. Nobody, when its meeting is cancelled. A secret paper does not pass to a substitute by itself. */
export function audienceOf(material: Material, state: EventState): Audience {
  const { participants, presence } = state
  const meeting = meetingOf(material, state)
  if (meeting?.cancelled) return { listed: [], due: [] }
  const kinds = material.audience
    .filter((kind) => kind !== "MEETING")
    .map(
      (kind): ScopeItem => ({
        role: "ATTEND",
        participationId: null,
        ...(kind === "PRESIDIUM" || kind === "HEADS" ? { kind, ref: "" } : { kind: "CATEGORY", ref: kind }),
      }),
    )
  const seated = meeting && material.audience.includes("MEETING") ? meeting.scopes : []
  const called = new Set([
    ...resolveScope(seated, participants, SEATED_ROLES),
    ...resolveScope(kinds, participants),
    ...material.readerIds,
  ])
  const occasion = meeting ? heldOf(meeting) : UNDATED
  const isCleared = (id: string): boolean => material.secrecy !== "secret" || called.has(id)
  return {
    listed: listedAt(called, presence, occasion).filter(isCleared),
    due: whoComes(called, presenceFor(presence, occasion), occasion).filter(isCleared),
  }
}
