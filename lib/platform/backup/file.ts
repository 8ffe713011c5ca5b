import { createHash } from "node:crypto"
import { pipeline } from "node:stream/promises"
import { createGunzip } from "node:zlib"
import { z } from "zod"
import { LauncherError } from "../postgres/launcher-error"
import { type BackupFile, openSealed } from "./seal"

/**
 * A backup is a single gzip file, sealed by default (seal.ts): a line of JSON (below), then the contents of the tables in the order of the header,
 * in PostgreSQL's COPY text format. The header contains the size, row count and SHA-256 of every table.
 */
const headerShape = z.object({
  format: z.literal("huiwu-backup-1"),
  madeAt: z.iso.datetime(),
  version: z.string(),
  /** Name of the last migration the database had. */
  schema: z.string(),
  tables: z.array(
    z.object({
      name: z.string().regex(/^\w+$/),
      columns: z.array(z.string().regex(/^\w+$/)).min(1),
      rows: z.int().min(0),
      bytes: z.int().min(0),
      sha256: z.string().length(64),
    }),
  ),
  /** The next values of sequences, e.g. of the audit log. */
  sequences: z.array(
    z.object({ name: z.string().regex(/^\w+$/), value: z.string().regex(/^\d+$/), called: z.boolean() }),
  ),
})
export type Header = z.infer<typeof headerShape>
export type TableInfo = Header["tables"][number]

const broken = (zh: string, en: string): LauncherError =>
  new LauncherError(`备份文件不可用：${zh}。未写入任何内容。`, `The backup cannot be used: ${en}. Nothing was written.`)

export const MAX_HEADER = 1 << 20

/**
 * Reads a backup: `onHeader` once, then `onData` for every part of every table in order. Throws an explanation when
 * the file is not a backup, is truncated, or has extra data.
 */
export async function readBackup(
  from: BackupFile,
  onHeader: (header: Header) => Promise<void>,
  onData: (table: TableInfo, piece: Buffer) => Promise<void>,
): Promise<Header> {
  let header: Header | null = null
  let head = Buffer.alloc(0)
  let index = 0
  let left = 0
  async function data(piece: Buffer): Promise<void> {
    const tables = header?.tables ?? []
    for (let at = 0; at < piece.length; ) {
      while (left === 0 && index < tables.length) left = tables[index++]?.bytes ?? 0
      const table = tables[index - 1]
      if (left === 0 || !table) throw broken("末尾有多余内容", "there is something after its end")
      const part = piece.subarray(at, at + left)
      await onData(table, part)
      left -= part.length
      at += part.length
    }
  }
  async function consume(source: AsyncIterable<Buffer>): Promise<void> {
    for await (const piece of source) {
      if (header) {
        await data(piece)
        continue
      }
      head = Buffer.concat([head, piece])
      const end = head.indexOf(10)
      if (end < 0 && head.length > MAX_HEADER) throw broken("不是会务系统的备份", "it is not a backup of Huiwu")
      if (end < 0) continue
      header = parseHeader(head.subarray(0, end).toString("utf8"))
      await onHeader(header)
      await data(head.subarray(end + 1))
    }
  }
  // If a consumer throws, the pipeline may report an abort instead. Keep the original error.
  let thrown: unknown
  const consumed = (source: AsyncIterable<Buffer>): Promise<void> =>
    consume(source).catch((error) => {
      thrown = error
      throw error
    })
  try {
    await pipeline(await openSealed(from), createGunzip(), consumed)
  } catch (caught) {
    const error = thrown ?? caught
    const code = (error as NodeJS.ErrnoException).code ?? ""
    if (code === "ENOENT") throw new LauncherError(`未找到文件 ${from.file}。`, `There is no file ${from.file}.`)
    if (code.startsWith("Z_")) throw broken("文件损坏或不完整", "it is damaged or cut off")
    throw error
  }
  if (!header) throw broken("不是会务系统的备份", "it is not a backup of Huiwu")
  const known: Header = header
  if (left > 0 || known.tables.slice(index).some((table) => table.bytes > 0))
    throw broken("文件不完整", "it is cut off")
  return known
}

function parseHeader(line: string): Header {
  try {
    return headerShape.parse(JSON.parse(line))
  } catch {
    throw broken(
      "不是会务系统的备份，或者由较新版本的程序生成",
      "it is not a backup of Huiwu, or a newer version wrote it",
    )
  }
}

/** Reads the whole file and compares the checksum of every table with the header. Throws when one differs. */
export async function verifyBackup(from: BackupFile): Promise<Header> {
  const sums = new Map<string, ReturnType<typeof createHash>>()
  const header = await readBackup(
    from,
    async ({ tables }) => {
      for (const table of tables) sums.set(table.name, createHash("sha256"))
    },
    async (table, piece) => {
      sums.get(table.name)?.update(piece)
    },
  )
  for (const table of header.tables) {
    if (sums.get(table.name)?.digest("hex") === table.sha256) continue
    throw broken(`“${table.name}”的校验和不符`, `the checksum of “${table.name}” is wrong`)
  }
  return header
}
