import { expect, it, onTestFinished, vi } from "vitest"
import { audienceChoices } from "@/lib/core/notices/queries/audience-choices"
import { roundSummary } from "@/lib/core/notices/queries/deliveries"
import { db } from "@/lib/platform/db"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { startMailServer } from "@/tests/store/core/notices/mail/mail-server"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { expectConsole } from "@/tests/support/quiet"
import { remindOfSecrets } from "@/tests/support/reminders"
import { firstPeople, queue, tally } from "./queue"
import { minute, pumpAt, switchOn } from "./sending"

freshDatabase({ forEachTest: true })

const CLIENT = { kind: "mail", clientId: "app", secret: "s" }
const MICROSOFT = { ...CLIENT, signIn: "microsoft", tenant: "contoso.example", account: "events@example.org" }

it("a round says beforehand how many of its mails are beyond Gmail's daily limit", async () => {
  await switchOn({ ...CLIENT, signIn: "google", refreshToken: "r", account: "office@gmail.com" })
  await queue("mail", firstPeople(490))
  await queue("mail", firstPeople(10), { round: "fits" })
  expect((await roundSummary(db(), "fits")).overLimit).toEqual([])
  await queue("mail", firstPeople(30), { round: "next" })
  expect((await roundSummary(db(), "next")).overLimit).toEqual([{ channel: "mail", perDay: 500, count: 30 }])
})

it("the form for a notice knows when the list is longer than the day's limit allows", async () => {
  const { organiser, eventId } = await smallSession()
  const relay = { kind: "mail", url: "smtp://127.0.0.1:1", sign: "huiwu@example.cn" }
  await db().person.updateMany({ data: { email: "p@example.cn" } })
  await switchOn({ ...relay, perDay: 1000 })
  expect((await audienceChoices(organiser, eventId, "en"))?.mailLimit).toBeNull()
  await switchOn({ ...relay, perDay: 2 })
  expect((await audienceChoices(organiser, eventId, "en"))?.mailLimit).toEqual({ perDay: 2, left: 2 })
})

it("mail beyond the daily limit waits for the next day", async () => {
  expectConsole(/mail_server/)
  const smtp = await startMailServer()
  onTestFinished(smtp.stop)
  await switchOn({ kind: "mail", url: smtp.url, sign: "huiwu@example.cn", perDay: 3 })
  await queue("mail", firstPeople(5))
  for (const later of [0, 1, 12 * 60]) await pumpAt(minute(later))
  expect(await tally("mail")).toEqual({ sent: 3, waiting: 2 })
  await pumpAt(minute(24 * 60 + 1))
  expect(await tally("mail")).toEqual({ sent: 5 })
})

it("administrators are reminded of a client secret on Today from 30 days before it expires, and twice by mail", async () => {
  const admin = await switchOn({ ...MICROSOFT, secretExpiresOn: "2027-03-31" })
  await db().user.update({ where: { id: admin.id }, data: { email: "admin@example.org" } })
  const seen = []
  for (const day of ["02-28", "03-01", "03-02", "03-24", "03-25", "04-01"]) {
    const now = at(`2027-${day}`, "09:00")
    await remindOfSecrets(now)
    const [item] = await waitingFor(admin, now, "en")
    seen.push([item?.sentence.match(/expires|has expired/)?.[0], await db().outboxMessage.count()])
  }
  expect(seen).toEqual([
    [undefined, 0],
    ["expires", 1],
    ["expires", 1],
    ["expires", 2],
    ["expires", 2],
    ["has expired", 2],
  ])
  await switchOn({ ...MICROSOFT, secretExpiresOn: "2029-03-01" })
  expect(await waitingFor(admin, at("2027-04-01", "09:00"), "en")).toEqual([])
})

it("Today asks for the date of a Microsoft secret that has none, also in the environment", async () => {
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv("SMTP_URL", "smtp://events%40example.org@127.0.0.1:1")
  vi.stubEnv("SMTP_OAUTH_TOKEN_URL", "https://login.microsoftonline.com/contoso.example/oauth2/v2.0/token")
  const admin = await switchOn()
  const shown = async () => (await waitingFor(admin, minute(0), "en")).map(({ sentence }) => sentence)
  expect(await shown()).toEqual(["Email: enter the date on which the client secret expires"])
  vi.stubEnv("SMTP_OAUTH_SECRET_EXPIRES", "2028-01-01")
  expect(await shown()).toEqual([])
})
