import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { db, PREPARED, type Tx } from "@/lib/platform/db"
import { readTogether } from "@/lib/platform/read-together"
import type { Standing } from "../rules/facts"

type Asked = {
  roomIds: readonly string[]
  from: number
  to: number
  /** Ignore the holds of these bookings. */
  without?: readonly string[]
}

/** Holds of rooms in this period, including contested ones, by time. */
export async function standingHolds({ roomIds, from, to, without = [] }: Asked, tx: Tx = db()): Promise<Standing[]> {
  const rows = await tx.occupancy.findMany({
    where: {
      subjectKind: "ROOM",
      subjectId: { in: [...roomIds] },
      from: { lt: fromMinutes(to) },
      to: { gt: fromMinutes(from) },
      ...(without.length > 0 ? { causeId: { notIn: [...without] } } : {}),
    },
    orderBy: [{ from: "asc" }, { id: "asc" }],
    select: {
      id: true,
      subjectId: true,
      from: true,
      to: true,
      cause: true,
      causeId: true,
      role: true,
      title: true,
      confidential: true,
      exclusive: true,
      eventId: true,
      createdById: true,
    },
  })
  return rows.map(({ subjectId, ...row }) => ({
    ...row,
    roomId: subjectId,
    from: toMinutes(row.from),
    to: toMinutes(row.to),
  }))
}

/** The first exclusive hold of a room in this period, ignoring one booking; undefined = none. */
export async function holderOf(
  tx: Tx,
  roomId: string,
  hold: { from: number; to: number },
  without = "",
): Promise<Standing | undefined> {
  const row = await readHolder(tx, {
    room: roomId,
    since: fromMinutes(hold.from),
    till: fromMinutes(hold.to),
    own: without,
  })
  return row && { ...row, from: toMinutes(row.from), to: toMinutes(row.to) }
}

const readHolder = readTogether<
  { room: string; since: Date; till: Date; own: string },
  Omit<Standing, "from" | "to"> & { from: Date; to: Date }
>(
  (tx, asks) => tx.$queryRaw`
    ${PREPARED} SELECT ask.nth::int, holder.*
    FROM ROWS FROM (json_to_recordset(${JSON.stringify(asks)}::json) AS (room text, since timestamptz, till timestamptz, own text))
      WITH ORDINALITY ask(room, since, till, own, nth), LATERAL (
      SELECT id, "subjectId" AS "roomId", "from", "to", cause, "causeId", role, title, confidential, exclusive, "eventId", "createdById"
      FROM "Occupancy"
      WHERE exclusive AND "subjectKind" = 'ROOM' AND "subjectId" = ask.room
        AND tstzrange("from", "to", '[)') && tstzrange(ask.since, ask.till, '[)')
        AND NOT (cause = 'BOOKING' AND "causeId" = ask.own)
      ORDER BY "from" LIMIT 1) holder`,
)
