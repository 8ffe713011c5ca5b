import { setTimeout as pause } from "node:timers/promises"
import { ready as isReady, serve, stopServing } from "@/lib/cli/serve"
import { limitsOf } from "@/lib/kernel/channel-limits"
import { channelSettings } from "@/lib/kernel/channels"
import { asProgram } from "@/lib/platform/postgres/grants"
import { placeOf, urlOf } from "@/lib/platform/postgres/place"
import type { BenchLine } from "../bench/line"
import { startMailServer } from "../store/core/notices/mail/mail-server"
import { freePort } from "../support/free-port"
import { postAction, type Sender } from "../support/post-action"
import { signedInClerks } from "../support/sessions"
import { ask as askAt } from "../support/whole-state"
import { type Served, served } from "./served"

const CLERKS = 8
const MAILS = 600
const MAIL_CONNECTIONS = limitsOf("mail", channelSettings.parse({})).connections
const AWAY_SECONDS = 60
const DAY = 86_400_000

type Tally = { readonly confirmed: Set<string>; unanswered: number; isOver: boolean }

/** Books one hour after another, each under a title of its own, until the drill is over. */
async function keepBooking(sender: Sender, roomId: unknown, tally: Tally): Promise<void> {
  for (let turn = 0; !tally.isOver; turn++) {
    const hour = String(8 + (turn % 10)).padStart(2, "0")
    const title = `演练 ${roomId} ${turn}`
    const day = new Date(Date.now() + (1 + Math.floor(turn / 10)) * DAY).toISOString().slice(0, 10)
    const input = { roomId, title, day, from: `${hour}:00`, to: `${hour}:30` }
    const answer = await postAction(sender, "createBookingAction", "/rooms/new", input).catch(() => null)
    if (answer?.refused === null) tally.confirmed.add(title)
    else if (answer?.refused === undefined) tally.unanswered += 1
    await pause(answer?.refused === null ? 100 : 1000)
  }
}

/** Seconds until `holds`. Throws after five minutes. */
async function until(what: string, holds: () => Promise<boolean> | boolean): Promise<number> {
  const began = Date.now()
  while (!(await holds())) {
    if (Date.now() - began > 300_000) throw new Error(`waited in vain until ${what}`)
    await pause(50)
  }
  return (Date.now() - began) / 1000
}

async function databaseAway(data: string): Promise<void> {
  const maintenance = urlOf(placeOf(data), "postgres")
  await askAt(maintenance, "ALTER DATABASE huiwu ALLOW_CONNECTIONS false")
  await askAt(maintenance, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'huiwu'")
  await pause(AWAY_SECONDS * 1000)
  await askAt(maintenance, "ALTER DATABASE huiwu ALLOW_CONNECTIONS true")
}

async function interrupted({ ready: { data }, product, ask }: Served, arrived: () => string[]): Promise<BenchLine[]> {
  const place = { port: await freePort(), host: "127.0.0.1" }
  const second = serve({
    mode: "start",
    ...place,
    data,
    databaseUrl: asProgram(urlOf(placeOf(data), "huiwu")),
    output: 2,
  })
  const tally: Tally = { confirmed: new Set(), unanswered: 0, isOver: false }
  try {
    if (!(await isReady(second, place))) throw new Error("the second instance did not start")
    const origins = [product.address, `http://${place.host}:${place.port}`]
    const rooms = await ask(`SELECT id FROM "Room" ORDER BY id LIMIT ${CLERKS}`)
    const clerks = (await signedInClerks(CLERKS, ask)).map((cookie, nth) =>
      keepBooking({ origin: origins[nth % 2], cookie }, rooms[nth].id, tally),
    )
    await until("both instances book", () => tally.confirmed.size >= 10 * CLERKS)
    await ask(`INSERT INTO "OutboxMessage" (id, kind, "dedupeKey", payload)
      SELECT 'drill' || n, 'drill', 'drill' || n,
        jsonb_build_object('to', n || '@example.cn', 'subject', 's', 'text', 't', 'eventId', '', 'name', 'n',
          'content', '{"locale": "en", "title": "s", "body": "t"}'::jsonb)
      FROM generate_series(1, ${MAILS}) n`)
    await until("mail is under way", () => arrived().length >= MAILS / 3)
    process.kill(-second.pid, "SIGKILL")
    await until("the first instance goes on alone", () => arrived().length >= (2 * MAILS) / 3)
    await databaseAway(data)
    const before = tally.confirmed.size
    const back = await until("bookings are taken again", () => tally.confirmed.size > before)
    tally.isOver = true
    await Promise.all(clerks)
    // What the dead instance had in hand is anybody's once its claim has run out.
    await ask(
      `UPDATE "OutboxMessage" SET "lockedUntil" = now() WHERE "lockedUntil" > now() AND "takenAt" < now() - interval '${AWAY_SECONDS} s'`,
    )
    await until("the outbox is empty", async () => {
      const left = await ask(
        `SELECT 1 FROM "OutboxMessage" WHERE kind = 'drill' AND "sentAt" IS NULL AND "failedAt" IS NULL LIMIT 1`,
      )
      return left.length === 0
    })
    const written = (await ask(`SELECT title FROM "Booking" WHERE title LIKE '演练%'`)).map(({ title }) => title)
    const lost = [...tally.confirmed].filter((title) => !written.includes(title))
    const distinct = new Set(arrived()).size
    const none = { unit: "", limit: 0 }
    return [
      {
        name: `One of two instances is killed, then the database is away for ${AWAY_SECONDS} s: confirmed bookings lost`,
        value: lost.length,
        ...none,
        note: `${tally.confirmed.size} confirmed, ${tally.unanswered} not answered`,
      },
      { name: "… bookings written twice", value: written.length - new Set(written).size, ...none },
      { name: "… mails lost, or sent as a second message", value: Math.abs(MAILS - distinct), ...none },
      // SMTP cannot be asked whether the mail that was under way has arrived.
      {
        name: "… mails repeated under their Message-ID, one for each connection and blow",
        value: arrived().length - distinct,
        unit: "",
        limit: 2 * MAIL_CONNECTIONS,
      },
      { name: "… from the database's return to the next booking", value: back, unit: "s", limit: 15 },
    ]
  } finally {
    tally.isOver = true
    await stopServing(second)
  }
}

/** Two instances on one database take bookings and send mail. One is killed, and then the database is away for a minute. */
export async function drill(): Promise<BenchLine[]> {
  const mail = await startMailServer()
  process.env.SMTP_URL = mail.url
  const arrived = (): string[] =>
    mail.received.map(({ messageId }) => messageId).filter((id) => id.startsWith("<drill"))
  try {
    return await served((running) => interrupted(running, arrived))
  } finally {
    delete process.env.SMTP_URL
    await mail.stop()
  }
}
