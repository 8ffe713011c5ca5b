import { db } from "@/lib/platform/db"
import { digestOf, type SealHead, sealHash, type Tampering, tamperings, unpackEntries } from "../rules/chain"
import { linkedEntries } from "./linked"

/** What is wrong with the log: with an entry, or with a seal itself. */
type Fault = Tampering | { readonly kind: "seal"; readonly number: number }

export type Verified = {
  readonly seals: number
  readonly entries: number
  /** Entries that were removed by age, and entries whose values were erased for a person. */
  readonly removed: number
  readonly erased: number
  /** Written since the last seal. */
  readonly unsealed: number
  readonly faults: number
  /** The first one, with the time of the last seal before it. */
  readonly first: (Fault & { readonly sealedAt: Date }) | null
  /** The seal with the given hash. Null when there is none; undefined when none was asked for. */
  readonly anchor: SealHead | null | undefined
}

const STEP = 200

/**
 * Computes the whole chain anew. `anchor`: the beginning of a seal's hash in hexadecimal digits, as it was kept outside: the
 * chain proves itself only against somebody who cannot write all of it anew.
 */
export async function verifyAudit(anchor?: string): Promise<Verified> {
  let [previous, through, number]: [Uint8Array, bigint, number] = [new Uint8Array(), -(2n ** 62n), 0]
  let entries = 0
  let removed = 0
  let faults = 0
  let unbroken = true
  let first: Verified["first"] = null
  let anchored: SealHead | null = null
  for (;;) {
    const seals = await db().auditSeal.findMany({
      where: { number: { gt: number } },
      orderBy: { number: "asc" },
      take: STEP,
    })
    for (const seal of seals) {
      const wrong: Fault[] = []
      const linked = seal.number === number + 1 && (number === 0 || seal.after === through)
      const whole = !seal.entries || digestOf(seal.entries).equals(Buffer.from(seal.digest))
      const sound = linked && whole && sealHash(previous, seal).equals(Buffer.from(seal.hash))
      unbroken &&= sound
      if (!sound) wrong.push({ kind: "seal", number: seal.number })
      const found = await linkedEntries(db(), through, seal.through)
      wrong.push(...tamperings(seal.entries ? unpackEntries(seal.entries) : [], found))
      if (seal.entries) entries += seal.count
      else removed += seal.count
      const [worst] = wrong
      if (worst) first ??= { ...worst, sealedAt: seal.sealedAt }
      faults += wrong.length
      if (anchor && unbroken && Buffer.from(seal.hash).toString("hex").startsWith(anchor)) anchored = seal
      ;[previous, through, number] = [seal.hash, seal.through, seal.number]
    }
    if (seals.length < STEP) break
  }
  const [unsealed, erased] = await Promise.all([
    db().auditEntry.count({ where: { id: { gt: number === 0 ? 0n : through } } }),
    db().auditEntry.count({ where: { erased: { not: null } } }),
  ])
  return { seals: number, entries, removed, erased, unsealed, faults, first, anchor: anchor ? anchored : undefined }
}
