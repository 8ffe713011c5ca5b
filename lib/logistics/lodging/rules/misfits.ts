import type { EventState } from "@/lib/core/contracts/change"
import type { EventHead } from "@/lib/core/events/schema"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import { SCOPE_ROLES } from "@/lib/core/meetings/schema"
import { beginsTogether } from "@/lib/core/meetings/schema/kinds"
import { comingTo } from "@/lib/core/presence/rules/meeting-lists"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, minuteOfDay } from "@/lib/kernel/zoned"
import type { MisfitKind, Nights } from "../schema"
import { earlier, later } from "./needs"
import { nightCount, shareNight } from "./nights"
import type { Lodger, Situation } from "./situation"

/** A meeting that begins before the first of these minutes of its day asks for the night before, and one that ends after the other for the night after. */
const EARLY = 10 * 60
const LATE = 18 * 60

type Days = Pick<EventHead, "startsOn" | "endsOn" | "zone">
type Dated = ReturnType<typeof scheduledOf>[number] & { readonly day: string; readonly isEarly: boolean }

/** Somebody whose nights do not fit the days of the event, with the meetings that show it and the nights that would fit. */
export type Misfit = { readonly lodger: Lodger; readonly meetings: readonly Dated[]; readonly nights: Nights }
export type Misfits = Readonly<Record<MisfitKind, readonly Misfit[]>>

/** The meetings still to come of each person who passes `concerns` for them, earliest first. */
function meetingsOf(
  dated: readonly Dated[],
  { participants, presence }: EventState,
  lodgers: readonly Lodger[],
  concerns: (meeting: Dated, lodger: Lodger) => boolean,
): Map<Lodger, Dated[]> {
  const found = new Map<Lodger, Dated[]>()
  for (const meeting of dated) {
    const concerned = lodgers.filter((lodger) => concerns(meeting, lodger))
    const coming = new Set(concerned.length > 0 ? comingTo(meeting, participants, presence, SCOPE_ROLES) : [])
    for (const lodger of concerned.filter(({ person }) => coming.has(person.id)))
      found.set(lodger, [...(found.get(lodger) ?? []), meeting])
  }
  return found
}

/** Holds the nights that everybody needs against the event's days and their own meetings. `now`: minutes since the epoch. */
export function misfitsOf({ lodgers, tonight }: Situation, event: Days, state: EventState, now: number): Misfits {
  const { startsOn, endsOn, zone } = event
  const eve = dayAfter(startsOn, -1)
  // Nights that lie apart from the event are a finding of their own.
  const during = { arrivesOn: dayAfter(eve, -1), leavesOn: dayAfter(endsOn, 1) }
  const guests = [...lodgers.values()].filter(({ need }) => need && shareNight(need, during))
  if (guests.length === 0) return { missing: [], eve: [], spare: [] }
  const all = scheduledOf(state.meetings).map((meeting): Dated => {
    const day = dayOf(fromMinutes(meeting.from), zone)
    return { ...meeting, day, isEarly: minuteOfDay(fromMinutes(meeting.from), zone) < EARLY && day > tonight }
  })
  const dated = all.filter(({ day, kind, to }) => startsOn <= day && day <= endsOn && to > now && beginsTogether(kind))
  const nightsOf = ({ wanted }: Lodger): Nights => wanted ?? during
  const widened = (found: Map<Lodger, Dated[]>): Misfit[] =>
    Array.from(found, ([lodger, meetings]) => {
      const { arrivesOn, leavesOn } = nightsOf(lodger)
      const arrivals = meetings.map(({ day, isEarly }) => (isEarly ? dayAfter(day, -1) : day))
      const nights = {
        arrivesOn: arrivals.reduce(earlier, arrivesOn),
        leavesOn: meetings.map(({ day }) => day).reduce(later, leavesOn),
      }
      return { lodger, meetings, nights }
    })
  const missing = meetingsOf(dated, state, guests, ({ day }, lodger) => {
    const { arrivesOn, leavesOn } = nightsOf(lodger)
    // A night that has passed cannot be added any more.
    return day < arrivesOn || day > later(leavesOn, tonight)
  })
  // A receipt is the guest's own word that they come in the morning.
  const byOffice = guests.filter(
    (lodger) => !missing.has(lodger) && ["group", "entered"].includes(lodger.need?.source ?? ""),
  )
  const early = meetingsOf(
    dated,
    state,
    byOffice,
    ({ day, isEarly }, lodger) => isEarly && day === nightsOf(lodger).arrivesOn,
  )
  const endsLate = all.some(
    ({ day, from, to }) => day === endsOn && minuteOfDay(fromMinutes(from), zone) + to - from > LATE,
  )
  const lastMorning = later(endsLate ? dayAfter(endsOn, 1) : endsOn, tonight)
  const spare = guests.flatMap((lodger): Misfit[] => {
    const current = nightsOf(lodger)
    // Whoever arrives in the small hours of the eve needs the night before it.
    const first = lodger.need?.source === "group" ? eve : dayAfter(eve, -1)
    const nights = {
      arrivesOn: current.arrivesOn < tonight ? current.arrivesOn : later(current.arrivesOn, first),
      leavesOn: earlier(current.leavesOn, lastMorning),
    }
    return nightCount(nights) > 0 && nightCount(nights) < nightCount(current) ? [{ lodger, meetings: [], nights }] : []
  })
  return { missing: widened(missing), eve: widened(early), spare }
}

/** The guests who leave on another day when the event ends on `lastDay`. Whoever stayed the night after the event still does. */
export function misfitsOfLastDay({ lodgers, tonight }: Situation, endsOn: string, lastDay: string): Misfit[] {
  const departure = (leavesOn: string): string => {
    if (leavesOn === dayAfter(endsOn, 1)) return dayAfter(lastDay, 1)
    if (leavesOn > endsOn) return later(leavesOn, lastDay)
    return leavesOn === endsOn ? lastDay : earlier(leavesOn, lastDay)
  }
  return [...lodgers.values()].flatMap((lodger): Misfit[] => {
    const { need, wanted } = lodger
    if (!need || !wanted || wanted.leavesOn < tonight) return []
    const nights = { arrivesOn: wanted.arrivesOn, leavesOn: departure(wanted.leavesOn) }
    return nights.leavesOn === wanted.leavesOn ? [] : [{ lodger, meetings: [], nights }]
  })
}

/** How many nights fitting them adds or gives up, and what the user confirms. */
export const fittingOf = (misfits: readonly Misfit[]): { people: number; nights: number; seen: string } => ({
  people: misfits.length,
  nights: misfits.reduce(
    (sum, { lodger, nights }) => sum + Math.abs(nightCount(nights) - nightCount(lodger.wanted ?? nights)),
    0,
  ),
  seen: fingerprint(JSON.stringify(misfits.map(({ lodger, nights }) => [lodger.person.id, nights]))),
})
