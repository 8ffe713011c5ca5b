import { createHash } from "node:crypto"
import { readFileSync } from "node:fs"
import { beforeEach, expect, it, vi } from "vitest"
import { linkTokensFor, revokeLink } from "@/lib/core/accounts/store/links"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { purgeOutbox } from "@/lib/core/notices/store/outbox"
import type { Mail } from "@/lib/platform/channels/sender"
import { db } from "@/lib/platform/db"
import type {} from "@/lib/platform/mail"
import { holderAt } from "@/lib/workflows/personal-page/store"
import { accepted, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { newLink } from "@/tests/support/new-link"
import { runMigrationPart } from "@/tests/support/releases/migration-part"
import { rowsWithTokens } from "@/tests/support/stored-tokens"
import { ask } from "@/tests/support/whole-state"

freshDatabase()

let session: SmallSession
let count = 0
beforeEach(async () => {
  await db().outboxMessage.deleteMany()
  session = await smallSession(`o${count++}`)
  await published(session)
})

/** What would be sent now, by recipient. */
async function sent(): Promise<Record<string, string>> {
  const mails: Mail[] = []
  const send = async (mail: Mail) => {
    mails.push(mail)
    return { sent: true as const }
  }
  await drainOutbox(() => NOW, { send, close: () => undefined })
  return Object.fromEntries(mails.map(({ to, text }) => [to.split("@")[0], text]))
}
const addressIn = (text = ""): string => /http:\/\/[^/]+(\/[ps]\/[\w-]{43})$/m.exec(text)?.[1] ?? ""
const placesIn = async (text: string) => (await holderAt(addressIn(text), NOW))?.places
const li = (): string => session.people.李龚 ?? ""

it("the database holds nobody's address; the mail does, and it opens their page", async () => {
  expect(await rowsWithTokens(process.env.DATABASE_URL ?? "")).toEqual([])
  const { ligong } = await sent()
  expect(addressIn(ligong)).toMatch(/^\/s\//)
  expect(await placesIn(ligong)).toMatchObject([{ participationId: li() }])
  expect(await rowsWithTokens(process.env.DATABASE_URL ?? "")).toEqual([])
})

it("without a standing link, a link renewed before the mail leaves is sent; without any, the line is left out", async () => {
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: li() } })
  const revoked = { tokenHash: "revoked", createdById: "system", createdAt: NOW, revokedAt: NOW }
  await db().standingLink.create({ data: { personId, ...revoked } })
  const fresh = await newLink(session.organiser, session.eventId, li())
  accepted(await revokeLink(session.organiser, session.eventId, session.people.张三 ?? ""))
  const { ligong, zhangsan } = await sent()
  expect(addressIn(ligong)).toBe(fresh)
  expect(zhangsan).not.toMatch(/您的日程：|\{@/)
  expect(zhangsan).toContain("张三：")
})

it("addresses that earlier versions stored are replaced by the upgrade, waiting mails still arrive", async () => {
  const [link] = accepted(await linkTokensFor(session.organiser, session.eventId, [li()]))
  const text = (path = "") => `李龚：\n\n您的日程：http://10.0.0.8:3000${path}\n\n会务组`
  const lost = createHash("sha256").update("gone").digest("base64url")
  const old = { subject: "s", eventId: session.eventId, name: "李龚" }
  await db().outboxMessage.deleteMany()
  const put = (dedupeKey: string, path?: string) =>
    db().outboxMessage.create({
      data: {
        kind: "notice",
        dedupeKey,
        payload: { ...old, to: `${dedupeKey}@example.cn`, text: text(path) },
        nextTryAt: NOW,
      },
    })
  await put("known", link?.path)
  await put("deleted", `/p/${lost}`)
  expect(await rowsWithTokens(process.env.DATABASE_URL ?? "")).toHaveLength(1)
  await ask(
    process.env.DATABASE_URL ?? "",
    readFileSync("prisma/migrations/0012_outbox_without_addresses/migration.sql", "utf8").split(/^-- Mails.*$/m)[1] ??
      "",
  )
  await runMigrationPart("0148_mails_visits_warnings", "-- Mails")
  expect(await rowsWithTokens(process.env.DATABASE_URL ?? "")).toEqual([])
  expect(JSON.stringify(await db().outboxMessage.findMany({ select: { payload: true } }))).not.toContain(lost)
  expect(await placesIn((await sent()).known)).toMatchObject([{ participationId: li() }])
})

it("when the installation's secret has changed, the mail brings a link that works", async () => {
  vi.stubEnv("NEXTAUTH_SECRET", "another secret of at least 32 characters")
  const { ligong } = await sent()
  expect(await placesIn(ligong)).toMatchObject([{ participationId: li() }])
  vi.unstubAllEnvs()
})

it("sent mails are forgotten after a month, failed ones after half a year, waiting ones never", async () => {
  const days = (count: number): Date => new Date(NOW.getTime() - count * 86_400_000)
  await db().outboxMessage.deleteMany()
  const rows = [
    { dedupeKey: "sent", sentAt: days(29) },
    { dedupeKey: "sent long ago", sentAt: days(31) },
    { dedupeKey: "failed", failedAt: days(179) },
    { dedupeKey: "failed long ago", failedAt: days(181) },
    { dedupeKey: "waiting", createdAt: days(400) },
  ]
  await db().outboxMessage.createMany({ data: rows.map((row) => ({ kind: "notice", payload: {}, ...row })) })
  expect(await purgeOutbox(NOW)).toBe(2)
  const left = await db().outboxMessage.findMany({ orderBy: { dedupeKey: "asc" } })
  expect(left.map(({ dedupeKey }) => dedupeKey)).toEqual(["failed", "sent", "waiting"])
})
