// @module-tag long
import { expect, test } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { printSuggestionPaper } from "@/lib/deputies/suggestions/store/papers"
import type { UserActor } from "@/lib/kernel/actor"
import { costAccountInput } from "@/lib/logistics/costs/schema/inputs"
import { saveCostAccount } from "@/lib/logistics/costs/store/account"
import { db } from "@/lib/platform/db"
import { papersOfEvent } from "@/lib/workflows/archive/queries/papers"
import { itemsOfArchive } from "@/lib/workflows/archive/queries/stored"
import { beginGathering } from "@/lib/workflows/archive/store/archive"
import { handbookInput } from "@/lib/workflows/handbook/schema"
import { printHandbook } from "@/lib/workflows/handbook/store/print"
import { handedIn, sessionWithIntake } from "@/tests/store/deputies/suggestions/session"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { accepted, published } from "../publishing/flow"
import { at, smallSession } from "../publishing/session"

freshDatabase()

const when = { now: at("2028-03-01", "10:00"), locale: "zh-CN" } as const
const papersOf = async (actor: UserActor, eventId: string) =>
  papersOfEvent({ ...(await eventFor(actor, eventId)), actor, ...when })

test("each paper has its own day and year, a title without a doubled word, and the notices name their recipients", async () => {
  const session = await smallSession()
  const { eventId, organiser, opening } = session
  await published(session)
  await db().planVersion.updateMany({ where: { eventId }, data: { publishedAt: at("2027-01-05", "09:00") } })
  accepted(await saveCostAccount(organiser, costAccountInput.parse({ eventId, meetingClass: 3, subsidy: "0" })))
  const signed = { eventId, people: 4, personDays: 4, lineCount: 0, byName: "会计" }
  await db().costStatement.create({ data: { ...signed, stage: "budget", at: at("2026-12-20", "09:00") } })
  await db().costStatement.create({ data: { ...signed, stage: "settlement", at: at("2028-01-11", "00:30") } })
  await db().incident.create({ data: { eventId, title: "停电", place: "大礼堂", reportMinutes: 10 } })
  const changes = [{ code: "dress_changed", meetingId: opening, title: "开幕会", dress: "着正装", before: "" }]
  await db().noticeRecipient.updateMany({ data: { changes } })

  accepted(await printHandbook(organiser, handbookInput.parse({ eventId }), when))
  const print = await db().handbookPrint.findFirstOrThrow({ where: { eventId } })
  await db().person.updateMany({ where: { name: "赵四" }, data: { post: "院长" } })
  await published(session)
  await db().planVersion.updateMany({ where: { eventId }, data: { publishedAt: at("2027-01-05", "09:00") } })
  const slip = handbookInput.parse({ eventId, form: "erratum", since: print.id })
  accepted(await printHandbook(organiser, slip, { ...when, now: at("2027-01-08", "09:00") }))

  accepted(await beginGathering(organiser, { eventId }, when.now))
  const items = await itemsOfArchive(eventId)
  const item = (key: string) => items.find((each) => each.key.startsWith(key))
  expect(["costs settlement", "costs budget", "handbook handbook", "handbook erratum"].map(item)).toMatchObject([
    { day: "2028-01-11", year: 2028 },
    { day: "2026-12-20", year: 2027 },
    { day: "2027-01-05", year: 2027 },
    { day: "2027-01-08", year: 2027 },
  ])
  expect(items.map(({ title }) => title).join()).not.toContain("会议会议")
  const { papers, missing } = await papersOf(organiser, eventId)
  expect(missing.map(({ sentence }) => sentence).join()).toContain("经验教训")
  expect((await db().archive.findUniqueOrThrow({ where: { eventId } })).missing.join()).not.toContain("经验教训")
  const record = accepted(await papers.find(({ key }) => key === "documents notice").file())
  expect((await textInFile(Buffer.from(record.bytes))).replace(/\s/g, "")).toMatch(/着正装.*接收人.*王伟/)
})

test("an erratum is filed with the edition that it corrects, or not at all", async () => {
  const session = await smallSession("slip")
  const { eventId, organiser } = session
  await published(session)
  accepted(await printHandbook(organiser, handbookInput.parse({ eventId }), when))
  const print = await db().handbookPrint.findFirstOrThrow({ where: { eventId } })
  await db().person.updateMany({ where: { name: "赵四" }, data: { post: "院长" } })
  await published(session)
  accepted(await printHandbook(organiser, handbookInput.parse({ eventId, form: "erratum", since: print.id }), when))
  const books = async () => (await papersOf(organiser, eventId)).papers.filter(({ key }) => key.startsWith("handbook"))
  const all = await books()
  expect(all.map(({ note }) => note)).toEqual(["第2版", "第1版（代表用）", "适用于第1版（代表用）"])
  const first = (await textInFile(Buffer.from(accepted(await all[1].file()).bytes))).replace(/\s/g, "")
  expect([first.includes("第1版"), first.includes("院长")]).toEqual([true, false])

  await db().handbook.create({ data: { eventId, notes: "请勿吸烟。", off: [] } })
  expect((await books()).map(({ note }) => note)).toEqual(["第2版"])
})

test("the list of subsidies is filed with the settlement, and missing before it", async () => {
  const session = await smallSession("subsidy")
  const { eventId, organiser, people } = session
  accepted(await saveCostAccount(organiser, costAccountInput.parse({ eventId, meetingClass: 3, subsidy: "100" })))
  await db().subsidyClaim.create({ data: { participationId: people.赵四, days: 2 } })
  expect((await papersOf(organiser, eventId)).missing.map(({ sentence }) => sentence).join()).toContain(
    "误工补贴发放表",
  )
  const signed = { eventId, people: 4, personDays: 4, lineCount: 1, byName: "会计", at: when.now }
  const line = { number: 1, part: "subsidy", kind: "subsidy", title: "赵四", quantity: 2, fen: 20_000 }
  const lines = { create: { ...line, participationId: people.赵四, at: when.now, byName: "会计" } }
  await db().costStatement.create({ data: { ...signed, stage: "settlement", lines } })
  const { papers, missing } = await papersOf(organiser, eventId)
  expect(missing.map(({ sentence }) => sentence).join()).not.toContain("误工补贴")
  const { bytes } = accepted(await papers.find(({ key }) => key === "costs subsidies").file())
  expect((await textInFile(Buffer.from(bytes))).replace(/\s/g, "")).toMatch(/误工补贴发放表.*赵四/)
})

test("the committee's report is filed only as it was printed, and one that is filed stays", async () => {
  const session = await sessionWithIntake("a")
  const { eventId, organiser, intakeId } = session
  await handedIn(session, [0])
  const gathered = async () => {
    accepted(await beginGathering(organiser, { eventId }, when.now))
    return (await itemsOfArchive(eventId)).find(({ key }) => key === "suggestions report")
  }
  const print = async (day: string) => {
    const input = { paper: "report", intake: intakeId, item: "", format: "pdf" } as const
    accepted(await printSuggestionPaper(organiser, input, { ...when, now: at(day, "15:00") }))
  }
  await print("2027-01-13")
  await db().suggestion.updateMany({ where: { intakeId }, data: { state: "accepted", number: "1", serial: 1 } })
  expect(await gathered()).toBeUndefined()
  expect((await db().archive.findUniqueOrThrow({ where: { eventId } })).missing.join()).toContain("审查情况的报告")

  await print("2027-01-14")
  const filed = await gathered()
  expect(filed).toMatchObject({ day: "2027-01-14" })
  await db().suggestion.updateMany({ where: { intakeId }, data: { subject: "交通" } })
  const { papers } = await papersOf(organiser, eventId)
  expect((await papers.find(({ key }) => key === "suggestions report").file()).ok).toBe(false)

  // An earlier release filed it unasked.
  const { id: intake } = await db().suggestionIntake.update({ where: { id: intakeId }, data: { id: "never-printed" } })
  expect(await db().suggestion.count({ where: { intakeId: intake } })).toBe(1)
  expect(await gathered()).toEqual(filed)
})
