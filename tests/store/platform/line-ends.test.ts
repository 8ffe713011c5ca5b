import { createHash } from "node:crypto"
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { expect, onTestFinished, test, vi } from "vitest"
import { migrate } from "@/lib/platform/migrate"
import { knownMigrations } from "@/lib/platform/schema-version"
import { makeDatabase } from "@/tests/support/clone"
import { ask } from "@/tests/support/whole-state"

const withCrlf = (name) => readFileSync(`prisma/migrations/${name}/migration.sql`, "utf8").replace(/\r?\n/g, "\r\n")

test("a checkout with CRLF opens a database that was made with LF", async () => {
  const { url, drop } = await makeDatabase()
  const root = mkdtempSync(`${tmpdir()}/huiwu-crlf-`)
  onTestFinished(async () => {
    vi.unstubAllEnvs()
    rmSync(root, { recursive: true })
    await drop()
  })
  for (const name of knownMigrations()) {
    mkdirSync(`${root}/prisma/migrations/${name}`, { recursive: true })
    writeFileSync(`${root}/prisma/migrations/${name}/migration.sql`, withCrlf(name))
  }
  vi.stubEnv("HUIWU_ROOT", root)
  expect((await migrate(url)).applied).toEqual([])
})

test("a database that an earlier release made from a checkout with CRLF opens", async () => {
  const { url, drop } = await makeDatabase()
  onTestFinished(drop)
  const checksum = createHash("sha256").update(withCrlf("0001_init")).digest("hex")
  await ask(url, `UPDATE _prisma_migrations SET checksum = '${checksum}' WHERE migration_name = '0001_init'`)
  expect((await migrate(url)).applied).toEqual([])
})
