import { beforeEach, expect, it } from "vitest"
import { GET as ownFile } from "@/app/p/[link]/n/[recipientId]/files/[file]/route"
import { recordHandOut } from "@/lib/core/audit/store"
import { receiptPageData } from "@/lib/core/notices/queries/page-data"
import { receiptView } from "@/lib/core/notices/schema/receipt-view"
import { enterAnswer } from "@/lib/core/notices/store/answer"
import { answerFields } from "@/lib/core/presence/schema"
import { reportIncidentInput } from "@/lib/day/incidents/schema"
import { reportIncident } from "@/lib/day/incidents/store/log"
import { printIncidents } from "@/lib/day/incidents/store/papers"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import type { LetterContent } from "@/lib/session/letters/schema"
import { sendLetter } from "@/lib/session/letters/store/letters"
import { callInput } from "@/lib/session/unit-receipts/schema"
import { recordCall } from "@/lib/session/unit-receipts/store/calls"
import { handOutsAbout } from "@/lib/workflows/privacy/queries/hand-outs"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { letterAsShown, signedLetter } from "@/tests/store/core/notices/signed-letter"
import { tokenOfLink } from "@/tests/support/actions/world"
import { asOwner, freshDatabase } from "@/tests/support/database"
import { accepted, NOW, published } from "../publishing/flow"
import { type SmallSession, smallSession } from "../publishing/session"

freshDatabase({ forEachTest: true })
let session: SmallSession
let eventId: string
beforeEach(async () => {
  session = await smallSession()
  eventId = session.eventId
  await published(session)
})

const idOf = (name: string): string => session.people[name] ?? ""
const copyOf = async (name: string): Promise<string> =>
  (await db().noticeRecipient.findFirstOrThrow({ where: { participationId: idOf(name) }, orderBy: { id: "desc" } })).id
const actionsAbout = async (name: string) => (await handOutsAbout([idOf(name)])).map(({ action }) => action)

it("beginning a call, which shows the number, is recorded once an hour", async () => {
  const input = callInput.parse({ eventId, recipientId: await copyOf("赵四"), result: "calling" })
  for (const _ of [1, 2]) accepted(await recordCall(session.organiser, input, new Date()))
  expect(await handOutsAbout([idOf("赵四")])).toMatchObject([{ action: "people.reveal", title: "赵四" }])
  accepted(await recordCall(session.organiser, input, new Date(Date.now() + 61 * 60_000)))
  expect(await actionsAbout("赵四")).toHaveLength(2)
})

it("a look at a number is not among the copies to destroy", async () => {
  const input = callInput.parse({ eventId, recipientId: await copyOf("赵四"), result: "calling" })
  accepted(await recordCall(session.organiser, input, new Date()))
  expect(await actionsAbout("赵四")).toEqual(["people.reveal"])
  expect(accepted(await erasePerson(session.organiser, { eventId, participationId: idOf("赵四") })).copies).toEqual([])
})

it("the list of receipts masks phones, and an answer saved from it keeps the substitute's", async () => {
  await db().participation.update({ where: { id: idOf("王伟") }, data: { category: "OBSERVER" } })
  const recipientId = await copyOf("王伟")
  const enter = async (substitutePhone: string, reason: string) => {
    const fields = { answer: "SUBSTITUTE", substituteName: "孙立", substitutePost: "副局长", substitutePhone, reason }
    accepted(await enterAnswer(session.organiser, recipientId, answerFields.parse(fields), NOW))
  }
  async function phonesFor(actor: UserActor) {
    const desk = await receiptPageData(actor, eventId, receiptView.parse({ list: "all" }))
    const row = desk?.page.rows.find(({ name }) => name === "王伟")
    return [row?.phone, row?.substitutePhone]
  }
  await enter("13712345678", "出差")
  expect(await phonesFor(session.organiser)).toEqual(["139****0000", "137****5678"])
  expect(await phonesFor(session.checker)).toEqual(["", ""])
  await enter("137****5678", "住院")
  await db().officeSettings.create({ data: { settings: { maskPhones: false } } })
  expect(await phonesFor(session.organiser)).toEqual(["13900000000", "13712345678"])
})

/** Sends a letter, and has one delegate fetch it five times at once. */
async function fetchLetter(annexes: LetterContent["annexes"]): Promise<number[]> {
  const letterId = await signedLetter(session, annexes)
  accepted(await sendLetter(session.organiser, await letterAsShown(session, letterId), NOW))
  const link = await db().personalLink.findFirstOrThrow({ where: { participationId: idOf("李龚") } })
  const params = Promise.resolve({ link: tokenOfLink(link.id), recipientId: await copyOf("李龚"), file: "pdf" })
  const answers = await Promise.all([1, 2, 3, 4, 5].map(() => ownFile(new Request("http://localhost/"), { params })))
  return answers.map(({ status }) => status)
}

it("a letter with a list of people is recorded once when it is mailed, and once for a delegate who takes it", async () => {
  expect(await fetchLetter([])).toEqual(Array(5).fill(200))
  expect(await actionsAbout("赵四")).toEqual([])
  expect(await fetchLetter(["list"])).toEqual(Array(5).fill(200))
  expect(await handOutsAbout([idOf("赵四")])).toMatchObject([
    { action: "file.download", who: "李龚", people: 4 },
    { action: "document.print", who: "organiser" },
  ])
  // The letter that is mailed is printed with all its recipients.
  expect(await actionsAbout("周海燕")).toEqual(["document.print"])
})

it("downloads of many delegates do not hide the office's own files", async () => {
  await asOwner(`INSERT INTO "AuditEntry" ("actorId", "actorName", "eventId", action, "subjectKind", "subjectId", "subjectTitle", after)
    SELECT CASE n WHEN 0 THEN 'user' ELSE 'link:' || n END, '', '${eventId}', CASE n WHEN 0 THEN 'people.export' ELSE 'file.download' END,
      '', '', '', '{"people": 3000}' FROM generate_series(0, 300) n`)
  expect((await actionsAbout("赵四")).at(-1)).toBe("people.export")
})

it("a file of the office counts for those whom it names, also on no list, and not for a shorter name or a known namesake", async () => {
  const [unlisted, namesake] = await db().person.createManyAndReturn({ data: [{ name: "王伟民" }, { name: "赵四" }] })
  const subject = { kind: "list", id: "/directory", title: "通讯录" }
  const content = [["王伟民"], ["赵四", "由张　三联系"]]
  await recordHandOut(session.organiser, {
    action: "list.export",
    subject,
    people: [idOf("赵四")],
    content,
    version: null,
  })
  const ids = [unlisted.id, idOf("赵四"), idOf("张三"), idOf("王伟"), namesake.id]
  expect(await Promise.all(ids.map(async (id) => (await handOutsAbout([id])).length))).toEqual([1, 1, 1, 0, 0])
})

it("the record of an incident is handed out with those it names", async () => {
  const when = { now: NOW, locale: "zh-CN" } as const
  const report = reportIncidentInput.parse({ eventId, planId: null, place: "大礼堂", text: "赵四晕倒", who: "周海燕" })
  const { incidentId } = accepted(await reportIncident(session.organiser, report, when))
  accepted(await printIncidents(session.organiser, { eventId, incident: incidentId }, when))
  expect(await Promise.all(["赵四", "周海燕", "张三"].map(actionsAbout))).toEqual([
    ["document.print"],
    ["document.print"],
    [],
  ])
})
