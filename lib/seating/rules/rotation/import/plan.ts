import type { Judged } from "@/lib/core/imports/rules/judge"
import { joinKept, updateKept } from "@/lib/core/imports/rules/kept"
import { PersonNames } from "@/lib/core/imports/rules/persons"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import { keptOfPerson, noteBelonging } from "@/lib/core/imports/rules/stored"
import type { ValuesOf } from "@/lib/core/imports/schema/list"
import type { Change } from "@/lib/core/imports/schema/preview"
import { nameKey } from "@/lib/core/names/rules/normalise"
import type { Participant } from "@/lib/core/people/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import type { KeptSeat } from "../../../schema/history"
import { UNKNOWN_DISTANCE } from "../rows"
import { HISTORY, type HistoryColumns } from "./list"

type Row = ImportRow<ValuesOf<HistoryColumns>>
type HistorySituation = {
  readonly participants: readonly Participant[]
  readonly history: readonly KeptSeat[]
  /** Sessions before this one count as earlier. */
  readonly session: number
}

/** True when the text is the name or short name of the person's delegation, or the beginning of either. */
const isGroup = (person: Participant, text: string): boolean =>
  [person.groupName, person.groupShortName].some((name) => name !== "" && name.startsWith(text))

/** A row that names no session is of the last one, unless the user says otherwise. */
function sessionOf(row: Row, current: number): number | undefined {
  const options = Array.from({ length: current - 1 }, (_, at) => ({ id: String(at + 1), label: String(at + 1) }))
  const doubt = {
    key: `session:${row.line.place.sheet}`,
    code: "past_session",
    options,
    assumed: String(current - 1),
    lasting: [],
  }
  const written = row.need("session", { orNone: true })
  if (row.isStopped) return undefined
  const session = written ?? Number(row.ask("session", doubt))
  return session >= 1 && session < current
    ? session
    : row.note("session", "session_not_before", "error", { session, current })
}

const changesOf = (before: KeptSeat, after: KeptSeat): Change[] =>
  (["row", "rows", "groupName", "fromCentre"] as const)
    .filter((field) => before[field] !== after[field])
    .map((field) => ({
      label: { word: `${HISTORY.words}.${field === "groupName" ? "group" : field}` },
      from: String(before[field]),
      to: String(after[field]),
    }))

/**
 * Settles the seats of earlier sessions. Each row finds its person on the event's list. If the number of rows is missing, the last row of
 * that session in the file counts.
 */
export function planHistory(rows: readonly Row[], situation: HistorySituation): Judged<KeptSeat[]> {
  const people = situation.participants.map((person) => {
    const { personId: id, name, groupName, groupShortName, unit } = person
    return {
      id,
      name,
      phone: "",
      belongs: [groupName, groupShortName, unit],
      label: [name, groupName, unit].filter(Boolean).join(" · "),
      person,
    }
  })
  const names = new PersonNames(people, [], true)
  const bearers = groupedBy(people, ({ name }) => nameKey(name))
  const taken = new Set<string>()
  const furthest = new Map<number, number>()
  const lines = rows.flatMap((row) => {
    const { name, group = "", unit, rows: all } = row.values
    const place = row.need("row")
    if (place !== undefined && (all ?? place) < place) row.note("rows", "rows_too_few", "error")
    if (name === undefined || place === undefined || row.isStopped) return []
    const session = sessionOf(row, situation.session)
    // A unit may have changed since, so it only tells namesakes apart.
    const found = names.find(row, "name", {
      name,
      belongs: [group, (bearers.get(nameKey(name))?.length ?? 0) > 1 ? unit : undefined],
    })
    if (found === null) row.note("name", "not_on_list", "error", { name })
    if (!found || session === undefined) return []
    const key = `${found.id}/${session}`
    if (taken.has(key)) return row.note(null, "seat_twice", "error", { name: found.name, session }) ?? []
    taken.add(key)
    furthest.set(session, Math.max(furthest.get(session) ?? 0, place))
    // The delegation's name in the file, if it is more than another spelling of the present one.
    const groupName = group === "" || isGroup(found.person, group) ? found.person.groupName : group
    return [{ row, key, unit: found.person.unit, seat: { personId: found.id, session, row: place, groupName } }]
  })
  const known = new Map(situation.history.map((seat) => [`${seat.personId}/${seat.session}`, seat]))
  const writes: KeptSeat[] = []
  for (const { row, key, unit, seat } of lines) {
    const before = known.get(key)
    if (before) noteBelonging(row, "unit", unit)
    const { rows: all = furthest.get(seat.session) ?? seat.row, fromCentre = UNKNOWN_DISTANCE } = row.values
    const own = updateKept(before?.keptColumns ?? [], joinKept(row.kept, keptOfPerson(row, { unit: [unit] })))
    const after = { ...seat, rows: all, fromCentre, keptColumns: own.kept }
    const changes = before ? [...changesOf(before, after), ...own.changes] : []
    if (!before || changes.length > 0) writes.push(after)
    row.settle(!before ? "create" : changes.length > 0 ? "update" : "unchanged", changes)
  }
  return { writes, notes: [] }
}
