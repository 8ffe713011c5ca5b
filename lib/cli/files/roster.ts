import { basename } from "node:path"
import { shortNamesOf } from "@/lib/core/people/rules/groups"
import type { PersonRow } from "@/lib/core/people/rules/import/columns"
import type { Entry } from "@/lib/core/people/rules/import/entry"
import { planEventPeople } from "@/lib/core/people/rules/import/event-plan"
import { EMPTY_EVENT, eventReader } from "@/lib/core/people/rules/import/event-reader"
import { withoutCancelled } from "@/lib/core/people/rules/import/latest"
import { GUEST_HEADING, guestName, readGuests, splitParty } from "@/lib/core/people/rules/import/party"
import { groupKindOf, type Participant } from "@/lib/core/people/schema"
import { BLANK_PERSON, PLANNED_FIELDS } from "@/lib/core/people/schema/fields"
import { DEFAULT_LOCALE, type Locale } from "@/lib/kernel/locale"
import { pick } from "@/lib/kernel/pick"
import type { CellProblem } from "@/lib/kernel/sheets/import"
import { InputError } from "../input-error"
import { type Asides, noAsides, noteOf } from "./asides"
import { listIn, type Reading } from "./list"

const { list, context, readEntries } = eventReader("congress", [])

/**
 * The people as the page of an empty event reads them. Nobody can mend a row here, so whoever has a name stays unless they are a proven
 * double, and what else is wrong is a warning. Throws InputError for a name beyond its limit.
 */
function judged(rows: readonly PersonRow[], gone: readonly PersonRow[], file: string, locale: Locale): Entry[] {
  const entries = withoutCancelled(readEntries(rows, []), gone)
  const guests = new Map(entries.map((entry) => [entry, guestsIn(entry)]))
  planEventPeople(entries, EMPTY_EVENT)
  for (const row of rows) {
    const long = row.problems.find(({ code, field }) => code === "too_long" && field === "name")
    const reason = { namespace: "import", key: "problems.too_long", values: long?.data ?? {} } as const
    if (long) throw new InputError("line", { file, line: row.number, more: 0 }, reason)
  }
  const named = entries.filter(
    ({ row, values, placeholder }) => values.name !== "" && row.status !== "skipped" && !(placeholder && row.isStopped),
  )
  for (const { row, isProvenDouble } of named) {
    const warnings = row.problems.map(
      (problem): CellProblem => ({
        ...problem,
        code: problem.code === "person_twice" && !isProvenDouble ? "name_twice" : problem.code,
        severity: problem.severity === "error" ? "warning" : problem.field === "phone" ? "note" : problem.severity,
      }),
    )
    row.problems.splice(0, warnings.length, ...warnings)
    row.settle("create")
  }
  const names = new Set(named.map(({ values }) => values.name))
  return named
    .filter(({ isProvenDouble }) => !isProvenDouble)
    .flatMap((host) => {
      const { name: hostName, category, groupName, listNumber } = host.values
      const party = (guests.get(host) ?? [])
        .map((name, at) => name || guestName(hostName, at, locale))
        .filter((name) => !names.has(name))
      return [
        host,
        ...party.map((name) => ({ ...host, values: { ...BLANK_PERSON, name, category, groupName, listNumber } })),
      ]
    })
}

/** A congress's 随行人员 get no seats in the hall. */
const namesGuests = (heading: string): boolean => /^[ -~]+$/.test(heading) && GUEST_HEADING.test(heading)

/** Whom somebody brings, by their name or by a column. */
function guestsIn(entry: Entry): string[] {
  const cells = entry.row.kept.filter(({ heading }) => namesGuests(heading))
  const inColumns = cells.flatMap(({ text }) => readGuests(text))
  const inName = splitParty(entry) ?? []
  return inColumns.length > 0
    ? [...new Set([...inName.filter(Boolean), ...inColumns.filter(Boolean)]), ...inColumns.filter((name) => !name)]
    : inName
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
  const judge = (all: readonly PersonRow[], _: unknown, gone: readonly PersonRow[]) => ({
    writes: judged(all, gone, file, locale),
    notes: [],
  })
  const reading: Reading = {
    answers,
    locale,
    asides: own,
    leavesOut: true,
    unused: ["phone", "email", "diet"],
    readsKept: namesGuests,
  }
  const { writes: rows, preview } = await listIn(file, { list, context, judge }, reading)
  // That a sheet 列席 holds observers needs no saying. `listIn` has noted the assumptions in their order.
  const stated = own.notes.filter(({ key }) => key === "assumedUnless")
  const assumed = preview.questions.filter(({ by }) => by === "assumption")
  const needless = stated.filter((_, at) => /^(?:given:)?category:/.test(assumed[at]?.key ?? ""))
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
