import { Prisma } from "@/lib/generated/prisma/client"
import { dateOrNull } from "@/lib/kernel/interval"
import { db, PREPARED, type Tx } from "@/lib/platform/db"
import { type MeetingRow, planOfRow } from "../rules/stored"
import type { MeetingPlan } from "../schema"

type Instant = "startsAt" | "endsAt" | "cancelledAt"

/**
 * The meetings of an event by position, or `only` those with these ids. Read as one JSON value, because every page and every change of the plan
 * needs them. Scopes and agendas are empty unless `withLists`. Callers check permissions.
 */
export async function meetingPlansOf(
  eventId: string,
  tx: Tx = db(),
  only: string | readonly string[] | null = null,
  { withLists = true } = {},
): Promise<MeetingPlan[]> {
  const wanted = withLists ? Prisma.empty : Prisma.sql`AND false`
  const [found] = await tx.$queryRaw<{ rows: string }[]>`
    ${PREPARED} SELECT coalesce(json_agg(meeting ORDER BY m.position, m."startsAt", m.id), '[]')::text AS rows
    FROM "Meeting" m, LATERAL (
      SELECT m.*, ARRAY(SELECT s FROM "MeetingScope" s WHERE "meetingId" = m.id ${wanted} ORDER BY s.position) AS scopes,
        ARRAY(SELECT a FROM "AgendaItem" a WHERE "meetingId" = m.id ${wanted} ORDER BY a.position) AS agenda,
        EXISTS (SELECT FROM "MeetingState" WHERE "meetingId" = m.id AND phase = 'closed') AS closed) meeting
    WHERE m."eventId" = ${eventId} ${only === null ? Prisma.empty : Prisma.sql`AND m.id = ANY(${[only].flat()})`}`
  const rows: (Omit<MeetingRow, Instant> & Record<Instant, string | null>)[] = JSON.parse(found?.rows ?? "[]")
  return rows.map((row) =>
    planOfRow({
      ...row,
      startsAt: dateOrNull(row.startsAt),
      endsAt: dateOrNull(row.endsAt),
      cancelledAt: dateOrNull(row.cancelledAt),
    }),
  )
}

/** A meeting that this transaction has just written. */
export async function writtenMeeting(tx: Tx, { eventId, id }: { eventId: string; id: string }): Promise<MeetingPlan> {
  const [meeting] = await meetingPlansOf(eventId, tx, id)
  if (!meeting) throw new Error(`meeting ${id} was not written`)
  return meeting
}
