import { createHash } from "node:crypto"
import { expect, onTestFinished, test } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { shareClock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { openZip } from "@/lib/platform/xlsx/zip"
import { lettersFor, paperOfLetter } from "@/lib/session/letters/queries"
import { draftLetter } from "@/lib/session/letters/store/letters"
import { createTaskInput } from "@/lib/session/tasks/schema"
import { createTask, deleteTask } from "@/lib/session/tasks/store/plan"
import { archivePageData } from "@/lib/workflows/archive/queries/page-data"
import { itemsOfArchive } from "@/lib/workflows/archive/queries/stored"
import { archiveFileInput, archiveRules } from "@/lib/workflows/archive/schema"
import { beginGathering, saveArchiveRules, withdrawArchive } from "@/lib/workflows/archive/store/archive"
import { gatherArchive } from "@/lib/workflows/archive/store/gather"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { lessonPageData } from "@/lib/workflows/lessons/queries/page-data"
import { archivePart } from "@/lib/workflows/lessons/store/archive"
import { carryLessons } from "@/lib/workflows/lessons/store/carry"
import { decideLesson } from "@/lib/workflows/lessons/store/decide"
import { keepByRule } from "@/lib/workflows/privacy/store/retention"
import { downloadArchive } from "@/lib/workflows/whole-archive/store"
import { readablePaper } from "@/tests/store/day/materials/papers"
import { freshDatabase } from "@/tests/support/database"
import { textOf } from "@/tests/support/pdf-text"
import { accepted, codeOf, NOW, published } from "../publishing/flow"
import { at, smallSession } from "../publishing/session"

freshDatabase()

const now = at("2027-03-01", "10:00")
const when = { now, locale: "zh-CN" } as const
const wordsIn = async (bytes: Buffer) =>
  (await textOf(new Uint8Array(bytes))).flatMap(({ boxes }) => boxes.map(({ text }) => text)).join("")

test("a session is archived with lasting numbers, and erasure by rule waits for that and then spares it", async () => {
  const session = await smallSession()
  const { eventId, organiser, clerk, outsider } = session
  await published(session)
  await readablePaper(organiser, { eventId, form: "screen" }, NOW)
  await db().material.create({
    data: { eventId, number: 9, title: "", secrecy: "secret", audience: [], form: "numbered" },
  })
  await db().officeSettings.create({ data: { id: "office", settings: { eraseMonths: 1, eraseSince: "2027-01-01" } } })
  const administrator = { ...organiser, role: "ADMINISTRATOR" } as const
  expect((await waitingFor(administrator, now)).map(({ code }) => code)).toEqual(
    expect.arrayContaining(["event_to_archive", "people_spared"]),
  )
  // Only the one of the staff.
  expect((await keepByRule(now)).people).toBe(1)

  expect([
    codeOf(await beginGathering(clerk, { eventId }, now)),
    codeOf(await beginGathering(outsider, { eventId }, now)),
  ]).toEqual(["not_allowed", "no_such_event"])
  accepted(await gatherArchive(organiser, { eventId, runId: "stopped" }, now))
  expect(await db().archiveItem.count()).toBe(0)
  accepted(await saveArchiveRules(organiser, archiveRules.parse({ fonds: "0012" })))
  accepted(await beginGathering(organiser, { eventId }, now))
  const desk = await archivePageData(organiser, eventId, when)
  expect(desk).toMatchObject({ run: "none", pending: [], outdated: false, made: { unmade: [] } })
  expect(desk.missing.map(({ sentence }) => sentence)).toEqual(
    expect.arrayContaining(["没有正式的会议通知。", "第一次全体会议没有签到记录。"]),
  )
  const notPdfA = desk.items.filter(({ form }) => form !== "archival")
  expect(notPdfA.map(({ key, form }) => `${key.split(" ")[0]} ${form}`)).toEqual([
    "materials original",
    "materials listed",
  ])

  const take = async (what: string, actor = organiser) =>
    downloadArchive(actor, archiveFileInput.parse({ eventId, what }), when)
  expect(codeOf(await take("all", clerk))).toBe("no_such_event")
  const catalogue = accepted(await take("catalogue")).bytes
  expect(catalogue.includes("pdfaid:part")).toBe(true)
  expect(await wordsIn(catalogue)).toMatch(/0012-WS·2027-Y-0001.*0012-WS·2027-D30-0001.*没有正式的会议通知/)
  const zip = accepted(await take("all")).bytes
  for (const name of ["归档文件目录.xlsx", "第二次会议.zip", "永久/0012-WS·2027-Y-0002 "])
    expect(zip.includes(name), name).toBe(true)

  // A paper that comes later takes the next number, although it stands earlier in the catalogue.
  await db().material.create({
    data: { eventId, number: 1000, title: "", secrecy: "secret", audience: [], form: "numbered", state: "final" },
  })
  await db().material.deleteMany({ where: { number: 9 } })
  accepted(await beginGathering(organiser, { eventId }, now))
  const numbers = (items: typeof desk.items) =>
    items.filter(({ form }) => form !== "listed").map(({ key, period, serial }) => [key, period, serial])
  const filed = await itemsOfArchive(eventId)
  expect(numbers(filed)).toEqual(numbers(desk.items))
  const permanent = filed.filter(({ period }) => period === "permanent")
  expect(permanent.at(-1)).toMatchObject({ title: "第 1000 号文件", serial: permanent.length })

  expect((await keepByRule(now)).people).toBe(4)
  accepted(await beginGathering(organiser, { eventId }, now))
  const list = filed.find(({ key }) => key === "documents list")
  expect(await wordsIn(accepted(await take(list.id)).bytes)).toContain("王伟")
  expect(codeOf(await withdrawArchive(organiser, { eventId }))).toBe("archive_sealed")
})

test("a session across New Year is filed under its closing year, with annexes in their item and a package that can be tested", async () => {
  const session = await smallSession("year")
  const { eventId, organiser } = session
  await published(session)
  await db().event.update({ where: { id: eventId }, data: { startsOn: "2026-12-30" } })
  const letterOf = async (signedAt: Date) => {
    const { letterId: id } = accepted(await draftLetter(organiser, { eventId, kind: "meeting", meetingId: null }))
    const { letters, ground } = await lettersFor(organiser, eventId)
    const paper = await paperOfLetter(
      letters.find((letter) => letter.id === id),
      ground,
      signedAt,
    )
    const files = { create: { name: "名册<甲>&乙.txt", bytes: Buffer.from("名册") } }
    return db().letter.update({ where: { id }, data: { signedAt, paper, files }, include: { files: true } })
  }
  const [early, late] = [await letterOf(at("2026-12-01", "09:00")), await letterOf(at("2028-04-01", "09:00"))]
  accepted(await beginGathering(organiser, { eventId }, now))
  const ofLetters = async () => (await itemsOfArchive(eventId)).filter(({ key }) => key.startsWith("letters"))
  expect(await ofLetters()).toMatchObject([
    { key: `letters ${early.id}`, year: 2027, annexCount: 1 },
    { key: `letters ${late.id}`, year: 2028, serial: 1, annexCount: 1 },
  ])

  const permanent = (await itemsOfArchive(eventId)).filter(
    ({ year, period }) => year === 2027 && period === "permanent",
  )
  expect(permanent.slice(0, 2).map(({ key }) => key)).toEqual([`letters ${early.id}`, "documents notice"])

  const zip = openZip(accepted(await downloadArchive(organiser, archiveFileInput.parse({ eventId }), when)).bytes)
  const sums = zip
    .read("校验值.TXT")
    .trim()
    .split("\n")
    .map((line) => line.split(/ {2}(.*)/))
  expect(sums.map(([, name]) => name).sort()).toEqual([...zip.names].filter((name) => name !== "校验值.TXT").sort())
  const annexSums = sums.filter(([, name]) => /2028-Y-0001\.1 附件\d? 名册/.test(name)).map(([sum]) => sum)
  expect(annexSums).toEqual([createHash("sha256").update("名册").digest("hex")])
  expect(zip.read("文件目录.XML").match(/<文件>/g)).toHaveLength((await itemsOfArchive(eventId)).length)
  expect(zip.read("文件目录.XML")).toContain("&amp;乙.txt")
  expect([...zip.names].filter((name) => zip.read(name).includes(annexSums[0]))).toEqual([
    expect.stringMatching(/2027-Y-\d{4} 元数据.XML$/),
    expect.stringMatching(/2028-Y-0001 元数据.XML$/),
    "校验值.TXT",
  ])

  // A release filed by the first day's year, and numbered each annex.
  const text = await db().archiveItem.update({
    where: { id: (await ofLetters())[1].id },
    data: { year: 2026, serial: 7 },
  })
  await db().archiveItem.create({ data: { ...text, id: undefined, key: `letters ${late.files[0].id}`, serial: 8 } })
  accepted(await beginGathering(organiser, { eventId }, now))
  expect(await ofLetters()).toMatchObject([
    { year: 2026, serial: 7, annexCount: 0 },
    { year: 2026, serial: 8, ending: ".txt" },
    { year: 2027, annexCount: 1 },
  ])
})

test("an event's lessons are listed, and those that are kept become tasks of the next one, once", async () => {
  const { eventId, organiser, opening } = await smallSession("lessons")
  const fields = { standard: "", meetingId: null, ownerId: null, helperIds: [], dueAt: null, priority: 2 }
  accepted(
    await createTask(organiser, createTaskInput.parse({ ...fields, eventId, title: "准备雨伞", proof: "words" })),
  )
  const done = { dueAt: at("2027-01-10", "18:00"), doneAt: at("2027-01-12", "09:00"), status: "DONE" } as const
  await db().task.updateMany({ where: { meetingId: opening, kind: "NOTICE" }, data: { ...done, title: "发出通知" } })
  await db().incident.create({ data: { eventId, title: "停电", place: "大礼堂", reportMinutes: 10 } })
  // A step of an incident does not come again, however late it was.
  accepted(await createTask(organiser, createTaskInput.parse({ ...fields, eventId, title: "开启应急照明" })))
  await db().task.updateMany({ where: { title: "开启应急照明" }, data: { ...done, oneOff: true } })
  await db().waiver.create({
    data: { eventId, findingKey: "dead_on_list::x", reason: "已核实", userId: "", userName: "" },
  })
  const listed = async () => (await lessonPageData(organiser, eventId, when)).lessons
  const lessons = await listed()
  expect(lessons.map(({ source }) => source).sort()).toEqual(["added", "incident", "late", "waived"])
  expect(lessons.find(({ source }) => source === "late").cause).toBe("“发出通知”逾期 1 天 15 小时完成")
  shareClock(now.getTime() - Date.now())
  onTestFinished(() => shareClock(0))
  for (const { source, key } of lessons)
    accepted(
      await decideLesson(organiser, { eventId, source, key, kept: source === "added" || source === "incident" }, when),
    )
  const { event } = (await eventFor(organiser, eventId)) ?? expect.unreachable()
  expect((await archivePart({ actor: organiser, event, ...when })).papers).toMatchObject([{ day: "2027-03-01" }])

  const members = { create: { userId: organiser.id } }
  const days = { startsOn: "2027-04-14", endsOn: "2027-04-15" }
  const { id: toId } = await db().event.create({
    data: { title: "第三次会议", shortTitle: "三次会议", ...days, members },
  })
  const offered = (await waitingFor(organiser, now)).filter(({ code }) => code === "lessons_to_carry")
  expect(offered).toMatchObject([{ eventId: toId }])
  const twice = await Promise.all(
    [1, 2].map(async () => accepted(await carryLessons(organiser, { eventId, toId })).count),
  )
  expect(twice.sort()).toEqual([0, 2])
  const tasks = await db().task.findMany({ where: { eventId: toId }, orderBy: { proof: "asc" } })
  expect(tasks).toMatchObject([
    { title: "检查防范措施：停电", proof: "tick", dueAt: at("2027-04-09", "17:30") },
    { title: "准备雨伞", proof: "words" },
  ])
  const drop = { eventId, source: "incident", key: lessons[0].key, kept: false } as const
  expect(codeOf(await decideLesson(organiser, drop, when))).toBe("lesson_carried")
  accepted(await deleteTask(organiser, { eventId: toId, taskId: tasks[0].id }))
  accepted(await decideLesson(organiser, drop, when))
  expect((await listed()).filter(({ state }) => state === "kept")).toMatchObject([{ carriedTo: { id: toId } }])
})
