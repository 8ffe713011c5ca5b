import { spawn, spawnSync } from "node:child_process"
import { once } from "node:events"
import { existsSync, readdirSync, statSync } from "node:fs"
import path from "node:path"
import { bilingual } from "@/lib/platform/operator-language"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { productRoot } from "@/lib/platform/root"

const at = (...parts: string[]): string => path.join(productRoot(), ...parts)

/** The file that identifies the built server; HUIWU_DIST sets another folder. */
const mark = (): string => at(process.env.HUIWU_DIST ?? ".next", "BUILD_ID")

export const isBuilt = (): boolean => existsSync(mark())

function newest(folder: string): number {
  let latest = 0
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const file = path.join(folder, entry.name)
    latest = Math.max(latest, entry.isDirectory() ? newest(file) : statSync(file).mtimeMs)
  }
  return latest
}

/** A bundle (bundle.ts) or an installed package holds no sources: it stays as it was built. */
const isBundle = (): boolean => !existsSync(at("app"))

/** Refuses a command for developers outside a checkout. */
export function needsSources(): void {
  if (isBundle()) throw new LauncherError("此命令需要源代码。", "This command needs the sources.")
}

/** True when the built server is older than its sources. */
export function isStale(): boolean {
  if (!isBuilt()) return true
  if (isBundle()) return false
  const built = statSync(mark()).mtimeMs
  const folders = ["app", "bin/server-library", "components", "lib", "messages", "prisma/schema", "public"]
    .map((name) => at(name))
    .filter(existsSync)
  const files = readdirSync(at())
    .filter((name) => /^package-lock\.json$|(?<!^next-env\.d|^vitest\.config)\.(?:ts|mjs)$/.test(name))
    .map((name) => at(name))
  return Math.max(...folders.map(newest), ...files.map((file) => statSync(file).mtimeMs)) > built
}

/** Whether what bin/generate.mjs writes is there and newer than its sources. */
export function isGenerated(): boolean {
  if (isBundle()) return true
  const last = at(".compiled/manifest.json")
  const sources = ["prisma/schema", "app", "components", "lib", "messages"].map((name) => newest(at(name)))
  return existsSync(last) && statSync(last).mtimeMs >= Math.max(...sources)
}

const settings = (): NodeJS.ProcessEnv => ({ ...process.env, NODE_ENV: "production", NEXT_TELEMETRY_DISABLED: "1" })

export function generate(): void {
  if (isGenerated()) return
  const { status } = spawnSync(process.execPath, [at("bin/generate.mjs")], {
    cwd: productRoot(),
    env: settings(),
    stdio: ["ignore", "inherit", "inherit"],
  })
  if (status !== 0) throw new LauncherError("未能生成数据库客户端。", "Generating the database client failed.")
}

/** The stages of a build, by the words with which Next begins each. */
const STAGES = [
  ["", "编译，需要几分钟", "compiling, a few minutes"],
  ["Collecting page data", "整理页面", "collecting pages"],
  ["Finalizing page optimization", "收尾", "finishing"],
] as const
/** How often a stage says that it is still running (milliseconds). */
const SIGN_OF_LIFE = 20_000

/** Builds the server, and says how far it is. What Next prints is shown only when it fails. */
export async function build(signal?: AbortSignal): Promise<void> {
  const began = Date.now()
  let output = ""
  let stage = 0
  const tell = (): void => {
    const seconds = Math.round((Date.now() - began) / 1000)
    const [, zh, en] = STAGES[stage] ?? STAGES[0]
    console.log(
      bilingual("正在构建", `Building: ${stage + 1}/${STAGES.length} ${bilingual(zh, en, " ")} (${seconds} s)`, " "),
    )
  }
  const hear = (piece: Buffer): void => {
    output += piece.toString()
    const reached = STAGES.findLastIndex(([words]) => output.includes(words))
    if (reached === stage) return
    stage = reached
    tell()
  }
  tell()
  const timer = setInterval(tell, SIGN_OF_LIFE)
  const child = spawn(process.execPath, [at("node_modules/next/dist/bin/next"), "build"], {
    cwd: productRoot(),
    env: settings(),
    stdio: ["ignore", "pipe", "pipe"],
    signal,
  })
  child.stdout.on("data", hear)
  child.stderr.on("data", hear)
  const [status] = await once(child, "close").finally(() => clearInterval(timer))
  if (status === 0) return
  console.error(output)
  throw new LauncherError("构建失败，原因见上。", "The build failed; see the reason above.")
}
