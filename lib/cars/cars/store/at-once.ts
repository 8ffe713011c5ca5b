import type { AtOnce } from "@/lib/core/contracts/at-once"
import { onChange } from "./on-change"
import { UNTIED } from "./on-change-untied"

export const atOnce: AtOnce = {
  ...onChange.rides,
  name: "rides",
  async servesMeetings(eventId, tx) {
    const ofListed = { ...UNTIED, riders: { some: { person: { participations: { some: { eventId } } } } } }
    return (await tx.carRequest.count({ where: { OR: [{ meeting: { eventId } }, ofListed] } })) > 0
  },
}
