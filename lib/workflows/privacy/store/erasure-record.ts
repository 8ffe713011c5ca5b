import { addErasures } from "@/lib/platform/backup/erasures"
import { db } from "@/lib/platform/db"
import { log, reasonOf } from "@/lib/platform/log"

/** After an erasure has been committed, adds it to the data directory's record, which outlives the database. Passes its outcome on. */
export async function saveErasures<Done extends { readonly ok: boolean }>(outcome: Done): Promise<Done> {
  const data = process.env.HUIWU_DATA
  if (!outcome.ok || !data) return outcome
  // The launcher makes up for a failure with its next look at the backups.
  await addErasures(data, await db().erasure.findMany()).catch((error: unknown) =>
    log.warn("erasure.not_recorded", { reason: reasonOf(error) }),
  )
  return outcome
}
