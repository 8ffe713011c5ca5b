import { createCipheriv, createDecipheriv, randomBytes, type ScryptOptions, scrypt } from "node:crypto"
import { createReadStream } from "node:fs"
import { open } from "node:fs/promises"
import { LauncherError } from "../postgres/launcher-error"

/**
 * A sealed file: this line, 16 random bytes, then pieces of 64 KB, each encrypted with AES-256-GCM and followed by its tag
 * (docs/design/access.md). The nonce of a piece is its number and whether it is the last one. So a piece
 * that was changed, moved, repeated or cut off does not open.
 */
const MAGIC = Buffer.from("huiwu-sealed-1\n")
const SALT = 16
const PIECE = 65_536
const TAG = 16
/** A guess at the passphrase costs a third of a second and 128 MB. */
const COST: ScryptOptions = { N: 2 ** 17, r: 8, p: 1, maxmem: 2 ** 28 }

type Bytes = AsyncIterable<Buffer>

const keyFrom = (passphrase: string, salt: Buffer): Promise<Buffer> =>
  new Promise((resolve, reject) =>
    scrypt(passphrase.normalize("NFC"), salt, 32, COST, (error, key) => (error ? reject(error) : resolve(key))),
  )

function nonce(index: number, last: boolean): Buffer {
  const bytes = Buffer.alloc(12)
  bytes.writeUIntBE(index, 5, 6)
  bytes[11] = last ? 1 : 0
  return bytes
}

/** The source in pieces of exactly `size` bytes; the last one may be shorter. */
async function* inPieces(source: Bytes, size: number): AsyncGenerator<{ index: number; piece: Buffer; last: boolean }> {
  let index = 0
  let pending = Buffer.alloc(0)
  for await (const more of source) {
    pending = Buffer.concat([pending, more])
    for (; pending.length > size; pending = pending.subarray(size))
      yield { index: index++, piece: pending.subarray(0, size), last: false }
  }
  yield { index, piece: pending, last: true }
}

/** Seals a stream with a passphrase. */
export const seal = (passphrase: string) =>
  async function* (source: Bytes): AsyncGenerator<Buffer> {
    const salt = randomBytes(SALT)
    const key = await keyFrom(passphrase, salt)
    yield Buffer.concat([MAGIC, salt])
    for await (const { index, piece, last } of inPieces(source, PIECE)) {
      const cipher = createCipheriv("aes-256-gcm", key, nonce(index, last))
      yield Buffer.concat([cipher.update(piece), cipher.final(), cipher.getAuthTag()])
    }
  }

const altered = (): LauncherError =>
  new LauncherError(
    "备份无法打开：密钥不符，或者文件已损坏、被改动。请使用 --key 指定原服务器的 secret 文件或备份时的口令文件。未写入任何内容。",
    "The backup does not open: the key is another one, or the file was damaged or changed. Name the old server's secret or the passphrase file with --key. Nothing was written.",
  )

/** The contents of a sealed file, piece by piece, each of them only once it is proved to be unchanged. */
async function* unseal(file: string, salt: Buffer, passphrase: string): AsyncGenerator<Buffer> {
  const key = await keyFrom(passphrase, salt)
  const source = createReadStream(file, { start: MAGIC.length + SALT, highWaterMark: PIECE })
  for await (const { index, piece, last } of inPieces(source, PIECE + TAG)) {
    if (piece.length < TAG) throw altered()
    const decipher = createDecipheriv("aes-256-gcm", key, nonce(index, last), { authTagLength: TAG })
    decipher.setAuthTag(piece.subarray(piece.length - TAG))
    const plain = decipher.update(piece.subarray(0, piece.length - TAG))
    try {
      decipher.final()
    } catch {
      throw altered()
    }
    yield plain
  }
}

/** The salt of a sealed file; null for any other file. */
async function saltOf(file: string): Promise<Buffer | null> {
  const handle = await open(file, "r")
  try {
    const start = Buffer.alloc(MAGIC.length + SALT)
    await handle.read(start, 0, start.length, 0)
    return start.subarray(0, MAGIC.length).equals(MAGIC) ? start.subarray(MAGIC.length) : null
  } finally {
    await handle.close()
  }
}

export const isSealed = async (file: string): Promise<boolean> => (await saltOf(file)) !== null

/** A passphrase; null for files that are not sealed. */
export type Key = string | null
export type BackupFile = { readonly file: string; readonly key: Key }

/**
 * What a back-up file holds, still compressed. A file that is not sealed is refused when a key is given, because whoever
 * can change a sealed one could put it in its place.
 */
export async function openSealed({ file, key }: BackupFile): Promise<Bytes> {
  const salt = await saltOf(file)
  if (salt && key !== null) return unseal(file, salt, key)
  if (salt) throw new LauncherError("备份已加密，请去掉 --plain 重试。", "The backup is encrypted: leave out --plain.")
  if (key === null) return createReadStream(file)
  throw new LauncherError(
    "备份未加密，无法核实是否被改动。确认来源可靠后，加 --plain 重试。未写入任何内容。",
    "The backup is not encrypted, so nobody can tell whether it was changed. When you trust its source, add --plain. Nothing was written.",
  )
}
