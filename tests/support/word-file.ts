import { writeZip } from "@/lib/platform/xlsx/zip-write"

const paragraph = (text: string): string => `<w:p><w:r><w:t xml:space="preserve">${text}</w:t></w:r></w:p>`
const row = (cells: readonly string[]): string =>
  `<w:tbl><w:tr>${cells.map((cell) => `<w:tc>${paragraph(cell)}</w:tc>`).join("")}</w:tr></w:tbl>`

/** A .docx of paragraphs; a list is the row of a table. */
export function wordFile(blocks: readonly (string | readonly string[])[]): Buffer {
  const body = blocks.map((block) => (typeof block === "string" ? paragraph(block) : row(block))).join("")
  const namespace = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
  return writeZip([
    { name: "word/document.xml", text: `<w:document xmlns:w="${namespace}"><w:body>${body}</w:body></w:document>` },
  ])
}
