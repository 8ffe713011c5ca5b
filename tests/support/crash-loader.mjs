import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, writeFileSync } from "node:fs"
import { basename, join, relative } from "node:path"
import { pathToFileURL } from "node:url"
import { root, stampOf } from "../../bin/load.mjs"
import { shiftDate } from "./shift-date.mjs"
import "./thrifty.mjs"

const KEPT = join(root, "test-results/scripts")

/**
 * A script of the tests is compiled once, until one of its sources changes: loading them one by one takes seconds at every start.
 * Two processes may compile it at once, so each writes a folder of its own.
 */
async function compiled(module) {
  const manifest = join(KEPT, `${basename(module)}.json`)
  const kept = existsSync(manifest) ? JSON.parse(readFileSync(manifest, "utf8")) : null
  if (kept && stampOf(kept.sources) === kept.stamp) return join(KEPT, kept.folder, `${module}.js`)
  const { compileInto } = await import("../../bin/compile.mjs")
  mkdirSync(KEPT, { recursive: true })
  const folder = mkdtempSync(join(KEPT, `${basename(module)}-`))
  const read = await compileInto(folder, module)
  const sources = ["package-lock.json", ...read.filter((file) => !file.includes("node_modules/"))]
  const written = join(folder, "manifest.json")
  writeFileSync(written, JSON.stringify({ folder: basename(folder), sources, stamp: stampOf(sources) }))
  renameSync(written, manifest)
  return join(folder, `${module}.js`)
}

async function asItIs(file) {
  ;(await import("tsx/esm/api")).register({ tsconfig: join(root, "tsconfig.json") })
  return file
}

shiftDate(Number(process.env.HUIWU_TEST_DATE_SHIFT ?? 0))
const [file, ...argv] = process.argv.slice(2)
process.argv = [process.argv[0], file, ...argv]
const [, module] = /^(tests\/support\/scripts\/.+)\.ts$/.exec(relative(root, file)) ?? []
await import(pathToFileURL(await (module ? compiled(module) : asItIs(file))).href)
