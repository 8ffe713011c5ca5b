import type { MeetingPlan } from "../schema"

/** Every room that a session takes, the main one first. Without a main room it takes none. */
export const roomIdsOf = ({ roomId, otherRoomIds = [] }: Pick<MeetingPlan, "roomId" | "otherRoomIds">): string[] =>
  roomId === null ? [] : [...new Set([roomId, ...otherRoomIds])]
