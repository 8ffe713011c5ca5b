import { readFileSync } from "node:fs"
import path from "node:path"
import STATED_ELSEWHERE from "./licences.json"

type Versions = Readonly<Record<string, string>>

export type Locked = {
  /** Only where the package is installed under another name than its own. */
  readonly name?: string
  readonly version: string
  readonly integrity?: string
  readonly license?: string
  readonly os?: readonly string[]
  readonly cpu?: readonly string[]
  readonly dependencies?: Versions
  readonly optionalDependencies?: Versions
  readonly peerDependencies?: Versions
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>
}

/** The packages of the lock file by their folders, such as "node_modules/next". The product itself is "". */
export type Lock = ReadonlyMap<string, Locked>

export function readLock(root: string): Lock {
  const { packages } = JSON.parse(readFileSync(path.join(root, "package-lock.json"), "utf8")) as {
    packages: Record<string, Locked>
  }
  return new Map(Object.entries(packages))
}

export function lockedAt(lock: Lock, folder: string): Locked {
  const locked = lock.get(folder)
  if (!locked) throw new Error(`${folder} is not in package-lock.json`)
  return locked
}

export const nameAt = (folder: string): string => folder.replace(/^.*node_modules\//, "")

/** Where `from` finds the package `name`, as Node looks for it. */
function folderOf(lock: Lock, from: string, name: string): string | null {
  for (let at = from; ; at = at.slice(0, Math.max(0, at.lastIndexOf("/node_modules/")))) {
    const folder = `${at ? `${at}/` : ""}node_modules/${name}`
    if (lock.has(folder)) return folder
    if (!at) return null
  }
}

/** The folders of the named packages and of all that they need, on any system. Names that the lock file lacks are passed over. */
export function withDependencies(
  lock: Lock,
  names: Iterable<string>,
  isLeftOut: (folder: string) => boolean,
): string[] {
  const found = new Set<string>()
  const visit = (from: string, name: string): void => {
    const folder = folderOf(lock, from, name)
    if (!folder || found.has(folder) || isLeftOut(folder)) return
    found.add(folder)
    const { dependencies, optionalDependencies, peerDependencies, peerDependenciesMeta } = lockedAt(lock, folder)
    const peers = Object.keys(peerDependencies ?? {}).filter((peer) => !peerDependenciesMeta?.[peer]?.optional)
    for (const needed of [...Object.keys({ ...dependencies, ...optionalDependencies }), ...peers]) visit(folder, needed)
  }
  for (const name of names) visit("", name)
  return [...found]
}

/** The licence as an SPDX expression; null where none is stated. */
export function licenceAt(lock: Lock, folder: string): string | null {
  const name = nameAt(folder)
  const stated =
    (STATED_ELSEWHERE as Versions)[name] ??
    lockedAt(lock, folder).license ??
    // The lock file may list programs for other systems without their licence, which is that of the package they belong to.
    [...lock.values()].find(({ optionalDependencies }) => optionalDependencies?.[name])?.license
  if (!stated || stated === "none stated") return null
  return stated.replace("MIT/X11", "MIT").replace(/ (?:and|or|with) /g, (word) => word.toUpperCase())
}
