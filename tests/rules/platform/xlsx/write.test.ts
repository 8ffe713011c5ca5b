import ExcelJS from "exceljs"
import { describe, expect, it } from "vitest"
import { readTables, writeWorkbook } from "@/lib/platform/xlsx"
import { openZip } from "@/lib/platform/xlsx/zip"

const dangerous = ['=HYPERLINK("http://x")', "+1", "-1", "@SUM(A1)", "\t=1", "\r=1", " =1", "＝1"]

describe("exports", () => {
  it("guard text a spreadsheet would take for a formula", async () => {
    const rows = dangerous.map((text) => [text])
    const book = await readTables({
      name: "a.xlsx",
      bytes: await writeWorkbook([{ name: "表", columns: [{ header: "x" }], rows }]),
    })
    if (!book.ok) throw new Error(book.refusal.code)
    const cells = book.value[0]?.rows.slice(1).map((row) => row[0])
    expect(cells).toEqual(dangerous)
  })

  it("mark such text, and no other, so that editing the cell leaves it text", async () => {
    const zip = openZip(
      await writeWorkbook([{ name: "表", columns: [{ header: "x" }], rows: [["=1+1"], ["王伟"]] }]),
      1e6,
    )
    const styles =
      /<cellXfs.*<\/cellXfs>/
        .exec(zip.read("xl/styles.xml") ?? "")?.[0]
        .split("<xf ")
        .slice(1) ?? []
    const used = [...(zip.read("xl/worksheets/sheet1.xml") ?? "").matchAll(/<c r="A\d" s="(\d)" t="s"/g)]
    expect(used.map(([, style]) => styles[Number(style)]?.includes('quotePrefix="1"'))).toEqual([false, true, false])
  })

  it("come back as they were written: ordinary text, numbers, blanks, odd sheet names", async () => {
    const rows = [
      ["王伟", 1, null, "19900001009"],
      ["欧阳志远", 2.5, 'a,b\n"c"', "𬱖"],
    ]
    const columns = ["姓名", "序号", "备注", "手机"].map((header) => ({ header, width: 12 }))
    const bytes = await writeWorkbook([
      { name: "代表/名单:2", columns, rows },
      { name: "代表/名单:2", columns, rows: [] },
    ])
    const outcome = await readTables({ name: "a.xlsx", bytes })
    if (!outcome.ok) throw new Error(outcome.refusal.code)
    expect(outcome.value.map((table) => table.sheet)).toEqual(["代表 名单 2", "代表 名单 2 2"])
    expect(outcome.value[0]?.rows).toEqual([["姓名", "序号", "备注", "手机"], ...rows])
  })

  it("are ready to print: A4, one page wide, with title, heads, page numbers and author", async () => {
    const columns = [
      { header: "姓名", width: 16 },
      { header: "备注", width: 30 },
    ]
    const sheets = [
      { name: "第一代表团", columns, rows: [["王伟", "第一行\n第二行\n第三行"]], rowHeight: 30 },
      { name: "O'Brien & 列席", columns: [...columns, { header: "议程", width: 80 }], rows: [["李娜", "", "短"]] },
    ]
    const bytes = await writeWorkbook(sheets, { title: "签到表 <甲 & 乙>", author: "周海燕", foot: "第3版 R&D" })
    const book = new ExcelJS.Workbook()
    await book.xlsx.load(new Uint8Array(bytes).buffer)
    expect([book.title, book.creator]).toEqual(["签到表 <甲 & 乙>", "周海燕"])
    const [first, second] = book.worksheets
    for (const page of [first, second]) {
      expect(page?.pageSetup).toMatchObject({ paperSize: 9, fitToPage: true, fitToWidth: 1, fitToHeight: 0 })
      expect(page?.pageSetup.printTitlesRow).toBe("1:1")
      expect(page?.headerFooter.oddHeader).toContain("签到表 <甲 && 乙>")
      expect(page?.headerFooter.oddFooter).toMatch(/第3版 R&&D.*&P \/ &N$/)
    }
    expect([first?.pageSetup.orientation, second?.pageSetup.orientation]).toEqual(["portrait", "landscape"])
    expect(first?.getRow(2).height).toBe(45)
    expect(second?.getRow(2).height).toBeUndefined()
  })

  it("are workbooks to another reader as well: texts as text, a bold frozen head, widths", async () => {
    const texts = ['王伟 & <李娜> ""', "  两端空格  ", "第一行\n第二行", "_x0041_", "𬱖", "\u0007响铃"]
    const columns = [{ header: "姓名" }, { header: "序号", width: 6 }]
    const bytes = await writeWorkbook([
      { name: "甲&乙", columns, rows: texts.map((text, index) => [text, index]) },
      { name: "多列", columns: Array.from({ length: 30 }, (_, n) => ({ header: `列${n}` })), rows: [] },
    ])
    const book = new ExcelJS.Workbook()
    await book.xlsx.load(new Uint8Array(bytes).buffer)
    const [page, wide] = book.worksheets
    expect(book.worksheets.map(({ name }) => name)).toEqual(["甲&乙", "多列"])
    expect(page?.getColumn(1).values.slice(2)).toEqual([...texts.slice(0, 5), "响铃"])
    expect(page?.getColumn(2).values.slice(2)).toEqual([0, 1, 2, 3, 4, 5])
    expect(page?.getCell("A1").font.bold).toBe(true)
    expect([page?.getCell("A2").numFmt, page?.getCell("B7").numFmt, page?.getCell("A99").numFmt]).toEqual([
      "@",
      "@",
      "@",
    ])
    expect(page?.views).toMatchObject([{ state: "frozen", ySplit: 1 }])
    expect([page?.getColumn(1).width, page?.getColumn(2).width]).toEqual([14, 6])
    expect(wide?.getCell("AD1").value).toBe("列29")
  })
})

it("a drawn sheet keeps its places, colours, merged cells and page, and its text stays text", async () => {
  const cells = [
    { column: 2, row: 4, columns: 2, text: "=1+1", fill: "#aabbcc", line: "#112233" },
    { column: 1, row: 4, text: "王伟", bold: true, size: 16 },
  ]
  const drawn = {
    name: "图",
    widths: [5, 8.5],
    heights: [26],
    cells,
    paper: "a3",
    landscape: true,
    foot: "R&D",
  } as const
  const book = await new ExcelJS.Workbook().xlsx.load(new Uint8Array(await writeWorkbook([drawn])).buffer)
  const sheet = book.getWorksheet("图")
  expect(sheet?.getCell("A4").font).toMatchObject({ bold: true, size: 16 })
  expect(sheet?.getCell("B4").value).toBe("=1+1")
  expect(sheet?.getCell("B4").style).toMatchObject({ numFmt: "@", fill: { fgColor: { argb: "FFAABBCC" } } })
  expect(sheet?.getCell("C4").master.address).toBe("B4")
  expect(sheet?.getCell("C4").border.right).toEqual({ style: "thin", color: { argb: "FF112233" } })
  expect([sheet?.getColumn(2).width, sheet?.getRow(1).height]).toEqual([8.5, 26])
  expect(sheet?.pageSetup).toMatchObject({ paperSize: 8, orientation: "landscape", fitToPage: true, fitToHeight: 1 })
  expect(sheet?.pageSetup.printTitlesRow).toBeUndefined()
  expect(sheet?.headerFooter.oddFooter).toContain("R&&D")
})
