import type { MeetingPlan } from "../schema"

type InRooms = Pick<MeetingPlan, "roomId" | "otherRoomIds">

/** Every room that a session takes, the main one first. Without a main room it takes none. */
export const roomIdsOf = ({ roomId, otherRoomIds = [] }: InRooms): string[] =>
  roomId === null ? [] : [...new Set([roomId, ...otherRoomIds])]

/** The rooms that a session takes besides the main one. */
export const otherRoomsOf = (meeting: InRooms): string[] => roomIdsOf(meeting).slice(1)

/** Equal for two sessions with the same main room and the same other rooms, in any order. Empty without a room. */
export const roomsKey = (meeting: InRooms): string => [meeting.roomId, ...otherRoomsOf(meeting).sort()].join("+")

/**
 * The session with another main room. It keeps its other rooms, and gives them up with its last main room. If the new main room
 * is one of them, the two change places, so that moving back restores it.
 */
export function withMainRoom<M extends InRooms>(meeting: M, roomId: string | null): M {
  if (!meeting.otherRoomIds?.length) return { ...meeting, roomId }
  const others = otherRoomsOf(meeting).map((id) => (id === roomId ? (meeting.roomId ?? id) : id))
  return { ...meeting, roomId, otherRoomIds: roomId === null ? [] : others }
}

/** Of a session's rooms, the one that its approval names. That approval also covers the other rooms of the same keeper. */
export const roomToApprove = <Room extends { readonly needsApproval?: boolean }>(
  rooms: readonly Room[],
): Room | undefined => rooms.find(({ needsApproval }) => needsApproval) ?? rooms[0]

/** The session's main room, named with all its rooms: "Hall A + Hall B". */
export function joinedRoom<Room extends { readonly id: string; readonly name: string }>(
  meeting: InRooms,
  rooms: readonly Room[],
): Room | undefined {
  const [main, ...others] = roomIdsOf(meeting).flatMap((id) => rooms.find((room) => room.id === id) ?? [])
  return main && others.length > 0 ? { ...main, name: [main, ...others].map(({ name }) => name).join(" + ") } : main
}
