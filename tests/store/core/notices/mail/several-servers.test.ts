import { Client } from "pg"
import { expect, test } from "vitest"
import { migrate } from "@/lib/platform/migrate"
import { runScript } from "@/tests/support/crash"
import { externalServer, mayServeOutside } from "@/tests/support/external-database"
import { startMailServer } from "./mail-server"

const HOUR = 3_600_000
const MAILS = 300

const title =
  "three servers with different clocks share a PostgreSQL over TLS, and each mail leaves once [needs openssl]"
test.runIf(mayServeOutside)(title, async () => {
  const database = await externalServer(async (url) => {
    await migrate(url)
  })
  const client = new Client({ connectionString: database.url })
  await client.connect()
  await client.query(
    `INSERT INTO "OutboxMessage" (id, kind, "dedupeKey", payload)
     SELECT n, 'test', n, '{"to": "a@example.cn", "subject": "s", "text": "t", "eventId": "", "name": "n",
       "content": {"locale": "en", "title": "s", "body": "t"}}'
     FROM generate_series(1, ${MAILS}) n`,
  )
  const mail = await startMailServer()
  const env = { DATABASE_URL: database.programUrl, SMTP_URL: mail.url }
  const servers = [0, HOUR, -HOUR].map((skew) =>
    runScript("tests/support/scripts/drain-mail.ts", [], { ...env, SKEW: String(skew) }),
  )
  expect(await Promise.all(servers.map(({ ended }) => ended))).toEqual([0, 0, 0])
  const counts = servers.map(({ output }) => Number(/sent (\d+)/.exec(output())?.[1]))
  expect(counts.reduce((sum, count) => sum + count, 0)).toBe(MAILS)
  expect(mail.received).toHaveLength(MAILS)
  expect(new Set(mail.received.map(({ messageId }) => messageId)).size).toBe(MAILS)
  const { rows } = await client.query<{ apart: boolean }>(
    `SELECT bool_or("sentAt" > now() + interval '1 minute' OR "sentAt" < now() - interval '10 minutes') AS apart FROM "OutboxMessage"`,
  )
  expect(rows).toEqual([{ apart: false }])
  await client.end()
  await mail.stop()
  await database.drop()
})
