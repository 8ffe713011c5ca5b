import { spawnSync } from "node:child_process"
import { existsSync, readdirSync, statSync } from "node:fs"
import path from "node:path"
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

/** A bundle (bundle.ts) holds no sources of pages: it stays as it was built. */
const isBundle = (): boolean => !existsSync(at("app"))

/** True when the built server is older than its sources. */
export function isStale(): boolean {
  if (!isBuilt()) return true
  if (isBundle()) return false
  const built = statSync(mark()).mtimeMs
  const folders = ["app", "components", "lib", "messages", "prisma/schema"].map((name) => at(name)).filter(existsSync)
  const files = ["package-lock.json", "next.config.mjs", "postcss.config.mjs", "instrumentation.ts"]
    .map((name) => at(name))
    .filter(existsSync)
  return Math.max(...folders.map(newest), ...files.map((file) => statSync(file).mtimeMs)) > built
}

/** Runs bin/generate.mjs when what it writes is missing or older than its sources. */
export function generate(): void {
  if (isBundle()) return
  const last = at(".compiled/manifest.json")
  const sources = ["prisma/schema", "app", "components", "lib"].map((name) => newest(at(name)))
  if (existsSync(last) && statSync(last).mtimeMs >= Math.max(...sources)) return
  runNode([at("bin/generate.mjs")], "未能生成数据库客户端。", "Generating the database client failed.")
}

export function build(): void {
  console.log("正在构建，约需一至两分钟… Building, this takes a minute or two…")
  runNode(
    [at("node_modules/next/dist/bin/next"), "build"],
    "构建失败，原因见上。",
    "The build failed; see the reason above.",
  )
}

function runNode(args: string[], zh: string, en: string): void {
  const env = { ...process.env, NODE_ENV: "production", NEXT_TELEMETRY_DISABLED: "1" } as NodeJS.ProcessEnv
  const done = spawnSync(process.execPath, args, { cwd: productRoot(), env, stdio: ["ignore", "inherit", "inherit"] })
  if (done.status !== 0) throw new LauncherError(zh, en)
}
