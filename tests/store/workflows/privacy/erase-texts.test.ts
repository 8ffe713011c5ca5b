import { readFileSync } from "node:fs"
import { beforeEach, expect, it } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { reportIncidentInput } from "@/lib/day/incidents/schema"
import { reportIncident } from "@/lib/day/incidents/store/log"
import { addUsualPlans } from "@/lib/day/incidents/store/plans"
import { db } from "@/lib/platform/db"
import { letterFile } from "@/lib/session/letters/store/files"
import { repliesInput } from "@/lib/session/unit-receipts/schema"
import { takeReplies } from "@/lib/session/unit-receipts/store/replies"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { signedLetter } from "@/tests/store/core/notices/signed-letter"
import { freshDatabase } from "@/tests/support/database"
import { textOf } from "@/tests/support/pdf-text"
import { accepted, NOW, published } from "../publishing/flow"
import { type SmallSession, smallSession } from "../publishing/session"
import { tablesWith } from "./traces"

freshDatabase({ forEachTest: true })
let session: SmallSession
let eventId: string
beforeEach(async () => {
  session = await smallSession()
  eventId = session.eventId
})

const PHONE = "13712345678"
const idOf = (name: string): string => session.people[name] ?? name
const erase = async (name: string): Promise<string> =>
  accepted(await erasePerson(session.organiser, { eventId, participationId: idOf(name) })).pseudonym
const setPerson = (name: string, data: object) =>
  db().person.updateMany({ where: { participations: { some: { id: idOf(name) } } }, data })
const printed = async (letterId: string): Promise<string> =>
  (await textOf((await letterFile(letterId, "pdf"))?.bytes ?? Buffer.of()))
    .flatMap(({ boxes }) => boxes.map(({ text }) => text))
    .join("")
    .replace(/\s/g, "")

it.each([
  ["nobody else", "赵四"],
  ["somebody else", "孙立"],
])("a substitute whose name %s has leaves the answers that named them", async (_, otherName) => {
  await setPerson("赵四", { name: otherName })
  await db().participation.update({ where: { id: idOf("王伟") }, data: { category: "OBSERVER" } })
  const substitute = { substituteName: "孙立", substitutePost: "水利局副局长", substitutePhone: "137 1234 5678" }
  const lines = [{ participationId: idOf("王伟"), answer: "SUBSTITUTE", ...substitute }]
  accepted(await takeReplies(session.organiser, repliesInput.parse({ eventId, lines }), NOW))
  const { id: presenceId } = await db().presence.findFirstOrThrow()
  accepted(await decidePresence(session.second, presenceId, { decision: "APPROVED", note: "" }, NOW))
  expect(await tablesWith("1234 5678")).toEqual(expect.arrayContaining(["Presence", "UnitReply"]))

  const pseudonym = await erase((await db().presence.findFirstOrThrow()).substituteId ?? "")
  for (const trace of ["1234 5678", PHONE, "水利局副局长"]) expect(await tablesWith(trace)).toEqual([])
  expect(await db().presence.findFirstOrThrow()).toMatchObject({ substituteName: pseudonym, decision: "APPROVED" })
})

it("a contact leaves settings, contingency plans, incidents, file names, registers and letters", async () => {
  await setPerson("周海燕", { phone: PHONE, email: "zhou@example.cn" })
  const settings = { contactName: "周海燕", contactPhone: "137-1234-5678", sortAs: { [idOf("周海燕")]: "周海雁" } }
  await db().event.update({ where: { id: eventId }, data: { settings } })
  await published(session)
  await db().planVersion.updateMany({ data: { note: "周海燕核对" } })
  const when = { now: NOW, locale: "zh-CN" } as const
  accepted(
    await addUsualPlans(session.organiser, { eventId, ownerId: idOf("周海燕"), backupId: null, phone: PHONE }, when),
  )
  const { id: planId } = await db().contingencyPlan.findFirstOrThrow()
  await db().contingencyPlan.update({ where: { id: planId }, data: { title: "周海燕缺席" } })
  const report = reportIncidentInput.parse({ eventId, planId, place: "大礼堂", text: "已函告 Zhou@example.cn" })
  accepted(await reportIncident(session.organiser, report, when))
  const { id: taskId } = await db().task.findFirstOrThrow()
  await db().taskFile.create({ data: { taskId, name: "周海燕签收.jpg", bytes: Buffer.of(1) } })
  const by = { byId: `link:${idOf("周海燕")}`, byName: "周海燕", participationId: idOf("周海燕") }
  const entry = { nonce: "n", number: 1, kind: "IN", way: "self", at: NOW, scannedAt: NOW, receivedAt: NOW, ...by }
  await db().register.create({ data: { eventId, meetingId: session.opening, entries: { create: entry } } })
  const mark = { number: 1, nonce: "n", kind: "next", stepId: "", minutes: 0, at: NOW, authorName: "周海燕" }
  await db().runSheet.create({ data: { meetingId: session.opening, content: {}, marks: { create: mark } } })
  const letterId = await signedLetter(session, [])
  expect(await tablesWith("1234-5678")).toEqual(expect.arrayContaining(["Event", "Letter"]))
  expect(await tablesWith(PHONE)).toEqual(expect.arrayContaining(["ContingencyNote", "ContingencyPlan"]))

  const pseudonym = await erase("周海燕")
  for (const trace of ["周海燕", "周海雁", PHONE, "1234-5678", "hou@example.cn"])
    expect(await tablesWith(trace), trace).toEqual([])
  expect(await db().contingencyPlan.count({ where: { phone: { not: "" } } })).toBe(0)
  expect(await printed(letterId)).toContain(`联系人：${pseudonym.replace(" ", "")}`)
})

it("a title, somebody else's post, a spaced name and a further number lose the person", async () => {
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: idOf("王伟") } })
  await db().otherPhone.create({ data: { personId, phone: PHONE } })
  await setPerson("赵四", { post: "王伟的秘书" })
  await db().event.update({ where: { id: eventId }, data: { title: "欢送王　伟座谈会" } })
  await db().meeting.update({ where: { id: session.opening }, data: { note: PHONE } })
  await erase("王伟")
  for (const trace of ["王伟", "王　伟", PHONE]) expect(await tablesWith(trace), trace).toEqual([])
})

it("a number that somebody else has too stays where it is given to call", async () => {
  await db().event.update({ where: { id: eventId }, data: { settings: { contactPhone: "13900000000" } } })
  await erase("李龚")
  expect((await eventFor(session.organiser, eventId))?.event.settings.contactPhone).toBe("13900000000")
})

it("a pseudonym that is longer than the name leaves full fields readable", async () => {
  await db().event.update({ where: { id: eventId }, data: { settings: { contactName: "李龚".padEnd(50, "等") } } })
  const pseudonym = await erase("李龚")
  expect((await eventFor(session.organiser, eventId))?.event.settings.contactName).toBe(pseudonym.padEnd(50, "等"))
})

it("a name that is a part of another is erased, and the other stays", async () => {
  await setPerson("赵四", { name: "王伟民" })
  await db().meeting.update({ where: { id: session.opening }, data: { note: "王伟民、王伟发言" } })
  const pseudonym = await erase("王伟")
  expect(await db().meeting.findUnique({ where: { id: session.opening } })).toMatchObject({
    note: `王伟民、${pseudonym}发言`,
  })
})

it("the annexes of a signed letter lose the person's line, and keep that of a namesake", async () => {
  await setPerson("王伟", { unit: "县水利局", post: "总工程师" })
  await setPerson("赵四", { name: "王伟", unit: "县林业局", post: "站长" })
  await published(session)
  const letterId = await signedLetter(session, ["list", "seats"])
  const pseudonym = (await erase("王伟")).replace(" ", "")
  expect(await tablesWith("县水利局")).toEqual([])
  const text = await printed(letterId)
  expect([text.split(pseudonym).length - 1, text.split("王伟").length - 1]).toEqual([2, 2])
  expect(text).toContain("县林业局站长")
})

it("so does a letter that was signed without the ids of its people", async () => {
  await setPerson("王伟", { unit: "县水利局", post: "总工程师" })
  await setPerson("赵四", { name: "王伟" })
  const letterId = await signedLetter(session, [])
  const paper = JSON.parse(readFileSync("tests/fixtures/frozen/letter-1.json", "utf8"))
  await db().letter.update({ where: { id: letterId }, data: { paper } })
  expect(await tablesWith("县水利局")).toContain("Letter")
  await erase("王伟")
  expect(await tablesWith("县水利局")).toEqual([])
  expect(await printed(letterId)).toContain("王伟南坪镇代表团县林业局站长")
})

it("a signed letter that cannot be read is refused as damaged", async () => {
  const letterId = await signedLetter(session, [])
  await db().letter.update({ where: { id: letterId }, data: { paper: { format: "letter" } } })
  await expect(letterFile(letterId, "pdf")).rejects.toMatchObject({ refusal: { code: "record_damaged" } })
})
