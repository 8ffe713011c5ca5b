import type { StandIn } from "@/lib/core/contracts/before-copy"
import { withName } from "@/lib/core/meetings/rules/named-roles"
import { handedOn } from "@/lib/core/meetings/rules/stand-ins"
import type { FileTables } from "../schema/tables"

type Listed = { readonly id: string; readonly name: string; readonly post: string }

/** Null when the first holder has left the list, or somebody else has been given the role since. */
function givenBack(tables: FileTables, standIn: StandIn, people: readonly Listed[]): FileTables | null {
  const { meetingId, role, inScope, texts } = standIn
  const [first, second] = [standIn.from, standIn.to].map(({ id }) => people.find((person) => person.id === id))
  const scope = tables.MeetingScope.find(
    (row) => row.meetingId === meetingId && row.role === role && row.participationId === standIn.to.id,
  )
  if (!first || !second || !scope) return null
  const reworded = (text: string, at: number): string => {
    const was = texts[at] && withName(texts[at], standIn.from.name, first.name, people)
    return handedOn(text, { from: second, to: first, was }, people)
  }
  const items = tables.AgendaItem.filter((item) => role === "SPEAK" && item.meetingId === meetingId)
  items.sort((a, b) => a.position - b.position)
  return {
    ...tables,
    MeetingScope: tables.MeetingScope.flatMap((row) =>
      row !== scope ? row : inScope ? { ...row, participationId: first.id } : [],
    ),
    Meeting: tables.Meeting.map((row) =>
      role === "CHAIR" && row.id === meetingId ? { ...row, chairText: reworded(row.chairText, 0) } : row,
    ),
    AgendaItem: tables.AgendaItem.map((item) =>
      items.includes(item)
        ? {
            ...item,
            speaker: reworded(item.speaker, items.indexOf(item)),
            reporterIds: item.reporterIds.map((id) => (id === second.id ? first.id : id)),
          }
        : item,
    ),
  }
}

/** The meetings with the chairs and speakers that they had before these stand-ins, newest first. `recast`: their titles. */
export function withFirstHolders(
  given: FileTables,
  standIns: readonly StandIn[],
): { tables: FileTables; recast: string[] } {
  const persons = new Map(given.Person.map((person) => [person.id, person]))
  const people = given.Participation.flatMap(({ id, personId }) => {
    const person = persons.get(personId)
    return person ? { id, name: person.name, post: person.post } : []
  })
  const ids = new Set<string>()
  let tables = given
  for (const standIn of standIns) {
    const back = givenBack(tables, standIn, people)
    if (back) ids.add(standIn.meetingId)
    tables = back ?? tables
  }
  return { tables, recast: given.Meeting.filter(({ id }) => ids.has(id)).map(({ title }) => title) }
}
