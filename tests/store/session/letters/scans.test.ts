import { expect, test } from "vitest"
import { POST } from "@/app/s/[token]/handling/[assignmentId]/route"
import { eventFor } from "@/lib/core/events/queries/access"
import { replyVersion } from "@/lib/deputies/replies/rules/scan"
import { printReply } from "@/lib/deputies/replies/store/papers"
import { scanReply } from "@/lib/deputies/replies/store/scans"
import {
  draftCircular,
  issueCircular,
  recallCircular,
  saveCircular,
  scanCircular,
} from "@/lib/follow-up/follow-up/store/circulars"
import { printItemPaper } from "@/lib/follow-up/follow-up/store/papers"
import { bulletinVersion } from "@/lib/follow-up/minutes/rules/scan"
import { printBulletin } from "@/lib/follow-up/minutes/store/files"
import { scanBulletin } from "@/lib/follow-up/minutes/store/scans"
import { db } from "@/lib/platform/db"
import { editLetterInput } from "@/lib/session/letters/schema"
import { letterVersion } from "@/lib/session/letters/schema/scan"
import { archivePart } from "@/lib/session/letters/store/archive"
import { handOutOwnLetter, printLetter } from "@/lib/session/letters/store/files"
import { draftLetter, editLetter, sendLetter, signLetter } from "@/lib/session/letters/store/letters"
import { scanLetter } from "@/lib/session/letters/store/scans"
import { nextTime } from "@/lib/workflows/event-file/schema/file"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { uploadEvent } from "@/lib/workflows/event-file/store/import"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { eraseByRule, erasePerson, eraseUnlisted } from "@/lib/workflows/privacy/store/erase"
import { letterAsShown } from "@/tests/store/core/notices/signed-letter"
import { deputy, handed, on, partOf, rated, reply, unitLink } from "@/tests/store/deputies/replies/office"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { markedPdf } from "@/tests/support/marked-files"
import { textOf } from "@/tests/support/pdf-text"
import { plainPdf } from "@/tests/support/plain-pdf"
import { makeUser } from "@/tests/support/users"

freshDatabase({ forEachTest: true })
const SCAN = Buffer.from(plainPdf(["已盖章"]))
const file = new File([SCAN], "扫描.pdf")
const isScan = (printed): boolean => SCAN.equals(accepted<{ bytes: Buffer }>(printed).bytes)
const when = { now: NOW, locale: "zh-CN" } as const
const audited = async () =>
  (await db().auditEntry.findMany({ where: { action: { startsWith: "scan." } }, orderBy: { id: "asc" } })).map(
    ({ action }) => action,
  )

test("a letter's scan is of one signature, and is what deputies, the archive and the event file get", async () => {
  const session = await smallSession()
  const { eventId, organiser, checker, outsider } = session
  const { letterId: id } = accepted(await draftLetter(organiser, { eventId, kind: "meeting", meetingId: null }))
  const seen = () => letterAsShown(session, id)
  const edit = async (series: string) =>
    accepted(
      await editLetter(
        organiser,
        editLetterInput.parse({
          ...(await seen()),
          edit: "fields",
          fields: { ...(await seen()), issuer: "县人大办", series },
        }),
      ),
    )
  const shown = async () => ({ eventId, ...letterVersion(await db().letter.findUniqueOrThrow({ where: { id } })) })
  const print = (kind: string) => printLetter(organiser, { eventId, letterId: id, file: kind }, when)
  await edit("云办")
  expect(codeOf(await scanLetter(organiser, { ...(await shown()), file }, NOW))).toBe("scan_unsigned")
  accepted(await signLetter(checker, await seen(), NOW))
  const first = await shown()
  const refused = [markedPdf(), new File(["文字"], "a.pdf"), new File(["%PDF-1.7"], "a.pdf")]
  expect([
    codeOf(await scanLetter(outsider, { ...first, file }, NOW)),
    ...(await Promise.all(
      refused.map(async (other) => codeOf(await scanLetter(organiser, { ...first, file: other }, NOW))),
    )),
  ]).toEqual(["no_such_event", "file_marked_secret", "upload_wrong_kind", "scan_unreadable"])
  accepted(await scanLetter(organiser, { ...first, file }, NOW))
  expect([isScan(await print("pdf")), isScan(await print("text"))]).toEqual([true, false])

  await edit("云人办")
  accepted(await signLetter(checker, await seen(), new Date(+NOW + 1000)))
  expect(isScan(await print("pdf"))).toBe(false)
  expect(codeOf(await scanLetter(organiser, { ...first, file }, NOW))).toBe("changed_meanwhile")
  accepted(await scanLetter(organiser, { ...(await shown()), file }, NOW))
  accepted(await sendLetter(organiser, await seen(), NOW))
  const { id: recipientId, participationId } = await db().noticeRecipient.findFirstOrThrow()
  const reader = { kind: "delegate", eventId, participationId, name: "" } as never
  expect(isScan(await handOutOwnLetter(reader, recipientId, "pdf"))).toBe(true)
  const [paper] = (await archivePart({ ...(await eventFor(organiser, eventId)), actor: organiser, ...when })).papers
  expect([isScan(await paper.file()), isScan(await paper.annexes[0].file())]).toEqual([true, false])

  const { bytes } = await exportEvent(organiser, eventId, { personalData: true, packed: false }, NOW)
  const copy = accepted(await uploadEvent(organiser, Buffer.from(bytes), nextTime.parse({}), NOW))
  const copied = await db().letter.findFirstOrThrow({ where: { eventId: copy.eventId } })
  expect(isScan(await printLetter(organiser, { eventId: copy.eventId, letterId: copied.id, file: "pdf" }, when))).toBe(
    true,
  )
  accepted(await scanLetter(organiser, await shown(), NOW))
  expect([isScan(await print("pdf")), await audited()]).toEqual([false, ["scan.attach", "scan.replace", "scan.remove"]])
})

test("erasure removes the scan of a bulletin that names the person, and no other", async () => {
  const { eventId, organiser } = await smallSession()
  const { id: participationId, person } = await db().participation.findFirstOrThrow({
    where: { eventId },
    include: { person: true },
  })
  const ids: string[] = []
  for (const text of [`${person.name}：赞成。`, "一致赞成。"]) {
    const data = {
      eventId,
      text,
      delegation: "一团",
      day: "2027-01-12",
      state: "confirmed",
      revision: 1,
      confirmedAt: NOW,
      confirmedBy: "团长",
      number: ids.length + 1,
    }
    const bulletin = await db().bulletin.create({ data: { ...data, writerId: "", writtenBy: "", writtenAt: NOW } })
    accepted(await scanBulletin(organiser, { eventId, ...bulletinVersion(bulletin), file }, NOW))
    ids.push(bulletin.id)
  }
  accepted(await erasePerson(organiser, { eventId, participationId }))
  const printed = await Promise.all(
    ids.map((bulletinId) => printBulletin(organiser, { eventId, bulletinId, file: "pdf" })),
  )
  expect(printed.map(isScan)).toEqual([false, true])
})

test("a unit previews a letter of one page, and attaches its scan by link until the reply is rated", async () => {
  const desk = await makeUser("desk", "ADMINISTRATOR")
  const wang = await deputy(desk, "王伟", "13900000001")
  const [assignmentId] = await handed(desk, [wang], { name: "县交通局", part: "alone" })
  await handed(desk, [wang], { name: "县水利局", part: "alone" })
  const unit = await unitLink(desk, "县交通局")
  const [{ path }] = await standingLinksFor(desk, { unit: "县交通局" })
  const post = (body: FormData | URLSearchParams) =>
    POST(new Request(`http://localhost${path}/handling/${assignmentId}`, { method: "POST", body }), {
      params: Promise.resolve({ token: path.slice(3), assignmentId }),
    })
  const text = "王伟代表：\n我局已派员实地查看。该路段已于三月底修复。今后将加强巡查养护。\n感谢您对交通工作的关心。"
  const preview = await (
    await post(new URLSearchParams(`form=reply:&then=preview&replyId=reply-1&text=${text}`))
  ).text()
  expect(preview).toMatch(/尚未提交.*收悉.*<textarea/s)
  expect((await partOf(assignmentId)).replies).toEqual([])

  accepted(await reply(unit, assignmentId, "2026-04-02", { replyId: "reply-1", text, contact: "刘洋 8123456" }))
  const print = () => printReply(wang, { reply: "reply-1", format: "pdf" }, { now: on("2026-04-03") })
  const pages = (await textOf(accepted(await print()).bytes)).map(({ boxes }) => boxes.map((box) => box.text).join(""))
  expect(pages.map((page) => page.match(/王伟代表：|感谢|签发人|代表签名/g))).toEqual([
    ["王伟代表：", "感谢", "签发人"],
    ["代表签名"],
  ])
  const form = new FormData()
  for (const [name, value] of Object.entries({ form: "scan:reply-1", id: "reply-1", version: "0", file }))
    form.set(name, value)
  expect((await post(form)).headers.get("location")).toContain("said=scanned")
  expect(isScan(await print())).toBe(true)
  accepted(await reply(unit, assignmentId, "2026-04-02", { replyId: "reply-1", revision: 0 }))
  expect(isScan(await print())).toBe(false)

  accepted(await rated(wang, assignmentId, "2026-04-03"))
  const input = { assignmentId, ...replyVersion((await partOf(assignmentId)).replies[0]), file }
  const codes = []
  for (const by of [await unitLink(desk, "县水利局"), wang, unit, unit, desk])
    codes.push(codeOf(await scanReply(by, input, NOW)))
  expect(codes).toEqual(["no_such_handling", "not_allowed", "accepted", "reply_rated", "accepted"])
})

test("a circular that is issued again has lost its scan", async () => {
  const author = await makeUser("author", "ADMINISTRATOR")
  const issuer = await makeUser("issuer", "ADMINISTRATOR")
  const month = "2026-03"
  const print = () => printItemPaper(issuer, { paper: "circular", id: month, format: "pdf" }, when)
  accepted(await draftCircular(author, { month }, NOW))
  accepted(await issueCircular(issuer, { month, revision: 0 }, NOW))
  accepted(await scanCircular(issuer, { id: month, version: "1", file }, NOW))
  expect(isScan(await print())).toBe(true)
  accepted(await recallCircular(author, { month, revision: 1 }, NOW))
  accepted(await issueCircular(issuer, { month, revision: 2 }, NOW))
  expect(isScan(await print())).toBe(false)
})

test("erasure removes the scans of replies and circulars that name the person, and the rule spares replies", async () => {
  const desk = await makeUser("desk", "ADMINISTRATOR")
  const issuer = await makeUser("issuer", "ADMINISTRATOR")
  const personIds: string[] = []
  for (const [at, name] of ["王伟", "李娜"].entries()) {
    const signer = await deputy(desk, name, `1390000000${at}`)
    const [assignmentId] = await handed(desk, [signer], { name: "县交通局", part: "alone" })
    accepted(await reply(desk, assignmentId, "2026-04-02", { replyId: `reply-${at}` }))
    const signed = replyVersion((await partOf(assignmentId)).replies[0])
    accepted(await scanReply(desk, { assignmentId, ...signed, file }, NOW))
    const month = `2026-0${at + 1}`
    accepted(await draftCircular(desk, { month }, NOW))
    const words = { title: "通报", addressee: "各单位", opening: "", remarks: `${name}已核实。`, demands: "" }
    accepted(await saveCircular(desk, { month, revision: 0, day: `${month}-20`, ...words }, NOW))
    accepted(await issueCircular(issuer, { month, revision: 1 }, NOW))
    accepted(await scanCircular(issuer, { id: month, version: "2", file }, NOW))
    personIds.push(signer.personId)
  }
  const kept = async () => (await db().scan.findMany()).map(({ replyId, month }) => replyId ?? month).sort()
  accepted(await eraseUnlisted(desk, { personId: personIds[0] }))
  expect(await kept()).toEqual(["2026-02", "reply-1"])
  await eraseByRule(personIds[1], [])
  expect(await kept()).toEqual(["reply-1"])
})
