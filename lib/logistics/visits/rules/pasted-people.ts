import { readNameLines } from "@/lib/core/people/rules/import/name-lines"
import { parseRow } from "@/lib/core/people/rules/import/row"
import type { PersonValues } from "@/lib/core/people/schema"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"

const LIST = { index: 0, name: "", category: "INVITED", mapping: {} } as const
const SHOWN = 60

const unreadable = (line = "") => refuse({ code: "visit_line_unreadable", line: line.slice(0, SHOWN), input: "names" })

/** The people in a pasted list, read like an imported one. One line that is nobody refuses the whole. */
export function pastedPeople(text: string): Outcome<PersonValues[]> {
  const { people: records, remarks } = readNameLines(text.split(/\r\n?|\n/))
  if (remarks[0]) return unreadable(remarks[0].alone)
  const rows = records.map((record, index) => parseRow({ ...LIST, records }, record, index + 1, new Set()))
  const wrong = rows.find(
    ({ values, problems }) => values.name === "" || problems.some(({ severity }) => severity === "error"),
  )
  return wrong ? unreadable(Object.values(wrong.cells).join(" ").trim()) : accept(rows.map(({ values }) => values))
}
