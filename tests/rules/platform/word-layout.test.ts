import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { readDocumentLines, readTables } from "@/lib/platform/xlsx"
import { writeZip } from "@/lib/platform/xlsx/zip-write"

async function rowsOf(name: string, bytes: Uint8Array = readFileSync(`tests/fixtures/ledgers/${name}`)) {
  const read = await readTables({ name, bytes })
  return read.ok ? read.value[0]?.rows : read.refusal
}

test("a cell that holds only an automatic number is that number", async () => {
  expect(await rowsOf("word-numbering.docx")).toMatchObject(
    [{ 0: "序号" }, { 0: "1" }, { 0: "2" }].map((row) => expect.objectContaining(row)),
  )
})

test("a row that begins further right keeps its columns", async () => {
  expect(await rowsOf("word-short-row.docx")).toContainEqual([null, "苗桂芳", "女", "2027-01-11", "2027-01-14"])
})

const W = 'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"'
const level = (at: number, format: string, text: string, start = 1) =>
  `<w:lvl w:ilvl="${at}"><w:start w:val="${start}"/><w:numFmt w:val="${format}"/><w:lvlText w:val="${text}"/></w:lvl>`
const numbered = (id: number, at: number, text: string) =>
  `<w:p><w:pPr><w:numPr><w:ilvl w:val="${at}"/><w:numId w:val="${id}"/></w:numPr></w:pPr><w:r><w:t>${text}</w:t></w:r></w:p>`
const documentOf = (body: string) =>
  writeZip([
    { name: "word/document.xml", text: `<w:document ${W}><w:body>${body}</w:body></w:document>` },
    {
      name: "word/numbering.xml",
      text: `<w:numbering ${W}>
        <w:abstractNum w:abstractNumId="0">${level(0, "chineseCounting", "%1、")}${level(1, "decimal", "&lt;%2&gt;", 3)}</w:abstractNum>
        <w:abstractNum w:abstractNumId="1">${level(0, "bullet", "•")}</w:abstractNum>
        <w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num><w:num w:numId="2"><w:abstractNumId w:val="1"/></w:num></w:numbering>`,
    },
  ])

test("the paragraphs of a document keep their automatic numbers, which begin again below each heading", async () => {
  const body = [
    numbered(1, 0, "问题"),
    numbered(1, 1, "甲"),
    numbered(1, 1, "乙"),
    numbered(1, 0, "建议"),
    numbered(1, 1, "丙"),
    numbered(2, 0, "丁"),
  ]
  expect(await readDocumentLines({ name: "建议.docx", bytes: documentOf(body.join("")) })).toEqual({
    ok: true,
    value: ["一、问题", "<3>甲", "<4>乙", "二、建议", "<3>丙", "丁"],
  })
})

test("a name in a list does not get the number of its paragraph", async () => {
  const table = `<w:tbl><w:tr><w:tc>${numbered(1, 0, "郝守仁")}</w:tc><w:tc>${numbered(1, 0, "")}</w:tc></w:tr></w:tbl>`
  expect(await rowsOf("名单.docx", documentOf(table))).toEqual([["郝守仁", "二"]])
})
