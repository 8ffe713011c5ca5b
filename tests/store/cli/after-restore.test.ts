import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest"
import { loadBackup } from "@/lib/cli/backup-load"
import { main } from "@/lib/cli/main"
import { finishRestore } from "@/lib/cli/restore-finish"
import { noteRestore, readKnown } from "@/lib/cli/restore-known"
import { writeAudit } from "@/lib/core/audit/store"
import { eventFor } from "@/lib/core/events/queries/access"
import { passOver } from "@/lib/core/notices/store/outage"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { sendWebhooks } from "@/lib/core/webhooks/store/send"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { clock, followClock } from "@/lib/platform/clock"
import { db, transaction } from "@/lib/platform/db"
import { asJob } from "@/lib/platform/running-job"
import { jobs as mailboxJobs } from "@/lib/session/invitations/store/jobs"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { heldFor } from "@/lib/workflows/restore/queries/held"
import { askAllToCheck } from "@/lib/workflows/restore/store/ask-all"
import { catchUpAfterRestore } from "@/lib/workflows/restore/store/catch-up"
import { firstPeople, queue, queueWebhook, tally } from "@/tests/store/core/channels/queue"
import { minute, pumpAt, switchOn } from "@/tests/store/core/channels/sending"
import { startImapServer } from "@/tests/store/core/notices/mail/imap-server"
import { startMailServer } from "@/tests/store/core/notices/mail/mail-server"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { commandOf } from "@/tests/support/command"
import { asOwner, currentDatabase, emptyTables, freshDatabase } from "@/tests/support/database"
import { localServer } from "@/tests/support/local-server"

freshDatabase({ forEachTest: true })
let data: string

beforeEach(() => {
  data = mkdtempSync(path.join(tmpdir(), "huiwu-after-restore-"))
  vi.stubEnv("HUIWU_DATA", data)
  vi.stubEnv("DATABASE_OWNER_URL", currentDatabase().url)
  followClock(minute(0).getTime())
})
afterEach(() => {
  followClock(Date.now())
  vi.unstubAllEnvs()
  rmSync(data, { recursive: true })
})

async function huiwu(...words: string[]): Promise<string> {
  const { code, out, err } = await commandOf(main)(...words, "--language", "en")
  expect([code, err]).toEqual([0, ""])
  return out
}
const backUp = () => huiwu("backup", path.join(data, "b.huiwu"), "--plain")
const restore = (folder = data) => huiwu("restore", path.join(folder, "b.huiwu"), "--plain", "--force", "--no-copy")

async function office() {
  const smtp = await startMailServer()
  onTestFinished(smtp.stop)
  const admin = await switchOn({ kind: "mail", url: smtp.url, sign: "huiwu@example.cn" })
  return { admin, smtp, readers: () => smtp.received.flatMap(({ to }) => to).sort() }
}

it("nothing leaves until the administrator has decided, and what was sent since the backup is not sent again", async () => {
  const { admin, readers } = await office()
  const hooked = vi.fn((response) => response.end())
  const [web, imap] = await Promise.all([localServer(hooked), startImapServer("x")])
  onTestFinished(() => void imap.stop())
  await switchOn({ kind: "mailbox", url: imap.url, account: "a", secret: "x", allowPlain: true })
  await queue("mail", [0])
  await queue("mail", [1], { at: 5 })
  await queueWebhook(admin, `${web.url}/sent`)
  const late = await queueWebhook(admin, `${web.url}/late`)
  await db().webhookDelivery.update({ where: { id: late }, data: { nextTryAt: minute(5) } })
  await backUp()
  const work = async (later: number) => {
    await pumpAt(minute(later))
    await sendWebhooks(() => minute(later))
    for (const job of mailboxJobs) await job.run(minute(later))
    return [readers(), hooked.mock.calls.length, imap.signIns.length]
  }
  expect(await work(0)).toEqual([["deputy0@example.cn"], 1, 1])

  expect(await restore()).toMatch(/Nothing is sent until.*huiwu outbox/s)
  expect(await work(10)).toEqual([["deputy0@example.cn"], 1, 1])
  expect(await waitingFor(admin, minute(10), "en")).toMatchObject([{ href: "/admin/channels/restore" }])
  expect(await huiwu("outbox")).toMatch(/had been sent.*: 2\..*1 +Email.*1 +Webhook/s)

  await huiwu("outbox", "send")
  expect(await work(11)).toEqual([["deputy0@example.cn", "deputy1@example.cn"], 2, 2])
  expect(await waitingFor(admin, minute(11), "en")).toEqual([])
  expect(await db().auditEntry.count({ where: { action: "office.resume_sending" } })).toBe(1)
})

it("counts the messages that were written and sent after the backup", async () => {
  await office()
  await queue("mail", [0])
  await pumpAt(minute(0))
  await queue("mail", [1], { at: 5 })
  await backUp()
  await queue("mail", [2], { at: 5 })
  await pumpAt(minute(6))
  await restore()
  expect(await huiwu("outbox")).toMatch(/not repeated: 1\..*changes that the backup lacks: 1\./s)
})

it("asks those who were told or who replied after the backup to check, and nobody else", async () => {
  const { smtp } = await office()
  const { eventId, people, organiser } = await smallSession()
  await db().person.updateMany({ data: { email: "", phone: "" } })
  for (const name of ["王伟", "李龚", "张三", "赵四"])
    await db().person.updateMany({ where: { name }, data: { email: `${people[name]}@example.cn` } })
  const { event } = await eventFor(organiser, eventId)
  const words = () => ({ title: "会场调整", body: "改在三楼。", lines: [] })
  const tell = (key, name, later) =>
    transaction((tx) => tellPeople(tx, event, { key, to: [people[name]], words }, minute(later)))
  await tell("change:1", "张三", -1)
  await backUp()

  followClock(minute(5).getTime())
  await tell("change:2", "王伟", 5)
  await tell("change:3", "周海燕", 5)
  await db().handMessage.updateMany({ data: { toldAt: minute(5) } })
  await tell("reminder:1", "赵四", 5)
  const self = { kind: "delegate", eventId, participationId: people.李龚, name: "李龚" } as const
  const subject = { kind: "participation", id: people.李龚, title: "李龚" }
  await transaction((tx) => writeAudit(tx, self, { eventId, action: "presence.answer", subject }))
  await pumpAt(minute(6))
  const before = smtp.received.length
  await restore()

  const [, names] = /must be added again\.\n.*: (.*)/.exec(await huiwu("outbox"))
  expect(names.match(/\p{Script=Han}+/gu).sort()).toEqual(["周海燕", "李龚", "王伟"])
  await huiwu("outbox", "discard-old")
  await pumpAt(minute(10))
  const asked = smtp.received.slice(before).flatMap(({ to }) => to)
  expect(asked.sort()).toEqual([`${people.王伟}@example.cn`, `${people.李龚}@example.cn`].sort())
  expect(await db().handMessage.findMany()).toMatchObject([
    { participationId: people.周海燕, words: { title: "请核对您的安排" } },
  ])
})

it("without the replaced database, the administrator can ask everybody who has had a notice", async () => {
  const { admin, readers } = await office()
  const { eventId, people, organiser } = await smallSession()
  await db().person.updateMany({ data: { email: "", phone: "" } })
  for (const name of ["王伟", "李龚"])
    await db().person.updateMany({ where: { name }, data: { email: `${people[name]}@example.cn` } })
  const notice = {
    eventId,
    kind: "EXPLICIT",
    authorId: organiser.id,
    authorName: "",
    title: "报到须知",
    body: "",
    recipients: { create: { participationId: people.王伟 } },
  }
  await db().notice.create({ data: notice })
  const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { eventId } })
  const sent = { eventId, meetingId, email: "", sequence: 1, cancelled: false, timing: "", wording: "" }
  await db().invitation.createMany({
    data: ["王伟", "李龚"].map((id) => ({ ...sent, id, participationId: people[id] })),
  })
  const known = { messages: [], activeIds: [], webhooks: [], digests: [], erasures: [] }
  await catchUpAfterRestore(THE_PROGRAM, { ...known, backupMadeAt: minute(-600), knowsSent: false })
  expect((await heldFor(admin)).affected).toEqual([])

  expect(await askAllToCheck(organiser, minute(0))).toMatchObject({ refusal: { code: "not_allowed" } })
  for (const _ of [1, 2]) accepted(await askAllToCheck(admin, minute(0)))
  expect((await heldFor(admin)).affected).toMatchObject([{ eventId, names: ["王伟"] }])
  // The calendar of 王伟 may hold updates that the backup lacks.
  expect(await db().invitation.findMany({ where: { sequence: { gt: 100 } } })).toMatchObject([{ id: "王伟" }])
  await huiwu("outbox", "discard-old")
  await pumpAt(minute(5))
  expect(readers()).toEqual([`${people.王伟}@example.cn`])
})

it.each([
  ["discard-old", ["deputy2@example.cn"], { sent: 1, failed: 2 }],
  ["discard-all", [], { failed: 3 }],
])("outbox %s sends %o", async (decision, sent, states) => {
  const { readers } = await office()
  await queue("mail", firstPeople(2), { at: -1, fallback: ["sms"] })
  await backUp()
  await restore()
  await queue("mail", [2], { at: 5 })
  await huiwu("outbox", decision)
  await pumpAt(minute(6))
  expect([readers(), await tally("mail"), await tally("sms")]).toEqual([sent, states, {}])
})

it("a message that has gone by its second channel since the backup is not sent by the first", async () => {
  const { readers } = await office()
  await queue("sms", [0], { fallback: ["mail"] })
  await backUp()
  await passOver("sms", "switched_off", minute(0))
  await pumpAt(minute(0))
  await restore()
  expect([readers(), await tally("sms")]).toEqual([["deputy0@example.cn"], { sent: 1 }])
})

it("a job does not repeat a reminder that went after the backup, but sends the next day's, and people may repeat theirs", async () => {
  const { smtp } = await office()
  const { id } = await db().person.create({ data: { name: "王伟", email: "wang@example.cn" } })
  const words = () => ({ title: "任务即将到期", body: "请于明日前完成。", lines: [] })
  const tell = (later: number) =>
    transaction((tx) => tellPersons(tx, { noun: "task", topic: "任务", personIds: [id], words }, minute(later)))
  const received = async (later: number) => pumpAt(minute(later)).then(() => smtp.received.length)
  await tell(-24 * 60)
  await received(-24 * 60)
  await backUp()
  await asJob(() => tell(30))
  expect(await received(30)).toBe(2)
  await restore()
  await huiwu("outbox", "send")

  await asJob(() => tell(60))
  expect(await received(60)).toBe(2)
  await tell(61)
  expect(await received(61)).toBe(3)
  await asJob(() => tell(24 * 60))
  expect(await received(24 * 60)).toBe(4)
})

/** Backs up, and then erases one person. */
async function eraseAfterBackup() {
  const { eventId, people } = await smallSession()
  const admin = await switchOn()
  const participationId = Object.values(people)[0] ?? ""
  const { person } = await db().participation.findUniqueOrThrow({
    where: { id: participationId },
    include: { person: true },
  })
  const others = (await db().person.count()) - 1
  await backUp()
  accepted(await erasePerson(admin, { eventId, participationId }))
  const isErased = async () => [
    await db().person.count({ where: { id: person.id } }),
    await db().person.count(),
    await asOwner(`SELECT FROM "AuditEntry" entry WHERE position('${person.name}' IN entry::text) > 0`),
  ]
  return { person, participationId, isErased, erased: [0, others, []] }
}

const RECORD = "huiwu-erasures.txt"

it("erases again whom the replaced database had erased, also at a second restore", async () => {
  const { isErased, erased } = await eraseAfterBackup()
  for (const _ of [1, 2]) {
    rmSync(path.join(data, RECORD))
    expect(await restore()).toMatch(/erased again: 1/)
    expect(await isErased()).toEqual(erased)
  }
})

it("knows an erasure of an earlier release by its place on the list", async () => {
  const { isErased, erased } = await eraseAfterBackup()
  rmSync(path.join(data, RECORD))
  await asOwner('ALTER TABLE "Erasure" RENAME TO gone')
  const { erasures } = await readKnown(currentDatabase().url, clock.now(), [])
  await asOwner('ALTER TABLE gone RENAME TO "Erasure"; DELETE FROM "Erasure"')
  await db().erasure.createMany({ data: erasures })
  await restore()
  expect(await isErased()).toEqual(erased)
})

it.each(["the data directory", "the backup's folder"])(
  "erases again by the record in %s when the database is lost, and that record names nobody",
  async (place) => {
    const { person, isErased, erased } = await eraseAfterBackup()
    expect(readFileSync(path.join(data, RECORD), "utf8")).toBe(`${person.id} request\n`)
    await emptyTables("Erasure")
    const other = path.join(data, "other")
    mkdirSync(other)
    copyFileSync(path.join(data, "b.huiwu"), path.join(other, "b.huiwu"))
    if (place === "the backup's folder") {
      copyFileSync(path.join(data, RECORD), path.join(other, RECORD))
      rmSync(path.join(data, RECORD))
    }
    await restore(other)
    expect(await isErased()).toEqual(erased)
  },
)

it("a restore that was cut off after loading is finished before the next start", async () => {
  const { isErased, erased } = await eraseAfterBackup()
  const file = path.join(data, "b.huiwu")
  const beforeWriting = () => noteRestore(currentDatabase().url, data, file, minute(0))
  await loadBackup(currentDatabase().url, { file, key: null }, { force: true, beforeWriting })
  await finishRestore(currentDatabase().url, data)
  expect([await isErased(), await db().restoreHold.count()]).toEqual([erased, 1])
  await huiwu("outbox", "send")
  await finishRestore(currentDatabase().url, data)
  expect(await db().restoreHold.count()).toBe(0)
})
