import { ordinalOf, withOrdinal } from "@/lib/core/events/rules/series"
import { hasSameJoinDetails, pickJoinDetails } from "@/lib/kernel/joining/details"
import { isSame } from "@/lib/kernel/same"
import type { MeetingForm } from "../schema"

/** The form of one date before and after its edit. `units`: the unit of each person who holds a place for one, on any date. */
export type FormEdit = {
  readonly before: MeetingForm
  readonly after: MeetingForm
  readonly units: ReadonlyMap<string, string>
}

const CARRIED = ["note", "contactName", "contactPhone", "restricted", "assignsSeats"] as const

const changedOf = <T extends object>(before: T, after: T, names: readonly (keyof T)[]): Partial<T> =>
  Object.fromEntries(
    names.filter((name) => !isSame(before[name], after[name])).map((name) => [name, after[name]]),
  ) as Partial<T>

/** The form of another date with the same edit. Whatever the edit has not touched stays as that date has it. */
export function carryEdit(own: MeetingForm, { before, after, units }: FormEdit): MeetingForm {
  const keyOf = (id: string): string => units.get(id) ?? id
  const has = ({ personIds, places = [] }: MeetingForm, id: string): boolean =>
    [...personIds.map(keyOf), ...places.map(({ unit }) => unit)].includes(keyOf(id))
  const added = after.personIds.filter((id) => !before.personIds.includes(id) && !has(own, id))
  const removed = before.personIds.filter((id) => !has(after, id))
  const isRemoved = (id: string): boolean => removed.map(keyOf).includes(keyOf(id))
  const persons = added.filter((id) => !units.has(id))
  const places = added
    .filter((id) => units.has(id))
    .map((id) => ({
      key: `place ${id}`,
      unit: keyOf(id),
      askedFor: "",
      part: after.parts[id] ?? ("OBSERVER" as const),
      phone: "",
      email: "",
    }))
  const isOnline = ({ onlineIds = [] }: MeetingForm, id: string): boolean => onlineIds.includes(id)
  const mentioned = [...new Set([own, after].flatMap(({ onlineIds = [] }) => onlineIds))]
  const number = ordinalOf(own.title)
  return {
    ...own,
    ...changedOf(before, after, CARRIED),
    // A passcode is of no use with another date's link.
    ...(hasSameJoinDetails(before, after) ? {} : pickJoinDetails(after)),
    title: before.title === after.title ? own.title : number ? withOrdinal(after.title, number) : after.title,
    chair: before.chair === after.chair ? own.chair : after.chair,
    owners: { ...own.owners, ...changedOf(before.owners, after.owners, ["NOTICE", "MATERIALS", "NAME_CARDS"]) },
    personIds: [...own.personIds.filter((id) => !isRemoved(id)), ...persons],
    places: [...(own.places ?? []).filter(({ unit }) => !isRemoved(unit)), ...places],
    without: [
      ...new Set([
        ...own.without.filter((id) => !persons.includes(id)),
        ...removed,
        ...own.personIds.filter(isRemoved),
      ]),
    ],
    parts: {
      ...own.parts,
      ...Object.fromEntries(Object.entries(after.parts).filter(([id, part]) => before.parts[id] !== part)),
    },
    onlineIds: mentioned.filter((id) => isOnline(isOnline(before, id) === isOnline(after, id) ? own : after, id)),
  }
}
