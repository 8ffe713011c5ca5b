import { setTimeout as pause } from "node:timers/promises"
import { Client } from "pg"
import { beforeEach, describe, expect, it, vi } from "vitest"
import { main } from "@/lib/cli/main"
import { verifyAudit } from "@/lib/core/audit/queries/verify"
import { anchorText } from "@/lib/core/audit/rules/chain"
import { writeAudits } from "@/lib/core/audit/store"
import { sealAudit } from "@/lib/core/audit/store/seal"
import { db } from "@/lib/platform/db"
import { asOwner, freshDatabase } from "@/tests/support/database"

freshDatabase()

const NOW = new Date("2027-01-12T08:00:00Z")
const CLERK = { kind: "user", id: "u", name: "周海燕", role: "CLERK" } as const
/** Other files of the run share the server, and their transactions are waited for too. */
async function seal(at = NOW): Promise<number> {
  for (;;) {
    const sealed = await sealAudit(() => at, 5)
    if (sealed > 0 || (await verifyAudit()).unsealed === 0) return sealed
  }
}
const write = (count: number, phone = "13800000000") =>
  writeAudits(
    db(),
    CLERK,
    Array.from({ length: count }, (_, n) => ({
      action: "people.update",
      subject: { kind: "person", id: `p${n}`, title: `代表${n}` },
      after: { phone, number: n },
    })),
  )
const idOf = async (title: string): Promise<bigint> =>
  (await db().auditEntry.findFirstOrThrow({ where: { subjectTitle: title }, orderBy: { id: "desc" } })).id

beforeEach(async () => {
  await asOwner('TRUNCATE "AuditEntry", "AuditSeal"')
})

describe("an untouched log", () => {
  it("is proved whole, and what came since the last seal is counted", async () => {
    expect(await verifyAudit()).toMatchObject({ seals: 0, entries: 0, unsealed: 0, faults: 0, first: null })
    await write(3)
    expect(await seal()).toBe(3)
    await write(2)
    expect(await verifyAudit()).toMatchObject({ seals: 1, entries: 3, unsealed: 2, faults: 0 })
    expect([await seal(), await seal()]).toEqual([2, 0])
    expect(await verifyAudit()).toMatchObject({ seals: 2, entries: 5, unsealed: 0, faults: 0, anchor: undefined })
  })

  it("is sealed by one process at a time, every entry once", async () => {
    await write(50)
    const sealed = await Promise.all(Array.from({ length: 5 }, () => seal()))
    expect(sealed.reduce((sum, one) => sum + one, 0)).toBe(50)
    expect(await verifyAudit()).toMatchObject({ entries: 50, faults: 0 })
  })
})

describe("writers that are slow to commit", () => {
  it("are waited for, and do not wait themselves", async () => {
    const slow = new Client({ connectionString: process.env.DATABASE_URL })
    await slow.connect()
    await slow.query("BEGIN")
    await slow.query(
      `INSERT INTO "AuditEntry" ("actorId", "actorName", action, "subjectKind", "subjectId", "subjectTitle") VALUES ('a', 'a', 'a.b', 'a', 'a', '迟')`,
    )
    await write(2)
    expect(await sealAudit(() => NOW, 5)).toBe(0)
    const sealing = seal()
    await pause(250)
    await slow.query("COMMIT")
    await slow.end()
    expect(await sealing).toBe(3)
    expect(await verifyAudit()).toMatchObject({ entries: 3, unsealed: 0, faults: 0 })
  })

  it("never escape while many write at once", async () => {
    let done = false
    const sealing = (async () => {
      while (!done) await seal()
    })()
    await Promise.all(
      Array.from({ length: 6 }, async () => {
        for (let n = 0; n < 25; n++)
          await db().$transaction(async (tx) => {
            await writeAudits(tx, CLERK, [{ action: "a.b", subject: { kind: "a", id: "a", title: "" } }])
            await pause(Math.random() * 8)
          })
      }),
    )
    done = true
    await sealing
    await seal()
    expect(await verifyAudit()).toMatchObject({ entries: 150, unsealed: 0, faults: 0 })
  })
})

describe("somebody who may write to the database", () => {
  const columns = `"actorId", "actorName", action, "subjectKind", "subjectId", "subjectTitle"`
  const cases: [string, (id: bigint) => string, object][] = [
    [
      "changes a value",
      (id) => `UPDATE "AuditEntry" SET after = '{"phone": "1", "n": 1}' WHERE id = ${id}`,
      { kind: "changed" },
    ],
    [
      "changes who it was",
      (id) => `UPDATE "AuditEntry" SET "actorName" = '别人' WHERE id = ${id}`,
      { kind: "changed" },
    ],
    [
      "changes when it was",
      (id) => `UPDATE "AuditEntry" SET at = at - interval '1 day' WHERE id = ${id}`,
      { kind: "changed" },
    ],
    ["deletes an entry", (id) => `DELETE FROM "AuditEntry" WHERE id = ${id}`, { kind: "deleted" }],
    [
      "inserts an entry",
      (id) =>
        `DELETE FROM "AuditEntry" WHERE id = ${id - 1n}; INSERT INTO "AuditEntry" (id, ${columns}) VALUES (${id - 1n}, 'a', 'a', 'a.b', 'a', 'a', 'a')`,
      { kind: "changed" },
    ],
  ]
  it.each(cases)("%s: the entry is named", async (_, sql, fault) => {
    await write(5)
    await seal()
    const id = await idOf("代表1")
    await asOwner(sql(id))
    const { first, faults } = await verifyAudit()
    expect(first).toMatchObject(fault)
    expect([id, id - 1n]).toContain((first as { id: bigint }).id)
    expect(faults).toBe(1)
  })

  it("puts an entry where none was", async () => {
    await write(1)
    await asOwner(`SELECT nextval('"AuditEntry_id_seq"')`)
    await write(1)
    await seal()
    const id = (await idOf("代表0")) - 1n
    await asOwner(`INSERT INTO "AuditEntry" (id, ${columns}) VALUES (${id}, 'a', 'a', 'a.b', 'a', 'a', 'a')`)
    expect((await verifyAudit()).first).toMatchObject({ kind: "inserted", id })
  })

  it("writes the whole chain anew: only what was kept outside tells", async () => {
    await write(3)
    await seal()
    const anchor = Buffer.from((await db().auditSeal.findFirstOrThrow()).hash)
      .toString("hex")
      .slice(0, 32)
    expect((await verifyAudit(anchor)).anchor).toMatchObject({ number: 1, count: 3 })
    await asOwner(`TRUNCATE "AuditSeal"; UPDATE "AuditEntry" SET "actorName" = '别人'`)
    await seal()
    expect(await verifyAudit()).toMatchObject({ faults: 0 })
    expect((await verifyAudit(anchor)).anchor).toBeNull()
  })

  it("is told by the command, which fails then", async () => {
    const say = vi.spyOn(console, "log").mockImplementation(() => undefined)
    await write(2)
    await seal()
    const code = anchorText((await db().auditSeal.findFirstOrThrow()).hash)
    expect([await main(["audit", "verify"]), await main(["audit", "verify", code])]).toEqual([0, 0])
    expect(await main(["audit", "verify", code.replace(/^./, (first) => (first === "0" ? "1" : "0"))])).toBe(1)
    const id = await idOf("代表1")
    await asOwner(`DELETE FROM "AuditEntry" WHERE id = ${id}`)
    expect(await main(["audit", "verify"])).toBe(1)
    expect(say.mock.calls.flat().join("\n")).toContain(`Entry ${id} was deleted`)
    say.mockRestore()
  })

  it("edits a seal", async () => {
    await write(3)
    await seal()
    await write(1)
    await seal()
    await asOwner(`UPDATE "AuditSeal" SET "sealedAt" = now() WHERE number = 1`)
    expect((await verifyAudit()).first).toMatchObject({ kind: "seal", number: 1 })
  })
})

describe("what has to leave the log", () => {
  /** By the database's clock, which decides what is old enough. */
  const daysAgo = async (days: number) => (await asOwner(`SELECT now() - interval '${days} days' AS at`))[0].at

  it("is kept for six months at least", async () => {
    await write(3)
    await seal(await daysAgo(150))
    expect(await asOwner("SELECT audit_forget(now())::int AS gone")).toEqual([{ gone: 0 }])
  })

  it("leaves its seals, and an entry that says so", async () => {
    await write(3)
    await seal(new Date("2020-01-01T00:00:00Z"))
    await write(2)
    await seal(await daysAgo(0))
    expect(await asOwner("SELECT audit_forget(now() - interval '7 months')::int AS gone")).toEqual([{ gone: 3 }])
    expect(await db().auditEntry.findFirst({ where: { action: "audit.forget" } })).toMatchObject({
      after: { count: 3 },
    })
    expect(await verifyAudit()).toMatchObject({ entries: 2, removed: 3, unsealed: 1, faults: 0 })
  })
})
