import { BILLINGS, type Billing } from "@/lib/core/meetings/rules/session-people"
import type { SnapshotMeeting } from "../schema"

export type Billed = { readonly billing: Billing; readonly names: readonly string[] }

/**
 * The speakers, moderators and chairs of a session of a frozen plan, without those who do not come. Chairs are named as the
 * organiser wrote them, because that text may stand for a whole group.
 */
export function billedPeople(meeting: SnapshotMeeting, nameOf: (participationId: string) => string): Billed[] {
  const { speak, chair, moderate = [], chairText, away = [] } = meeting
  const named = (ids: readonly string[]): string[] =>
    ids
      .filter((id) => !away.some(({ participationId }) => participationId === id))
      .map(nameOf)
      .filter((name) => name !== "")
  const names: Record<Billing, string[]> = {
    SPEAKER: named(speak.filter((id) => !chair.includes(id))),
    MODERATOR: named(moderate),
    CHAIR: chairText && moderate.length === 0 ? [chairText] : named(chair.filter((id) => !moderate.includes(id))),
  }
  return BILLINGS.map((billing) => ({ billing, names: names[billing] })).filter((line) => line.names.length > 0)
}
