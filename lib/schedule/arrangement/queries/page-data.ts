import { z } from "zod"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { canEditVenues } from "@/lib/core/venues/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { db, type Tx } from "@/lib/platform/db"
import { dependentsOf } from "@/lib/schedule/conflicts/queries/dependents"
import { judgedFindings } from "@/lib/schedule/conflicts/queries/findings"
import type { BoundByMeeting } from "@/lib/schedule/conflicts/rules/move-impact"
import type { ConflictPlan, Finding } from "@/lib/schedule/conflicts/schema"
import type { PublishedPlace } from "../schema/wishes"
import { lastApplied } from "./last-applied"

export type ArrangementPageData = {
  /** Whether the user may close rooms. */
  editsVenues: boolean
  event: EventHead
  plan: ConflictPlan
  /** Findings that are not waived. */
  findings: Finding[]
  /** The places of meetings in the published version; empty before the first. */
  published: Record<string, PublishedPlace>
  publishedNumber: number | null
  /** What depends on each meeting. */
  bound: BoundByMeeting
  /** The last arrangement, if it can be undone. */
  undoable: { at: Date; actorName: string; meetings: number } | null
}

const frozen = z.object({
  meetings: z.array(
    z.object({
      id: z.string(),
      startsAt: z.iso.datetime().nullable(),
      endsAt: z.iso.datetime().nullable(),
      roomId: z.string().nullable(),
    }),
  ),
})

async function publishedPlaces(
  eventId: string,
  tx: Tx,
): Promise<Pick<ArrangementPageData, "published" | "publishedNumber">> {
  const version = await tx.planVersion.findFirst({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
    select: { number: true, snapshot: true },
  })
  if (!version) return { published: {}, publishedNumber: null }
  const minutes = (instant: string | null): number | null => (instant === null ? null : toMinutes(new Date(instant)))
  const { meetings } = frozen.catch({ meetings: [] }).parse(version.snapshot)
  const published = Object.fromEntries(
    meetings.map(({ id, startsAt, endsAt, roomId }) => [id, { from: minutes(startsAt), to: minutes(endsAt), roomId }]),
  )
  return { published, publishedNumber: version.number }
}

/** The data of the page for automatic arrangement; null when the actor may not edit the event's meetings. */
export async function arrangementPageData(
  actor: Actor,
  eventId: string,
  tx: Tx = db(),
): Promise<ArrangementPageData | null> {
  const access = await eventFor(actor, eventId, tx)
  if (!access || !mayEditArea(actor, access.membership, "meetings")) return null
  const { plan, findings } = await judgedFindings(access.event, tx)
  const applied = await lastApplied(eventId, tx)
  const revisions = new Map(plan.meetings.map((meeting) => [meeting.id, meeting.revision]))
  const untouched = applied?.places.every((place) => revisions.get(place.meetingId) === place.revision) ?? false
  return {
    event: access.event,
    editsVenues: await canEditVenues(actor, tx),
    plan,
    findings: findings.flatMap(({ finding, waived }) => (waived ? [] : [finding])),
    ...(await publishedPlaces(eventId, tx)),
    bound: (await dependentsOf(eventId, tx)).bound,
    undoable:
      applied && untouched ? { at: applied.at, actorName: applied.actorName, meetings: applied.places.length } : null,
  }
}
