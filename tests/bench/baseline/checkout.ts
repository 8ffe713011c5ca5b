import { execFileSync, spawn } from "node:child_process"
import { copyFileSync, existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs"
import { homedir } from "node:os"
import path from "node:path"
import { productRoot } from "@/lib/platform/root"
import { type Run, runOf } from "../../support/crash"

/** Release 0.5.0, the last whose mails and personal pages had no design. */
export const BASELINE = "36f3aca5a"

/** What `npm run` sets names this checkout, and must not reach the other one. */
const OF_THIS_NPM = /^(?:INIT_CWD|npm_(?!config_(?:registry|cache|userconfig)))/

function envIn(root: string): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(([name]) => !OF_THIS_NPM.test(name))
  return { ...Object.fromEntries(inherited), NODE_ENV: "production", HUIWU_ROOT: root }
}

/** The folder of the baseline, with its own packages and build. The first call makes it from git's history, which takes minutes. */
export function checkOutBaseline(commit: string = BASELINE): string {
  const root = path.join(homedir(), ".cache", "huiwu", `baseline-${commit}`)
  const done = path.join(root, ".built")
  if (existsSync(done)) return root
  process.stderr.write(`building ${commit} in ${root}\n`)
  rmSync(root, { recursive: true, force: true })
  mkdirSync(root, { recursive: true })
  const archive = execFileSync("git", ["archive", commit], { cwd: productRoot(), maxBuffer: 2 ** 30 })
  execFileSync("tar", ["-x"], { cwd: root, input: archive })
  for (const command of ["ci --include=dev", "run build"])
    execFileSync("npm", command.split(" "), { cwd: root, env: envIn(root), stdio: ["ignore", 2, 2] })
  writeFileSync(done, "")
  return root
}

/** Runs a script of this folder on the sources in `root`. It may import only what the baseline has too. */
export function runIn(root: string, script: string, argv: readonly string[]): Run {
  const [own, file] = [productRoot(), root].map((folder) => path.join(folder, "tests/bench/baseline", script)) as [
    string,
    string,
  ]
  if (file !== own) {
    mkdirSync(path.dirname(file), { recursive: true })
    copyFileSync(own, file)
  }
  const loader = path.join(root, "tests/support/crash-loader.mjs")
  return runOf(spawn(process.execPath, [loader, file, ...argv], { cwd: root, env: envIn(root) }))
}
