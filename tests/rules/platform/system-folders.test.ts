import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterAll, expect, test, vi } from "vitest"
import { systemFolders } from "@/lib/platform/postgres/system"

const prefix = realpathSync(mkdtempSync(path.join(tmpdir(), "huiwu-brew-")))
afterAll(() => {
  vi.unstubAllEnvs()
  rmSync(prefix, { recursive: true })
})

test("finds Homebrew's PostgreSQL, which is not on the PATH, newest first", () => {
  mkdirSync(path.join(prefix, "opt"))
  for (const formula of ["postgresql@14", "postgresql@17", "other@18"]) {
    const keg = path.join(prefix, "Cellar", formula, "1.0")
    mkdirSync(path.join(keg, "bin"), { recursive: true })
    writeFileSync(path.join(keg, "bin/postgres"), "")
    symlinkSync(keg, path.join(prefix, "opt", formula))
  }
  mkdirSync(path.join(prefix, "bin"))
  writeFileSync(path.join(prefix, "bin/brew"), "")
  vi.stubEnv("PATH", path.join(prefix, "bin"))
  expect(systemFolders().filter((folder) => folder.startsWith(prefix))).toEqual([
    `${prefix}/Cellar/postgresql@17/1.0/bin`,
    `${prefix}/Cellar/postgresql@14/1.0/bin`,
  ])
})
