import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { RoomDto } from "@/lib/core/venues/schema"

/** "人民会堂 · 大礼堂" by the room's id. */
export const roomNames = (rooms: readonly RoomDto[]): Record<string, string> =>
  Object.fromEntries(rooms.map(({ id, name, venueName }) => [id, roomTitle({ venueName, name })]))
