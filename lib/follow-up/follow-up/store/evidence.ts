import { accept, type Outcome } from "@/lib/kernel/outcome"
import { checkEvidence, evidenceName } from "@/lib/session/tasks/rules/evidence"
import type { Books } from "./books"

/** A link lives for years, so what it sends is summed over this many days. */
const SUMMED_DAYS = 30

/** Keeps files with a step. Refuses as `checkEvidence`. */
export async function keepEvidence(books: Books, stepId: string, files: readonly File[]): Promise<Outcome<null>> {
  const { tx, party, now } = books
  const sender = party.kind === "link" ? party.id : null
  const since = new Date(now.getTime() - SUMMED_DAYS * 86_400_000)
  for (const file of files.filter(({ size }) => size > 0)) {
    const bytes = new Uint8Array(await file.arrayBuffer())
    const [sent] = await tx.$queryRaw<{ bytes: number }[]>`
      SELECT coalesce(sum(octet_length(bytes)), 0)::int AS bytes FROM "FollowUpFile" JOIN "FollowUpStep" step ON step.id = "stepId"
      WHERE sender = ${sender} AND at > ${since}`
    const fits = checkEvidence(bytes, await tx.followUpFile.count({ where: { stepId } }), sent?.bytes ?? 0)
    if (!fits.ok) return fits
    await tx.followUpFile.create({
      data: { stepId, name: evidenceName(file.name, bytes), bytes, sender },
      select: { id: true },
    })
  }
  return accept(null)
}
