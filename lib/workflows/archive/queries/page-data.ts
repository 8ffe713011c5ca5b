import { mayRunEvent } from "@/lib/core/events/policy"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { db } from "@/lib/platform/db"
import { runState } from "../rules/run"
import { retentionOf } from "../schema"
import { papersOfEvent } from "./papers"
import { archiveRulesOf, itemsOfArchive } from "./stored"

/** An archive holds the whole event, so it is for those who run it. Null for everybody else. */
export async function archiveAccess(actor: Actor, eventId: string): Promise<EventAccess | null> {
  const access = await eventFor(actor, eventId)
  return access && access.event.kind !== "office" && mayRunEvent(actor, access.membership) ? access : null
}

/** The page of an event's archive. `pending`: papers that it lacks. `outdated`: gathering again would change those that it has. `isBehind`: either. */
export async function archivePageData(
  actor: UserActor,
  eventId: string,
  { now, locale }: { now: Date; locale: Locale },
) {
  const access = await archiveAccess(actor, eventId)
  if (!access) return null
  const [row, items, rules, closed] = await Promise.all([
    db().archive.findUnique({ where: { eventId } }),
    itemsOfArchive(eventId),
    archiveRulesOf(),
    db().event.count({ where: { id: eventId, archivedAt: { not: null } } }),
  ])
  const run = runState(row, now)
  // While it runs, the page is read every second and shows only the progress.
  const present = run === "running" ? null : await papersOfEvent({ ...access, actor, now, locale })
  const papers = (present?.papers ?? []).map(({ key, title, kind }) => ({
    key,
    title,
    period: retentionOf(rules, kind),
  }))
  const isFiled = (key: string): boolean => items.some((item) => item.key === key)
  const differs = items.some(
    ({ key, period }) =>
      !present?.staying.includes(key) && papers.find((paper) => paper.key === key)?.period !== period,
  )
  const made = row?.madeAt ? { at: row.madeAt, byName: row.madeByName, sealed: row.sealed, unmade: row.unmade } : null
  const pending = papers.filter(({ key }) => !isFiled(key))
  const outdated = made !== null && !made.sealed && (differs || row?.revision !== access.event.draftRevision)
  const missing = present?.missing ?? []
  return {
    event: access.event,
    isClosed: closed > 0,
    run,
    progress: { done: row?.done ?? 0, total: row?.total ?? 0 },
    made,
    items,
    rules,
    pending,
    missing,
    missingCount: missing.length + (made?.unmade.length ?? 0),
    outdated,
    isBehind: made !== null && (outdated || pending.length > made.unmade.length),
  }
}
export type ArchivePageData = NonNullable<Awaited<ReturnType<typeof archivePageData>>>
