import { groupedBy } from "@/lib/kernel/grouped"
import type { Tx } from "@/lib/platform/db"
import { timeInId } from "./evidence"
import type { Timeline } from "./timeline"

/** The timeline, refined by the audit log for the writes that did not go through Prisma's adapter. */
export type History = Timeline & {
  /** Whether the rows that were inserted at this true time are shifted. */
  readonly wasInsertShifted: (time: number) => boolean
  /** Whether the last edit of a meeting or booking, up to a true time, left its times shifted. Undefined without an edit. */
  readonly wasEditShifted: (id: string, until?: number) => boolean | undefined
}

export async function loadHistory(tx: Tx, timeline: Timeline): Promise<History> {
  const entries = async (...actions: string[]) => {
    const rows = await tx.$queryRaw<{ action: string; subjectId: string; at: Date; sourceId: string | null }[]>`
      SELECT action, "subjectId", at,
        (SELECT max(id) FROM "Event" WHERE title = entry.after->>'copiedFrom' AND id < "subjectId") AS "sourceId"
      FROM "AuditEntry" entry WHERE action = ANY(${actions}) ORDER BY id`
    return rows.map((row) => ({ ...row, at: timeline.resolveStamp(row.at.getTime()) }))
  }
  const imports = (await entries("event.import", "event.copy")).map((entry) => ({
    ...entry,
    began: timeInId(entry.subjectId) ?? entry.at,
  }))
  const edits = groupedBy(
    await entries("meeting.move", "meeting.update", "booking.update"),
    ({ subjectId }) => subjectId,
  )
  const originals = new Map<string, { id: string; copiedAt: number }>()
  for (const { subjectId, sourceId, began } of imports.filter((entry) => entry.sourceId)) {
    const pairs = await tx.$queryRaw<{ copyId: string; id: string }[]>`
      SELECT copy.id AS "copyId", original.id FROM "Meeting" copy JOIN "Meeting" original USING (code, title)
      WHERE copy."eventId" = ${subjectId} AND original."eventId" = ${sourceId}`
    for (const { copyId, id } of pairs) originals.set(copyId, { id, copiedAt: began })
  }

  // An event file is written as JSON, with offsets. So an import is right, and a copy is as shifted as its source.
  function wasInsertShifted(time: number): boolean {
    const running = imports.find(({ began, at }) => began <= time && time <= at)
    if (running?.action === "event.import") return false
    const source = timeInId(running?.sourceId)
    return source !== null && source < time ? wasInsertShifted(source) : timeline.isShiftedAt(time)
  }
  function wasEditShifted(id: string, until = Number.POSITIVE_INFINITY): boolean | undefined {
    const last = edits.get(id)?.findLast(({ at }) => at <= until)
    // A booking is updated as JSON too.
    if (last) return last.action !== "booking.update" && timeline.isShiftedAt(last.at)
    const original = originals.get(id)
    return original && wasEditShifted(original.id, original.copiedAt)
  }
  return { ...timeline, wasInsertShifted, wasEditShifted }
}
