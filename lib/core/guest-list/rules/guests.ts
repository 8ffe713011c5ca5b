import type { Attendee, WantedGuest } from "../schema"

/** "" for an unnamed guest. */
export const nameGiven = ({ name, isUnnamed }: Attendee): string => (isUnnamed ? "" : name)

/**
 * The party with these names, "" for an unnamed guest. A guest keeps their place if their name stays, and otherwise the remaining
 * guests take the remaining names in turn, so a name for an unnamed guest keeps their seat.
 */
export function matchGuests(names: readonly string[], party: readonly Attendee[]): WantedGuest[] {
  const free = new Set(party)
  const take = (fits: (guest: Attendee) => boolean): Attendee | undefined => {
    const guest = [...free].find(fits)
    if (guest) free.delete(guest)
    return guest
  }
  const same = names.map((name) => take((guest) => nameGiven(guest) === name))
  return names.map((name, at) => ({ name, id: (same[at] ?? take(() => true))?.id }))
}
