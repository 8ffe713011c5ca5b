import {
  type DetailHit,
  detailChecks,
  type EventPart,
  hitForAll,
  type NowPart,
} from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { beginsTogether } from "@/lib/core/meetings/schema/kinds"
import type { PresenceFacts } from "@/lib/core/presence/facts"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { allLodged } from "@/lib/logistics/lodging/rules/nights"
import type { Beds } from "@/lib/logistics/lodging/schema"
import type { BusPart } from "./facts"
import { staysAway, unsent } from "./rules/pick-ups"
import { stopsAt } from "./rules/propose"
import { isAtNight } from "./rules/read-arrival"
import { clashingRides, leftAtVenue, ridesOf, stillToCome } from "./rules/shuttles"
import type { LoadedRun, Shuttle } from "./schema"

type Part = BusPart & PlanPart & EventPart & NowPart & PresenceFacts & { readonly lodging: Beds }

const attendanceIn = ({ event, plan, presence }: Part) => ({ event, meetings: plan.meetings, presence })

const place = { mendedAt: "buses" } as const
const atArrivals = { mendedAt: "arrivals" } as const
const coming = ({ buses, now }: Part): Shuttle[] => stillToCome(buses.shuttles, now)
const namesOf = ({ plan }: Part, ids: readonly string[]): string[] =>
  ids.map((id) => listedAs(plan.participants, id)?.name ?? "")

/** One case for each meeting, with the buses of which `isFaulty` holds. */
const faultyRuns = (
  part: Part,
  isFaulty: (run: LoadedRun, shuttle: Shuttle) => boolean,
  values?: DetailHit["values"],
): DetailHit[] =>
  coming(part).flatMap((shuttle) =>
    hitForAll(
      shuttle.runs.filter((run) => isFaulty(run, shuttle)).map(({ bus }) => bus.name),
      { meeting: shuttle.meeting, values, outlastsClose: true },
    ),
  )

/** Until the first guest has a room, every hotel is empty. */
function runsFromEmptyHotels(part: Part): DetailHit[] {
  const lodged = allLodged(part.lodging)
  const hotels = lodged.length > 0 ? part.lodging.hotels : []
  return coming(part).flatMap(({ meeting, runs }) => {
    const day = dayOf(fromMinutes(meeting.from), part.event.zone)
    const there = lodged.filter(({ arrivesOn, leavesOn }) => arrivesOn <= day && day <= leavesOn)
    const inUse = [...new Set(there.map(({ hotel }) => hotel))]
    const idle = runs.filter((run) => run.before !== null && !inUse.some(({ name }) => stopsAt(run, name)))
    return hotels.flatMap(({ name: hotel }) =>
      hitForAll(
        idle.filter((run) => stopsAt(run, hotel)).map(({ bus }) => bus.name),
        { meeting, values: { hotel } },
      ),
    )
  })
}

export const busChecks = detailChecks<Part>("buses", ["buses", "plan", "event", "now", "presence", "lodging"], {
  without_bus: {
    ...place,
    severity: "blocksGate",
    find: (part) =>
      coming(part).flatMap(({ meeting, withoutBus }) => hitForAll(namesOf(part, withoutBus), { meeting })),
  },
  bus_overfull: {
    ...place,
    severity: "blocksGate",
    find: (part) => faultyRuns(part, ({ bus, riders }) => riders.length > bus.seats),
  },
  bus_without_leader: {
    ...place,
    severity: "blocksGate",
    find: (part) => {
      const unled = coming(part).flatMap(({ runs }) =>
        runs.filter(({ bus, riders }) => !riders.includes(bus.leaderId ?? "")),
      )
      const left = ridesOf(coming(part)).filter(
        ({ run, riders }) => riders.length > 0 && !riders.includes(run.bus.leaderId ?? ""),
      )
      return hitForAll([...new Set([...unled, ...left.map(({ run }) => run)].map(({ bus }) => bus.name))])
    },
  },
  bus_arrives_late: {
    ...place,
    severity: "warning",
    find: (part) => {
      const minutes = part.event.settings.arriveEarlyMinutes
      const isLate = (run: LoadedRun, { meeting }: Shuttle): boolean =>
        run.before !== null && run.before - run.minutes < (beginsTogether(meeting.kind) ? minutes : 0)
      return faultyRuns(part, isLate, { minutes })
    },
  },
  bus_twice: {
    ...place,
    severity: "blocksGate",
    find: (part) => {
      const clashing = clashingRides(coming(part))
      return faultyRuns(part, (run) => clashing.some((ride) => ride.run === run))
    },
  },
  bus_not_held: {
    ...place,
    severity: "blocksGate",
    find: (part) => faultyRuns(part, ({ id }) => part.buses.unheld.includes(id)),
  },
  bus_from_empty_hotel: { ...place, severity: "warning", find: runsFromEmptyHotels },
  no_bus_back: {
    ...place,
    severity: "warning",
    find: (part) =>
      [...leftAtVenue(part.buses.shuttles)]
        .filter(([{ to }]) => to > part.now)
        .flatMap(([meeting, ids]) => hitForAll(namesOf(part, ids), { meeting })),
  },
  arrival_at_night: {
    ...atArrivals,
    severity: "warning",
    find: (part) => {
      const { receipts, arrivals } = part.buses
      const read = receipts().flatMap(({ participationId, due, doubt }) =>
        doubt === "night" && due ? { participationId, at: due } : [],
      )
      const entered = arrivals.filter(
        (arrival) => isAtNight(arrival.at, part.event.zone) && !staysAway(attendanceIn(part), arrival),
      )
      return [...read, ...entered]
        .filter(({ at }) => at > part.now)
        .map(({ participationId, at }) => ({
          values: { name: namesOf(part, [participationId]).join(), time: { dayAndTime: at } },
        }))
    },
  },
  arrival_not_fetched: {
    ...atArrivals,
    severity: "warning",
    find: (part) => {
      const { receipts, arrivals } = part.buses
      const byRail = receipts().filter(
        ({ station, service, due }) => (station !== "" || service !== "") && (due ?? Infinity) > part.now,
      )
      const ids = [...byRail, ...unsent(arrivals, attendanceIn(part), part.now)].map(
        ({ participationId }) => participationId,
      )
      return hitForAll(namesOf(part, [...new Set(ids)]))
    },
  },
})
