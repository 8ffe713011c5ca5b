import { createHash } from "node:crypto"
import data from "../data/common-words.json"

const hashOf = (word: string): number => createHash("sha256").update(word).digest().readUInt32BE(0)

let known: Set<number> | undefined

function hashes(): Set<number> {
  const bytes = Buffer.from(data.hashes, "base64")
  return new Set(Array.from({ length: bytes.length / 4 }, (_, index) => bytes.readUInt32BE(index * 4)))
}

/** Whether people often make passwords of this lower-case word. Made by bin/build-common-words.mjs. */
export function isCommonWord(word: string): boolean {
  known ??= hashes()
  return known.has(hashOf(word))
}
