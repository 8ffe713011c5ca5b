import type { AtOnce } from "@/lib/core/contracts/at-once"
import { onChange } from "./on-change"

export const atOnce: AtOnce = {
  ...onChange.rides,
  servesMeetings: async (eventId, tx) => (await tx.carRequest.count({ where: { meeting: { eventId } } })) > 0,
  async servedPeople(eventId, tx) {
    const person = { OR: [{ rides: { some: {} } }, { driver: { isNot: null } }] }
    return (await tx.participation.findMany({ where: { eventId, person }, select: { id: true } })).map(({ id }) => id)
  },
}
