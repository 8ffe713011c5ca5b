// @module-tag long
import { readFileSync } from "node:fs"
import { beforeEach, expect, it } from "vitest"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { giveUp } from "@/lib/core/notices/store/settle"
import { Prisma } from "@/lib/generated/prisma/client"
import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { heldAbout } from "@/lib/workflows/privacy/queries/held"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { minute, switchOn } from "@/tests/store/core/channels/sending"
import { asOwner, freshDatabase } from "@/tests/support/database"
import { newsOnHome } from "@/tests/support/home-news"
import { accepted, NOW, published } from "./flow"
import { at, type SmallSession, smallSession } from "./session"

freshDatabase({ forEachTest: true })
let session: SmallSession
beforeEach(async () => {
  session = await smallSession()
  // Nothing connects to this address: `send` has a transport of its own.
  await switchOn({ kind: "mail", url: "smtp://mail.invalid", sign: "office@example.cn" })
  await published(session)
  await send(NOW)
  await db().handMessage.updateMany({ data: { toldAt: NOW, how: "direct" } })
})

/** The texts that leave after two servers have reworded the outbox. */
async function send(now = minute(5)): Promise<string[]> {
  const texts: string[] = []
  await Promise.all([rewordOutbox(now), rewordOutbox(now)])
  await drainOutbox(() => now, {
    async send({ text }) {
      texts.push(text)
      return { sent: true }
    },
  })
  return texts
}

async function moveDebate(time: string): Promise<void> {
  await db().meeting.update({ where: { id: session.debate }, data: { startsAt: at("2027-01-13", time) } })
  await raiseDraft(db(), session.eventId)
  await published(session, minute(0))
}

async function linesFor(name: string): Promise<string[]> {
  const { matters } = await untoldFor(session.organiser, minute(5), session.eventId)
  return matters
    .flatMap(({ open }) => open)
    .filter((line) => line.name === name)
    .flatMap(({ words }) => words.lines.map(({ text }) => text))
}

const FATES = {
  waits: async () => {},
  "is in doubt": () => db().outboxMessage.updateMany({ where: { sentAt: null }, data: { unsureAt: minute(0) } }),
  "has failed": () => giveUp(Prisma.sql`"sentAt" IS NULL`, "550", minute(0)),
}

it.each([
  ["waits", "16:00", [["14:30", "16:00"]]],
  ["waits", "14:30", []],
  ["has failed", "16:00", [["14:30", "16:00"]]],
  ["has failed", "14:30", []],
  ["is in doubt", "16:00", [["16:00"]]],
  ["is in doubt", "14:30", [["14:30"]]],
])("when the mail about 15:00 %s, a move to %s mails the times %j", async (fate, time, times) => {
  await moveDebate("15:00")
  await FATES[fate]()
  await moveDebate(time)
  await rewordOutbox(minute(1))
  expect((await send()).map((text) => text.match(/1[456]:[03]0/g))).toEqual(times)
  expect(await linesFor("李龚")).toEqual([])
  expect(await db().noticeRecipient.count({ where: { participationId: session.people.李龚, mailedAt: null } })).toBe(0)
})

it.each([{ paused: true }, { lockedUntil: minute(9) }])("leaves a message alone that has %j", async (data) => {
  await moveDebate("15:00")
  const [before] = await db().outboxMessage.updateManyAndReturn({ where: { sentAt: null }, data })
  await moveDebate("14:30")
  expect(await send()).toHaveLength(1)
  expect(await db().outboxMessage.findUnique({ where: { id: before.id } })).toEqual(before)
})

it("the upgrade restates what waits, keeps a loss and drops a line that is no longer true", {
  tags: "ci",
}, async () => {
  await moveDebate("15:00")
  await moveDebate("16:00")
  const loss = "原定房间（301）已取消。"
  for (const [kind, about, text] of [
    ["lodging", "bed", loss],
    ["meals", "meal 1", "午餐：12:00 一楼餐厅"],
  ]) {
    const words = { title: "通知", lines: [{ about, text }] }
    await db().handMessage.create({
      data: { key: kind, round: `${kind}:1`, kind, participationId: session.people.赵四, words, createdAt: minute(0) },
    })
  }
  const migration = readFileSync("prisma/migrations/0100_heard_facts/migration.sql", "utf8")
  await asOwner(
    `DELETE FROM "HeardFact"; UPDATE "HandMessage" SET words = words - 'isDerived';
    UPDATE "OutboxMessage" SET payload = payload - 'derived'; ${migration.slice(migration.indexOf("-- Waiting messages"))}`,
  )
  expect(await linesFor("王伟")).toEqual([expect.stringContaining("16:00")])
  expect(await send()).toEqual([expect.stringContaining("16:00")])
  expect(await linesFor("赵四")).toEqual([loss])
  expect((await newsOnHome("赵四", minute(5))).split("\n").slice(1)).toEqual([loss])
  expect(await db().heardFact.count({ where: { participationId: session.people.张三 } })).toBe(0)
})

it("what somebody heard is in their copy, and loses the name of a person who is erased", { tags: "ci" }, async () => {
  const { eventId, organiser, people } = session
  const value = { key: "ride", at: 0, sentence: { key: "mail.ride", values: { leader: "赵四" } } }
  await db().heardFact.create({
    data: { participationId: people.王伟, round: "buses:1", part: "buses", key: "ride", value, createdAt: NOW },
  })
  const reader = { personId: "", name: "", participations: [{ id: people.王伟, eventId }] }
  expect((await heldAbout(reader, "zh-CN", () => "")).join()).toContain("赵四")
  accepted(await erasePerson(organiser, { eventId, participationId: people.赵四 }))
  expect(JSON.stringify(await db().heardFact.findMany({ omit: { id: true } }))).not.toMatch(
    new RegExp(`赵四|${people.赵四}`),
  )
})
