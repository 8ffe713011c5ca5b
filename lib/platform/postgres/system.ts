import { existsSync, readdirSync, realpathSync } from "node:fs"
import path from "node:path"

export const foldersOnPath = (): string[] => (process.env.PATH ?? "").split(path.delimiter).filter(path.isAbsolute)

/** Where the `brew` on the PATH is, and Homebrew's usual places on Apple silicon, Intel Macs and Linux. */
const homebrewPrefixes = (): string[] => [
  ...foldersOnPath()
    .filter((bin) => existsSync(path.join(bin, "brew")))
    .map((bin) => path.dirname(bin)),
  "/opt/homebrew",
  "/usr/local",
  "/home/linuxbrew/.linuxbrew",
]

/** Where packages keep each major version off the PATH: Debian's and Ubuntu's, PostgreSQL's own for Red Hat's family, and Homebrew's. */
const versionedFolders = (): { parent: string; name: RegExp }[] => [
  { parent: "/usr/lib/postgresql", name: /^(\d+)$/ },
  { parent: "/usr", name: /^pgsql-(\d+)$/ },
  ...homebrewPrefixes().map((prefix) => ({ parent: path.join(prefix, "opt"), name: /^postgresql@(\d+)$/ })),
]

/** The folders in which the system may have a PostgreSQL server: its packages, newest first, and then the PATH. */
export function systemFolders(): string[] {
  const packaged = versionedFolders()
    .filter(({ parent }) => existsSync(parent))
    .flatMap(({ parent, name }) =>
      readdirSync(parent).map((entry) => ({
        bin: path.join(parent, entry, "bin"),
        major: Number(name.exec(entry)?.[1]),
      })),
    )
    .filter(({ major }) => major > 0)
    .sort((a, b) => b.major - a.major)
    .map(({ bin }) => bin)
  const servers = [...packaged, ...foldersOnPath()].map((bin) => path.join(bin, "postgres")).filter(existsSync)
  return [...new Set(servers.map((server) => path.dirname(realpathSync(server))))]
}
