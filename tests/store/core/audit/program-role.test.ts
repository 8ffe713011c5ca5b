import { expect, it } from "vitest"
import { verifyAudit } from "@/lib/core/audit/queries/verify"
import { writeAudit } from "@/lib/core/audit/store"
import { db } from "@/lib/platform/db"
import { grantToProgram } from "@/lib/platform/postgres/grants"
import { makeDatabase } from "@/tests/support/clone"
import { asOwner, freshDatabase } from "@/tests/support/database"
import { ask } from "@/tests/support/whole-state"

freshDatabase()

const FORBIDDEN = [
  `UPDATE "AuditEntry" SET "actorName" = 'x'`,
  `DELETE FROM "AuditEntry"`,
  `TRUNCATE "AuditEntry"`,
  `UPDATE "AuditSeal" SET count = 0`,
  `DELETE FROM "AuditSeal"`,
  "DELETE FROM _prisma_migrations",
  "CREATE TABLE mine (id int)",
  `ALTER TABLE "AuditEntry" DROP COLUMN salt`,
  `DROP TABLE "Person"`,
  "CREATE ROLE other",
  "COPY \"Person\" TO PROGRAM 'cat'",
  "SELECT pg_read_file('PG_VERSION')",
]

it.each(FORBIDDEN)("the program may not: %s", async (sql) => {
  await expect(ask(process.env.DATABASE_URL ?? "", sql)).rejects.toMatchObject({ code: "42501" })
})

it("the program may add to the audit log, and have old entries removed by the owner's function", async () => {
  await writeAudit(
    db(),
    { kind: "system", name: "system" },
    { action: "a.b", subject: { kind: "a", id: "a", title: "" } },
  )
  expect(await db().$queryRaw`SELECT audit_forget(now())::int AS gone`).toEqual([{ gone: 0 }])
  expect((await verifyAudit()).unsealed).toBe(1)
  expect(await asOwner("SELECT rolsuper FROM pg_roles WHERE rolname = 'huiwu_app'")).toEqual([{ rolsuper: false }])
})

it("every table added later is open to the program after the next start", async () => {
  const { url, programUrl, drop } = await makeDatabase()
  await ask(url, "CREATE TABLE later (id int)")
  await expect(ask(programUrl, "SELECT * FROM later")).rejects.toMatchObject({ code: "42501" })
  await Promise.all([grantToProgram(url, programUrl), grantToProgram(url, programUrl)])
  expect(await ask(programUrl, "SELECT * FROM later")).toEqual([])
  await drop()
})

it("the rights go to the role that the connection has, which a pooler's address does not name", async () => {
  const { url, programUrl, drop } = await makeDatabase()
  await ask(url, "CREATE TABLE later (id int)")
  await grantToProgram(url, `${url}&options=${encodeURIComponent("-c role=huiwu_app")}`)
  expect(await ask(programUrl, "SELECT * FROM later")).toEqual([])
  await drop()
})
