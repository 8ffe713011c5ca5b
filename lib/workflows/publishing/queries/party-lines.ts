import type { Told, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { loadEnteredReplies, loadPartyContacts } from "@/lib/core/guest-list/queries/party"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { isSame } from "@/lib/kernel/same"
import { wordsFor } from "@/lib/platform/messages"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import { findNamedSeats, type NamedSeat } from "@/lib/session/itineraries/rules/party-seats"
import type { Change, PlanSnapshot } from "@/lib/session/itineraries/schema"
import { awayOnlyIn } from "../rules/leave"

type Reading = Omit<Writing, "actor">

const say = wordsOf("itineraries")

const loadContacts = async ({ tx, event }: Reading): Promise<Map<string, string>> =>
  hasGuestList(event) ? loadPartyContacts(tx, event.id, true) : new Map()

/** Words, for a first notice, the name of the reader's table and the seats of those whom they answer for. Callers check permissions. */
export async function loadPartyLines(
  reading: Reading,
  plan: PlanSnapshot,
): Promise<(id: string, locale: Locale) => string[]> {
  const contacts = await loadContacts(reading)
  const members = groupedBy(contacts.keys(), (id) => contacts.get(id))
  let seats: Map<string, NamedSeat[]> | undefined
  return (id, locale) => {
    const ids = (): Set<string> => new Set(hasGuestList(reading.event) ? plan.people.map(({ id }) => id) : [])
    seats ??= groupedBy(findNamedSeats(plan, ids(), reading.now), (seat) => seat.id)
    const t = wordsFor(locale, "itineraries")
    const named = (seats.get(id) ?? []).filter(({ values }) => values.table !== "")
    const ofParty = (members.get(id) ?? []).flatMap((member) => seats?.get(member) ?? [])
    return [
      ...named.map(({ values }) => t("personLines.ownTable", values)),
      ...ofParty.map(({ values }) => t("personLines.partySeat", values)),
    ]
  }
}

/** Tells each new seat of somebody without an address to whoever answers for them. Callers check permissions. */
export async function loadPartySeatChanges(
  reading: Reading,
  before: PlanSnapshot,
  after: PlanSnapshot,
): Promise<Told[]> {
  const contacts = await loadContacts(reading)
  const ids = new Set(contacts.keys())
  const about = ({ id, meetingId }: NamedSeat): string => `party seat ${id} ${meetingId}`
  const state = ({ values: { section, row, label } }: NamedSeat): string => `${section}/${row}/${label}`
  const former = new Map(findNamedSeats(before, ids, reading.now).map((seat) => [about(seat), state(seat)]))
  const known = new Set(before.people.map(({ id }) => id))
  return findNamedSeats(after, ids, reading.now).flatMap((seat): Told[] => {
    const [id = "", was = "", is] = [contacts.get(seat.id), former.get(about(seat)), state(seat)]
    if (was === is || !known.has(id)) return []
    const words = say((t) => t("personLines.partySeat", seat.values))
    return [{ id, words, about: about(seat), was, is, meetingId: seat.meetingId }]
  })
}

/** Tells whoever answers for somebody that the office has entered their absence, substitute or return. Callers check permissions. */
export async function loadPartyReplyChanges(
  reading: Reading,
  before: PlanSnapshot,
  after: PlanSnapshot,
): Promise<Told[]> {
  const contacts = await loadContacts(reading)
  if (contacts.size === 0) return []
  const known = new Set(before.people.map(({ id }) => id))
  const joining = new Set(after.people.map(({ id }) => id).filter((id) => !known.has(id)))
  const leaving = awayOnlyIn(after, before)
  const sayOfParty = wordsOf("guestList")
  const replies = await loadEnteredReplies(
    reading.tx,
    [...contacts.keys()].filter((id) => known.has(id)),
  )
  return replies.flatMap(({ id: memberId, name, substituteId, substituteName, isAway, isBack }): Told[] => {
    const id = contacts.get(memberId)
    const isNews = isAway ? leaving.has(memberId) || joining.has(substituteId ?? "") : isBack
    if (!id || !known.has(id) || !isNews) return []
    const words = sayOfParty((t) => {
      if (!isAway) return t("told.memberBack", { name })
      return substituteId ? t("told.memberReplaced", { name, substituteName }) : t("told.partyAway", { names: name })
    })
    return [{ id, words, about: `party reply ${memberId}` }]
  })
}

/** Those without an address whose news is all in the message to whoever answers for them. Callers check permissions. */
export async function loadToldThroughParty(
  reading: Reading,
  plan: PlanSnapshot,
  news: ReadonlyMap<string, readonly Change[]>,
): Promise<string[]> {
  const pairs = [...(await loadContacts(reading))].filter((pair) => pair.every((id) => news.has(id)))
  if (pairs.length === 0) return []
  const schedules = itinerariesOf(plan, new Set(pairs.flat()))
  const isCovered = (id: string, contactId: string, change: Change): boolean => {
    if (change.code === "seat_given" || change.code === "seat_changed") return true
    if (change.code !== "person_added") return news.get(contactId)?.some((own) => isSame(own, change)) ?? false
    const shared = new Set(schedules.get(contactId)?.map(({ meetingId }) => meetingId))
    return schedules.get(id)?.every(({ meetingId, role }) => role === "ATTEND" && shared.has(meetingId)) ?? false
  }
  return pairs
    .filter(([id, contactId]) => news.get(id)?.every((change) => isCovered(id, contactId, change)))
    .map(([id]) => id)
}
