import { readdirSync, readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { acceptUpload, importUpload, type UploadRules } from "@/lib/platform/upload"
import { readTables } from "@/lib/platform/xlsx"
import { writeZip } from "@/lib/platform/xlsx/zip-write"
import { secondCopies } from "@/tests/support/architecture/one-home"
import { plainPdf } from "@/tests/support/plain-pdf"
import { wordFile } from "@/tests/support/word-file"

type Content = Uint8Array | string
const fileOf = (name: string, content: Content): File =>
  new File([typeof content === "string" ? content : new Uint8Array(content)], name)
const packed = (name: string, text: string): Buffer => writeZip([{ name, text }])
const cells = (...texts: string[]): Buffer =>
  packed("xl/sharedStrings.xml", `<sst>${texts.map((text) => `<si><t>${text}</t></si>`).join("")}</sst>`)
const sheet = (xml: string): Buffer => packed("xl/worksheets/sheet1.xml", `<worksheet>${xml}</worksheet>`)
const PNG = Buffer.from("89504e470d0a1a0a", "hex")
const OLD_WORD = readFileSync("tests/fixtures/sheets/doc-message.doc")
const OLD_EXCEL = readFileSync("tests/fixtures/sheets/xls97.xls")
/** An old file with one more text in it, after so many bytes. */
const withText = (file: Buffer, gap: number, text: string): Buffer =>
  Buffer.concat([file, Buffer.alloc(gap), Buffer.from(text, "utf16le"), Buffer.alloc(2)])
/** 机密,,\r\n姓名,单位, */
const GB18030 = Buffer.from("bbfac3dc2c2c0d0ad0d5c3fb2cb5a5cebb2c", "hex")

/** The name under which it is taken, or the refusal with where it found which mark. */
const said = (outcome: Outcome<{ name: string }>): string =>
  outcome.ok ? outcome.value.name : [outcome.refusal.code, outcome.refusal.page, outcome.refusal.mark].join(" ").trim()
const kept = async (name: string, content: Content, kind: UploadRules["kind"] = "any"): Promise<string> =>
  said(await acceptUpload(fileOf(name, content), { limitMb: 1, kind }))
const imported = async (name: string, content: Content): Promise<string> =>
  said(await importUpload(fileOf(name, content), async (file) => accept(file)))

test.each<[string, UploadRules["kind"], string, Content]>([
  ["报告.pdf", "pdf", "报告.pdf", plainPdf(["政府工作报告"])],
  ["报告.pdf", "document", "file_marked_secret 2 秘密", plainPdf(["封面", "秘密★1年"])],
  ["报告.exe", "document", "报告.pdf", "MZ %PDF-1.7"],
  ["报告.docx", "document", "报告.docx", wordFile(["报告"])],
  ["报告.doc", "document", "报告.doc", OLD_WORD],
  ["现场.html", "picture", "现场.png", PNG],
  ["清单.txt", "any", "清单.txt", "会标、话筒"],
  ["报告.pdf", "pdf", "upload_wrong_kind", PNG],
  ["现场.png", "picture", "upload_wrong_kind", "<svg/>"],
  ["现场.gif", "picture", "upload_wrong_kind", "GIF89a"],
  ["报告.doc", "document", "upload_wrong_kind", "<html>"],
  ["报告.zip", "document", "upload_wrong_kind", packed("a.exe", "MZ")],
  ["报告.docm", "document", "upload_wrong_kind", wordFile(["报告"])],
  ["现场.png", "picture", "现场.png", Buffer.concat([PNG], 2 ** 20)],
  ["现场.png", "picture", "upload_too_big", Buffer.concat([PNG], 2 ** 20 + 1)],
  ["setup.exe", "any", "upload_wrong_kind", "MZ\0\0"],
  ["照片.txt", "any", "upload_wrong_kind", "MZ\0\0"],
  ["run.bat", "any", "upload_wrong_kind", "echo"],
  ["MZ.txt", "any", "MZ.txt", "MZ 型话筒"],
  ["空.txt", "any", "file_empty", ""],
])("%s, asked for as %s, comes to %s", async (name, kind, expected, content) => {
  expect(await kept(name, content, kind)).toBe(expected)
})

test.each<[string, string, Content]>([
  ["机密★1年 人事安排.pdf", "name 机密", "%PDF-1.7"],
  ["现场（绝密）.png", "name 绝密", PNG],
  ["机密函.docx", "name 机密", wordFile(["来函"])],
  ["正文.docx", "text 秘密", wordFile(["秘密★1年", "人事安排"])],
  ["页眉.docx", "text 机密", packed("word/header1.xml", "<w:p><w:r><w:t>机</w:t></w:r><w:r><w:t>密</w:t></w:r></w:p>")],
  ["单元格.xlsx", "text 机密", cells("机密", "姓名")],
  ["编码.xlsx", "text 机密", sheet("<c><v>1</v></c><c><is><t>&#26426;&#x5BC6;</t></is></c>")],
  ["页眉.xlsx", "text 机密", sheet('<oddHeader>&amp;L&amp;"黑体,常规"&amp;14机密&amp;R第 &amp;P 页</oddHeader>')],
  ["旧.doc", "text 绝密", withText(OLD_WORD, 2, "绝密★长期\r")],
  ["旧.xls", "text 机密", withText(OLD_EXCEL, 3, "机密")],
  ["网页.xls", "text 机密", "<html><table><tr><td>机密</td><td>第1页</td></tr></table>"],
  ["国标.csv", "text 机密", GB18030],
  ["打包.zip", "text 机密", packed("材料/【机密】人事安排.pdf", "%PDF")],
])("%s is refused for its %s, whether it is kept or imported", async (name, where, content) => {
  const refused = `file_marked_secret ${where}`
  expect([await kept(name, content), await imported(name, content)]).toEqual([refused, refused])
})

test.each<[string, Content]>([
  ["机要保密局名单.xlsx", cells("机要保密局", "县委机要保密局 局长", "保密", "秘书长", "司机", "密云区", "机要秘书")],
  ["保密工作会议.csv", "姓名,单位,职务\n王伟,机要保密局,保密员\n李密,县委办,机要秘书\n保密,,\n"],
  ["任务.xlsx", cells("清退机密文件", "机密文件清退登记", "工作秘密", "秘密投票", "内部")],
  ["台账.xlsx", cells("教育干部保守国家秘密", "★重点督办")],
  ["台账.txt", "教育干部保守国家秘密\t★\t县保密局"],
  ["保守国家秘密法.docx", wordFile(["国家秘密的密级分为绝密、机密、秘密三级。"])],
  ["日程.ics", "BEGIN:VCALENDAR\r\nSUMMARY:保密委员会会议\r\nCLASS:CONFIDENTIAL\r\nEND:VCALENDAR\r\n"],
  ["event.json", JSON.stringify({ unit: "机要保密局", standard: "标有“秘密★1年”的文件专人保管" }, null, 1)],
])("%s is ordinary", async (name, content) => {
  expect([await kept(name, content), await imported(name, content)]).toEqual([name, name])
})

test("no sample list, and no event file of a release, is taken for secret", async () => {
  const paths = ["tests/fixtures/sheets", "tests/fixtures/releases", "prisma/sample"]
    .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => `${folder}/${name}`))
    .filter((path) => /\.(xlsx?|docx?|csv|txt|ics|json)$/.test(path))
  expect(paths.length).toBeGreaterThan(40)
  for (const path of paths) expect(await imported(path, readFileSync(path))).toBe(path)
})

test.each<[string, Content]>([
  ["file_empty", ""],
  ["file_too_big", Buffer.alloc(10 * 2 ** 20 + 1)],
  ["file_broken", "PK\x03\x04 cut off"],
])("an import is refused as %s by its reader", async (code, content) => {
  expect(await importUpload(fileOf("名单.xlsx", content), readTables)).toMatchObject({ refusal: { code } })
})

test.each([
  ["await input.file.arrayBuffer()", 1],
  ["await scan.bytes()", 1],
  ["await file.text()", 1],
  ["await request.arrayBuffer()", 0],
])("a store with “%s” breaks the rule of one check %i times", (source, count) => {
  expect(secondCopies([{ file: "lib/a/store.ts", source }] as never)).toHaveLength(count)
})
