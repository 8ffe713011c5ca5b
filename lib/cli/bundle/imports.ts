import { readdirSync, readFileSync } from "node:fs"
import path from "node:path"

/** The sources of what is compiled. Those in the root folder are added. */
const COMPILED = ["app", "components", "lib"]
const SOURCE = /(?<!\.d)\.(?:[cm]?[jt]sx?|css)$/
/** Settings of tools, which are not compiled into the product. */
const SETTINGS = /\.config\.\w+$/

const TYPES_ONLY = /^(?:import|export) type [^"'=]*?from ["'][^"']*["']/gm
/** What stands before a package's name in `import`, `require` and CSS, and in a path. */
const NAMED = /(?:\b(?:from|import|require|resolve)\s*\(?\s*["']|node_modules\/)((?:@[\w.-]+\/)?\w[\w.-]*)/g
/** A package that is no dependency, named by the script that makes data from it: name@version, licence and hash. */
const MADE_FROM = /@source (\S+)@(\S+) (.+) (sha512-\S+)/g

/** The packages that a source names. Now and then it is another word, which the lock file then does not know. */
const namesIn = (text: string): string[] =>
  [...text.replace(TYPES_ONLY, "").matchAll(NAMED)].map(([, name = ""]) => name)

const filesIn = (folder: string, recursive: boolean): string[] =>
  readdirSync(folder, { recursive, encoding: "utf8" }).map((file) => path.join(folder, file))

const read = (file: string): string => readFileSync(file, "utf8")

/** The names of the packages that the product's sources import, in the server, the browser or the command. */
export function importedPackages(root: string): Set<string> {
  const below = COMPILED.flatMap((folder) => filesIn(path.join(root, folder), true))
  const beside = filesIn(root, false).filter((file) => !SETTINGS.test(file))
  // This folder names packages in order to pack them or to leave them out.
  const own = path.join(root, "lib/cli/bundle", path.sep)
  const sources = [...below, ...beside].filter((file) => SOURCE.test(file) && !file.startsWith(own))
  return new Set(sources.map(read).flatMap(namesIn))
}

export type Unlocked = {
  readonly name: string
  readonly version: string
  readonly licence: string
  readonly integrity: string
}

/** The packages from which the scripts bin/build-* make fonts and tables: those they import, and those they name with `@source`. */
export function dataPackages(root: string): { readonly names: Set<string>; readonly unlocked: Unlocked[] } {
  const scripts = filesIn(path.join(root, "bin"), false)
    .filter((file) => path.basename(file).startsWith("build-"))
    .map(read)
  const unlocked = scripts
    .flatMap((text) => [...text.matchAll(MADE_FROM)])
    .map(([, name = "", version = "", licence = "", integrity = ""]) => ({ name, version, licence, integrity }))
  return { names: new Set(scripts.flatMap(namesIn)), unlocked }
}
