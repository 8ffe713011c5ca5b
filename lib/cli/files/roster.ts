import { basename } from "node:path"
import { shortNamesOf } from "@/lib/core/people/rules/groups"
import { notesOfPeople } from "@/lib/core/people/rules/import/notes"
import { parseSheets } from "@/lib/core/people/rules/import/plan"
import type { ParsedRow } from "@/lib/core/people/rules/import/row"
import { guessSheets } from "@/lib/core/people/rules/import/sheets"
import { groupKindOf, type Participant } from "@/lib/core/people/schema"
import { PLANNED_FIELDS } from "@/lib/core/people/schema/fields"
import { pick } from "@/lib/kernel/pick"
import { InputError } from "../input-error"
import { type Asides, type LeftOut, noteOf } from "./asides"
import { tablesOf } from "./tables"

/** Rows without a readable name are nobody. */
const leftOut = ({ row, problems }: ParsedRow, file: string): LeftOut => {
  const { code = "empty_name", data = {} } = problems.find(({ severity }) => severity === "error") ?? {}
  return { namespace: "import", key: `problems.${code}`, values: data, line: row, where: `${basename(file)} ` }
}

const DOUBTS: readonly string[] = ["several_names", "unsure_name", "word_as_unit", "word_as_remark", "group_blank"]

/** Where it is not sure who the people of a row are. */
const doubtsOf = ({ row, problems }: ParsedRow, file: string): LeftOut[] =>
  problems
    .filter(({ code }) => DOUBTS.includes(code))
    .map(({ code, data = {} }) => ({
      namespace: "import",
      key: `problems.${code}`,
      values: data,
      line: row,
      where: `${basename(file)} `,
    }))

/** A text beyond its limit is cut off. That is said of what is printed or planned with; for a name it throws InputError. */
function longTexts(rows: readonly ParsedRow[], file: string): LeftOut[] {
  const planned = new Set<unknown>(PLANNED_FIELDS)
  return rows.flatMap(({ row, problems }) =>
    problems
      .filter(({ code, field }) => code === "too_long" && planned.has(field))
      .map(({ field, data = {} }): LeftOut => {
        const reason = { namespace: "import", key: "problems.too_long", values: data } as const
        if (field === "name") throw new InputError("line", { file, line: row, more: 0 }, reason)
        return { ...reason, line: row, where: `${basename(file)} ` }
      }),
  )
}

/** `away`: the ids of those whose name says that they do not come. */
export type Roster = { people: Participant[]; away: ReadonlySet<string> }

/**
 * The people of a roster file as the rules see them. Ids are p1, p2 … and delegations are in the order of the file. Rows
 * without a name are added to `asides`. Throws InputError when the file contains nobody.
 */
export async function readRoster(file: string, asides: Asides): Promise<Roster> {
  const tables = await tablesOf(file)
  const sheets = guessSheets(tables)
  const all = parseSheets(tables, sheets)
  asides.notes.push(...longTexts(all, file))
  // A row with an invalid phone or sex is still a person.
  const rows = all.filter(({ values }) => values.name !== "")
  asides.left.push(...all.filter(({ values }) => values.name === "").map((row) => leftOut(row, file)))
  asides.notes.push(...notesOfPeople(tables, sheets).map(noteOf))
  asides.notes.push(...rows.flatMap((row) => doubtsOf(row, file)))
  if (rows.length === 0) throw new InputError("nothing", { file, what: "roster" })
  const groups = new Map<string, { position: number; shortName: string }>()
  for (const kind of ["DELEGATION", "WORKGROUP"] as const) {
    const own = rows.filter(({ values }) => values.groupName !== "" && groupKindOf(values.category) === kind)
    const names = [...new Set(own.map(({ values }) => values.groupName))]
    const short = shortNamesOf(names, kind)
    for (const [index, name] of names.entries()) groups.set(name, { position: index, shortName: short[index] ?? name })
  }
  const away = new Set<string>()
  const people = rows.map(({ values, problems }, index): Participant => {
    const id = `p${index + 1}`
    const group = groups.get(values.groupName)
    if (problems.some(({ code }) => code === "marked_away")) away.add(id)
    return {
      id,
      personId: id,
      ...pick(values, PLANNED_FIELDS),
      groupId: group ? values.groupName : null,
      groupShortName: group?.shortName ?? "",
      groupPosition: group?.position ?? 0,
    }
  })
  const names = people.flatMap(({ id, name }) => (away.has(id) ? name : []))
  if (names.length > 0) asides.notes.push(noteOf({ code: "people_away", data: { names: { list: names } } }))
  return { people, away }
}
