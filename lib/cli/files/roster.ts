import { basename } from "node:path"
import { shortNamesOf } from "@/lib/core/people/rules/groups"
import { OFFICE_PHONE_HEADINGS, PEOPLE_COLUMNS, type PersonRow } from "@/lib/core/people/rules/import/columns"
import { type Entry, entriesOf } from "@/lib/core/people/rules/import/entry"
import { EVENT_PEOPLE, IN_EVENTS, peopleList } from "@/lib/core/people/rules/import/list"
import { fillMerged } from "@/lib/core/people/rules/import/merged"
import { groupKindOf, type Participant } from "@/lib/core/people/schema"
import { PLANNED_FIELDS } from "@/lib/core/people/schema/fields"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { pick } from "@/lib/kernel/pick"
import { InputError } from "../input-error"
import { type Asides, noAsides, noteOf } from "./asides"
import { listIn, type Reading } from "./list"

const UNUSED = ["phone", "officePhone", "email", "diet"] as const

/** No command needs a phone, an address or a diet, so none asks about their columns. */
const ROSTER = peopleList({
  ...pick(EVENT_PEOPLE, ["name", "words", "action"]),
  without: [...UNUSED, "fromDay", "untilDay"],
  further: IN_EVENTS,
  derived: [OFFICE_PHONE_HEADINGS, ...UNUSED.map((field) => PEOPLE_COLUMNS[field].headings)].join("|"),
})

/** The people whose names can be read. Whatever else is wrong in a row is only said. Throws InputError for a name beyond its limit. */
function judged(rows: readonly PersonRow[], file: string): Entry[] {
  const entries = entriesOf(rows, { category: "DEPUTY" })
  fillMerged(entries, { asked: "groupName", assumed: "missing", stored: [] })
  for (const { row, values } of entries) {
    const long = row.problems.find(({ code, field }) => code === "too_long" && field === "name")
    const reason = { namespace: "import", key: "problems.too_long", values: long?.data ?? {} } as const
    if (long) throw new InputError("line", { file, line: row.number, more: 0 }, reason)
    if (values.name === "") continue
    for (const problem of row.problems) if (problem.severity === "error") problem.severity = "warning"
    row.settle("create")
  }
  return entries.filter(({ values }) => values.name !== "")
}

/** `away`: the ids of those whose name says that they do not come. */
export type Roster = { people: Participant[]; away: ReadonlySet<string> }

/**
 * The people of a roster file as the rules see them. Ids are p1, p2 … and delegations are in the order of the file. Rows
 * without a name are added to `asides`. Throws InputError when the file contains nobody, and as `listIn`.
 */
export async function readRoster(
  file: string,
  asides: Asides,
  { answers = [], locale = DEFAULT_LOCALE }: Partial<Pick<Reading, "answers" | "locale">> = {},
): Promise<Roster> {
  const own = noAsides()
  const judge = (all: readonly PersonRow[]) => ({ writes: judged(all, file), notes: [] })
  const importer = { list: ROSTER, context: { groups: [], hasGroups: true }, judge }
  const { writes: rows, preview } = await listIn(file, importer, { answers, locale, asides: own, leavesOut: true })
  // That a sheet 列席 holds observers needs no saying. `listIn` has noted the assumptions in their order.
  const stated = own.notes.filter(({ key }) => key === "assumedUnless")
  const assumed = preview.questions.filter(({ by }) => by === "assumption")
  const needless = stated.filter((_, at) => assumed[at]?.key.startsWith("given:category:"))
  // A command reads several files, so each row is named with its own.
  const inFile = (where = ""): string => `${basename(file)} ${where}`
  for (const note of own.notes.filter((each) => !needless.includes(each)))
    asides.notes.push(note.line === undefined ? note : { ...note, where: inFile(note.where) })
  for (const left of own.left) asides.left.push({ ...left, where: inFile(left.where) })
  if (rows.length === 0) throw new InputError("nothing", { file, what: "roster" })
  const groups = new Map<string, { position: number; shortName: string }>()
  for (const kind of ["DELEGATION", "WORKGROUP"] as const) {
    const own = rows.filter(({ values }) => values.groupName !== "" && groupKindOf(values.category) === kind)
    const names = [...new Set(own.map(({ values }) => values.groupName))]
    const short = shortNamesOf(names, kind)
    for (const [index, name] of names.entries()) groups.set(name, { position: index, shortName: short[index] ?? name })
  }
  const away = new Set<string>()
  const people = rows.map(({ values, isAway }, index): Participant => {
    const id = `p${index + 1}`
    const group = groups.get(values.groupName)
    if (isAway) away.add(id)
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
