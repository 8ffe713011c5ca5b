import { takesFile } from "@/lib/core/imports/rules/by-hand"
import { yesOrNoWord } from "@/lib/core/imports/rules/doubts"
import type { Shown } from "@/lib/core/imports/schema/preview"
import type { ListedPerson, PersonValues } from "../../schema"
import { BLANK_PERSON, type FieldName, fieldOf } from "../../schema/fields"
import type { Origin } from "../../schema/origins"
import { type Entry, NEEDS } from "./entry"

/** What the newest imported list said of a person, field by field as text. A field it did not have is missing. */
export type Imported = Readonly<Record<string, string>>

type Entered = Readonly<Record<string, Origin | undefined>>

const asText = (value: PersonValues[FieldName]): string => (value === null ? "" : String(value))

export type FieldChange = { readonly field: FieldName; readonly from: string; readonly to: string }

/** A stored value as the office says it: ("sex", "MALE") is 男. */
export function shownValue(field: FieldName, text: string): Shown {
  const { kind, coded, choices } = fieldOf(field)
  if (kind === "tick") return yesOrNoWord(text === "true")
  return coded && text !== "" && choices?.includes(text) ? { word: `people.${field}.${text}` } : text
}

/** What a row says of these fields, to be compared with what stands there at the next import. */
export function saidBy(values: PersonValues, fields: ReadonlySet<FieldName>): Imported {
  const texts: Record<string, string> = {}
  for (const field of fields) texts[field] = asText(values[field])
  return texts
}

/** Whether a field was entered by hand since the last import: it is not what the list said, or left blank. */
const isByHand = (person: ListedPerson, imported: Imported, field: FieldName): boolean =>
  asText(person[field]) !== (imported[field] ?? asText(BLANK_PERSON[field]))

/**
 * The fields of the file in which an entry differs from a listed person. Needs without a column are read again only when the remark
 * changes, so that choices by hand stay. Blank cells do not clear sex and ethnicity, and the list number is no change. What was
 * entered by hand since the last import changes only where `isTaken` says that the file counts.
 */
export function changesOf(
  person: ListedPerson,
  { row, values, given, namesDiet }: Entry,
  imported: Imported,
  entered: Entered,
  isTaken: (change: FieldChange) => boolean,
): FieldChange[] {
  const differing = (fields: readonly FieldName[]): FieldChange[] =>
    fields
      .map((field) => ({ field, from: asText(person[field]), to: asText(values[field]) }))
      .filter(({ field, from, to }) => from !== to && !((field === "sex" || field === "ethnicity") && to === ""))
      // A cell that no file has ever filled says nothing against an answer.
      .filter(({ field, to }) => !entered[field] || to !== "" || Boolean(imported[field]))
      .filter((change) => !(entered[change.field] || isByHand(person, imported, change.field)) || isTaken(change))
  const ofRemark = NEEDS.filter(
    (field) => given.has(field) && !row.hasColumn(field) && !(namesDiet && field === "diet"),
  )
  const changes = differing([...given].filter((field) => field !== "listNumber" && !ofRemark.includes(field)))
  return changes.some(({ field }) => field === "remark" || field === "accessNeeds")
    ? [...changes, ...differing(ofRemark)]
    : changes
}

/** The values with which the preview says why an answer stays. */
export const describeOrigin = ({ source, day }: Origin): Record<string, string> => ({ source, day: day || "none" })

/** Whether the file's value replaces one that was entered by hand. `words`: as the list declares it. */
export const takesFromFile = (
  { row }: Entry,
  person: ListedPerson,
  { field, from, to }: FieldChange,
  words: string,
  origin?: Origin,
): boolean =>
  takesFile(
    row,
    field,
    person.name,
    {
      label: { word: `${words}.${field}` },
      from: shownValue(field, from),
      to: shownValue(field, to),
    },
    origin && { code: "answer_stays", data: { ...describeOrigin(origin), about: "value", heading: "", stored: "" } },
  )
