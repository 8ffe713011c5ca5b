import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import type { DecideReleaseInput, ReleaseRefusal } from "@/lib/seating/schema/release"
import { releaseFormat } from "@/lib/seating/schema/release-format"
import { approveSeats } from "@/lib/seating/store/release"
import { planOfRelease } from "@/lib/session/documents/rules/release-plan"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { unpublishedChanges } from "../queries/late-told"
import { limitedPlan } from "../rules/limited"
import { publish } from "./publish"
import { writeVersion } from "./write-version"

/** `version`: its number; null when the event, or this meeting, has not been published yet. */
export type SeatsApproved = { number: number; version: number | null; affected: number }

/**
 * 批准并发布: approves the seats of one meeting and publishes them at once, as they were checked: a new version in which only
 * this meeting has changed. Whoever sits elsewhere now is told. While the event has not been published, the seats can be
 * printed, and are published with everything else. Refuses `changes_unpublished` while the seats could hold a part of a late change.
 */
export const approveRelease = (
  actor: Actor,
  input: DecideReleaseInput,
  now: Date,
): Promise<Outcome<SeatsApproved, ReleaseRefusal>> =>
  inTransaction<Outcome<SeatsApproved, ReleaseRefusal>>(async (tx) => {
    const approved = await approveSeats(tx, actor, input, now)
    if (!approved.ok) return approved
    const { event, release, meetingId } = approved.value
    const { number } = release
    const last = await latestPublished(tx, event.id)
    const known = last?.snapshot.meetings.find(({ id }) => id === meetingId)
    if (!last || !known) return accept({ number, version: null, affected: 0 })
    if ((await unpublishedChanges(tx, event.id, true)).length > 0) return refuse({ code: "changes_unpublished" })
    const own = planOfRelease(releaseFormat.open(release.snapshot))
    // A release knows who comes when and where, not the words around it.
    const meetings = own.meetings.map(({ startsAt, endsAt, roomId, attend, chair, speak, away }) => ({
      ...known,
      startsAt,
      endsAt,
      roomId,
      attend,
      chair,
      speak,
      away,
    }))
    const snapshot = limitedPlan(last.snapshot, { ...own, meetings }, new Set([meetingId]), new Set())
    await withdrawOlder(tx, event.id, meetingId, snapshot)
    const { authorId, authorName, submittedAt, checkerId, checkerName, checkedAt, note } =
      await tx.seatingRelease.findUniqueOrThrow({ where: { id: release.id } })
    const head = {
      eventId: event.id,
      status: "CHECKED" as const,
      note,
      meetingIds: [meetingId],
      draftRevision: last.draftRevision,
      authorId,
      authorName,
      proposedAt: submittedAt,
      checkerId,
      checkerName,
      checkedAt,
    }
    const versionId = await writeVersion(tx, head, snapshot)
    const { number: published, affected } = await publish(tx, actor, event, versionId, now, null)
    return accept({ number, version: published, affected })
  })

/** A proposal with other seats for this meeting would take the approved ones back when it is published. */
async function withdrawOlder(tx: Tx, eventId: string, meetingId: string, approved: PlanSnapshot): Promise<void> {
  const open = await tx.planVersion.findMany({
    where: { eventId, status: { in: ["PROPOSED", "CHECKED"] } },
    select: { id: true, snapshot: true },
  })
  const seatsIn = ({ seating }: PlanSnapshot): string =>
    JSON.stringify(
      (seating.find((plan) => plan.meetingId === meetingId)?.seats ?? [])
        .map(({ seatId, participationId }) => `${seatId} ${participationId}`)
        .sort(),
    )
  const now = seatsIn(approved)
  const ids = open.flatMap(({ id, snapshot }) => (seatsIn(planFormat.open(snapshot)) === now ? [] : id))
  if (ids.length > 0) await tx.planVersion.updateMany({ where: { id: { in: ids } }, data: { status: "WITHDRAWN" } })
}
