import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { publishedPlan } from "@/lib/session/itineraries/queries/versions"
import { reseatedBetween } from "../rules/card-changes"
import type { ChangeRecord } from "../schema/record"
import type { ChangeHead } from "./page-data"

export type AppliedVersion = {
  readonly id: string
  readonly number: number
  readonly publishedAt: Date
  readonly authorName: string
}

/** A published version of an event that the actor runs, or null. */
export async function appliedVersionFor(
  actor: Actor,
  eventId: string,
  id: string,
): Promise<{ event: EventHead; version: AppliedVersion } | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayRunEvent(actor, access.membership)) return null
  const row = await db().planVersion.findFirst({
    where: { id, eventId },
    select: { number: true, publishedAt: true, authorName: true },
  })
  if (!row?.number || !row.publishedAt) return null
  return { event: access.event, version: { ...row, id, number: row.number, publishedAt: row.publishedAt } }
}

/** The cards that a published version has moved. Callers check permissions. */
export async function loadReseated(
  eventId: string,
  { number, publishedAt }: Pick<AppliedVersion, "number" | "publishedAt">,
): Promise<ReturnType<typeof reseatedBetween>> {
  const before = await publishedPlan(db(), eventId, number - 1)
  const after = await publishedPlan(db(), eventId, number)
  return before && after ? reseatedBetween(before, after, publishedAt) : []
}

/** The participation ids of those who got a version's notice, or were put on the to-notify list with it. Callers check permissions. */
export async function loadAddresseeIds(eventId: string, { id, publishedAt }: AppliedVersion): Promise<Set<string>> {
  const rows = await db().$queryRaw<{ id: string }[]>`
    SELECT "participationId" AS id FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId" WHERE n."versionId" = ${id}
    UNION SELECT place.id FROM "HandMessage" m JOIN "Participation" place ON place.id = m."participationId"
    WHERE place."eventId" = ${eventId} AND m."createdAt" = ${publishedAt}`
  return new Set(rows.map((row) => row.id))
}

/** A change's record. The seats of a return are given back in the draft, so only its version knows them. Callers check permissions. */
export async function withReturnedSeats(eventId: string, { record, version }: ChangeHead): Promise<ChangeRecord> {
  const { number, publishedAt } = version ?? {}
  if (record.what !== "return" || !number || !publishedAt) return record
  const seats = (await loadReseated(eventId, { number, publishedAt })).map((line) => ({ ...line, planId: "" }))
  const others = seats.filter(({ meetingId }) => !record.recastIds.includes(meetingId))
  return { ...record, seats, meetings: [...record.meetings, ...others] }
}
