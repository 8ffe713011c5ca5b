import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import type { EventPart } from "@/lib/core/findings/rules/details"
import type { Participant } from "@/lib/core/people/schema"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import { sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import { nightsAsked } from "@/lib/session/unit-receipts/rules/replies"
import { unitReply } from "@/lib/session/unit-receipts/schema"
import { needsOf } from "./rules/needs"
import { bedsInOrder } from "./rules/order"
import type { Lodging, TakenRoom } from "./schema"
import type { lodgingTables } from "./tables"

type Source = Rows<typeof lodgingTables> & { UnitReply: { participationId: string; content: unknown }[] }
const reads = {
  Hotel: "all",
  HotelRoom: ["id", "hotelId", "floor", "number", "beds", "stepFree", "priceFen"],
  BedNeed: ["participationId", "arrivesOn", "leavesOn", "single", "stepFree"],
  GroupBedNeed: "all",
  SingleRoomRule: "all",
  Stay: "all",
  HotelBillLine: "all",
  UnitReply: ["participationId", "content"],
} as const satisfies Reads<Source>
export type LodgingRows = RowsRead<Source, typeof reads>

export type LodgingPart = { readonly lodging: Lodging }
export type PeoplePart = { readonly participants: readonly Participant[]; readonly presence: Presence }

function facts(
  rows: LodgingRows,
  { event, participants, presence }: EventPart & PeoplePart,
  taken: readonly TakenRoom[] = [],
): LodgingPart {
  const [rule] = rows.SingleRoomRule
  const wishes = {
    entered: sortedBy(rows.BedNeed, ({ participationId }) => [participationId]),
    groups: sortedBy(rows.GroupBedNeed, ({ id }) => [id]).map(({ groupId, category, arrivesOn, leavesOn }) => ({
      groupId,
      category,
      arrivesOn,
      leavesOn,
    })),
    receipts: sortedBy(rows.UnitReply, ({ participationId }) => [participationId]).map(
      ({ participationId, content }) => {
        const reply = unitReply.parse(content)
        const { arrival, wheelchair, drivers, helpers, companions } = reply
        return {
          participationId,
          nights: nightsAsked(reply),
          arrival,
          wheelchair,
          along: drivers + helpers + companions,
        }
      },
    ),
    rule: { upToRank: rule?.upToRank ?? 0, titles: rule?.titles ?? [] },
  }
  return {
    lodging: {
      ...bedsInOrder(rows.Hotel, rows.HotelRoom, rows.Stay),
      wishes,
      needs: needsOf(event, participants, presence, wishes),
      bill: sortedBy(rows.HotelBillLine, ({ hotelId, night }) => [hotelId, night]),
      taken,
    },
  }
}

export const lodgingFacts = { reads, of: facts }
