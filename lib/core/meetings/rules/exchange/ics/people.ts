import type { ProgrammePerson } from "../programme"
import { type Component, properties } from "./components"
import type { ContentLine } from "./content-lines"

const paramOf = (line: ContentLine, param: string): string => (line.params.get(param) ?? "").trim().toUpperCase()

/** The address of a person; "" for texts that stand for none, such as "invalid:nomail". */
function mailOf(line: ContentLine): string {
  const address = line.value
    .replace(/^mailto:/i, "")
    .trim()
    .toLowerCase()
  return address.includes("@") &&
    !/^(?:no-?reply|nomail|unknown)@|@(?:group|resource)\.calendar\.google\.com$/.test(address)
    ? address
    : ""
}

const nameOf = (line: ContentLine): string => (line.params.get("CN") ?? "").trim() || mailOf(line)
const isRoom = (line: ContentLine): boolean => paramOf(line, "CUTYPE") === "ROOM"
const isThing = (line: ContentLine): boolean =>
  isRoom(line) || paramOf(line, "CUTYPE") === "RESOURCE" || paramOf(line, "ROLE") === "NON-PARTICIPANT"
/** Somebody who declined, or sent somebody else, does not come. */
const isAway = (line: ContentLine): boolean => /^(?:DECLINED|DELEGATED)$/.test(paramOf(line, "PARTSTAT"))

/** The people of an entry, its organiser included. Null when it names nobody. */
export function peopleOf(
  component: Component,
  idOf: (address: string, name: string) => string,
): ProgrammePerson[] | null {
  const attendees = properties(component, "ATTENDEE")
  const organisers = properties(component, "ORGANIZER").filter(
    (line) => mailOf(line) !== "" || !line.value.includes("@"),
  )
  if (attendees.length + organisers.length === 0) return null
  const people = new Map<string, ProgrammePerson>()
  const away = new Set<string>()
  for (const line of [...attendees, ...organisers]) {
    const name = nameOf(line)
    const id = mailOf(line) === "" ? name : idOf(mailOf(line), name)
    if (isAway(line)) away.add(id)
    if (isThing(line) || id === "" || people.has(id)) continue
    const role = paramOf(line, "ROLE")
    people.set(id, { id, name, role: role === "CHAIR" ? "CHAIR" : "ATTEND", optional: role === "OPT-PARTICIPANT" })
  }
  return [...people.values()].filter(({ id }) => !away.has(id))
}

/** The rooms booked as participants, for entries that name no place. */
export function bookedRooms(component: Component): string[] {
  const things = properties(component, "ATTENDEE").filter(
    (line) => isThing(line) && !isAway(line) && nameOf(line) !== "",
  )
  const rooms = things.filter(isRoom)
  return [...new Set((rooms.length > 0 ? rooms : things).map(nameOf))]
}
