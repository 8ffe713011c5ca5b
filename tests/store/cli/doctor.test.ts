import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterAll, expect, onTestFinished, test, vi } from "vitest"
import { run } from "@/lib/cli/doctor"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { hashPassword } from "@/lib/platform/password-hash"
import { seal } from "@/lib/platform/sealed"
import { commandOf, type Done } from "@/tests/support/command"
import { asOwner, freshDatabase } from "@/tests/support/database"
import { localServer } from "@/tests/support/local-server"

freshDatabase()
const data = mkdtempSync(path.join(tmpdir(), "huiwu-doctor-"))
afterAll(() => rmSync(data, { recursive: true }))

type Answers = Readonly<Record<string, readonly [status: number, body: unknown]>>
const WORKING: Answers = {
  "/api/health": [200, { status: "ok", database: "ok", version: "0.1.0" }],
  "/sign-in": [200, ""],
  "/api/auth/csrf": [200, { csrfToken: "t" }],
  "/api/auth/callback/credentials": [401, { url: "/api/auth/error?error=CredentialsSignin" }],
}

/** Runs the doctor beside a stand-in for the web server. tests/journeys/cli/nodes.test.ts runs it beside the real one. */
async function doctorBeside(answers: Answers, ...more: string[]): Promise<Done> {
  const { url } = await localServer((response, { path: asked }) => {
    const [status, body] = { ...WORKING, ...answers }[asked] ?? [404, ""]
    response.writeHead(status).end(JSON.stringify(body))
  })
  return commandOf(run)("--data", data, "--port", new URL(url).port, ...more)
}
const ask = (...more: string[]): Promise<Done> => doctorBeside({}, ...more)
const doctor = async (): Promise<string> => (await ask()).out

test("the doctor says how the automatic back-ups stand", async () => {
  const made = (hours: number, error: string | null) =>
    asOwner(
      `INSERT INTO "BackupRun" (id, "startedAt", "finishedAt", host, file, error)
       VALUES ('${hours}', now(), now() - interval '${hours} hours', 'h', '', ${error ? `'${error}'` : "NULL"})`,
    )
  expect(await doctor()).toMatch(/· 尚无自动备份/)
  await made(60, null)
  expect(await doctor()).toMatch(/✗ 60 小时没有自动备份/)
  await made(3, null)
  expect(await doctor()).toMatch(/✓ 最近一次自动备份在 3 小时前/)
  await made(1, "ENOSPC")
  expect(await doctor()).toMatch(/✗ 自动备份失败：ENOSPC/)
})

test("the doctor warns until a backup exists elsewhere", async () => {
  onTestFinished(async () => void (await asOwner('DELETE FROM "BackupCopy"')))
  expect(await doctor()).toMatch(/^! 其他位置没有 7 天内的备份/m)
  await db().backupCopy.create({ data: { way: "download", place: "", madeAt: clock.now() } })
  expect(await doctor()).toMatch(/^✓ 其他位置存有近期的备份/m)
})

test("the doctor names a paused channel and its cause", async () => {
  onTestFinished(async () => void (await asOwner('DELETE FROM "Channel"')))
  await asOwner(
    `INSERT INTO "Channel" (kind, "downSince", "lastError") VALUES ('mail', now(), 'sender_full: 554 5.2.2')`,
  )
  expect(await doctor()).toMatch(/! 邮件已暂停发送：发件邮箱已满.*554 5\.2\.2/)
})

test("the doctor warns until somebody confirms that the key is kept elsewhere, and again for another key", async () => {
  await asOwner('DELETE FROM "BackupRun"')
  const warned = await ask()
  expect(warned.out).toMatch(/^! 恢复备份须有 NEXTAUTH_SECRET.*--key-kept/m)
  await ask("--key-kept")
  const confirmed = await ask()
  expect(confirmed.out).toMatch(/✓ 已确认备份密钥另行保管/)
  expect(confirmed.code).toBe(warned.code)
  expect(await asOwner('SELECT action FROM "AuditEntry"')).toEqual([{ action: "office.key_kept" }])

  const key = path.join(data, "passphrase")
  writeFileSync(key, "another long passphrase")
  expect((await ask("--key", key)).out).toContain(`! 恢复备份须有 ${key}`)
})

test.for<[string, Answers[string]]>([
  ["/sign-in", [500, ""]],
  ["/api/auth/csrf", [500, ""]],
  ["/api/auth/callback/credentials", [500, ""]],
  ["/api/auth/callback/credentials", [200, { url: "/api/auth/signin?csrf=true" }]],
  ["/api/auth/callback/credentials", [401, { url: "/api/auth/error?error=server_failed" }]],
])("the doctor fails when %s answers %j, although the health check passes", async ([step, answer]) => {
  const { code, out } = await doctorBeside({ [step]: answer })
  expect(out).toContain(`✗ 无人能够登录：${step} 应答异常（HTTP ${answer[0]}）`)
  expect(out).not.toContain("✓ 登录")
  expect(code).toBe(1)
})

test("the doctor sends no form to another program, and gives no tick for what it has not tried", async () => {
  vi.stubEnv("NEXTAUTH_SECRET", undefined)
  onTestFinished(() => void vi.unstubAllEnvs())
  const other = await localServer((response) => response.end('{"status":"ok"}'))
  const { out } = await commandOf(run)("--data", data, "--port", new URL(other.url).port)
  expect(out).toMatch(/^· 未试验登录/m)
  expect(other.received.map(({ path: asked }) => asked)).toEqual(["/api/health"])
})

test("the doctor fails when no account could sign in, and says what to do", async () => {
  expect(await doctor()).toMatch(/^· 尚无账号/m)
  const hash = await hashPassword("a long password")
  await asOwner(`INSERT INTO "User" (id, "loginName", "displayName", role, "passwordHash")
    VALUES ('u', 'admin', '管理员', 'ADMINISTRATOR', '${hash}')`)
  const after = async (change: string): Promise<string> => {
    await asOwner(`UPDATE "User" SET ${change}`)
    return doctor()
  }
  expect(await after(`"secondFactor" = '${seal("key", "second-factor")}'`)).toMatch(/^✓ 已启用的账号 1 个/m)
  vi.stubEnv("NEXTAUTH_SECRET", "another secret of more than thirty-two characters")
  onTestFinished(() => void vi.unstubAllEnvs())
  expect(await doctor()).toMatch(/^✗ 无人能够登录.*reset-second-factor/m)
  expect(await after(`"passwordHash" = ''`)).toMatch(/^✗ 无人能够登录.*reset-password/m)
  expect(await after(`"disabledAt" = now()`)).toMatch(/^✗ 无人能够登录：全部账号均已停用/m)
})
