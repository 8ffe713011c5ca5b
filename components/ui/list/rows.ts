import { isValidElement, type ReactNode } from "react"

/** What a row is sorted, filtered and exported by in one column. */
export type CellValue = string | number

export type ListColumn = {
  readonly title: string
  /** Names it in the address. A list that the server pages is sorted only by columns that have one. */
  readonly id?: string
  /** For buttons: it is neither sorted nor exported. */
  readonly actions?: boolean
  /** On phones, where there are no headings, its cells name it also when they are no numbers. */
  readonly named?: boolean
  readonly className?: string
}

export type ListRow = {
  readonly key: string
  readonly cells: readonly ReactNode[]
  /** By column, for a cell whose text cannot be read from its children, or that is not in order as a text (3月5日, ￥1,200). */
  readonly values?: readonly (CellValue | undefined)[]
  /** Further words by which the filter finds the row, such as the pinyin of a name. */
  readonly terms?: string
  /** What its check box calls it, where its first cell does not tell it from the others. */
  readonly name?: string
  readonly className?: string
}

/** A row as the browser gets it, with a text and a value for each column. */
export type ReadRow = Omit<ListRow, "values"> & {
  readonly texts: readonly CellValue[]
  readonly values: readonly CellValue[]
}

/** The words of a cell, without those of its buttons and dialogs. */
function textOf(node: ReactNode): string {
  if (typeof node === "string" || typeof node === "number") return String(node)
  if (Array.isArray(node)) return node.map(textOf).join("")
  if (!isValidElement<{ children?: ReactNode }>(node) || ["action", "onClick"].some((prop) => prop in node.props))
    return ""
  return ` ${textOf(node.props.children)} `
}

/** Reads the cells where they are made: a browser cannot look into what the server has drawn. */
export function readRow({ values = [], ...row }: ListRow): ReadRow {
  const texts = row.cells.map((cell, at) =>
    typeof cell === "number" ? cell : textOf(cell).replace(/\s+/g, " ").trim() || (values[at] ?? ""),
  )
  return { ...row, texts, values: texts.map((text, at) => values[at] ?? text) }
}

const ORDER = new Intl.Collator("zh-CN", { numeric: true })

export const compareValues = (a: CellValue, b: CellValue): number =>
  typeof a === "number" && typeof b === "number" ? a - b : ORDER.compare(String(a), String(b))

const plain = (text: string): string => text.normalize("NFKC").toLowerCase()

/** Whether each word of the query stands in some cell of the row. */
export function rowMatches({ texts, terms = "" }: ReadRow, query: string): boolean {
  const all = plain([...texts.map((text) => String(text).replace(/\s/g, "")), terms].join("\n"))
  return plain(query)
    .split(/\s+/)
    .every((word) => all.includes(word))
}
