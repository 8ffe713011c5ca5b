import { groupedBy } from "@/lib/kernel/grouped"
import { isBlank, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { kindOfWord, type WordKind } from "./words"

const ROWS_LOOKED_AT = 200

/** What most cells of a column are. A column of units has some that could be names, and one of names some that could be units. */
function kindOfColumn(texts: readonly string[]): WordKind | null {
  const kinds = groupedBy(texts, kindOfWord)
  const count = (...wanted: WordKind[]): number => wanted.reduce((sum, kind) => sum + (kinds.get(kind)?.length ?? 0), 0)
  if (count("name") * 2 > texts.length) return "name"
  if (count("unit", "either") * 2 > texts.length) return "unit"
  const [kind = null] = [...kinds].find(([, same]) => same.length * 2 > texts.length) ?? []
  return kind
}

const FIELDS: readonly WordKind[] = [
  "name",
  "listNumber",
  "phone",
  "email",
  "sex",
  "ethnicity",
  "groupName",
  "post",
  "unit",
]

/**
 * The columns of a list that was copied without its headings, told by their cells. Empty where the rows are not one person
 * each: a single column, typed lines, or the same columns several times side by side.
 */
export function columnsByContent({ rows, lines }: Table): Record<string, number> {
  const sample = rows.filter((row) => row.filter((cell) => !isBlank(cell)).length > 1).slice(0, ROWS_LOOKED_AT)
  if (lines || sample.length === 0) return {}
  const kinds = Array.from({ length: Math.max(...sample.map(({ length }) => length)) }, (_, column) =>
    kindOfColumn(sample.flatMap((row) => (isBlank(row[column]) ? [] : textOf(row[column]).trim()))),
  )
  const first = kinds.indexOf("name")
  const second = kinds.indexOf("name", first + 1)
  const repeats = second > 0 && kinds.slice(second).every((kind, at) => kind === null || kind === kinds[first + at])
  const isCopy = repeats && kinds.length - second >= Math.min(second - first, 2)
  if (first < 0 || isCopy) return {}
  // A number behind the name is an age or a room.
  const fields = FIELDS.filter(
    (field) => kinds.includes(field) && (field !== "listNumber" || kinds.indexOf(field) < first),
  )
  return Object.fromEntries(fields.map((field) => [field, kinds.indexOf(field)]))
}
