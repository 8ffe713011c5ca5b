import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { beforeEach, expect, onTestFinished, test, vi } from "vitest"
import { main } from "@/lib/cli/main"
import { db } from "@/lib/platform/db"
import { freshDatabase } from "@/tests/support/database"
import { expectConsole } from "@/tests/support/quiet"
import { auditActions, makeUser, PASSWORD, trySignIn } from "./office"

freshDatabase()

let printed: string[]
beforeEach(() => {
  printed = []
  vi.spyOn(console, "log").mockImplementation((text: string) => void printed.push(text))
})

test("whoever runs the server unlocks an account, gives it a password and ends its sessions", async () => {
  const { user } = await makeUser("li", "ADMINISTRATOR")
  for (let n = 0; n < 5; n++) await trySignIn("li", "wrong-wrong-wrong")
  expect(await trySignIn("li", PASSWORD)).toBeNull()

  expect(await main(["unlock", "LI"])).toBe(0)
  expect(await trySignIn("li", PASSWORD)).toMatchObject({ id: user.id })

  expect(await main(["reset-password", "li"])).toBe(0)
  const password = /^ {2}(\S+)$/m.exec(printed.join("\n"))?.[1] ?? ""
  expect(await trySignIn("li", PASSWORD)).toBeNull()
  expect(await trySignIn("li", password)).toMatchObject({ id: user.id })

  expect(await db().session.count()).toBe(1)
  expect(await main(["sessions", "li"])).toBe(0)
  expect(await db().session.count()).toBe(0)
  expect(await auditActions()).toEqual(
    expect.arrayContaining(["account.unlock", "account.reset_password", "account.end_sessions"]),
  )
})

test("a new password needs no secret in the environment, as the data folder has it", async () => {
  await makeUser("wang", "ADMINISTRATOR")
  const data = mkdtempSync(path.join(tmpdir(), "huiwu-account-"))
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(data, { recursive: true })
  })
  writeFileSync(path.join(data, "secret"), process.env.NEXTAUTH_SECRET)
  vi.stubEnv("NEXTAUTH_SECRET", "")
  expect(await main(["reset-password", "wang", "--data", data])).toBe(0)
})

test("an account that does not exist is named, a missing name too", async () => {
  expectConsole(/There is no account “nobody”/)
  expect(await main(["unlock", "nobody"])).toBe(1)
  expectConsole(/huiwu sessions NAME/)
  expect(await main(["sessions"])).toBe(2)
})
