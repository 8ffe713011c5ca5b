import type { IParagraphOptions, IRunOptions } from "docx"
import type { LetterPaper, MinutesPaper } from "../schema/paper"

const FANGSONG = "仿宋_GB2312"
const TITLE = { font: "方正小标宋简体", size: 44 }
const RED = "E60012"
/** Twentieths of a point: a character of 3号, and a line. */
const EM = 315
const LINE = 589
/** A word processor measures to the line's box, not to its ink (GB/T 33476.2). */
const MARGIN = { top: 1960, bottom: 1847, left: 1587, right: 1474, footer: 1350 }

type Docx = typeof import("docx")

const pageFoot = ({ Footer, PageNumber, Paragraph, TextRun }: Docx, alignment: "left" | "right") =>
  new Footer({
    children: [
      new Paragraph({
        alignment,
        indent: { [alignment]: 280 },
        children: [new TextRun({ font: "宋体", size: 28, children: ["— ", PageNumber.CURRENT, " —"] })],
      }),
    ],
  })

/** Who came to a meeting. Further lines begin under the first name (GB/T 9704 §10.3). */
function listLines({ Paragraph, TextRun }: Docx, { lists }: MinutesPaper) {
  const run = (text: string, font: string) => new TextRun({ text, font, size: 32, characterSpacing: -5 })
  return lists.map(
    ({ label, text }) =>
      new Paragraph({
        spacing: { line: LINE, lineRule: "exact" },
        indent: { left: (3 + label.length) * EM, hanging: (1 + label.length) * EM },
        children: [run(`${label}：`, "黑体"), run(text, FANGSONG)],
      }),
  )
}

/** A letter for those who must paste it into their own system: its text, fonts and margins. The PDF is the one that is exact. */
export async function letterDocx(paper: LetterPaper): Promise<Uint8Array> {
  const docx = await import("docx")
  const { Document, Packer, Paragraph, Table, TableCell, TableRow, TextRun } = docx
  const line = (text: string, look: IParagraphOptions = {}, run: IRunOptions = {}) =>
    new Paragraph({
      spacing: { line: LINE, lineRule: "exact" },
      ...look,
      children: [new TextRun({ text, font: FANGSONG, size: 32, characterSpacing: -5, ...run })],
    })
  const centred = { alignment: "center" } as const
  const indented = { indent: { firstLine: 2 * EM }, alignment: "both" } as const
  const rule = (color: string, style: "single" | "thinThickSmallGap" = "single") => ({
    color,
    style,
    size: color === RED ? 18 : 8,
    space: 6,
  })
  const full = paper.format !== "letter"
  const mark = paper.format === "minutes" ? paper.mark : paper.issuer + (full ? "文件" : "")
  const annexes = [...paper.tables.map(({ title }) => title), ...paper.files]
  const numberOf = (at: number): string => (annexes.length > 1 ? `${at + 1}` : "")
  const text = [
    line(
      mark,
      {
        ...centred,
        spacing: full ? { before: 1984, after: 2 * LINE } : {},
        border: full ? undefined : { bottom: rule(RED, "thinThickSmallGap") },
      },
      { ...TITLE, color: RED, size: Math.min(96, Math.floor(870 / (mark.length || 1))) },
    ),
    line(
      paper.number + (paper.signedBy ? "" : "（未签发）"),
      full ? { ...centred, border: { bottom: rule(RED) } } : { alignment: "right" },
    ),
    line(""),
    line(""),
    ...paper.title.map((words) => line(words, centred, TITLE)),
    line(""),
    ...(paper.format === "minutes" ? [] : [line(`${paper.addressees}：`)]),
    ...paper.body.map(({ level, text: words }) =>
      line(words, { ...indented, keepNext: level > 0 }, { font: [FANGSONG, "黑体", "楷体_GB2312"][level] }),
    ),
    line(""),
    ...annexes.map((title, at) =>
      line(`${at === 0 ? "附件：" : ""}${numberOf(at) && `${numberOf(at)}．`}${title}`, {
        indent: { left: (at === 0 ? 2 : 5) * EM },
      }),
    ),
    ...(paper.format === "minutes"
      ? listLines(docx, paper)
      : [
          line(""),
          line(""),
          line(paper.issuer, {
            alignment: "right",
            keepNext: true,
            indent: { right: Math.round(Math.max(0, 7.5 - paper.issuer.length / 2) * EM) },
          }),
          line(paper.date, { alignment: "right", indent: { right: 4 * EM } }),
          line(paper.contact && `（${paper.contact}）`, indented),
        ]),
  ]
  const imprint = [paper.copiesTo && `抄送：${paper.copiesTo}。`, full && `${paper.issuer}\t${paper.date}印发`].flatMap(
    (words) =>
      words
        ? line(
            words,
            {
              border: full ? { top: rule("000000"), bottom: rule("000000") } : undefined,
              tabStops: [{ type: "right", position: 27 * EM }],
            },
            { size: 28 },
          )
        : [],
  )
  const tables = paper.tables.map(({ title, columns, rows, foot, landscape }, at) => {
    const unit = (landscape ? 13_700 : 8840) / columns.reduce((sum, { width }) => sum + width, 0)
    const row = (cells: string[], nth: number) =>
      new TableRow({
        tableHeader: nth === 0 || undefined,
        cantSplit: true,
        children: cells.map(
          (cell) =>
            new TableCell({
              children: [
                line(cell, { spacing: { before: 60, after: 60 } }, { size: 24, font: nth === 0 ? "黑体" : FANGSONG }),
              ],
            }),
        ),
      })
    const table = new Table({
      layout: "fixed",
      width: { size: 100, type: "pct" },
      columnWidths: columns.map(({ width }) => Math.round(width * unit)),
      rows: [columns.map(({ header }) => header), ...rows].map(row),
    })
    return {
      landscape,
      children: [line(`附件${numberOf(at)}`, {}, { font: "黑体" }), line(title, centred, TITLE), table, line(foot)],
    }
  })
  const sections = [{ landscape: false, children: text }, ...tables].map(({ landscape, children }, at) => ({
    children: at === tables.length ? [...children, ...imprint] : children,
    footers: { default: pageFoot(docx, "right"), even: pageFoot(docx, "left") },
    properties: {
      titlePage: at === 0 && !full,
      page: { margin: MARGIN, size: { orientation: landscape ? ("landscape" as const) : ("portrait" as const) } },
    },
  }))
  return Packer.toBuffer(
    new Document({ sections, title: paper.title.join(""), creator: paper.issuer, evenAndOddHeaderAndFooters: true }),
  )
}
