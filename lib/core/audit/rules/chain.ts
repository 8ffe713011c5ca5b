import { createHash } from "node:crypto"

/** An entry of the audit log as the chain knows it. */
export type LinkedEntry = { readonly id: bigint; readonly hash: Uint8Array }

/** One seal, without the entries it covers. */
export type SealHead = {
  readonly number: number
  readonly sealedAt: Date
  /** It covers the entries with after < id ≤ through. */
  readonly after: bigint
  readonly through: bigint
  readonly count: number
  readonly digest: Uint8Array
}

const HASH = 32
const ENTRY = 8 + HASH

const sha256 = (...parts: readonly (Uint8Array | string)[]): Buffer => {
  const hash = createHash("sha256")
  for (const part of parts) hash.update(part)
  return hash.digest()
}

/** The entries of a seal as it keeps them: id and hash, one after another. */
export function packEntries(entries: readonly LinkedEntry[]): Buffer {
  const packed = Buffer.alloc(entries.length * ENTRY)
  entries.forEach(({ id, hash }, index) => {
    packed.writeBigInt64BE(id, index * ENTRY)
    packed.set(hash, index * ENTRY + 8)
  })
  return packed
}

/** The opposite of packEntries. */
export function unpackEntries(packed: Uint8Array): LinkedEntry[] {
  const bytes = Buffer.from(packed)
  return Array.from({ length: Math.floor(bytes.length / ENTRY) }, (_, index) => ({
    id: bytes.readBigInt64BE(index * ENTRY),
    hash: bytes.subarray(index * ENTRY + 8, (index + 1) * ENTRY),
  }))
}

export const digestOf = (packed: Uint8Array): Buffer => sha256(packed)

/** The hash of a seal, which depends on all seals before it. `previous`: the hash of the one before; empty for the first. */
export const sealHash = (previous: Uint8Array, seal: SealHead): Buffer =>
  sha256(
    previous,
    [seal.number, seal.sealedAt.toISOString(), seal.after, seal.through, seal.count].join(" "),
    seal.digest,
  )

/** What is wrong with an entry: its contents differ from the sealed ones, it is gone, or it came in afterwards. */
export type Tampering = { readonly kind: "changed" | "deleted" | "inserted"; readonly id: bigint }

/** Compares what was sealed with what is there, in the order of the ids. */
export function tamperings(sealed: readonly LinkedEntry[], found: readonly LinkedEntry[]): Tampering[] {
  const there = new Map(found.map(({ id, hash }) => [id, Buffer.from(hash)]))
  const wrong: Tampering[] = []
  for (const { id, hash } of sealed) {
    const now = there.get(id)
    if (!now) wrong.push({ kind: "deleted", id })
    else if (!now.equals(hash)) wrong.push({ kind: "changed", id })
    there.delete(id)
  }
  for (const id of there.keys()) wrong.push({ kind: "inserted", id })
  return wrong.sort((a, b) => (a.id < b.id ? -1 : 1))
}

/** A seal's hash as it stands on paper: 128 bits in groups of four. */
export const anchorText = (hash: Uint8Array): string =>
  (Buffer.from(hash).toString("hex").slice(0, 32).toUpperCase().match(/.{4}/g) ?? []).join("-")

/** What was typed from paper as the beginning of a hash. Null when it cannot be one. */
export function typedAnchor(text: string): string | null {
  const plain = text.replace(/[\s-]/g, "").toLowerCase()
  return /^[0-9a-f]{32}$/.test(plain) ? plain : null
}
