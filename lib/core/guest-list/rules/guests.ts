import type { Attendee, MemberReply, Reply, WantedGuest } from "../schema"

/** "" for an unnamed guest. */
export const nameGiven = ({ name, isUnnamed }: Attendee): string => (isUnnamed ? "" : name)

/** The guests of a host, without those whose place a substitute has taken. */
export const guestsOf = (hostId: string, people: readonly Attendee[]): Attendee[] =>
  people.filter(({ guestOfId, reply }) => guestOfId === hostId && reply !== "REPLACED")

/** True for a guest whom their host's apologies could cancel. */
export const isAskedAbout = ({ reply }: Attendee): boolean => reply === "COMING" || reply === "NONE"

/** What a form shows for a listed guest. A plus-one follows the host. In a larger party the host's no cancels nobody who is coming. */
export function shownReply({ reply, followsHost }: Attendee, party: readonly Attendee[]): MemberReply | undefined {
  if (followsHost) return party.length > 1 && reply === "COMING" ? "COMING" : "SAME"
  return reply === "COMING" ? reply : reply === "DECLINED" || reply === "ASKED" ? "DECLINED" : undefined
}

/** The reply of their own that a guest gets from their host's answer for them. Undefined: theirs stays. */
export function ownReplyAfter({ reply, followsHost }: Attendee, given: MemberReply | undefined): Reply | undefined {
  if (given === "SAME") return followsHost ? undefined : "NONE"
  return followsHost || given !== reply ? given : undefined
}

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
