import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import type { EventPart } from "@/lib/core/findings/rules/details"
import { toMinutes } from "@/lib/kernel/interval"
import { oncePer } from "@/lib/kernel/recent"
import { sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import { lodgedOf } from "@/lib/logistics/lodging/rules/nights"
import type { Beds } from "@/lib/logistics/lodging/schema"
import { unitReply } from "@/lib/session/unit-receipts/schema"
import type { unitTables } from "@/lib/session/unit-receipts/tables"
import { type BusHolds, unheldRuns } from "./rules/holds"
import { staysAway } from "./rules/pick-ups"
import { readArrival } from "./rules/read-arrival"
import { shuttlesOf } from "./rules/shuttles"
import type { BusContext, BusFacts, BusPlan } from "./schema"
import type { Arrival, ReceiptArrival } from "./schema/arrival"
import type { busTables } from "./tables"

type Source = Rows<typeof busTables & typeof unitTables>
const reads = {
  Bus: "all",
  BusRun: "all",
  BusRider: "all",
  RideChoice: "all",
  Arrival: "all",
  UnitReply: ["participationId", "content"],
} as const satisfies Reads<Source>
type Read = RowsRead<Source, typeof reads>
type Earlier = EventPart & Omit<BusContext, "hotels"> & { readonly lodging: Beds }
export type BusPart = { readonly buses: BusFacts }

/** 2号车 before 10号车. */
const byName = new Intl.Collator("zh-CN", { numeric: true }).compare

const planOf = ({ Bus, BusRun, BusRider, RideChoice }: Read): BusPlan => ({
  buses: Bus.map(({ eventId: _, revision = 0, ...bus }) => ({ ...bus, revision })).sort((a, b) =>
    byName(a.name, b.name),
  ),
  runs: sortedBy(BusRun, ({ id }) => [id]),
  seats: [...BusRider.map((rider) => ({ ...rider, meetingId: null })), ...RideChoice],
})

const arrivalsOf = (rows: Read["Arrival"]): Arrival[] =>
  sortedBy(
    rows.map(({ dueAt, ...row }) => {
      const due = toMinutes(new Date(dueAt))
      return { ...row, due, at: due + row.lateMinutes }
    }),
    ({ at, participationId }) => [at, participationId],
  )

/** Somebody whose receipt names a number plate comes by car. */
function receiptsOf({ UnitReply, Arrival: entered }: Read, earlier: Earlier): ReceiptArrival[] {
  const taken = new Map(entered.map(({ participationId, receiptText }) => [participationId, receiptText]))
  return sortedBy(UnitReply, ({ participationId }) => [participationId]).flatMap(({ participationId, content }) => {
    const { arrival, plate, companions, helpers } = unitReply.parse(content)
    if (arrival === "" || plate !== "" || taken.get(participationId) === arrival) return []
    const journey = readArrival(arrival, earlier.event)
    if (staysAway(earlier, { participationId, at: journey.due ?? 0 })) return []
    return { ...journey, participationId, along: companions + helpers }
  })
}

function facts(rows: Read, earlier: Earlier, holds: BusHolds = new Map()): BusPart {
  const plan = planOf(rows)
  const hotels = new Map(Array.from(lodgedOf(earlier.lodging), ([id, { hotel }]) => [id, hotel.name]))
  const readReceipts = oncePer((read: Read) => receiptsOf(read, earlier))
  const shuttles = shuttlesOf(plan, { ...earlier, hotels })
  return {
    buses: {
      ...plan,
      hotels,
      shuttles,
      unheld: unheldRuns(shuttles, holds),
      arrivals: arrivalsOf(rows.Arrival),
      receipts: () => readReceipts(rows),
    },
  }
}

export const busFacts = { reads, of: facts }
