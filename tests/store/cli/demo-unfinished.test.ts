import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { expect, onTestFinished, test, vi } from "vitest"
import { loadWhole } from "@/lib/cli/demo/unfinished"
import { db } from "@/lib/platform/db"
import { makeDatabase } from "@/tests/support/clone"
import { ask } from "@/tests/support/whole-state"

const addUser = (name: string) =>
  db().user.create({ data: { loginName: name, displayName: name, role: "CLERK", passwordHash: "" } })

const NOBODY = "SELECT 1"
const SIGN_IN = `INSERT INTO "AuditEntry" ("actorId", "actorName", action, "subjectKind", "subjectId", "subjectTitle")
  VALUES ('half', 'half', 'account.sign_in', 'user', 'half', 'half')`
const COLLEAGUE = `INSERT INTO "User" (id, "loginName", "displayName", role, "passwordHash") VALUES ('c', 'colleague', 'c', 'CLERK', '')`

test.each([
  ["an interrupted loading of an empty database is thrown away", NOBODY, true, NOBODY, []],
  ["a finished one is kept", NOBODY, false, NOBODY, ["first"]],
  ["an interrupted one is kept when somebody has signed in since", NOBODY, true, SIGN_IN, ["first"]],
  ["a database that had an account before is never emptied", COLLEAGUE, true, NOBODY, ["colleague", "first"]],
])("%s", async (_, before, isInterrupted, between, kept) => {
  const { url, drop } = await makeDatabase()
  const data = mkdtempSync(path.join(tmpdir(), "huiwu-demo-"))
  const quiet = vi.spyOn(console, "log").mockImplementation(() => undefined)
  onTestFinished(async () => {
    quiet.mockRestore()
    rmSync(data, { recursive: true })
    await drop()
  })
  await ask(url, before)
  const first = loadWhole(url, data, async () => {
    await addUser("first")
    if (isInterrupted) throw new Error("interrupted")
  })
  await (isInterrupted ? expect(first).rejects.toThrow("interrupted") : first)
  await ask(url, between)
  const found = await loadWhole(url, data, () => db().user.findMany({ orderBy: { loginName: "asc" } }))
  expect(found.map(({ loginName }) => loginName)).toEqual(kept)
})
