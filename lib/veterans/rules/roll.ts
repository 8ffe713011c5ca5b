import { USUAL_DOOR_MINUTES } from "@/lib/cars/cars/rules/needs"
import type { TransportNeeds } from "@/lib/cars/cars/schema/request"
import { realDay } from "@/lib/kernel/when/days"
import type { Veteran, VeteranDetails } from "../schema/veteran"
import { homeKey, streetOf } from "./address"

/** Whether somebody is on the roll on an ISO day, or joins it later. */
export const isOnRoll = ({ memberId, diedOn, untilDay }: Veteran, day: string): boolean =>
  memberId !== null && diedOn === null && (untilDay === null || untilDay >= day)

export const WHEELCHAIR_MINUTES = 8

/** What a request for somebody's car says of them. */
export function transportNeedsOf({ wheelchair, escort, doorMinutes }: VeteranDetails): Required<TransportNeeds> {
  return { wheelchair, escort, doorMinutes: doorMinutes || (wheelchair ? WHEELCHAIR_MINUTES : USUAL_DOOR_MINUTES) }
}

export const hasTransportNeeds = ({ wheelchair, escort, doorMinutes }: VeteranDetails): boolean =>
  wheelchair || escort || doorMinutes > 0

/** Whether two people on the roll are each other's spouses, as far as their records say. */
const areSpouses = (a: Veteran, b: Veteran): boolean =>
  a.spouse === b.name && (b.spouse === a.name || homeKey(a.address) === homeKey(b.address))

/**
 * Whether somebody of the spouse's name is the spouse who survives `late`. On the roll at another address they are, unless they name
 * another spouse or have another phone than the one that was given.
 */
export function isSurvivor(late: Veteran, other: Veteran, phone: string, day: string): boolean {
  const [given, known] = [phone, other.phone].map((number) => number.replace(/\D/g, ""))
  const isNamesake =
    other.personId === late.personId || other.spouse !== "" || Boolean(given && known && given !== known)
  return areSpouses(late, other) || (isOnRoll(other, day) && !isNamesake)
}

/** The others on the roll who are married to somebody or live at their address. */
export const householdOf = (veteran: Veteran, all: readonly Veteran[], day: string): Veteran[] =>
  all.filter((other) => {
    const sharesHome = veteran.address !== "" && homeKey(other.address) === homeKey(veteran.address)
    return other.personId !== veteran.personId && isOnRoll(other, day) && (sharesHome || areSpouses(veteran, other))
  })

/** The spouse whom a team may greet: never one who has died. */
export const livingSpouse = (veteran: Veteran, all: readonly Veteran[]): string =>
  veteran.standing === "spouse" || all.some((other) => other.diedOn !== null && areSpouses(veteran, other))
    ? ""
    : veteran.spouse

/** Somebody as pages and lists show them: without a spouse who has died, except that a surviving spouse says whose they are. */
export const asListed = (veteran: Veteran, all: readonly Veteran[]): Veteran =>
  veteran.standing === "spouse" ? veteran : { ...veteran, spouse: livingSpouse(veteran, all) }

/** After a move to another street, an area that was left as it stood is read from the address again. */
export const areaAfterMove = (before: VeteranDetails, after: VeteranDetails): string =>
  before.area === after.area && before.address !== "" && streetOf(before.address) !== streetOf(after.address)
    ? ""
    : after.area

const BIRTH = /^((?:19|20)\d\d)(?:[-./年]? ?(\d{1,2})(?:[-./月]? ?(\d{1,2}))?)?[月日号]?年?$/u

/** A date of birth as offices write it (1938.5, 1938年5月12日, 19380512) as an ISO year, month or day. Null when it is none. */
export function birthOf(written: string): string | null {
  if (written === "") return ""
  const [, year, month, date] = BIRTH.exec(written.normalize("NFKC").trim()) ?? []
  const day = year && realDay(Number(year), Number(month ?? 1), Number(date ?? 1))
  return day ? day.slice(0, date ? 10 : month ? 7 : 4) : null
}
