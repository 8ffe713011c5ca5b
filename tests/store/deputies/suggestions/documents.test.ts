import { expect, test } from "vitest"
import { previewDocuments } from "@/lib/deputies/suggestions/queries/documents"
import { readItems } from "@/lib/deputies/suggestions/queries/items"
import { acceptItems } from "@/lib/deputies/suggestions/store/check"
import { importDocuments } from "@/lib/deputies/suggestions/store/import"
import { accept } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { importUploads } from "@/lib/platform/upload"
import { writeZip } from "@/lib/platform/xlsx/zip-write"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { undoImport } from "@/tests/support/imports/undo"
import { newestStep } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"
import { wordFile } from "@/tests/support/word-file"
import { EARLY, sessionWithIntake } from "./session"

freshDatabase()

const paper = (work: string, byline: string, plan = ["为此，建议如下：", "1.尽快办理。"]) =>
  wordFile([`关于${work}的建议`, byline, "群众反映强烈。", ...plan])
const zipOf = (files: Record<string, Uint8Array | string>) =>
  new File([writeZip(Object.entries(files).map(([name, text]) => ({ name, text })))], "建议.zip")
const namesIn = (...sent: File[]) => importUploads(sent, async (files) => accept(files.map(({ name }) => name)))

test("a zip and a single file are previewed, entered by one confirmation, known the next time, and undone", async () => {
  const { intakeId, organiser, deputy } = await sessionWithIntake("a")
  for (const [at, name] of ["郝守仁", "苗桂芳"].entries())
    await db().person.update({ where: { id: deputy(at).personId }, data: { name } })
  const sent = [
    zipOf({
      "10.docx": paper("建桥", "苗桂芳", []),
      "2.docx": paper("修路", "县人大代表 郝守仁 苗桂芳"),
      "11.docx": paper("供水", "戚永年"),
      "说明.txt": "共三件",
      "__MACOSX/._2.docx": "",
    }),
    new File([paper("通车", "苗桂芳")], "通车.docx"),
  ]
  const files = accepted(await importUploads(sent, async (all) => accept(all)))
  const input = { intakeId, name: "建议.zip", files, answers: {} }
  const { tables, digest } = accepted(await previewDocuments(organiser, input, EARLY))
  expect(
    tables[0].rows.map(({ status, problems = [] }) => [status, ...problems.map(({ code }) => code)].join(" ")),
  ).toEqual(["create", "create document_whole", "error document_signer_unknown", "error document_unread", "create"])
  expect(await db().suggestion.count()).toBe(0)
  expect(codeOf(await importDocuments(await makeUser("clerk", "CLERK"), { ...input, digest }, EARLY))).toBe(
    "not_allowed",
  )
  accepted(await importDocuments(organiser, { ...input, digest }, EARLY))
  const step = await newestStep()
  const items = await readItems(db(), { intakeId })
  expect(items).toMatchObject([
    {
      state: "handedIn",
      handedInAt: new Date(EARLY.getTime() - 2),
      text: { title: "关于修路的建议", grounds: "群众反映强烈。", plan: "为此，建议如下：\n1.尽快办理。" },
      signers: [{ personId: deputy(0).personId }, { personId: deputy(1).personId, onPaper: true }],
    },
    { state: "handedIn", text: { grounds: "群众反映强烈。", plan: "" }, enteredBy: organiser.name },
    { state: "handedIn", text: { title: "关于通车的建议" } },
  ])
  expect(accepted(await previewDocuments(organiser, input, EARLY)).counts).toMatchObject({ create: 0, unchanged: 3 })
  accepted(await acceptItems(organiser, { itemIds: [items[0].id], subject: "" }, EARLY))
  expect(await undoImport(organiser, step)).toEqual(["关于修路的建议"])
  expect(await readItems(db(), { intakeId })).toMatchObject([{ state: "accepted", signers: { length: 2 } }])
})

test("an item keeps the number that its file gives it, unless another has that", async () => {
  const { intakeId, organiser, deputy } = await sessionWithIntake("b")
  await db().person.update({ where: { id: deputy(0).personId }, data: { name: "岳文斌" } })
  const inputOf = (papers: Record<string, Uint8Array>) => {
    const files = Object.entries(papers).map(([name, bytes]) => ({ name, bytes }))
    return { intakeId, name: "建议.zip", files, answers: {} }
  }
  const numbered = (work: string) =>
    wordFile(["第21号", `关于${work}的建议`, "岳文斌", "反映强烈。", "建议：尽快办理。"])
  const input = inputOf({
    "a.docx": numbered("修渠"),
    "b.docx": numbered("修塘"),
    "第7号.docx": paper("修坝", "岳文斌"),
  })
  const { counts, sheets, digest } = accepted(await previewDocuments(organiser, input, EARLY))
  expect([counts.create, counts.error, sheets]).toEqual([2, 1, []])
  accepted(await importDocuments(organiser, { ...input, digest }, EARLY))
  const itemIds = (await readItems(db(), { intakeId })).map(({ id }) => id)
  accepted(await acceptItems(organiser, { itemIds, subject: "" }, EARLY))
  expect((await readItems(db(), { intakeId })).map(({ number }) => number).sort()).toEqual(["21", "7"])
  const again = accepted(await previewDocuments(organiser, input, EARLY))
  expect(again.counts).toMatchObject({ unchanged: 2, error: 1 })
})

test.each([
  ["c", "建议", "handedIn", "document_split"],
  ["d", "议案", "draft", "document_draft"],
])("files without headings are split, and keep the order of their names (%s, %s)", async (key, kind, state, code) => {
  const { intakeId, organiser, deputy } = await sessionWithIntake(key)
  const name = `岳${kind}`
  await db().person.update({ where: { id: deputy(0).personId }, data: { name } })
  const titles = Array.from({ length: 12 }, (_, at) => `关于修${at + 1}号路的${kind}`)
  const sent = titles.map(
    (title, at) =>
      new File([wordFile([title, `领衔代表：${name}`, "路面破损。", "建议县政府修复。"])], `${at + 1}.docx`),
  )
  const files = accepted(await importUploads(sent.toReversed(), async (all) => accept(all)))
  const input = { intakeId, name: "建议", files, answers: {} }
  const { tables, digest } = accepted(await previewDocuments(organiser, input, EARLY))
  expect(tables[0].rows[0].problems.map((problem) => problem.code)).toContain(code)
  accepted(await importDocuments(organiser, { ...input, digest }, EARLY))
  expect(await readItems(db(), { intakeId })).toMatchObject(
    titles.map((title) => ({ state, text: { title, grounds: "路面破损。", plan: "建议县政府修复。" } })),
  )
})

test("each file of a zip is checked for marks of secrecy, and a zip keeps its limits", async () => {
  const secret = zipOf({ "1.docx": paper("修路", "王伟"), "2.docx": wordFile(["机密★10年", "关于建桥的建议"]) })
  expect(await namesIn(secret)).toMatchObject({ refusal: { code: "batch_marked_secret", name: "2.docx" } })
  const many = (count: number) =>
    zipOf(Object.fromEntries(Array.from({ length: count }, (_, at) => [`${at}.docx`, "x"])))
  expect(accepted(await namesIn(many(200)))).toHaveLength(200)
  expect(codeOf(await namesIn(many(200), new File(["x"], "a.docx")))).toBe("batch_too_many")
  const large = writeZip([{ name: "word/document.xml", text: new Uint8Array(30 * 2 ** 20) }])
  expect(codeOf(await namesIn(zipOf({ "1.docx": large, "2.docx": large })))).toBe("file_unpacks_too_big")
  expect(codeOf(await namesIn(new File([new Uint8Array(10 * 2 ** 20 + 1)], "a.docx")))).toBe("file_too_big")
  expect(codeOf(await namesIn(new File(["no zip"], "a.zip")))).toBe("file_broken")
})

test("names that Chinese Windows has packed are read", async () => {
  const packed = writeZip([{ name: "xxxx.docx", text: "a" }]).toString("latin1")
  const bytes = Buffer.from(packed.replaceAll("xxxx", "\xbd\xa8\xd2\xe9"), "latin1")
  expect(accepted(await namesIn(new File([bytes], "a.zip")))).toEqual(["建议.docx"])
})
