// @module-tag long
import { randomUUID } from "node:crypto"
import { expect, test } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { stateOfEvent } from "@/lib/core/presence/queries/event-state"
import { copyDeskFor } from "@/lib/day/materials/queries/copy-desk"
import { materialsOf } from "@/lib/day/materials/queries/materials"
import { ownNotes, readingOf, searchPapers } from "@/lib/day/materials/queries/reading"
import { materialStateOf } from "@/lib/day/materials/rules/standing"
import type { MaterialState } from "@/lib/day/materials/schema"
import { copyDeed } from "@/lib/day/materials/schema/desk"
import { materialPaperInput, saveMaterialInput } from "@/lib/day/materials/schema/inputs"
import { signForMissing, takeCopyDeed } from "@/lib/day/materials/store/copies"
import { coverage } from "@/lib/day/materials/store/coverage"
import { endAllReading, removeMaterial, saveMaterial, setReading } from "@/lib/day/materials/store/edit"
import { setMaterialState, supplyPeople } from "@/lib/day/materials/store/holders"
import { jobs } from "@/lib/day/materials/store/jobs"
import { saveNote } from "@/lib/day/materials/store/notes"
import { pageFor } from "@/lib/day/materials/store/pages"
import { printMaterials } from "@/lib/day/materials/store/print"
import { addVersion, attachFile, withdrawVersion } from "@/lib/day/materials/store/versions"
import type { Actor, DelegateActor } from "@/lib/kernel/actor"
import { db, transaction } from "@/lib/platform/db"
import { nounSentence } from "@/lib/platform/noun-words"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { uploadEvent } from "@/lib/workflows/event-file/store/import"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { stillOpenAt } from "@/lib/workflows/proceedings/queries"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { lateDesk, later, saidBy } from "@/tests/store/workflows/late-change/desk"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { undoAndReview } from "@/tests/support/late-change"
import { textOf } from "@/tests/support/pdf-text"
import { plainPdf } from "@/tests/support/plain-pdf"
import { makeUser } from "@/tests/support/users"
import { pdfFile, readablePaper } from "./papers"

freshDatabase()
filesAgree()

const NOW = later(0)

async function office() {
  const late = await lateDesk()
  const { eventId, organiser, opening: meetingId } = late.session
  const save = (fields: object) =>
    saveMaterial(
      organiser,
      saveMaterialInput.parse({ eventId, meetingId, number: 9, audience: ["MEETING"], ...fields }),
    )
  const paper = async (materialId: string) => {
    const [material] = await materialsOf(eventId, db(), materialId)
    if (!material) throw new Error("no such paper")
    return { ...material, ...materialStateOf(material, await stateOfEvent(eventId)) }
  }
  return {
    ...late,
    eventId,
    organiser,
    meetingId,
    save,
    paper,
    byLink: (name: string): DelegateActor => ({ kind: "delegate", eventId, participationId: late.idOf(name), name }),
    setState: (materialId: string, state: MaterialState, version = 1) =>
      setMaterialState(organiser, { eventId, materialId, version, state }, NOW),
    async printed(input: object): Promise<string> {
      const asked = materialPaperInput.parse({ eventId, meeting: meetingId, ...input })
      const { bytes } = accepted(await printMaterials(organiser, asked, { now: NOW, locale: "zh-CN" }))
      const pages = await textOf(new Uint8Array(bytes))
      return pages.flatMap(({ boxes }) => boxes.map(({ text }) => text.replace(/\s/g, ""))).join("")
    },
  }
}

test("bags follow the seats, and a new version names the copies to replace until it is withdrawn or they are replaced", async () => {
  const { eventId, organiser, save, paper, setState, printed, idOf } = await office()
  const twice = await Promise.all([save({ title: "议程" }), save({ title: "议程" })])
  expect(twice.filter(({ ok }) => !ok).map(codeOf)).toEqual(["material_exists"])
  const { id: materialId } = await db().material.findFirstOrThrow({ where: { eventId } })
  accepted(await save({ title: "团长须知", number: 2, audience: ["HEADS"], reserve: 0 }))
  expect(await paper(materialId)).toMatchObject({ reserve: 2, needed: 6 })
  for (const kind of ["bags", "labels"]) expect(await printed({ kind })).toMatch(/李龚.*王伟.*张三.*赵四/)
  expect(await printed({ kind: "packing" })).toMatch(/王伟→张三2.*赵四1.*合计4袋/)
  expect(await printed({ kind: "list" })).toMatch(/团长须知.*议程/)

  accepted(await setState(materialId, "handedOut"))
  const input = { eventId, materialId, version: 1 }
  accepted(await addVersion(organiser, { ...input, note: "误发" }))
  expect(codeOf(await addVersion(organiser, { ...input, note: "误发" }))).toBe("changed_meanwhile")
  accepted(await withdrawVersion(organiser, { ...input, version: 2 }))
  expect(await paper(materialId)).toMatchObject({ state: "handedOut", version: 1, outdated: [], lacking: [] })
  accepted(await addVersion(organiser, { ...input, note: "增加一项" }))
  expect(await printed({ kind: "replace" })).toMatch(/换发第2版.*李龚.*王伟.*张三.*赵四/)
  const some = { ...input, version: 2, ids: ["李龚", "王伟", "张三"].map(idOf) }
  expect(codeOf(await supplyPeople(organiser, some))).toBe("material_not_printed")
  accepted(await setState(materialId, "printed", 2))
  accepted(await supplyPeople(organiser, some))
  expect((await paper(materialId)).outdated).toEqual([idOf("赵四")])
})

test("a numbered copy comes back once, and its meeting closes over a missing one only with a signature", {
  tags: "ci",
}, async () => {
  const { eventId, organiser, meetingId, save, paper, setState, printed, byLink, idOf, session } = await office()
  const { materialId } = accepted(await save({ secrecy: "secret", form: "numbered", collectorIds: [idOf("周海燕")] }))
  const input = { eventId, materialId }
  accepted(await setState(materialId, "printed"))
  const entry = (deed: object, minutes = 1) => ({ nonce: randomUUID(), at: later(minutes), deed: copyDeed.parse(deed) })
  const take = (sent: ReturnType<typeof entry>, actor: Actor = byLink("周海燕")) => takeCopyDeed(actor, input, sent)
  expect((await copyDeskFor(organiser, input))?.copies.map(({ name }) => name)).toEqual([
    "李龚",
    "王伟",
    "张三",
    "赵四",
    "",
    "",
  ])
  const out = entry({ kind: "out", numbers: [1, 2, 3, 4] })
  for (const stranger of [byLink("王伟"), session.outsider]) {
    expect(codeOf(await take(out, stranger))).toBe("no_such_material")
    expect(await copyDeskFor(stranger, input)).toBeNull()
  }
  // The return of copy 1 arrives before its handing out, which another door made without a network.
  accepted(await take(entry({ kind: "back", numbers: [1], sure: true }, 5)))
  accepted(await take(out))
  const both = [entry({ kind: "back", numbers: [2] }), entry({ kind: "back", numbers: [2] })]
  const answers = await Promise.all(both.map((sent) => take(sent)))
  expect(answers.filter(({ ok }) => !ok).map(codeOf)).toEqual(["copy_back_already"])
  for (const again of [out, ...both.filter((_, nth) => answers[nth]?.ok)]) accepted(await take(again))
  expect(codeOf(await take(entry({ kind: "back", numbers: [3], by: "赵四" })))).toBe("copy_of_another")
  accepted(await take(entry({ kind: "back", numbers: [3], by: "赵四", sure: true })))
  expect(await paper(materialId)).toMatchObject({ state: "handedOut" })

  const end = at("2027-01-13", "10:30")
  const { matters, zone } = accepted(await stillOpenAt(organiser, { eventId, meetingId }, end))
  const own = matters.filter(({ noun }) => noun === "materials")
  expect(own.map(({ noun, sentence }) => nounSentence(noun, sentence, { zone, locale: "zh-CN" }))).toEqual([
    "《密件 9》第 004 号未收回：赵四，2排3座，近西门。收回或签字后方可散会。",
  ])
  const close = () => changeMeetingState(organiser, { eventId, meetingId, to: "closed" }, end)
  expect(await close()).toMatchObject({ refusal: { code: "copies_missing", names: ["004 赵四"] } })
  expect(codeOf(await removeMaterial(organiser, input))).toBe("copies_still_out")
  expect(codeOf(await setState(materialId, "final"))).toBe("copies_still_out")
  accepted(await signForMissing(organiser, { ...input, numbers: [4], reason: "明早送回" }))
  accepted(await signForMissing(organiser, { ...input, numbers: [4], reason: "另一次签字" }))
  accepted(await close())
  expect(await printed({ kind: "register", material: materialId })).toMatch(/003张三.*赵四代交.*004赵四.*明早送回/)
  expect(await printed({ kind: "copies", material: materialId })).toContain("CL9N004")
})

test("nothing of a secret is stored, and nothing of a file that cannot be read", { tags: "ci" }, async () => {
  const { eventId, organiser, save } = await office()
  expect(codeOf(await save({ secrecy: "secret", form: "numbered", title: "人事安排" }))).toBe("secret_has_no_words")
  expect(codeOf(await save({ title: "人事安排（机密）" }))).toBe("words_marked_secret")
  const secret = accepted(await save({ secrecy: "secret", form: "numbered" }))
  const open = accepted(await save({ title: "报告", number: 1 }))
  expect(codeOf(await attachFile(organiser, { eventId, ...secret, version: 1, file: pdfFile(["名单"]) }))).toBe(
    "secret_has_no_words",
  )
  await expect(db().material.update({ where: { id: secret.materialId }, data: { title: "人事安排" } })).rejects.toThrow(
    /secret/,
  )
  const file = { create: { name: "名单.pdf", pages: 1, bytes: new Uint8Array(1) } }
  await expect(db().materialVersion.create({ data: { ...secret, number: 1, file } })).rejects.toThrow(/secret/)

  const named = (bytes: Uint8Array) => new File([new Uint8Array(bytes)], "报告.pdf")
  const bad: [string, File][] = [
    ["file_marked_secret", pdfFile(["封面", "秘密★1年\n名单"])],
    ["file_marked_secret", pdfFile(["名单"], "名单（绝密）.pdf")],
    ["pdf_damaged", named(plainPdf(["名单"]).subarray(0, 400))],
    ["pdf_encrypted", named(plainPdf(["名单"], { encrypted: true }))],
    ["pdf_too_long", pdfFile(Array(500).fill("页"))],
    ["upload_wrong_kind", named(Buffer.from("PK"))],
    ["upload_too_big", named(Buffer.alloc(10.5 * 2 ** 20))],
  ]
  for (const [code, upload] of bad)
    expect(codeOf(await addVersion(organiser, { eventId, ...open, version: 1, note: "修改", file: upload }))).toBe(code)
  expect((await materialsOf(eventId)).map(({ version, versions }) => [version, versions])).toEqual([
    [1, []],
    [1, []],
  ])
})

test("readers get a page that was drawn once with their own name, keep their notes to themselves, and lose access in time", {
  tags: "ci",
}, async () => {
  const { eventId, organiser, meetingId, byLink, idOf } = await office()
  const materialId = await readablePaper(organiser, { eventId, meetingId }, NOW)
  const wang = byLink("王伟")
  const turn = (reader: DelegateActor, now = NOW, page = 2) => pageFor(reader, { materialId, page }, now)
  const pictures = await Promise.all(["王伟", "张三", "王伟"].map(async (name) => accepted(await turn(byLink(name)))))
  expect(pictures.map((picture) => picture.equals(pictures[0] ?? Buffer.alloc(0)))).toEqual([true, false, true])
  const drawn = () => db().materialPage.count({ where: { file: { version: { materialId } } } })
  expect(await drawn()).toBe(1)
  for (const job of jobs) await job.run(NOW)
  expect(await drawn()).toBe(2)
  expect([await turn(byLink("周海燕")), await turn(wang, NOW, 3)].map(codeOf)).toEqual([
    "material_closed",
    "material_no_such_page",
  ])
  expect(await searchPapers((await readingOf(wang, NOW)).papers, "乡村振兴")).toMatchObject([{ page: 2 }])

  const note = { materialId, version: 1, page: 2, text: "要问农田水利" }
  accepted(await saveNote(wang, note, NOW))
  expect(await ownNotes(byLink("张三"))).toEqual([])
  const bytes = Buffer.from(
    (await exportEvent(organiser, eventId, { personalData: true, packed: false }, NOW))?.bytes ?? [],
  )
  expect(bytes.toString()).not.toContain(note.text)
  const copy = accepted(await uploadEvent(organiser, bytes, { startsOn: "", title: "" }, NOW))
  const nextYear = accepted(await uploadEvent(organiser, bytes, { startsOn: "2028-01-12", title: "三次会议" }, NOW))
  expect(await materialsOf(nextYear.eventId)).toMatchObject([
    { state: "draft", readable: false, versions: [], copies: [] },
  ])
  expect(await materialsOf(copy.eventId)).toMatchObject([
    { readable: true, versions: [{ file: { pages: 2 } }], copies: { length: 6 } },
  ])

  accepted(await setReading(organiser, { eventId, materialId, readable: true, until: "2027-01-05T11:00" }, NOW))
  expect([(await turn(wang, later(59))).ok, (await turn(wang, later(60))).ok]).toEqual([true, false])
  accepted(await endAllReading(organiser, { eventId }))
  expect([await turn(wang), await saveNote(wang, note, NOW)].map(codeOf)).toEqual([
    "material_closed",
    "material_closed",
  ])
  expect(await ownNotes(wang)).toMatchObject([{ text: note.text }])
  accepted(
    await erasePerson(await makeUser("administrator", "ADMINISTRATOR"), { eventId, participationId: idOf("王伟") }),
  )
  expect(await db().materialNote.count()).toBe(0)
  expect(JSON.stringify(await materialsOf(eventId))).not.toContain("王伟")
})

test("a substitute takes over the papers and the number, an undo gives them back, and coverage fills and releases the same", async () => {
  const { eventId, organiser, meetingId, save, paper, setState, idOf, asked, desk, confirm } = await office()
  // A deputy cannot send a substitute.
  await db().participation.update({ where: { id: idOf("王伟") }, data: { category: "OBSERVER" } })
  await db().meetingScope.create({ data: { meetingId, role: "ATTEND", kind: "CATEGORY", ref: "OBSERVER" } })
  const plain = accepted(await save({ title: "议程" })).materialId
  const numbered = accepted(await save({ title: "候选人介绍", number: 2, form: "numbered" })).materialId
  accepted(await setState(plain, "handedOut"))
  accepted(await setState(numbered, "printed"))
  const names = async () => (await paper(numbered)).copies.map(({ holderName }) => holderName)
  const input = asked({
    what: "substitute",
    who: idOf("王伟"),
    scope: "event",
    approvedBy: "主任",
    reason: "出差",
    name: "周正",
    post: "副镇长",
    phone: "",
  })
  expect(saidBy((await desk(input)).lines, "materials.papers")).toEqual(
    expect.arrayContaining([
      "从备用份中给周正补发 2 份：候选人介绍、议程",
      "王伟名下的 2 份转为备用：候选人介绍、议程",
    ]),
  )
  const { changeId } = accepted(await confirm(input))
  expect(await names()).toEqual(["李龚", "周正", "张三", "赵四", "", ""])
  expect(await paper(plain)).toMatchObject({ lacking: [], leftOver: [] })
  accepted(await undoAndReview(organiser, { eventId, changeId }, later(9)))
  expect(await names()).toEqual(["李龚", "王伟", "张三", "赵四", "", ""])
  expect(await paper(plain)).toMatchObject({ lacking: [], leftOver: [] })

  await db().participation.update({ where: { id: idOf("周海燕") }, data: { category: "DEPUTY" } })
  const by = { saidAt: NOW, saidById: "link", saidByName: "赵四", decidedAt: NOW }
  await db().presence.create({ data: { participationId: idOf("赵四"), answer: "LEAVE", decision: "APPROVED", ...by } })
  const [column] = coverage
  const event = (await eventFor(organiser, eventId))?.event
  if (!column || !event) throw new Error("no column")
  const read = async () => {
    const plan = await stateOfEvent(eventId)
    const facts = { materials: await materialsOf(eventId), plan, presence: plan.presence }
    const covered = await column.read({ event, locale: "zh-CN", now: NOW, day: null }, facts)
    return [covered.coverOf(idOf("周海燕")), covered.coverOf(idOf("赵四")), covered.leftBehind?.text]
  }
  expect(await read()).toEqual(["hole", "none", "材料 2 份"])
  await transaction(async (tx) => {
    const writing = { tx, actor: organiser, event, now: NOW }
    await column.release?.(writing, [idOf("赵四")])
    await column.fill?.(writing, idOf("周海燕"), "supply")
  })
  expect(await read()).toEqual(["waiting", "none", undefined])
  expect(await names()).toEqual(["李龚", "王伟", "张三", "周海燕", "", ""])
})
