import { describe, expect, it } from "vitest"
import { anchorText, packEntries, sealHash, tamperings, typedAnchor, unpackEntries } from "@/lib/core/audit/rules/chain"

const entry = (id: number, byte = id) => ({ id: BigInt(id), hash: Buffer.alloc(32, byte) })

describe("what differs from the sealed entries", () => {
  const sealed = [entry(1), entry(2), entry(5)]
  it.each([
    ["nothing", sealed, []],
    ["a value", [entry(1), entry(2, 9), entry(5)], ["changed 2"]],
    ["one is gone", [entry(1), entry(5)], ["deleted 2"]],
    ["one came into a gap", [entry(1), entry(2), entry(3), entry(5)], ["inserted 3"]],
    ["several, in order", [entry(0), entry(2, 9)], ["inserted 0", "deleted 1", "changed 2", "deleted 5"]],
  ])("%s", (_, found, wrong) => {
    expect(tamperings(sealed, found).map(({ kind, id }) => `${kind} ${id}`)).toEqual(wrong)
  })
})

it("packs entries without loss, also very high ids", () => {
  const entries = [entry(1), { id: 2n ** 62n, hash: Buffer.alloc(32, 7) }]
  expect(unpackEntries(packEntries(entries))).toEqual(entries)
})

it("the hash of a seal depends on everything in it, and on the one before", () => {
  const seal = { number: 1, sealedAt: new Date(0), after: 0n, through: 3n, count: 2, digest: Buffer.alloc(32) }
  const hashes = [
    sealHash(new Uint8Array(), seal),
    sealHash(Buffer.alloc(32), seal),
    ...[{ number: 2 }, { sealedAt: new Date(1) }, { after: 1n }, { through: 4n }, { count: 3 }].map((other) =>
      sealHash(new Uint8Array(), { ...seal, ...other }),
    ),
    sealHash(new Uint8Array(), { ...seal, digest: Buffer.alloc(32, 1) }),
  ].map((hash) => hash.toString("hex"))
  expect(new Set(hashes).size).toBe(hashes.length)
})

it("a check code is read as it was printed, in small letters, with spaces, and never in part", () => {
  const code = anchorText(Buffer.from("3fa9c2100000000000000000000000ff".repeat(2), "hex"))
  expect(code).toBe("3FA9-C210-0000-0000-0000-0000-0000-00FF")
  expect(typedAnchor(code)).toBe("3fa9c2100000000000000000000000ff")
  expect(typedAnchor(code.toLowerCase().replaceAll("-", " "))).toBe("3fa9c2100000000000000000000000ff")
  expect([typedAnchor(code.slice(0, -1)), typedAnchor(""), typedAnchor(code.replace("F", "G"))]).toEqual([
    null,
    null,
    null,
  ])
})
