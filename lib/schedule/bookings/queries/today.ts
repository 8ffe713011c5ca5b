import type { TodayPart } from "@/lib/core/contracts/today"
import { fromMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { appointmentsFor } from "./appointments"
import { bookingDtos } from "./dto"

export const todayPart: TodayPart = {
  async inRooms(actor, { from, to }) {
    const touching = { startsAt: { lt: fromMinutes(to) }, endsAt: { gt: fromMinutes(from) } }
    return (await bookingDtos(actor, { ...touching, status: "CONFIRMED" })).map((booking) => ({
      ...pick(booking, ["id", "title", "from", "to", "roomId"]),
      personIds: booking.people.map(({ personId }) => personId),
    }))
  },
  appointments: (actor, { from, to }) => appointmentsFor(actor, from, to),
}
