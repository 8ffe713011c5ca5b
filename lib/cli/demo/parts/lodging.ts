import { groupedBy } from "@/lib/kernel/grouped"
import { accept } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { guestsAt, guestsMark } from "@/lib/logistics/lodging/rules/hotel-list"
import { usualNights } from "@/lib/logistics/lodging/rules/needs"
import { proposeAllocation } from "@/lib/logistics/lodging/rules/propose"
import { saveNeedInput } from "@/lib/logistics/lodging/schema/inputs"
import { noteHotelList } from "@/lib/logistics/lodging/store/hotel-list"
import { saveHotel, writeRooms } from "@/lib/logistics/lodging/store/hotels"
import { saveGroupNeed, saveNeed, saveSingleRule, writeNeeds } from "@/lib/logistics/lodging/store/needs"
import { inLodging, openLodging } from "@/lib/logistics/lodging/store/open"
import { writeStays } from "@/lib/logistics/lodging/store/write"
import { must } from "../must"
import type { DemoOffice } from "../office"

const HOTEL = { name: "云溪宾馆", address: "滨河路18号", phone: "0555-0000100" }
const LODGED = 150

/** Five floors of 22 rooms. The first two of each have one bed, and the next is step-free. */
const ROOMS = [2, 3, 4, 5, 6].flatMap((floor) =>
  Array.from({ length: 22 }, (_, at) => ({
    hotel: HOTEL.name,
    floor: String(floor),
    number: String(floor * 100 + at + 1),
    beds: at < 2 ? 1 : 2,
    stepFree: at === 2,
    priceFen: at < 2 ? 20_000 : 22_000,
  })),
)

/** The hotel has its list. Since then two guests have said that they leave a day earlier, which gives a change sheet. */
async function changeAfterList({ organiser, now, session: { eventId } }: DemoOffice): Promise<void> {
  const lodged = must("lodging", await inLodging(organiser, eventId, now, async (open) => accept(open.lodging)))
  const hotelId = must("hotel", lodged.hotels[0]).id
  const guests = guestsAt(lodged, hotelId)
  must("list", await noteHotelList(organiser, { eventId, hotelId, seen: guestsMark(guests) }, now))
  for (const { participationId, arrivesOn, leavesOn } of lodged.stays.slice(0, 2)) {
    const need = { eventId, participationId, how: "bed", arrivesOn, leavesOn: dayAfter(leavesOn, -1) }
    must("need", await saveNeed(organiser, saveNeedInput.parse(need), now))
  }
}

/** The delegations from outside the county town sleep in one hotel, with a few others who stay overnight. */
export async function lodging(office: DemoOffice): Promise<void> {
  const { organiser, now } = office
  const { eventId } = office.session
  must("hotel", await saveHotel(organiser, { eventId, hotelId: null, ...HOTEL }, now))
  must("singles", await saveSingleRule(organiser, { eventId, upToRank: 0, titles: ["团长"] }, now))
  const asked = await inLodging(organiser, eventId, now, async (open) => {
    const groups: string[] = []
    let people = 0
    const deputies = open.lodging.participants.filter(({ category }) => category === "DEPUTY")
    for (const [id, members] of [...groupedBy(deputies, ({ groupId }) => groupId)].slice(1)) {
      if (id === null || people + members.length > LODGED) continue
      groups.push(id)
      people += members.length
    }
    must("rooms", await writeRooms(open, ROOMS))
    return accept({ eventId, groups, ...usualNights(open.event) })
  })
  must("delegations", await saveGroupNeed(organiser, must("rooms", asked), now))
  const allocated = await inLodging(organiser, eventId, now, async (open) => {
    const { participants, presence, needs } = open.lodging
    const others = participants.filter(
      ({ id, sex }) => sex !== null && !presence.has(id) && !open.situation.lodgers.has(id),
    )
    const nights = { ...usualNights(open.event), arrivesOn: open.event.startsOn, single: null, stepFree: false }
    const further = others.reverse().slice(0, Math.max(0, LODGED - needs.length))
    await writeNeeds(
      open,
      further.map(({ id }) => ({ participationId: id, ...nights })),
    )
    const all = await openLodging(open)
    return writeStays(all, proposeAllocation(all.situation, "rest").changes)
  })
  must("allocation", allocated)
  await changeAfterList(office)
}
