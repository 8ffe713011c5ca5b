import type { ArchivePaper } from "@/lib/core/contracts/archive"
import { officeLocale } from "@/lib/kernel/office-profile"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { SignedVersion } from "../schema/scan"

/** `isRecord`: it is of the paper as that stands now. */
export type AttachedScan = { readonly attachedBy: string; readonly attachedAt: Date; readonly isRecord: boolean }

/** The scan of a paper, also one of an earlier version. Callers check permissions. */
export async function scanOf({ column, id, version }: SignedVersion, tx: Tx = db()): Promise<AttachedScan | null> {
  const scan = await tx.scan.findFirst({ where: { [column]: id }, omit: { bytes: true } })
  return scan && { attachedBy: scan.attachedBy, attachedAt: scan.attachedAt, isRecord: scan.version === version }
}

/** The PDF that was scanned of this very version. Callers check permissions. */
export async function scannedPdf({ column, id, version }: SignedVersion): Promise<Buffer | null> {
  const scan = await db().scan.findFirst({ where: { [column]: id, version }, select: { bytes: true } })
  return scan && Buffer.from(scan.bytes)
}

type Annex = NonNullable<ArchivePaper["annexes"]>[number]

/** Where the archive gets a scan, the set text is filed with it, because only that can be searched. */
export const setTextAnnex = async (signed: SignedVersion, file: Annex["file"]): Promise<Annex[]> =>
  (await scanOf(signed))?.isRecord
    ? [{ key: `text:${signed.id}`, title: wordsFor(officeLocale(), "letters")("scan.text"), file }]
    : []
