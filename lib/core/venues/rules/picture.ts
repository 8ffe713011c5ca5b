import type { HallDescription } from "../schema"
import type { FloorPicture } from "../schema/floor-plan"

type Size = { readonly width: number; readonly height: number }

/** The least length that a floor plan stores. */
const SHORTEST = 0.2

/** A picture in the middle of a room, as large as fits with its proportions kept. */
export function fitPicture(picture: Size & { readonly id: string }, room: Size): FloorPicture {
  const scale = Math.min(room.width / picture.width, room.height / picture.height)
  const side = (name: keyof Size): number => Math.min(room[name], Math.max(SHORTEST, picture[name] * scale))
  const width = side("width")
  const height = side("height")
  return { id: picture.id, x: (room.width - width) / 2, y: (room.height - height) / 2, width, height }
}

/** A layout without the venue's plan under it, for another room or a reader who gets no picture. */
export function withoutPicture(description: HallDescription): HallDescription {
  if (!description.floorPlan?.picture) return description
  const { picture: _, ...floorPlan } = description.floorPlan
  return { ...description, floorPlan }
}
