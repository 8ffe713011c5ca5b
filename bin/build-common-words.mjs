/**
 * Writes lib/core/accounts/data/common-words.json: short hashes of the words people make passwords of. They come from
 * bin/common-words.txt and from the list of the npm package @zxcvbn-ts/language-common (Mark Burnett's passwords, released into the
 * public domain), which is unpacked beside the repository first:
 *
 *   npm pack @zxcvbn-ts/language-common@4.2.0 && tar xzf zxcvbn-ts-language-common-4.2.0.tgz
 *   node bin/build-common-words.mjs package/src/passwords.json
 *
 * The package is not in the lock file, so the bill of materials takes it from this line:
 * @source @zxcvbn-ts/language-common@4.2.0 MIT sha512-LPcIu73i+ZV2fYPRDAd/JfaBblFUMVXSjupxkr0NU04wViVkYuzZ6ncw6pDgUdm7MMM5llMMzkbzhKrwXgv1tg==
 */
import { createHash } from "node:crypto"
import { readFileSync, writeFileSync } from "node:fs"

/** Beyond these, words are rare enough to count as letters. */
const FIRST = 20_000

const own = readFileSync(new URL("./common-words.txt", import.meta.url), "utf8").split("\n")
const passwords = JSON.parse(readFileSync(process.argv[2], "utf8")).slice(0, FIRST)
const words = new Set([
  ...own.filter((line) => line !== "" && !line.startsWith("#")),
  ...passwords.flatMap((password) => password.toLowerCase().match(/[a-z]{4,}/g) ?? []),
])
/** The first four bytes, as lib/core/accounts/rules/common-words.ts reads them. */
const hashes = [...words]
  .map((word) => createHash("sha256").update(word).digest().readUInt32BE(0))
  .sort((a, b) => a - b)
const packed = Buffer.alloc(hashes.length * 4)
for (const [index, hash] of hashes.entries()) packed.writeUInt32BE(hash, index * 4)
const source = "Mark Burnett, ten million passwords (public domain), by way of @zxcvbn-ts/language-common (MIT)"
const file = new URL("../lib/core/accounts/data/common-words.json", import.meta.url)
writeFileSync(file, `${JSON.stringify({ source, hashes: packed.toString("base64") }, null, 2)}\n`)
console.log(`${words.size} words`)
