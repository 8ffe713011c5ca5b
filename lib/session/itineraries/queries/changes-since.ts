import { PLAN_PART, REMARK_PART } from "@/lib/core/notices/schema/heard"
import { holdsBeside } from "@/lib/core/presence/rules/remarks"
import { scopeOf } from "@/lib/core/presence/rules/scope"
import type { DelegateActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { diffItineraries } from "../rules/diff"
import type { Change, ItineraryEntry } from "../schema"
import { loadNotifiedChanges } from "./notice-changes"
import { type OwnPart, ownPart } from "./own"
import { loadEarlierEntries } from "./schedules"

/** What late changes have told somebody since a version, and still holds. */
async function loadRemarks(
  { participationId, eventId }: DelegateActor,
  notified: ReadonlyMap<number, readonly Change[]>,
  baseline: number,
): Promise<Change[]> {
  if (![...notified.values()].flat().some(({ code }) => code === "late_change")) return []
  const versions = await db().planVersion.findMany({
    where: { eventId, number: { gt: baseline } },
    select: { number: true, lateChangeIds: true, publishedAt: true },
    orderBy: { number: "asc" },
  })
  const changedFacts = await db().heardFact.findMany({
    where: { participationId, part: { not: PLAN_PART } },
    select: { part: true, key: true, createdAt: true },
  })
  // A late change is in a second version only when it has been taken back.
  const all = versions.flatMap(({ number, publishedAt }, at) => {
    const changedAgain = changedFacts.filter(({ createdAt }) => publishedAt !== null && createdAt > publishedAt)
    const takenBack = new Set(versions.slice(at + 1).flatMap(({ lateChangeIds }) => lateChangeIds))
    return (
      (notified.get(number ?? 0) ?? [])
        .filter((change) => change.code === "late_change")
        .filter(({ changeId }) => !changeId || !takenBack.has(changeId))
        .filter(
          (line) => !changedAgain.some(({ part, key }) => part === (line.part ?? REMARK_PART) && key === line.about),
        )
        // The schedule itself shows such a role, and who has it now.
        .filter(({ part, about }) => !(part && about?.startsWith("role ")))
    )
  })
  const absences = await db().presence.findMany({ where: { participationId, endedAt: null, decision: "APPROVED" } })
  return all
    .filter(({ about }) => holdsBeside(about, absences.map(scopeOf)))
    .filter(({ about }, at, shown) => !about || shown.findLastIndex((other) => other.about === about) === at)
}

/** A meeting that was taken from somebody is named as they had it last, as their message names it, also if it had moved meanwhile. */
function asLastKnown(change: Change, entries: readonly ItineraryEntry[]): Change {
  if (change.code !== "meeting_removed") return change
  const { title, startsAt } = entries.find(({ meetingId }) => meetingId === change.meetingId) ?? change
  return { ...change, title, startsAt }
}

/** A first notice that waits in the outbox takes in later versions. This is the one that it had when it left, or 0. */
async function loadVersionFirstHeard({ participationId, eventId }: DelegateActor): Promise<number> {
  const [row] = await db().$queryRaw<{ number: number | null }[]>`
    SELECT max(number) AS number FROM "PlanVersion" WHERE "eventId" = ${eventId} AND "publishedAt" < (
      SELECT CASE WHEN r."mailedAt" IS NOT NULL THEN least(r."mailedAt", r."readAt") END
      FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId"
      WHERE r."participationId" = ${participationId} AND n.kind = 'PUBLISHED' ORDER BY n.id LIMIT 1)`
  return row?.number ?? 0
}

/**
 * The changes for the delegate since the version they acknowledged (知道了), or since that of their first notice. Empty when
 * that version did not list them, because then everything is new. What a later change has outdated is left out.
 */
export async function changesSince(delegate: DelegateActor, part: OwnPart, seenVersion: number): Promise<Change[]> {
  if (!part.version || part.version.number <= Math.max(1, seenVersion)) return []
  const baseline = Math.max(1, seenVersion, await loadVersionFirstHeard(delegate))
  if (part.version.number <= baseline) return []
  const before = await loadEarlierEntries(db(), delegate, baseline)
  // A change of joining details is said without them, so a slip's page says it too.
  const whole = delegate.bySlip ? await ownPart({ ...delegate, bySlip: false }) : part
  const planned = before && whole ? diffItineraries(before, whole.entries) : []
  const notified = await loadNotifiedChanges(db(), delegate.participationId, baseline)
  const speeches = [...notified.values()]
    .flat()
    .filter((change) => change.code === "speech_changed")
    .filter(({ meetingId }, at, shown) => shown.findLastIndex((other) => other.meetingId === meetingId) === at)
    // The notice of a small meeting does not repeat its title.
    .map((change) => ({
      ...change,
      title: part.entries.find((entry) => entry.meetingId === change.meetingId)?.title ?? change.title,
    }))
  const remarks = await loadRemarks(delegate, notified, baseline)
  return [...planned.map((change) => asLastKnown(change, part.entries)), ...speeches, ...remarks]
}
