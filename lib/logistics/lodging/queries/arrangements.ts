import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { EventHead } from "@/lib/core/events/schema"
import { Prisma } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { instantOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { differencesToTell, type ReadablePart } from "@/lib/session/itineraries/queries/arrangements"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { Arrangements } from "@/lib/session/itineraries/rules/arrangements"
import { NIGHT_ENDS } from "../rules/arrival"
import { compareStays, staysForGroup } from "../rules/news"
import { staysAfter } from "../rules/past-nights"
import type { Proposal } from "../rules/propose"
import { tonightOf } from "../rules/situation"
import { staysOverview } from "../rules/summary"
import { roomNamer } from "../rules/words"
import type { Beds } from "../schema"
import type { Placement } from "../schema/inputs"
import { bedsOf } from "./lodging"

/** The latest stays: told while they have a night to come, and shown until their last day ends. `changes`: those that are not as stored. */
function staysIn(beds: Beds, { zone }: EventHead, now: Date, changes: Proposal["changes"] = new Map()): Arrangements {
  const nameOf = roomNamer(beds)
  const hotelNames = new Map(beds.hotels.map(({ id, name }) => [id, name]))
  const rooms = new Map(beds.rooms.map((room) => [room.id, room]))
  const tonight = tonightOf(now, zone)
  const noons = new Map<string, number>()
  const noonOf = (day: string): number => {
    const noon = noons.get(day) ?? toMinutes(instantOf(day, "12:00", zone) ?? new Date(day))
    noons.set(day, noon)
    return noon
  }
  const had = groupedBy(beds.stays, ({ participationId }) => participationId)
  const stays = new Map<string, readonly Placement[]>(had)
  for (const [id, to] of changes) stays.set(id, staysAfter(had.get(id) ?? [], to, tonight))
  return new Map(
    [...stays].map(([id, own]): [string, Arrangement[]] => {
      const stay = own.at(-1)
      if (!stay || toMinutes(now) > noonOf(stay.leavesOn) + 12 * 60) return [id, []]
      const at = noonOf(stay.arrivesOn)
      const { hotelId = "", number = "" } = rooms.get(stay.roomId) ?? {}
      const nights = { hotel: hotelNames.get(hotelId) ?? "", from: { day: at }, to: { day: noonOf(stay.leavesOn) } }
      const sentence = { key: "mail.room", values: { ...nights, room: nameOf(stay.roomId) } }
      const values = { ...nights, number }
      const words = { sentence: { key: "personLines.room", values }, brief: { key: "personLines.brief", values } }
      const line = { at: null, section: "stay", urgency: "planned", ...words } as const
      const until = noonOf(stay.leavesOn) - (12 - NIGHT_ENDS) * 60
      // A guest who has checked in needs no day of arrival.
      const minorValues = own.length > 1 ? ["hotel", "from"] : ["hotel"]
      return [id, [{ key: "bed", at, until, minorValues, sentence, line, isSilent: stay.leavesOn <= tonight }]]
    }),
  )
}

/** Each person's room and nights. */
export const schedulePart: ReadablePart = {
  noun: "lodging",
  isInFirstNotice: true,
  comparison: compareStays,
  overview: staysOverview,
  forGroup: staysForGroup,
  stamp: () => Prisma.sql`
    SELECT concat_ws(' ', stay.xmin, room.xmin, hotel.xmin) FROM "Stay" stay
    JOIN "HotelRoom" room ON room.id = stay."roomId" JOIN "Hotel" hotel ON hotel.id = room."hotelId" WHERE stay."participationId" = place.id`,
  read: async ({ tx, event, now, only }) => staysIn(await bedsOf(event.id, tx, only), event, now),
}

/** How many people are told when this proposal is adopted. Callers check permissions. */
export async function toldOfStays(event: EventHead, changes: Proposal["changes"], now: Date): Promise<number> {
  const plan = (await latestPublished(db(), event.id))?.snapshot
  if (!plan) return 0
  const beds = await bedsOf(event.id)
  const reading = { tx: db(), event, plan, now }
  return (await differencesToTell(reading, staysIn(beds, event, now), staysIn(beds, event, now, changes))).size
}
