import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs"
import path from "node:path"
import { BILL, writeBill } from "./bill"
import { filesOfProduct, packageAt, runtimePackages } from "./contents"

/** The built server reaches some packages through links in this folder, named like "pg-587764f78a6c7a9c". */
const LINKS = ".next/node_modules/"

/**
 * Writes what the npm package holds into `folder`: the bundle's files, without the packages that differ between systems. Those
 * are the `dependencies` of package.json, and npm installs them beside it.
 */
export function writePackage(root: string, folder: string): void {
  const { dependencies, optionalDependencies } = packageAt(root, "")
  const declared = Object.keys({ ...dependencies, ...optionalDependencies })
  const packages = runtimePackages(root, declared)
  const files = filesOfProduct(root, packages)
  // An archive of npm cannot hold links, so the server's files are given the packages' own names.
  const linked = files.filter((file) => file.startsWith(LINKS)).map((file) => file.slice(LINKS.length))
  const withOwnNames = (text: string): string =>
    linked.reduce((changed, name) => changed.replaceAll(name, name.replace(/-[0-9a-f]{16}$/, "")), text)
  for (const file of files.filter((name) => !name.startsWith(LINKS))) {
    const from = path.join(root, file)
    const to = path.join(folder, file)
    mkdirSync(path.dirname(to), { recursive: true })
    if (/^\.next\/server\/.*\.js$/.test(file)) writeFileSync(to, withOwnNames(readFileSync(from, "utf8")))
    else copyFileSync(from, to)
  }
  writeBill(root, path.join(folder, BILL), { copied: packages, declared })
}
