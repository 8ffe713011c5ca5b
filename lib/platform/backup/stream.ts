import { createReadStream } from "node:fs"
import { mkdir, mkdtemp, readdir, rm, stat } from "node:fs/promises"
import { tmpdir } from "node:os"
import path from "node:path"
import { runAside } from "../aside"
import { asker } from "../asker"
import { databaseUrl } from "../db"
import { productVersion } from "../health"
import { log, reasonOf } from "../log"
import { writeBackup } from "./write"

const writeAside = runAside("lib/platform/backup/write", { writeBackup })

const PREFIX = "huiwu-download-"
const DAY = 86_400_000

export type BackupStream = {
  readonly content: ReadableStream<Uint8Array>
  readonly bytes: number
  readonly rows: number
}

const remove = (folder: string): Promise<void> =>
  rm(folder, { recursive: true, force: true, maxRetries: 3 }).catch((error: unknown) =>
    log.warn("backup.left_behind", { folder, reason: reasonOf(error) }),
  )

/** A new folder in the data directory. Removes those that a killed server left there. */
async function makeFolderIn(data: string): Promise<string> {
  const parent = path.join(data, "downloads")
  await mkdir(parent, { recursive: true, mode: 0o700 })
  for (const name of (await readdir(parent)).filter((entry) => entry.startsWith(PREFIX))) {
    const folder = path.join(parent, name)
    if ((await stat(folder)).mtimeMs < Date.now() - DAY) await remove(folder)
  }
  return mkdtemp(path.join(parent, PREFIX))
}

/** The system's temporary folder is often kept in memory, so it serves only where the data directory cannot be written. */
function makeFolder(): Promise<string> {
  const temporary = (): Promise<string> => mkdtemp(path.join(tmpdir(), PREFIX))
  return process.env.HUIWU_DATA ? makeFolderIn(process.env.HUIWU_DATA).catch(temporary) : temporary()
}

/** Reads the file only as fast as the browser takes it, and removes its folder when the reading ends for any reason. */
function readAndRemove(file: string): ReadableStream<Uint8Array> {
  const source = createReadStream(file).once("close", () => void remove(path.dirname(file)))
  const pieces: AsyncIterator<Buffer> = source[Symbol.asyncIterator]()
  const close = (): void => void source.destroy()
  // The framework neither reads nor cancels the answer to a browser that has already left.
  const gone = asker()?.gone
  gone?.addEventListener("abort", close)
  if (gone?.aborted) close()
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await pieces.next()
      if (done) controller.close()
      else controller.enqueue(value)
    },
    cancel: close,
  })
}

/**
 * A new backup, sealed with `passphrase`. A process beside the web server writes it to disk, with the web server's database role. The
 * file is removed when `content` has been read or cancelled.
 */
export async function streamNewBackup(passphrase: string, madeAt: Date): Promise<BackupStream> {
  const folder = await makeFolder()
  try {
    const file = path.join(folder, "backup.huiwu")
    const about = { version: productVersion(), madeAt, key: passphrase }
    const { tables } = await writeAside(databaseUrl(), file, about)
    const { size } = await stat(file)
    return { content: readAndRemove(file), bytes: size, rows: tables.reduce((sum, table) => sum + table.rows, 0) }
  } catch (error) {
    await remove(folder)
    throw error
  }
}
