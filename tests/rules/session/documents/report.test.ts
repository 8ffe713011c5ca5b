import { expect, test } from "vitest"
import { groupedBy } from "@/lib/kernel/grouped"
import { titleWords } from "@/lib/kernel/official/title"
import { renderPdf } from "@/lib/platform/typst"
import { openZip } from "@/lib/platform/xlsx/zip"
import { fitColumns } from "@/lib/session/documents/rules/fit-columns"
import { fitToPrint } from "@/lib/session/documents/rules/fit-to-print"
import { reportTable } from "@/lib/session/documents/rules/report"
import { reportDocx } from "@/lib/session/documents/templates/word/report"
import { textOf } from "@/tests/support/pdf-text"

const TITLE = "云溪县第十八届人民代表大会常务委员会第二十三次会议选举计票结果报告单"
const printed = (blocks, more = {}) => ({
  title: TITLE,
  subtitle: "",
  blocks,
  gapLines: [],
  head: {
    lang: "zh",
    title: TITLE,
    titleWords: titleWords(TITLE),
    subtitle: "",
    author: "",
    draft: "",
    stamp: "",
    page: "",
  },
  ...more,
})
const closing = { kind: "closing", issuer: "云溪县人大常委会办公室", date: "2027年1月13日" }
const pagesOf = async (template, paper) =>
  (await textOf(renderPdf(template, paper, { tags: false }))).map(({ boxes }) => boxes.map(({ text }) => text).join(""))

test("a column in which a name would wrap takes spare room, but none that is there to write in", () => {
  const columns = [
    ["代表团", 1],
    ["人数", 4],
    ["签收", 5, "byHand"],
  ]
  const [table] = fitColumns([reportTable("", columns, [["解放军和武警代表团", 6, ""]])], {})
  const [name, count, signature] = table.columns.map(({ width }) => width)
  expect(name).toBeCloseTo(10)
  expect(name + count).toBeCloseTo(signature)
})

test("a printed report has days in words, and no empty column or heading", () => {
  const columns = [
    ["期限", 1],
    ["备注", 1],
    ["签收", 1, "byHand"],
  ]
  const blocks = [
    { kind: "heading", text: "没有内容" },
    { kind: "text", text: " " },
    { kind: "heading", text: "清单" },
    reportTable("", columns, [["2027-03-05", "", ""]]),
    reportTable("逾期", columns, []),
  ]
  expect(fitToPrint(blocks, "zh-CN", "无。")).toMatchObject([
    { text: "清单" },
    { columns: [{ header: "期限" }, { header: "签收" }], rows: [["2027年3月5日", ""]] },
    { kind: "heading", text: "逾期" },
    { kind: "text", text: "无。" },
  ])
})

test("a reader gets the days inside cells and headings in official words, and a paragraph as it was written", () => {
  const blocks = [
    { kind: "heading", text: "1月12日 周二" },
    { kind: "text", text: "原文“2027-01-12”，1月12日 周二 07:50发车" },
    { kind: "facts", rows: [["餐次", "1月12日 周二 午餐"]] },
    reportTable("1月12日 周二", [["1月13日 周三", 1]], [["云溪宾馆2027-01-12的账单"]]),
  ]
  expect(fitToPrint(blocks, "zh-CN", "无。")).toMatchObject([
    { text: "1月12日（星期二）" },
    { text: "原文“2027-01-12”，1月12日 周二 07:50发车" },
    { rows: [["餐次", "1月12日（星期二）午餐"]] },
    { title: "1月12日（星期二）", columns: [{ header: "1月13日（星期三）" }], rows: [["云溪宾馆2027年1月12日的账单"]] },
  ])
})

test.each(["report", "official"])("in the template %s a long title breaks between words", async (template) => {
  const [{ boxes }] = await textOf(renderPdf(template, printed([]), { tags: false }))
  const lines = boxes.filter(({ size }) => size > 17).map(({ text }) => text)
  expect(lines.join("")).toBe(TITLE)
  expect(lines).toHaveLength(2)
  expect(lines[0]).toMatch(/(第十八届|常务委员会)$/)
})

const rowsOf = (count) => Array.from({ length: count }, (_, at) => [`内容${at}`, "甲"])
const BODIES = {
  table: (count) => [
    reportTable(
      "",
      [
        ["事项", 1],
        ["单位", 1],
      ],
      rowsOf(count),
    ),
  ],
  facts: (count) => [{ kind: "facts", rows: rowsOf(count) }],
  text: (count) => rowsOf(count).map(([text]) => ({ kind: "text", text })),
}

test.each([
  ["report", "table", 32, 40],
  ["report", "facts", 35, 43],
  ["report", "text", 28, 36],
  ["official", "text", 14, 20],
])("in the template %s no signature is alone on a page after %s", async (template, body, least, most) => {
  const counts = new Set()
  for (let count = least; count <= most; count++) {
    const signed = template === "report" ? { kind: "signatures", labels: ["办公室："] } : closing
    const pages = await pagesOf(template, printed([...BODIES[body](count), signed]))
    counts.add(pages.length)
    expect(pages.at(-1)).toMatch(/内容\d+.*办公室/)
  }
  expect([...counts]).toEqual([1, 2])
})

test("the Word file has the words of the PDF, each in a named style", async () => {
  const blocks = [
    { kind: "addressee", text: "各位代表" },
    { kind: "heading", text: "一、情况" },
    { kind: "text", text: "正文<甲>\u000b\n（一）进度" },
    ...BODIES.table(1),
    closing,
  ]
  const zip = openZip(await reportDocx(printed(blocks, { gapLines: ["缺少账单"] })))
  const xml = zip.read("word/document.xml")
  const paragraphs = [...xml.matchAll(/<w:p>.*?<\/w:p>/g)].map(([paragraph]) => [
    /pStyle w:val="(\w+)"/.exec(paragraph)?.[1],
    paragraph.replace(/<[^>]+>/g, ""),
  ])
  expect(paragraphs.filter(([, text]) => text)).toEqual([
    ["Gap", "缺少账单"],
    ["Title", TITLE],
    ["Salutation", "各位代表："],
    ["Heading1", "一、情况"],
    ["BodyText", "正文&lt;甲&gt;"],
    ["Heading2", "（一）进度"],
    ["TableHead", "事项"],
    ["TableHead", "单位"],
    ["TableText", "内容0"],
    ["TableText", "甲"],
    ["Signature", "云溪县人大常委会办公室2027年1月13日"],
  ])
  for (const [style] of paragraphs) expect(zip.read("word/styles.xml")).toContain(`w:styleId="${style}"`)
})

test("the words that end a script do not go to a new page without the last figures", async () => {
  for (let count = 10; count < 18; count++) {
    const blocks = [...Array(count).fill("甲：赞成80票。"), "报告完毕。"].map((text) => ({ kind: "aloud", text }))
    expect((await pagesOf("official", printed([...blocks, closing]))).at(-1), `${count}`).toContain("赞成")
  }
})

test("a list in a narrow cell or among the facts is broken between its names", async () => {
  const buses = ["1号车", "2号车", "3号车", "4号车", "5号车"]
  const people = Array.from({ length: 40 }, (_, n) => `${n % 3 ? "曾" : "欧阳"}宏${String.fromCodePoint(0x4e00 + n)}`)
  const columns = [
    ["车号", 1],
    ["会议", 7],
  ]
  const blocks = [
    reportTable("", columns, [[buses.join("、"), "预备会议"]]),
    { kind: "facts", rows: [["请假", people.join("、")]] },
  ]
  const [{ boxes }] = await textOf(renderPdf("report", printed(blocks), { tags: false }))
  const lines = [...groupedBy(boxes, ({ bottom }) => Math.round(bottom / 4)).values()].map((line) =>
    line.map(({ text }) => text.replace(/\s/g, "")).join(""),
  )
  expect([...buses, ...people].filter((name) => !lines.some((line) => line.includes(name)))).toEqual([])
})
