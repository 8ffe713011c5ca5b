import type { FieldChange, HandChange } from "@/lib/kernel/sheets/import"
import type { ListedPerson, PersonValues } from "../../schema"
import { BLANK_PERSON, type FieldName } from "../../schema/fields"

/** What the newest imported list said of a person, field by field as text. A field it did not have is missing. */
export type Imported = Readonly<Record<string, string>>

const asText = (value: PersonValues[FieldName]): string => (value === null ? "" : String(value))

const NEEDS: readonly FieldName[] = ["diet", "wheelchair", "nearExit", "companions"]

/** What a row says of these fields, to be compared with what stands there at the next import. */
export const saidBy = (values: PersonValues, fields: ReadonlySet<FieldName>): Imported =>
  Object.fromEntries([...fields].map((field) => [field, asText(values[field])]))

/** Whether a field was entered by hand since the last import: it is not what the list said, or left blank. */
const isByHand = (person: ListedPerson, imported: Imported, field: FieldName): boolean =>
  asText(person[field]) !== (imported[field] ?? asText(BLANK_PERSON[field]))

/**
 * The fields in which a row differs from a listed person, here → file. Covers only fields in the file. Needs are read again
 * only when the remark changes, so that manual choices stay. Blank cells do not clear sex and ethnicity. The list number
 * is handled separately (see `renumbered`). `changes` are to be written. What was entered by hand since the last import is
 * in `byHand` too, and stays unless `taken` says that the file counts.
 */
export function changesOf(
  person: ListedPerson,
  values: PersonValues,
  given: ReadonlySet<FieldName>,
  imported: Imported,
  taken: (field: FieldName) => boolean,
): { changes: FieldChange[]; byHand: HandChange[] } {
  const [changes, hand]: [FieldChange[], HandChange[]] = [[], []]
  const compare = (field: FieldName): void => {
    const from = asText(person[field])
    const to = asText(values[field])
    if (from === to || ((field === "sex" || field === "ethnicity") && to === "")) return
    const entered = isByHand(person, imported, field)
    if (entered) hand.push({ field, from, to, taken: taken(field) })
    if (!entered || taken(field)) changes.push({ field, from, to })
  }
  for (const field of given) if (field !== "listNumber" && !NEEDS.includes(field)) compare(field)
  if (changes.some(({ field }) => field === "remark")) for (const field of NEEDS) if (given.has(field)) compare(field)
  return { changes, byHand: hand }
}
