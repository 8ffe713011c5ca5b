import { previewSchedule } from "@/lib/core/meetings/queries/import"
import { importSchedule } from "@/lib/core/meetings/store/import"

/** The preview of a schedule with all its rows. Throws a refusal. */
export async function seenSchedule(actor, eventId: string, file, answers = {}) {
  const seen = await previewSchedule(actor, { eventId, file, answers })
  if (!seen.ok) throw new Error(seen.refusal.code)
  return { ...seen.value, rows: seen.value.tables.flatMap(({ rows }) => rows) }
}

export async function takeSchedule(actor, eventId: string, file, answers = {}) {
  const seen = await previewSchedule(actor, { eventId, file, answers })
  return seen.ok ? importSchedule(actor, { eventId, file, answers, digest: seen.value.digest }) : seen
}
