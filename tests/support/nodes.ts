import { execFile } from "node:child_process"
import { existsSync, mkdirSync, rmSync } from "node:fs"
import { homedir } from "node:os"
import path from "node:path"
import { promisify } from "node:util"
import { isInstalled } from "./installed"

const run = promisify(execFile)

/** The program, or why it cannot be had. */
export type FoundNode = { readonly program: string } | { readonly missing: string }

/** The major version of a Node.js; null when the program does not run. */
const majorOf = (program: string): Promise<number | null> =>
  run(program, ["--version"]).then(
    ({ stdout }) => Number.parseInt(stdout.slice(1), 10),
    () => null,
  )

async function install(major: number): Promise<FoundNode> {
  const folder = path.join(process.env.XDG_CACHE_HOME || path.join(homedir(), ".cache"), "huiwu", `node-${major}`)
  const program = path.join(folder, "bin/node")
  if ((await majorOf(program)) === major) return { program }
  if (!isInstalled("micromamba"))
    return { missing: `there is no Node.js ${major}: name it in HUIWU_NODE_${major}, or put micromamba on the PATH` }
  // An installation that was interrupted has left a folder, which micromamba would refuse.
  if (existsSync(folder)) rmSync(folder, { recursive: true })
  mkdirSync(path.dirname(folder), { recursive: true })
  try {
    await run("micromamba", ["create", "-y", "-p", folder, "-c", "conda-forge", `nodejs=${major}`], { maxBuffer: 1e8 })
    return { program }
  } catch (error) {
    return { missing: `micromamba could not install Node.js ${major}: ${(error as Error).message}` }
  }
}

/**
 * Finds a Node.js of this major version: the one named in HUIWU_NODE_<major>, the one that runs the tests, or one from conda-forge,
 * which is installed once into the user's cache. Throws when the setting names something else.
 */
export async function findNode(major: number): Promise<FoundNode> {
  const named = process.env[`HUIWU_NODE_${major}`]
  if (named && (await majorOf(named)) !== major) throw new Error(`HUIWU_NODE_${major} is no Node.js ${major}: ${named}`)
  if (named) return { program: named }
  return Number.parseInt(process.versions.node, 10) === major ? { program: process.execPath } : install(major)
}
