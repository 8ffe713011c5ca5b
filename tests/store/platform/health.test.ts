import { Client } from "pg"
import { afterEach, beforeEach, expect, it, vi } from "vitest"
import { type Figures, health, troublesIn } from "@/lib/platform/health"
import { countAnswers, metricsText, watcherAsks } from "@/lib/platform/metrics"
import { knownMigrations } from "@/lib/platform/schema-version"
import { makeDatabase } from "@/tests/support/clone"
import { expectConsole } from "@/tests/support/quiet"

const well: Figures = {
  diskMb: 50_000,
  mailsWaiting: 0,
  mailMinutes: 0,
  stalled: [],
  backupHours: 20,
  backupError: null,
  clockSeconds: 0.2,
}

beforeEach(() => {
  vi.stubEnv("SMTP_URL", "smtp://10.0.0.2:25")
})
afterEach(() => {
  vi.unstubAllEnvs()
})

it.each([
  ["nothing", {}, []],
  ["no data directory here, no back-up yet", { diskMb: null, backupHours: null }, []],
  ["little disk", { diskMb: 900 }, [{ kind: "disk", mb: 900 }]],
  ["mails that nobody takes", { mailMinutes: 61.4 }, [{ kind: "mail", minutes: 61 }]],
  ["a channel that has just failed", { stalled: [{ channel: "sms" as const, minutes: 5 }] }, []],
  [
    "mails that nobody takes, once",
    { mailMinutes: 70, stalled: [{ channel: "mail" as const, minutes: 70 }] },
    [{ kind: "mail", minutes: 70 }],
  ],
  ["a failed back-up", { backupError: "ENOSPC", backupHours: 90 }, [{ kind: "backup_failed" }]],
  ["missing back-ups", { backupHours: 51 }, [{ kind: "backup_late", hours: 51 }]],
  ["a clock set back", { clockSeconds: -3600 }, [{ kind: "clock", seconds: 3600 }]],
])("tells administrators of %s", (_, change, troubles) => {
  expect(troublesIn({ ...well, ...change })).toEqual(troubles)
})

it("works while the database takes changes; what only reads is down", async () => {
  expectConsole(/health.down reason=".*read-only|recovery/)
  const { url, programUrl, drop } = await makeDatabase()
  vi.stubEnv("DATABASE_URL", programUrl)
  const client = new Client({ connectionString: url })
  await client.connect()
  await client.query(
    `INSERT INTO "BackupRun" (id, "startedAt", "finishedAt", host, file) VALUES ('b', now(), now() - interval '90 minutes', 'h', 'f');
     INSERT INTO "OutboxMessage" (id, kind, "dedupeKey", payload, "createdAt") VALUES ('m', 'k', 'k', '{}', now() - interval '2 hours');
     INSERT INTO "Channel" (kind, sealed, "downSince") VALUES
       ('sms', 's', now() - interval '3 hours'), ('feishu', 's', now() - interval '3 hours'), ('wecom', 's', NULL);
     INSERT INTO "OutboxMessage" (id, kind, "dedupeKey", payload, channel, "createdAt") VALUES
       ('s', 'k', 's', '{}', 'sms', now() - interval '90 minutes'), ('w', 'k', 'w', '{}', 'wecom', now() - interval '8 hours')`,
  )
  // The health check compares this machine's clock with the database's.
  const { rows } = await client.query("SELECT now()")
  const agreeing = vi.spyOn(Date, "now").mockReturnValue(rows[0].now.getTime())
  countAnswers()
  const state = await health(0).finally(() => agreeing.mockRestore())
  expect(state).toMatchObject({
    status: "ok",
    schema: knownMigrations().at(-1),
    // Nothing waits for Feishu, and WeCom works: its message waits for the end of quiet hours.
    troubles: [
      { kind: "mail", minutes: 120 },
      { kind: "channel", channel: "sms", minutes: 90 },
    ],
  })
  expect(state.figures?.backupHours).toBeCloseTo(1.5, 1)
  const text = await metricsText()
  expect(text).toMatch(/^huiwu_up 1$/m)
  expect(text).toMatch(/^huiwu_outbox_messages_waiting 3$/m)
  expect(text).toMatch(/\n# EOF\n$/)
  await client.query(`ALTER DATABASE "${new URL(url).pathname.slice(1)}" SET default_transaction_read_only = on`)
  await client.query(
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()",
  )
  await vi.waitFor(async () => expect((await health(0)).status).toBe("down"))
  await client.end()
  await drop()
})

it("figures are for those who know the token, and for nobody without one", () => {
  const asking = (authorization?: string) =>
    watcherAsks(new Request("http://h/metrics", authorization ? { headers: { authorization } } : {}))
  expect([asking(), asking("Bearer undefined"), asking("Bearer ")]).toEqual([false, false, false])
  vi.stubEnv("HUIWU_METRICS_TOKEN", "a token of the office")
  expect([asking(), asking("Bearer a token of the offic"), asking("Bearer a token of the office")]).toEqual([
    false,
    false,
    true,
  ])
})
