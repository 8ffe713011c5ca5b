import type { PlannedPerson } from "@/lib/core/people/rules/import/plan"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Attendee } from "../../schema"
import { findPartners, partnerMark, spellingKey } from "../partners"
import type { PersonAnswers, Stored } from "./compare"
import { replacesEntered } from "./newer"
import type { RowAnswers } from "./values"

/** Somebody whom a cell can name. `at`: their position in the file. `id`: they are on the list. `names`: whom their row names. */
type Nameable = { readonly name: string; readonly at?: number; readonly id?: string; readonly names: readonly string[] }

/** Writes the names in the columns of guests and hosts as their own rows or the list have them, so that another spelling adds nobody. */
export function withListedSpellings(
  rows: readonly RowAnswers[],
  people: readonly PlannedPerson[],
  attendees: readonly Attendee[],
): readonly RowAnswers[] {
  if (!rows.some(({ guests, host }) => guests?.length || host)) return rows
  const names = new Set([
    ...attendees.filter(({ guestOfId }) => !guestOfId).map(({ name }) => name),
    ...people.map(({ write }) => write.values.name),
  ])
  const spellings = new Map(Array.from(names, (name) => [spellingKey(name), name]))
  const respell = (name: string): string =>
    name === "" || names.has(name) ? name : (spellings.get(spellingKey(name)) ?? name)
  return rows.map((row) => ({ ...row, guests: row.guests?.map(respell), host: row.host && respell(row.host) }))
}

/** For each row, the people who may be its partner. Hosts and their guests are not partners, and namesakes are told apart by whom they name. */
function findNamed(
  rows: readonly RowAnswers[],
  people: readonly PlannedPerson[],
  found: readonly PersonAnswers[],
  attendees: readonly Attendee[],
): Nameable[][] {
  const partnersOf = findPartners(attendees)
  const inFile = people.map(
    ({ write }, at): Nameable => ({
      at,
      id: (write.listed ?? write.speaker)?.id,
      name: write.values.name,
      names: rows[at]?.guests ?? [],
    }),
  )
  const ids = new Set(inFile.map(({ id }) => id))
  const others = attendees.filter(({ id }) => !ids.has(id)).map(({ id, name }): Nameable => ({ id, name, names: [] }))
  const byName = groupedBy([...inFile, ...others], ({ name }) => name)
  const hostIds = new Map(attendees.map(({ id, guestOfId }) => [id, guestOfId]))
  const brings = (host: Nameable, guest: Nameable): boolean =>
    (host.id !== undefined && hostIds.get(guest.id ?? "") === host.id) ||
    (found[host.at ?? -1]?.joiningAt?.includes(guest.at ?? -1) ?? false)
  return inFile.map((own) => {
    const isPartner = (other: Nameable): boolean => partnersOf(own.id ?? "").some(({ id }) => id === other.id)
    const isOthersGuest = (other: Nameable): boolean => other.at === undefined && Boolean(hostIds.get(other.id ?? ""))
    return [...new Set(own.names)].flatMap((name) => {
      const namesakes = (byName.get(name) ?? []).filter((other) => other !== own)
      if (namesakes.some((other) => brings(own, other) || brings(other, own))) return []
      const possible = namesakes.filter((other) => isPartner(other) || !isOthersGuest(other))
      const mutual = possible.filter(({ names }) => names.includes(own.name))
      return (
        [mutual.filter(isPartner), mutual, possible.filter(isPartner)].find(({ length }) => length === 1) ?? possible
      )
    })
  })
}

type File = {
  readonly rows: readonly RowAnswers[]
  readonly people: readonly PlannedPerson[]
  /** An empty cell says that there is no partner. */
  readonly mayClear: boolean
}

/** Adds the changes of partners to `found` and to the preview. A name counts only if the last file had another. */
export function comparePartners(
  { rows, people, mayClear }: File,
  { attendees, imported, entered }: Stored,
  found: readonly PersonAnswers[],
): void {
  if (rows.every(({ guests }) => guests === undefined)) return
  const partnersOf = findPartners(attendees)
  const named = findNamed(rows, people, found, attendees)
  const namedBy = new Map(people.map(({ write }, at) => [write.listed?.id, named[at]]))
  for (const [at, person] of people.entries()) {
    const { write, shown } = person
    const [partner, ...further] = named[at] ?? []
    const isMutual = named[at]?.every((other) => named[other.at ?? -1]?.some((back) => back.at === at))
    const names = rows[at]?.guests
    const own = found[at]
    if (!own || !names || (further.length > 0 && !isMutual)) continue
    const id = write.listed?.id ?? ""
    const earlier = imported.get(id)?.partner ?? ""
    const mark = partner ? partnerMark(partner.name) : ""
    if (mark === earlier && (!partner || partner.id)) continue
    if (!partner && (!mayClear || names.some((name) => partnerMark(name) === earlier))) continue
    own.inFile.partner = mark
    const before = partnersOf(id)
    if (partner && before.some((other) => other.id === partner.id)) continue
    // An empty cell takes back only what a file has set, and no link ends that the other's row asks for.
    const leaves = partner || before.some((other) => partnerMark(other.name) === earlier)
    const former = before.filter((other) => leaves && !namedBy.get(other.id)?.some((back) => back.id === id))
    if (!partner && former.length === 0) continue
    const change = {
      label: { word: "guestList.columns.partner" },
      from: former.map(({ name }) => name).join("; "),
      to: (named[at] ?? []).map(({ name }) => name).join("; "),
    }
    const origin = entered.get(id)?.partner ?? entered.get(partner?.id ?? "")?.partner
    if (origin && !replacesEntered(person, change, origin, "")) {
      delete own.inFile.partner
      continue
    }
    own.partner = { at: partner?.at, id: partner?.id, formerIds: former.map((other) => other.id) }
    shown.push(change)
  }
}
