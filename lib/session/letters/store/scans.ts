import { type AuditRecord, writeAudit } from "@/lib/core/audit/store"
import { inEventAs } from "@/lib/core/events/store/lock"
import { maySendNotices } from "@/lib/core/notices/policy"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { acceptUpload } from "@/lib/platform/upload"
import { letterContent } from "../schema"
import { type EventScanInput, LARGEST_SCAN_MB, letterVersion, type ScanInput, type SignedVersion } from "../schema/scan"

/** A paper as its noun has found it. `eventId`: none for a paper of the office. */
export type OpenPaper = {
  readonly signed: SignedVersion
  readonly eventId?: string
  readonly subject: AuditRecord["subject"]
}
/** `others`: papers whose scan changes with it. */
type ScanWork = (tx: Tx, paper: OpenPaper, others?: readonly OpenPaper[]) => Promise<Outcome<null>>

/**
 * Attaches, replaces or removes a scan. `onPaper` is the noun's transaction: it checks the rights, takes the lock and finds the paper.
 * It runs once before the file is read, and once to write. Refusals: scan_unsigned, changed_meanwhile, scan_unreadable, and those of
 * `onPaper` and `acceptUpload`.
 */
export async function changeScan(
  actor: Actor,
  { version, file }: ScanInput,
  now: Date,
  onPaper: (work: ScanWork) => Promise<Outcome<null>>,
): Promise<Outcome<null>> {
  const onVersion = (work: ScanWork): Promise<Outcome<null>> =>
    onPaper(async (tx, paper, others) => {
      if (paper.signed.version !== version) return refuse({ code: "changed_meanwhile" })
      return file && version === "" ? refuse({ code: "scan_unsigned" }) : work(tx, paper, others)
    })
  const allowed = await onVersion(async () => accept(null))
  if (!allowed.ok) return allowed
  const upload = file && (await acceptUpload(file, { limitMb: LARGEST_SCAN_MB, kind: "pdf" }))
  if (upload && !upload.ok) return upload
  if (typeof upload?.value.pdf === "string") return refuse({ code: "scan_unreadable", input: "file" })
  return onVersion(async (tx, paper, others = []) => {
    for (const { signed, eventId, subject } of [paper, ...others]) {
      const owner = { [signed.column]: signed.id }
      const { count } = await tx.scan.deleteMany({ where: owner })
      if (upload) {
        const data = {
          ...owner,
          eventId,
          version: signed.version,
          bytes: upload.value.bytes,
          attachedBy: actor.name,
          attachedAt: now,
        }
        await tx.scan.create({ data, select: { id: true } })
      }
      const action = upload ? (count > 0 ? "scan.replace" : "scan.attach") : "scan.remove"
      if (upload || count > 0) await writeAudit(tx, actor, { eventId, action, subject })
    }
    return accept(null)
  })
}

/** A letter of this event as `changeScan` needs it. Refuses changed_meanwhile. */
export async function onLetter(tx: Tx, { id, eventId }: EventScanInput, work: ScanWork): Promise<Outcome<null>> {
  const letter = await tx.letter.findFirst({ where: { id, eventId }, omit: { paper: true } })
  if (!letter) return refuse({ code: "changed_meanwhile" })
  const subject = { kind: "letter", id, title: letterContent.parse(letter.content).title }
  return work(tx, { signed: letterVersion(letter), eventId, subject })
}

export const scanLetter = (actor: Actor, input: EventScanInput, now: Date): Promise<Outcome<null>> =>
  changeScan(actor, input, now, (work) =>
    inEventAs(actor, input.eventId, maySendNotices, (tx) => onLetter(tx, input, work)),
  )
