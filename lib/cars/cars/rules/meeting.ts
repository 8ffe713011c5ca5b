import type { CarRequest, Wish } from "../schema/request"

/** When and where a meeting is. A request for it keeps this as its `originKey`, and so knows when the meeting has moved. */
export type MeetingSlot = { readonly from: number; readonly to: number; readonly venueId: string }

export const slotKey = ({ from, to, venueId }: MeetingSlot): string => `${from} ${to} ${venueId}`

type Origin = Pick<CarRequest, "originKind" | "originKey">

/** The office has asked for it from a meeting's page, or its rider for the way to one. */
export const isForMeeting = ({ originKind, originKey }: Origin): boolean =>
  originKind === "meeting" || (originKind === "link" && originKey !== "")

/** Whether a request was made for another time or venue than its meeting has. Null: the meeting does not take place. */
export const isBehind = (request: Origin, slot: MeetingSlot | null): boolean =>
  isForMeeting(request) && (slot === null || request.originKey !== slotKey(slot))

/** The times of a request once it follows its meeting: as long before its start, and as long after its end, as they were. */
export function timesFollowing(request: CarRequest, slot: MeetingSlot): Pick<Wish, "at" | "backAt"> {
  const [from = slot.from, to = slot.to] = request.originKey.split(" ", 2).map(Number)
  return { at: request.at + slot.from - from, backAt: request.backAt === null ? null : request.backAt + slot.to - to }
}

export const changesVenue = ({ originKey }: CarRequest, slot: MeetingSlot): boolean =>
  originKey.split(" ")[2] !== slot.venueId
