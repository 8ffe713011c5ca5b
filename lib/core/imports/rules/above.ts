import type { List } from "../schema/list"
import type { Shown } from "../schema/preview"
import type { Reader } from "./assigning"
import { plainOptions } from "./doubts"
import type { AnyRow } from "./row"
import type { Section } from "./sections"

// Values that stand above a table and hold for all its rows.

/** Each 承办单位：县水利局 above a section: the whole, its label and its value. The lookahead keeps a label from being tried at every length. */
export const labelsAbove = ({ titles }: Section): RegExpExecArray[] =>
  titles.flatMap((title) => [...title.matchAll(/(?=([^\s:：]{2,16}))\1[:：]\s*([^\s:：]+)(?=\s|$)/gu)])

/** Whether a label above the table may give a field for all rows, as it may give any other that the rows cannot do without. */
export const mayStandAbove = <Context>({ columns, main, readsAllLines }: List<Context>, field: string): boolean =>
  columns[field]?.above === true || (columns[field]?.needed === true && field !== main && !readsAllLines)

/** The value of a field that the title or the sheet's name gives for all rows: 承办单位：县水利局. */
export function givenAbove<Context>(section: Section, field: string, reader: Reader<Context>): string | undefined {
  const { list, vocabulary, context } = reader
  if (!mayStandAbove(list, field)) return undefined
  const value = labelsAbove(section).find(([, label = ""]) => vocabulary.fieldsOf(label).includes(field))?.[2]
  const { above, kind } = list.columns[field] ?? {}
  return value ?? [...section.titles, section.table.sheet].find((text) => above && kind?.names?.(text, context))
}

/** A label above the table that only resembles a heading of the field: 填报单位：县水利局 may or may not be the unit of its rows. */
export function resemblingAbove<Context>(
  section: Section,
  field: string,
  { list, vocabulary }: Reader<Context>,
): RegExpExecArray | undefined {
  if (list.readsAllLines || !list.columns[field]?.above) return undefined
  const resembles = (lower = ""): boolean =>
    vocabulary.meaningOf({ column: -1, upper: "", lower }).similar.includes(field)
  return labelsAbove(section).find(([, label]) => resembles(label))
}

export function askLabel(row: AnyRow, field: string, found: RegExpExecArray | undefined): string | undefined {
  if (!found) return undefined
  const [whole, label, value] = found
  const data = { label: whole, field: { word: `${row.source.words}.${field}` } }
  const doubt = {
    key: `label:${field}:${label}`,
    code: "label",
    data,
    options: plainOptions("yes", "no"),
    likely: "no",
  }
  return row.ask(field, doubt) === "yes" ? value : undefined
}

/** What a title is read as: of 某会议列席人员名单, the category. Nothing is asked or noted. */
export function shownOf<Context>(
  { values, above }: AnyRow,
  field: string,
  text: string,
  reader: Reader<Context>,
): Shown {
  const { list, context } = reader
  const kind = list.columns[field]?.kind
  const shown: Shown[] = []
  const quiet = { fail: () => undefined, warn: () => {}, ask: () => undefined }
  const at = { ...quiet, cell: text, text, field, heading: "", remark: "", context, earlier: values, above }
  if (!kind?.asWritten) kind?.read({ ...at, show: (...all) => shown.push(...all) })
  return (shown.length === 1 && shown[0]) || text
}
