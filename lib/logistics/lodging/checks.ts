import type { EventState } from "@/lib/core/contracts/change"
import {
  type DetailHit,
  detailChecks,
  type EventPart,
  hitForAll,
  type NowPart,
} from "@/lib/core/findings/rules/details"
import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"
import { dayAfter } from "@/lib/kernel/when/days"
import type { LodgingPart } from "./facts"
import { billRows } from "./rules/bill"
import { type Misfit, misfitsOf } from "./rules/misfits"
import { shareNight } from "./rules/nights"
import { type Lodger, lacking, leftBehind, type Situation, situationOf, tonightOf } from "./rules/situation"
import { roomNamer } from "./rules/words"

type Part = LodgingPart & EventState & EventPart & NowPart

const situationIn = oncePer(
  ({ lodging, participants, event, now }: Part): Situation =>
    situationOf(lodging, participants, tonightOf(new Date(now * 60_000), event.zone)),
)

const namesOf = (lodgers: readonly Lodger[]): string[] => lodgers.map(({ person }) => person.name)
const withLack = (part: Part, ...lacks: Lodger["lack"][]) =>
  hitForAll(namesOf(lacking(situationIn(part)).filter(({ lack }) => lacks.includes(lack))))

const misfitsIn = oncePer((part: Part) => misfitsOf(situationIn(part), part.event, part, part.now))
const namesOfMisfits = (misfits: readonly Misfit[]): string[] => namesOf(misfits.map(({ lodger }) => lodger))

/** One case for each meeting that shows a misfit. */
function byMeeting(misfits: readonly Misfit[]): DetailHit[] {
  const pairs = misfits.flatMap(({ lodger, meetings }) => meetings.map((meeting) => ({ lodger, meeting })))
  return [...groupedBy(pairs, ({ meeting }) => meeting)].flatMap(([meeting, own]) =>
    hitForAll(namesOf(own.map(({ lodger }) => lodger)), { meeting }),
  )
}

/** The database refuses a mixed room, but cannot know that somebody's sex was entered wrongly and is corrected afterwards. */
function mixedRooms(part: Part): string[] {
  const { lodgers, tonight } = situationIn(part)
  const coming = [...lodgers.values()].flatMap(({ stay, person: { sex } }) =>
    stay && sex && stay.leavesOn > tonight ? { ...stay, sex } : [],
  )
  return [...groupedBy(coming, ({ roomId }) => roomId)]
    .filter(([, stays]) =>
      stays.some((stay) => stays.some((other) => stay.sex !== other.sex && shareNight(stay, other))),
    )
    .map(([roomId]) => roomNamer(part.lodging)(roomId))
}

const place = { mendedAt: "lodging" } as const

export const lodgingChecks = detailChecks<Part>(
  "lodging",
  ["lodging", "participants", "meetings", "presence", "event", "now"],
  {
    bed_missing: { ...place, severity: "warning", find: (part) => withLack(part, "no_bed") },
    bed_unsuited: { ...place, severity: "warning", find: (part) => withLack(part, "nights", "room") },
    room_mixed: { ...place, severity: "blocksGate", find: (part) => hitForAll(mixedRooms(part)) },
    bed_held_twice: { ...place, severity: "blocksGate", find: (part) => withLack(part, "other_event") },
    bed_left_behind: {
      ...place,
      severity: "warning",
      find: (part) => hitForAll(namesOf(leftBehind(situationIn(part), misfitsIn(part).missing))),
    },
    stay_outside_event: {
      ...place,
      severity: "warning",
      find: ({ lodging, participants, event }) => {
        const during = { arrivesOn: dayAfter(event.startsOn, -1), leavesOn: dayAfter(event.endsOn, 1) }
        const ids = new Set(
          lodging.needs.filter((need) => !shareNight(need, during)).map((need) => need.participationId),
        )
        return hitForAll(participants.filter(({ id }) => ids.has(id)).map(({ name }) => name))
      },
    },
    meeting_outside_stay: { ...place, severity: "blocksGate", find: (part) => byMeeting(misfitsIn(part).missing) },
    early_meeting_on_arrival: { ...place, severity: "warning", find: (part) => byMeeting(misfitsIn(part).eve) },
    nights_beyond_event: {
      ...place,
      severity: "warning",
      find: (part) => hitForAll(namesOfMisfits(misfitsIn(part).spare)),
    },
    hotel_bill_differs: {
      mendedAt: "hotelBill",
      severity: "warning",
      find: ({ lodging }) => {
        const rows = lodging.bill.length > 0 ? billRows(lodging).filter(({ differs }) => differs) : []
        return lodging.hotels.flatMap(({ id, name }) => {
          const own = rows.filter(({ hotelId }) => hotelId === id)
          const also = own
            .map(({ night, rooms, fen, billed }) => [night, rooms, fen, billed?.rooms, billed?.fen])
            .join()
          return own.length > 0 ? { values: { hotel: name, count: own.length }, also } : []
        })
      },
    },
  },
)
