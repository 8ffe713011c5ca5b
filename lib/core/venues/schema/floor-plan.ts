import { z } from "zod"
import { MAX_ID_LENGTH } from "@/lib/kernel/ids"
import { FIXTURES, hallLabel, MAX_OBJECT_NAME, placement, sectionKey, storedName, TABLE_SHAPES } from "./hall-parts"

export const MAX_CHAIRS = 30
export const MAX_TABLES = 300
const MAX_FLOOR_ITEMS = 300
/** The longest side of a room, in seat units. */
export const MAX_FLOOR_SIDE = 1000

const length = z.number().min(0.2).max(MAX_FLOOR_SIDE)
const name = z.string().trim().max(MAX_OBJECT_NAME)
const { x, y } = placement.shape

/** Something without seats. `section`: the id of the only section that a door leads to. */
const floorItem = placement.extend({
  key: z.string().min(1).max(20),
  kind: z.enum([...FIXTURES, "stage", "area", "door"]),
  name: storedName,
  width: length,
  height: length,
  section: z.string().max(10).optional(),
})
export type FloorItem = z.output<typeof floorItem>

/** The venue's own plan under the drawing: the id of the stored picture, its top left corner and its size. */
const floorPicture = z.object({ id: z.string().min(1).max(MAX_ID_LENGTH), x, y, width: length, height: length })
export type FloorPicture = z.output<typeof floorPicture>

/** The room of a hall whose parts are placed freely. */
export const floorPlan = z.object({
  width: length,
  height: length,
  items: z.array(floorItem).max(MAX_FLOOR_ITEMS),
  picture: floorPicture.optional(),
})
export type FloorPlan = z.output<typeof floorPlan>

export const ADDABLE = [...TABLE_SHAPES, "rows", "stage", "door", "pillar", "area"] as const
export type Addable = (typeof ADDABLE)[number]

/** The id of a `FloorObject`. */
const id = z.string().min(1).max(40)
const edit = <Op extends string, Shape extends z.ZodRawShape>(op: Op, shape: Shape) =>
  z.object({ op: z.literal(op), ...shape })

/** One change of a floor plan. The browser chooses the `key` of a new object, so it can show the result at once. */
export const floorEdit = z.discriminatedUnion("op", [
  edit("add", { key: sectionKey, what: z.enum(ADDABLE), name }),
  edit("copy", { id, key: sectionKey }),
  edit("remove", { id }),
  edit("move", { id, x, y }),
  edit("rotate", { id, angle: z.number().min(0).max(360) }),
  /** Sets place, angle and size at once. Only an item has a size of its own. */
  edit("place", { id, x, y, angle: z.number().min(0).max(360), width: length, height: length }),
  edit("rename", { id, name }),
  /** A table that has this number already gets the old one of this table. */
  edit("number", { id, label: hallLabel }),
  /** Numbers all tables from the front and from the left. */
  edit("renumber", {}),
  edit("shape", { id, shape: z.enum(TABLE_SHAPES) }),
  edit("addChair", { id }),
  edit("removeChair", { seatId: z.string().min(1).max(80) }),
  edit("accessible", { seatId: z.string().min(1).max(80), accessible: z.boolean() }),
  edit("main", { id, main: z.boolean() }),
  edit("rows", { id, rows: z.number().int().min(1).max(100), seats: z.number().int().min(1).max(100) }),
  edit("room", { width: length, height: length }),
  edit("picture", { picture: floorPicture.nullable() }),
])
export type FloorEdit = z.output<typeof floorEdit>

/**
 * Something that can be picked on a floor plan, with its centre and its size before turning. The size includes the chairs.
 * `id`: a table's id, "block:" and a section's id (or "stage"), or "item:" and an item's key. `label`: a table's number.
 */
export type FloorObject = {
  readonly id: string
  readonly kind: (typeof TABLE_SHAPES)[number] | "rows" | FloorItem["kind"]
  readonly name: string
  readonly label: string
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
  readonly angle: number
}
