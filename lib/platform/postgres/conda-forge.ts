import { spawn } from "node:child_process"
import { closeSync, existsSync, mkdirSync, openSync, renameSync, rmSync, statSync, symlinkSync } from "node:fs"
import { homedir } from "node:os"
import path from "node:path"
import { reasonOf } from "@/lib/platform/log"
import { bilingual } from "../operator-language"
import { foldersOnPath } from "./system"

/** On a closed network micromamba may wait for long. The start then goes on without it. */
const PATIENCE = 5 * 60_000
/** After a failed installation, starts do not wait for another one for this long. */
const PAUSE = 24 * 3_600_000

/** Shared by all data directories. Root's lies where the server's unprivileged user can reach it. */
export function condaHome(): string {
  if (process.env.HUIWU_PROGRAMS) return path.resolve(process.env.HUIWU_PROGRAMS)
  if (process.getuid?.() === 0) return "/var/lib/huiwu/programs"
  return path.join(process.env.XDG_DATA_HOME || path.join(homedir(), ".local/share"), "huiwu/programs")
}

const micromamba = (): string | undefined =>
  foldersOnPath()
    .map((folder) => path.join(folder, "micromamba"))
    .find(existsSync)

function install(program: string, prefix: string, major: number, log: string): Promise<boolean> {
  const args = ["create", "--yes", "--prefix", prefix, "--override-channels", "--channel", "conda-forge"]
  const out = openSync(log, "w")
  const child = spawn(program, [...args, `postgresql=${major}`], {
    stdio: ["ignore", out, out],
    timeout: PATIENCE,
    killSignal: "SIGKILL",
  })
  closeSync(out)
  return new Promise((resolve) => {
    child.once("error", () => resolve(false))
    child.once("exit", (code) => resolve(code === 0))
  })
}

/**
 * The folder of conda-forge's programs of a major version, which micromamba installs when it is needed for the first time.
 * Null without micromamba, or when that fails.
 */
export async function condaForge(major: number): Promise<string | null> {
  const link = path.join(condaHome(), `postgresql-${major}`)
  const bin = path.join(link, "bin")
  if (existsSync(bin)) return bin
  const program = micromamba()
  const failed = `${link}.failed.log`
  const failedAt = statSync(failed, { throwIfNoEntry: false })?.mtimeMs ?? 0
  if (!program || Date.now() - failedAt < PAUSE) return null

  // A conda environment cannot be moved. It gets a name of its own, and the link appears only when it is complete.
  const prefix = `${link}.${process.pid}-${Date.now()}`
  const log = `${prefix}.log`
  console.error(
    bilingual(`正在安装 PostgreSQL ${major}（conda-forge）…`, `Installing PostgreSQL ${major} from conda-forge…`, " "),
  )
  try {
    mkdirSync(condaHome(), { recursive: true, mode: 0o755 })
    if (await install(program, prefix, major, log)) {
      rmSync(log)
      symlinkSync(path.basename(prefix), link)
      return bin
    }
    renameSync(log, failed)
    console.error(
      bilingual(`未能安装，原因见 ${failed}。`, `It could not be installed; the reason is in ${failed}.`, " "),
    )
  } catch (error) {
    // Another start may have been quicker.
    if (!existsSync(bin)) console.error(bilingual("未能安装", `It could not be installed: ${reasonOf(error)}`, " "))
  }
  rmSync(prefix, { recursive: true, force: true })
  return existsSync(bin) ? bin : null
}
