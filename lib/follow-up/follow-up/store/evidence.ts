import { accept, type Outcome } from "@/lib/kernel/outcome"
import { acceptUpload, type Upload } from "@/lib/platform/upload"
import { checkEvidence } from "@/lib/session/tasks/rules/evidence"
import { TASK_FILE_LIMITS } from "@/lib/session/tasks/schema/choices"
import type { Books } from "./books"

/** A link lives for years, so what it sends is summed over this many days. */
const SUMMED_DAYS = 30

/**
 * Checks the files of a step before the ledger is locked, for a sender whom `checkRights` lets pass. Browsers send an empty file
 * where none was chosen. Refuses as `checkRights` and `acceptUpload`.
 */
export async function acceptEvidence(
  files: readonly File[],
  checkRights: () => Promise<Outcome<unknown>>,
): Promise<Outcome<Upload[]>> {
  const chosen = files.filter(({ size }) => size > 0)
  const allowed = chosen.length > 0 ? await checkRights() : null
  if (allowed && !allowed.ok) return allowed
  const uploads: Upload[] = []
  for (const file of chosen) {
    const upload = await acceptUpload(file, { limitMb: TASK_FILE_LIMITS.limitMb, kind: "any", input: "files" })
    if (!upload.ok) return upload
    uploads.push(upload.value)
  }
  return accept(uploads)
}

/** Keeps files with a step. Refuses as `checkEvidence`. */
export async function keepEvidence(books: Books, stepId: string, uploads: readonly Upload[]): Promise<Outcome<null>> {
  const { tx, party, now } = books
  const sender = party.kind === "link" ? party.id : null
  const since = new Date(now.getTime() - SUMMED_DAYS * 86_400_000)
  for (const { name, bytes } of uploads) {
    const [sent] = await tx.$queryRaw<{ bytes: number }[]>`
      SELECT coalesce(sum(octet_length(bytes)), 0)::int AS bytes FROM "FollowUpFile" JOIN "FollowUpStep" step ON step.id = "stepId"
      WHERE sender = ${sender} AND at > ${since}`
    const fits = checkEvidence(bytes, await tx.followUpFile.count({ where: { stepId } }), sent?.bytes ?? 0)
    if (!fits.ok) return fits
    await tx.followUpFile.create({
      data: { stepId, name, bytes, sender },
      select: { id: true },
    })
  }
  return accept(null)
}
