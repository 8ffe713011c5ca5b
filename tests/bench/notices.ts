import { setTimeout as pause } from "node:timers/promises"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { noticeSettingsInput } from "@/lib/core/notices/schema"
import { saveNoticeSettings } from "@/lib/core/notices/store/rounds"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { lettersFor, paperOfLetter } from "@/lib/session/letters/queries"
import { letterFile } from "@/lib/session/letters/store/files"
import { draftLetter } from "@/lib/session/letters/store/letters"
import { publish } from "@/lib/workflows/publishing/store/publish"
import { pumpAt, switchOn } from "@/tests/store/core/channels/sending"
import { startMailServer } from "@/tests/store/core/notices/mail/mail-server"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { requiredBrowser } from "@/tests/support/chromium"
import { freePort } from "@/tests/support/free-port"
import type { LargeEvent } from "@/tests/support/large-event"
import { largeEvent, publishUnchecked, uncheckedVersion } from "@/tests/support/large-event"
import { textOf } from "../support/pdf-text"
import { type BenchLine, ms } from "./line"
import { prepared } from "./prepared"
import { startProduct } from "./server/start"
import { middleOf } from "./timed"

const NOW = new Date("2027-01-11T02:05:00Z")
const LATER = new Date("2027-01-11T02:10:00Z")

/** A plenary of 3,000 is moved, and all are told by one mail with its calendar entry. */
async function telling(actor: UserActor, { eventId, plenaries }: LargeEvent): Promise<BenchLine[]> {
  const smtp = await startMailServer({ reads: false })
  await switchOn({ kind: "mail", url: smtp.url, sign: "huiwu@example.cn" })
  await db().$executeRaw`UPDATE "Person" SET email = id || '@example.cn'`
  accepted(await saveNoticeSettings(actor, noticeSettingsInput.parse({ eventId, invitations: true })))
  const first = await middleOf(1, () => publishUnchecked(actor, eventId, NOW))
  const invited = await db().invitation.count()
  let version = await uncheckedVersion(actor, eventId)
  const published = await middleOf(
    5,
    () => db().$transaction((tx) => publish(tx, actor, version.event, version.id, NOW, null), { timeout: 120_000 }),
    async () => {
      await db().planVersion.deleteMany({ where: { status: "CHECKED" } })
      await db().noticeRecipient.updateMany({ where: { mailedAt: null }, data: { mailedAt: NOW } })
      await db().outboxMessage.updateMany({ where: { sentAt: null }, data: { sentAt: NOW } })
      await db()
        .$executeRaw`UPDATE "Meeting" SET "startsAt" = "startsAt" + interval '5 minutes' WHERE id = ${plenaries[0]}`
      // Between two real versions the database has had time to tidy up.
      await db().$executeRaw`VACUUM ANALYZE`
      version = await uncheckedVersion(actor, eventId)
    },
  )
  const drained = await middleOf(1, () => pumpAt(LATER))
  await smtp.stop()
  if (smtp.received.length !== 3000) throw new Error(`${smtp.received.length} mails arrived`)
  return [
    ms(
      "Publishing a change to 3,000, with invitations",
      published,
      2000,
      `the first version with its ${invited} invitations: ${first.toFixed(0)} ms`,
    ),
    {
      name: "Outbox drained over 4 connections",
      value: 3_000_000 / drained,
      unit: "mails/s",
      limit: 200,
      least: true,
      note: "3,000 mails, each worded anew and with its calendar entry; the mail server shares the process",
    },
  ]
}

/** A delegate's first and second visit on a slow phone, by what the browser says went over the wire. */
async function visits(address: string): Promise<BenchLine[]> {
  const browser = await requiredBrowser()
  const page = await browser.newPage({ viewport: { width: 390, height: 844 }, serviceWorkers: "block" })
  const tools = await page.context().newCDPSession(page)
  await tools.send("Network.enable")
  await tools.send("Network.setBlockedURLs", { urls: ["*.woff2"] })
  await tools.send("Network.emulateNetworkConditions", {
    offline: false,
    latency: 150,
    downloadThroughput: 50_000,
    uploadThroughput: 50_000,
  })
  await tools.send("Emulation.setCPUThrottlingRate", { rate: 6 })
  let bytes = 0
  tools.on("Network.loadingFinished", ({ encodedDataLength }) => {
    bytes += encodedDataLength
  })
  const visit = async (name: string, limit: number): Promise<BenchLine> => {
    await page.goto("about:blank")
    bytes = 0
    await page.goto(address, { waitUntil: "networkidle" })
    await page.getByRole("heading", { level: 1 }).waitFor()
    return { name: `Delegate's page: ${name}`, value: bytes / 1000, unit: "kB", limit }
  }
  const first = await visit("first visit without fonts", 60)
  const painted = await page.evaluate(
    () => performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? Number.NaN,
  )
  const again = await visit("repeat visit", 5)
  await pause(60_000)
  const later = await visit("repeat visit a minute later", 5)
  await browser.close()
  return [
    first,
    again,
    later,
    ms("Delegate's page: readable", painted, 1500, "6× slower processor, 400 kbit/s, 150 ms round trip"),
  ]
}

export async function bench(): Promise<BenchLine[]> {
  const { data, cookie, made } = await prepared(async (actor) => {
    const event = await largeEvent(actor)
    const { eventId } = event
    const lines = await telling(actor, event)
    const { letterId } = accepted(await draftLetter(actor, { eventId, kind: "meeting", meetingId: null }))
    const [link] = accepted(await linkTokensFor(actor, eventId, ["deputy-100"]))
    const desk = await lettersFor(actor, eventId)
    const letter = desk?.letters.find(({ id }) => id === letterId)
    if (!desk || !letter) throw new Error("no letter")
    const touched = Array.from({ length: 110 }, (_, at) => `deputy-${at}`)
    const paper = await paperOfLetter(
      { ...letter, touched, annexes: ["schedule", "list", "receipt"] },
      desk.ground,
      NOW,
    )
    let run = 0
    // Other words in every cell each time, so that nothing is remembered.
    const print = () => {
      run++
      const tables = paper.tables.map((table) => ({
        ...table,
        rows: table.rows.map((row) => row.map((cell) => cell + run)),
      }))
      return letterFile(letterId, "pdf", { ...paper, tables })
    }
    const pages = (await textOf((await print())?.bytes ?? Buffer.of())).length
    return {
      eventId,
      link: link?.path,
      lines: [...lines, ms("Letter with annexes as PDF", await middleOf(5, print), 400, `${pages} pages`)],
    }
  })
  process.env.HUIWU_CLOCK = LATER.toISOString()
  const { address, stop } = await startProduct(data, await freePort())
  const timeOfPage = (path: string) =>
    middleOf(21, async () => {
      const answer = await fetch(address + path, {
        headers: { cookie: `${cookie.name}=${cookie.value}` },
        redirect: "error",
      })
      if (!answer.ok) throw new Error(`${path} answers ${answer.status}`)
      await answer.arrayBuffer()
    })
  const desk = `/events/${made.eventId}/notices`
  const others: string[] = []
  for (const page of ["outlook", "units", "calls", "deliveries"])
    others.push(`${page} ${(await timeOfPage(`${desk}/${page}`)).toFixed(0)}`)
  const receipts = ms(
    "Receipt desk of 3,000, last byte",
    await timeOfPage(`${desk}?tab=receipts`),
    150,
    `${others.join(", ")}; a page without data ${(await timeOfPage("/my-account")).toFixed(0)}`,
  )
  await fetch(address + made.link)
  return [...made.lines, receipts, ...(await visits(address + made.link).finally(stop))]
}
