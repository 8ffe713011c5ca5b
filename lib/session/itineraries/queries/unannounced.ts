import type { EventHead } from "@/lib/core/events/schema"
import { roomsKey } from "@/lib/core/meetings/rules/rooms"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { byId } from "@/lib/kernel/tables/rows"
import type { Tx } from "@/lib/platform/db"
import { PLAN_KEY, storedPlan } from "./stored-plan"

/**
 * The ids of the meetings that the newest published version lacks, or has at another time or in another room. Null before the first
 * version. Callers check permissions.
 */
export async function unannouncedIn(
  tx: Tx,
  event: Pick<EventHead, "id" | "draftRevision">,
  meetings: readonly MeetingPlan[],
): Promise<ReadonlySet<string> | null> {
  const version = await tx.planVersion.findFirst({
    where: { eventId: event.id, status: "PUBLISHED" },
    orderBy: { number: "desc" },
    select: { ...PLAN_KEY, draftRevision: true },
  })
  if (!version) return null
  if (version.draftRevision === event.draftRevision) return new Set()
  const published = byId((await storedPlan(tx, version)).meetings)
  const isAt = (instant: string | null, minutes: number): boolean =>
    instant !== null && toMinutes(new Date(instant)) === minutes
  const changed = scheduledOf(meetings).filter(({ id, from, to, ...meeting }) => {
    const announced = published.get(id)
    return (
      !announced ||
      announced.cancelled ||
      roomsKey(announced) !== roomsKey(meeting) ||
      !isAt(announced.startsAt, from) ||
      !isAt(announced.endsAt, to)
    )
  })
  return new Set(changed.map(({ id }) => id))
}
