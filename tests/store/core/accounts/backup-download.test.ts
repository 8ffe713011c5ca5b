import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterAll, afterEach, beforeEach, expect, test, vi } from "vitest"
import { POST } from "@/app/(office)/admin/backup/file/route"
import { main } from "@/lib/cli/main"
import { LIMITS } from "@/lib/core/accounts/rules/throttle"
import { signIn } from "@/lib/core/accounts/store/sign-in"
import { ROLES } from "@/lib/kernel/actor"
import { asking } from "@/lib/platform/asker"
import { closeDb, db } from "@/lib/platform/db"
import { hashPassword } from "@/lib/platform/password-hash"
import { seal } from "@/lib/platform/sealed"
import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"
import { thisVisitor } from "@/lib/platform/visitor"
import { makeDatabase } from "@/tests/support/clone"
import { commandOf } from "@/tests/support/command"
import { asOwner, freshDatabase } from "@/tests/support/database"
import { jar } from "@/tests/support/framework/headers"
import { expectConsole } from "@/tests/support/quiet"

// With the web server's restricted role.
freshDatabase({ forEachTest: true })

const PASSWORD = "kp7-3mdx-q9"
const PASSPHRASE = "砚台 fjord-83 quartz"
const passwordHash = await hashPassword(PASSWORD)
const data = mkdtempSync(path.join(tmpdir(), "huiwu-data-"))

const account = (id: string) => ({ id, loginName: id, displayName: id, passwordHash, mustChangePassword: false })
const recorded = () => db().auditEntry.findMany({ where: { action: "office.backup_download" } })
const leftOnDisk = (): string[] => readdirSync(path.join(data, "downloads"))

function download(input: object = {}): Promise<Response> {
  const body = JSON.stringify({ password: PASSWORD, passphrase: PASSPHRASE, repeated: PASSPHRASE, ...input })
  return POST(new Request("http://localhost/admin/backup/file", { method: "POST", body }), {})
}
const refusal = async (input?: object): Promise<string> => (await (await download(input)).json()).code
const signInAs = async (loginName: string, code = "") =>
  signIn({ loginName, password: PASSWORD, code }, await thisVisitor())

beforeEach(async () => {
  vi.stubEnv("HUIWU_DATA", data)
  await db().user.create({ data: { ...account("admin"), role: "ADMINISTRATOR", sessions: { create: { id: "s" } } } })
  jar.set(SESSION_COOKIE, await makeSessionToken({ userId: "admin", sessionId: "s", since: nowSeconds() }))
})
afterEach(() => {
  vi.unstubAllEnvs()
  jar.clear()
})
afterAll(() => rmSync(data, { recursive: true }))

test("a download is recorded, and restores into an installation with another secret, where people sign in", async () => {
  await db().user.create({
    data: { ...account("careful"), role: "CLERK", secondFactor: seal("AAAA", "second-factor") },
  })
  // The command line trims the passphrase, so the browser must too.
  const answer = await download({ passphrase: `${PASSPHRASE} ` })
  const bytes = Buffer.from(await answer.arrayBuffer())
  expect(answer.headers.get("content-length")).toBe(String(bytes.length))
  expect(await recorded()).toMatchObject([{ actorId: "admin" }])
  await expect.poll(leftOnDisk, { timeout: 60_000 }).toEqual([])

  const [file = "", key = ""] = ["backup.huiwu", "passphrase.txt"].map((name) => path.join(data, name))
  writeFileSync(file, bytes)
  writeFileSync(key, `\uFEFF${PASSPHRASE}\r\n`)
  const huiwu = (...words: string[]) => commandOf(main)(...words, "--data", data)
  const other = await makeDatabase()
  try {
    await closeDb()
    vi.stubEnv("DATABASE_URL", other.url)
    expect(await huiwu("restore", file)).toMatchObject({ code: 1, err: expect.stringContaining("--key") })
    vi.stubEnv("NEXTAUTH_SECRET", "the secret of quite another installation")
    expect(await huiwu("restore", file, "--key", key)).toMatchObject({
      code: 0,
      out: expect.stringMatching(/cannot sign in yet.*: careful\. .*reset-second-factor/),
    })
    expect(await signInAs("admin")).toMatchObject({ id: "admin" })
    expect(await signInAs("careful")).toBe("code_needed")
    expect(await huiwu("reset-second-factor", "careful")).toMatchObject({ code: 0 })
    expect(await signInAs("careful")).toMatchObject({ id: "careful" })
  } finally {
    await closeDb()
    await other.drop()
  }
})

test("a download that the browser gives up leaves nothing on the server", async () => {
  const answer = await download()
  await answer.body?.cancel()
  await expect.poll(leftOnDisk, { timeout: 60_000 }).toEqual([])
})

test("nor does one whose browser has left before the answer", async () => {
  const answer = await asking({ user: "", address: "", gone: AbortSignal.abort() }, download)
  expect(answer.status).toBe(200)
  await expect.poll(leftOnDisk, { timeout: 60_000 }).toEqual([])
  await expect(answer.arrayBuffer()).rejects.toThrow()
})

test("a backup that fails is refused in words, and is neither recorded nor left on the server", async () => {
  expectConsole(/backup_download_failed/)
  await asOwner('CREATE TABLE "Unreadable" (id int)')
  expect(await refusal()).toBe("backup_failed")
  expect([await recorded(), leftOnDisk()]).toEqual([[], []])
})

test("no other role gets one, and no administrator once the administration is divided", async () => {
  for (const role of ROLES.filter((name) => name !== "ADMINISTRATOR")) {
    await db().user.update({ where: { id: "admin" }, data: { role } })
    expect(await refusal(), role).toBe("not_allowed")
  }
  await db().user.update({ where: { id: "admin" }, data: { role: "ADMINISTRATOR" } })
  await db().user.create({ data: { ...account("auditor"), role: "AUDITOR" } })
  expect(await refusal()).toBe("not_allowed")
})

test("wrong passwords count with those at sign-in, until the right one has to wait too", async () => {
  for (let tries = 0; tries < LIMITS.place; tries++)
    expect(await refusal({ password: "a guess" })).toBe("current_password_wrong")
  expect(await refusal()).toBe("current_password_wrong")
  expect(await signInAs("admin")).toBeNull()
  expect(await recorded()).toEqual([])
})

test("an account of the identity provider needs a password that its owner chose", async () => {
  await db().session.updateMany({ data: { byProvider: true } })
  for (const change of [{ passwordHash: "" }, { passwordHash, mustChangePassword: true }]) {
    await db().user.update({ where: { id: "admin" }, data: change })
    expect(await refusal()).toBe("no_own_password")
  }
})

test("the passphrase is typed twice, is hard to guess and is not the password", async () => {
  const twice = (passphrase: string) => ({ passphrase, repeated: passphrase })
  expect(await refusal({ repeated: `${PASSPHRASE}x` })).toBe("passphrases_differ")
  for (const weak of ["fjord-83 qz", "password123456", "㍿㌔ fjord-83"])
    expect(await refusal(twice(weak)), weak).toBe("passphrase_weak")
  expect(await refusal({ password: PASSPHRASE })).toBe("passphrase_is_password")
  expect(await refusal({ password: 7 })).toBe("bad_input")
})
