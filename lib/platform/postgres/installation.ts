import { spawnSync } from "node:child_process"
import { existsSync, readFileSync, realpathSync } from "node:fs"
import path from "node:path"
import { isEnglishOnly } from "../operator-language"
import { condaForge, condaHome } from "./conda-forge"
import { LauncherError, NoOwnServer } from "./launcher-error"
import { isNpmCopy, npmCopy } from "./npm-copy"
import type { Place } from "./place"
import { systemFolders } from "./system"

export const OLDEST_MAJOR = 14
/** What conda-forge is asked for when a data directory is new. */
const PREFERRED_MAJOR = 18

/** A PostgreSQL that can serve the product. `bin` is the folder of initdb and postgres. */
export type Installation = { readonly bin: string; readonly major: number }
export type Words = { readonly zh: string; readonly en: string }

/** The guard against double booking needs btree_gist, which some systems pack separately (postgresql-contrib). */
function hasExtension(bin: string, major: number): boolean {
  const usual = ["../share", "../share/postgresql", "../share/pgsql", `../../../../share/postgresql/${major}`]
  const isIn = (share: string): boolean => existsSync(path.resolve(bin, share, "extension/btree_gist.control"))
  if (usual.some(isIn)) return true
  const asked = spawnSync(path.join(bin, "pg_config"), ["--sharedir"], { encoding: "utf8" })
  return asked.status === 0 && isIn(asked.stdout.trim())
}

/** The installation in a folder, or why the server's user cannot use it. */
function examine(bin: string, owner: Place["owner"]): Installation | Words {
  if (!["initdb", "postgres"].every((name) => existsSync(path.join(bin, name))))
    return { zh: "其中没有 initdb 和 postgres", en: "initdb and postgres are not there" }
  const { stdout } = spawnSync(path.join(bin, "postgres"), ["--version"], { ...owner, cwd: "/", encoding: "utf8" })
  const major = Number(/\(PostgreSQL\) (\d+)/.exec(stdout ?? "")?.[1])
  if (!major) return { zh: "数据库用户无法运行其中的程序", en: "the database's user cannot run its programs" }
  if (major < OLDEST_MAJOR)
    return {
      zh: `版本为 ${major}，需要 ${OLDEST_MAJOR} 以上`,
      en: `it is ${major}, and ${OLDEST_MAJOR} or later is needed`,
    }
  if (!hasExtension(bin, major)) return { zh: "缺少扩展 btree_gist", en: "the extension btree_gist is missing" }
  return { bin, major }
}

/** HUIWU_POSTGRES names the folder of the programs, or the one above it. */
function namedFolder(): string | null {
  if (!process.env.HUIWU_POSTGRES) return null
  const named = path.resolve(process.env.HUIWU_POSTGRES)
  return existsSync(path.join(named, "bin/postgres")) ? path.join(named, "bin") : named
}

/** The folders to try, in order. A later one is installed or copied only when no earlier one serves. */
async function* candidates(place: Place, major: number | null): AsyncGenerator<string | null> {
  const named = namedFolder()
  const found = named && examine(named, place.owner)
  if (found && !("bin" in found))
    throw new LauncherError(
      `HUIWU_POSTGRES 指定的 ${named} 无法使用：${found.zh}。`,
      `${named}, which HUIWU_POSTGRES names, cannot be used: ${found.en}.`,
    )
  yield named
  yield* systemFolders()
  yield await condaForge(major ?? PREFERRED_MAJOR)
  yield await npmCopy(path.dirname(place.cluster), place.owner !== undefined)
}

/**
 * The first PostgreSQL that can serve a data directory: the named one, the system's, conda-forge's, or the copy from npm.
 * `major` is the version that made the directory, and no other can open it; null for a new one.
 */
export async function chooseInstallation(place: Place, major: number | null): Promise<Installation> {
  for await (const bin of candidates(place, major)) {
    const found = bin && examine(bin, place.owner)
    if (found && "bin" in found && (major === null || found.major === major)) return found
  }
  throw major === null
    ? new NoOwnServer(
        `本机没有可用的 PostgreSQL。请安装 ${OLDEST_MAJOR} 以上版本（如 apt-get install postgresql），或将 DATABASE_URL 设为外部 PostgreSQL 的地址。`,
        `This machine has no PostgreSQL that can be used. Install ${OLDEST_MAJOR} or later (apt-get install postgresql), or set DATABASE_URL to the address of an external one.`,
      )
    : new LauncherError(
        `数据目录由 PostgreSQL ${major} 建立，本机没有该版本。请安装 PostgreSQL ${major}，必要时以 HUIWU_POSTGRES 指定其目录；也可将备份恢复到新的数据目录。`,
        `The data directory was made by PostgreSQL ${major}, which this machine does not have. Install PostgreSQL ${major} and, if it is not found, name its folder in HUIWU_POSTGRES. Or restore a back-up into a new data directory.`,
      )
}

const real = (folder: string): string => (existsSync(folder) ? realpathSync(folder) : folder)

function sourceOf(bin: string): Words {
  const named = namedFolder()
  if (named && real(named) === real(bin))
    return { zh: "由 HUIWU_POSTGRES 指定", en: "the one that HUIWU_POSTGRES names" }
  if (isNpmCopy(bin))
    return { zh: "npm 随附的副本，不随系统更新", en: "the copy from npm, which gets no updates from the system" }
  if (real(bin).startsWith(real(condaHome()) + path.sep)) return { zh: "来自 conda-forge", en: "conda-forge's" }
  return { zh: "本机安装", en: "installed on this machine" }
}

/** Says which installation serves a data directory. The server itself writes down how it was started. */
export function describeRunning(place: Place, version: string): Words {
  const [program = ""] = readFileSync(path.join(place.cluster, "postmaster.opts"), "utf8").split(' "')
  const bin = path.dirname(program)
  const { zh, en } = sourceOf(bin)
  return {
    zh: `PostgreSQL ${version}，${zh}（${bin}）`,
    en: isEnglishOnly() ? `PostgreSQL ${version}, ${en} (${bin})` : en,
  }
}
