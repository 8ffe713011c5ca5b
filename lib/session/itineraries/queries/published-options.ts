import type { PublishedOptions } from "@/lib/core/guest-list/schema/own"
import { db, type Tx } from "@/lib/platform/db"
import { PLAN_KEY, planAsPublished } from "./stored-plan"

/** The options whose sessions the newest version holds. Callers check permissions. */
export async function loadPublishedOptions(eventId: string, tx: Tx = db()): Promise<PublishedOptions> {
  const version = await tx.planVersion.findFirst({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
    select: PLAN_KEY,
  })
  const sessions = version ? (await planAsPublished(tx, version)).meetings.filter(({ cancelled }) => !cancelled) : []
  return new Map(
    sessions
      .toSorted((a, b) => (b.startsAt ?? "").localeCompare(a.startsAt ?? ""))
      .flatMap(({ live, startsAt }) =>
        (live?.optionIds ?? []).map((id) => [id, startsAt ? new Date(startsAt) : null] as const),
      ),
  )
}
