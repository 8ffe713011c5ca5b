import type { Participant } from "@/lib/core/people/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { HotelRoom, Lodging, Need, Nights, Stay } from "../schema"
import type { Guest, GuestRoom } from "../schema/allocation"
import type { Placement } from "../schema/inputs"
import { NIGHT_ENDS } from "./arrival"
import { later } from "./needs"
import { nightCount, shareNight } from "./nights"

/** The night that is under way, or else the next. */
export const tonightOf = (now: Date, zone: Zone): string =>
  dayOf(new Date(now.getTime() - NIGHT_ENDS * 3_600_000), zone)

/** Somebody who needs a bed or has one. */
export type Lodger = {
  readonly person: Participant
  readonly need: Need | null
  /** One for each room that they have had, earliest first. */
  readonly stays: readonly Stay[]
  /** The latest of them. */
  readonly stay: Stay | null
  /** What they should have, from their first night. Null: nothing. */
  readonly wanted: Guest | null
  /** What they have in their latest room. */
  readonly current: Guest | null
  /** no_bed, or what is wrong with the one they have. */
  readonly lack: "no_bed" | "nights" | "room" | "other_event" | null
  /** Nights that they hold and do not need. */
  readonly spare: number
}

export type Situation = {
  /** By participation id, in the order of the list. */
  readonly lodgers: ReadonlyMap<string, Lodger>
  readonly rooms: readonly (HotelRoom & GuestRoom)[]
  readonly tonight: string
}

const sleptUntil = ({ leavesOn }: Nights, tonight: string): string => (leavesOn < tonight ? leavesOn : tonight)

/** Nights that have passed stay as they were, unless the office has entered others. */
function wantedNights(need: Need | null, stay: Nights | null, tonight: string): Nights | null {
  if (need?.source === "entered") return need
  if (stay && stay.arrivesOn < tonight) {
    const slept = sleptUntil(stay, tonight)
    return { arrivesOn: stay.arrivesOn, leavesOn: need && need.leavesOn > tonight ? need.leavesOn : slept }
  }
  return need && need.arrivesOn < tonight && tonight < need.leavesOn ? { ...need, arrivesOn: tonight } : need
}

const wholeOf = (stays: readonly Nights[]): Nights | null => {
  const [first, last] = [stays[0], stays.at(-1)]
  return first && last ? { arrivesOn: first.arrivesOn, leavesOn: last.leavesOn } : null
}

/**
 * The needs as meals and costs count them: without the past nights that lodging leaves out. While nobody has a room they stay whole,
 * because the hotel may give out the rooms itself.
 */
export function countedNeeds({ needs, stays }: Pick<Lodging, "needs" | "stays">, tonight: string): readonly Need[] {
  if (stays.length === 0) return needs
  const staysOf = groupedBy(stays, ({ participationId }) => participationId)
  return needs.map((need) => ({
    ...need,
    ...wantedNights(need, wholeOf(staysOf.get(need.participationId) ?? []), tonight),
  }))
}

function lackOf(wanted: Guest, stays: readonly Stay[], room: GuestRoom | undefined, tonight: string): Lodger["lack"] {
  const [first, stay] = [stays[0], stays.at(-1)]
  if (!first || !stay || !room) return "no_bed"
  if (wanted.arrivesOn < first.arrivesOn || wanted.leavesOn > later(stay.leavesOn, tonight)) return "nights"
  if (room.taken?.some((nights) => shareNight(nights, wanted) && shareNight(nights, stay))) return "other_event"
  const sharesWrongly = stay.sharesAs !== null && (wanted.single || stay.sharesAs !== wanted.sex)
  return sharesWrongly || (wanted.stepFree && !room.stepFree) ? "room" : null
}

function spareOf(wanted: Nights | null, stay: Nights): number {
  if (!wanted || !shareNight(wanted, stay)) return nightCount(stay)
  const before = nightCount({ arrivesOn: stay.arrivesOn, leavesOn: wanted.arrivesOn })
  return Math.max(0, before) + Math.max(0, nightCount({ arrivesOn: wanted.leavesOn, leavesOn: stay.leavesOn }))
}

/** Holds what everybody has against what they need. */
export function situationOf(lodging: Lodging, participants: readonly Participant[], tonight: string): Situation {
  const taken = groupedBy(lodging.taken, ({ roomId }) => roomId)
  const rooms = lodging.rooms.map((room) => ({ ...room, taken: taken.get(room.id) }))
  const roomOf = new Map(rooms.map((room) => [room.id, room]))
  const needs = new Map(lodging.needs.map((need) => [need.participationId, need]))
  const staysOf = groupedBy(lodging.stays, ({ participationId }) => participationId)
  const lodgers = new Map<string, Lodger>()
  for (const person of participants) {
    const need = needs.get(person.id) ?? null
    const stays = staysOf.get(person.id) ?? []
    const stay = stays.at(-1) ?? null
    if (!need && !stay) continue
    const wholeStay = wholeOf(stays)
    const guest = (
      { arrivesOn, leavesOn }: Nights,
      sex: Guest["sex"],
      single: boolean,
      hold: Guest["hold"],
    ): Guest => ({
      id: person.id,
      group: person.groupId ?? person.category,
      stepFree: need?.stepFree ?? false,
      roomId: stay?.roomId,
      arrivesOn,
      leavesOn,
      sex,
      single,
      hold,
    })
    const fixed = wholeStay && (stay?.pinned || wholeStay.arrivesOn < tonight) ? "fixed" : undefined
    const current = stay && guest(stay, stay.sharesAs, stay.sharesAs === null, fixed)
    const nights = wantedNights(need, wholeStay, tonight)
    // Somebody who was given a room without a sex has it alone until that is known.
    const keepsAlone = person.sex === null && current?.single === true
    const asked =
      nights &&
      (need
        ? guest(nights, person.sex, need.single || keepsAlone, fixed)
        : current && guest(nights, current.sex, current.single, fixed))
    const lack = asked && lackOf(asked, stays, roomOf.get(stay?.roomId ?? ""), tonight)
    const wanted: Guest | null = asked && lack ? { ...asked, hold: "changed" } : asked
    lodgers.set(person.id, {
      person,
      need,
      stays,
      stay,
      wanted,
      current,
      lack,
      spare: wholeStay ? spareOf(wanted, wholeStay) : 0,
    })
  }
  return { lodgers, rooms, tonight }
}

/** Those who lack something for a night that has not passed. */
export const lacking = ({ lodgers, tonight }: Situation): Lodger[] =>
  [...lodgers.values()].filter(({ lack, wanted }) => lack && wanted && wanted.leavesOn > tonight)

/** Those who hold more nights than they need, and lack none. `missing`: those whose need leaves out a meeting, which is settled first. */
export function leftBehind({ lodgers }: Situation, missing: readonly { readonly lodger: Lodger }[] = []): Lodger[] {
  const short = new Set(missing.map(({ lodger }) => lodger))
  return [...lodgers.values()].filter((lodger) => lodger.spare > 0 && lodger.lack !== "nights" && !short.has(lodger))
}

/** Those whose first nights had passed before they had a bed, and are left out. */
export const shortened = ({ lodgers }: Situation): Lodger[] =>
  [...lodgers.values()].filter(({ need, wanted }) => need && wanted && need.arrivesOn < wanted.arrivesOn)

export const placementOf = (guest: Guest, roomId: string, pinned: boolean): Placement => ({
  roomId,
  arrivesOn: guest.arrivesOn,
  leavesOn: guest.leavesOn,
  sharesAs: guest.single ? null : guest.sex,
  pinned,
})

/** Where people are placed, by participation id. Null: no bed. `staysAfter` says what that makes of their stays. */
export type StayChanges = ReadonlyMap<string, Placement | null>

/** Gives up the nights that these people hold and do not need. */
export const releasesOf = (lodgers: readonly Lodger[]): StayChanges =>
  new Map(
    lodgers.map(({ person, wanted, current, stay }) => [
      person.id,
      wanted && current && stay
        ? placementOf({ ...current, arrivesOn: wanted.arrivesOn, leavesOn: wanted.leavesOn }, stay.roomId, stay.pinned)
        : null,
    ]),
  )

/** The new room of everybody who has another one for the nights to come. Null: none. */
export function otherRooms(before: Situation, after: Situation): Map<string, string | null> {
  const roomIn = ({ lodgers, tonight }: Situation, id: string): string | null => {
    const stay = lodgers.get(id)?.stay
    return stay && stay.leavesOn > tonight ? stay.roomId : null
  }
  const ids = [...before.lodgers.keys(), ...after.lodgers.keys()]
  return new Map(ids.filter((id) => roomIn(before, id) !== roomIn(after, id)).map((id) => [id, roomIn(after, id)]))
}

const wishOf = (guest?: Guest | null): string =>
  guest ? [guest.arrivesOn, guest.leavesOn, guest.sex, guest.single, guest.stepFree].join() : ""

/** Those who should have something else afterwards than before. */
export const changedLodgers = (before: Situation, after: Situation): Lodger[] =>
  [...after.lodgers.values()].filter(
    ({ person, wanted }) => wishOf(wanted) !== wishOf(before.lodgers.get(person.id)?.wanted),
  )
