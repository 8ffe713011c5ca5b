import { z } from "zod"

/** Short, because it is printed on cards. */
export const hallLabel = z.string().min(1).max(12)
/** A permanent part of a seat's id. Without a key, the index (from 0) is used. */
const key = (length: number) =>
  z
    .string()
    .min(1)
    .max(length)
    .regex(/^[^\s/]+$/)
export const sectionKey = key(10).refine((text) => text !== "stage")
const rowKey = key(11)
/** Keys from imported plans (UUIDs) may be longer and contain slashes. */
const seatKey = z.string().min(1).max(36).regex(/^\S+$/)
const metre = z.number().min(-1000).max(1000)

/**
 * A seat added by hand: at an end of its row (outermost last), or at a free position. x from the middle line, y from
 * the top of the section, in seat units; angle as in Seat.angle.
 */
const extraSeat = z.union([
  z.strictObject({ key: seatKey, end: z.enum(["left", "right"]) }),
  z.strictObject({ key: seatKey, x: metre, y: metre, angle: z.number().min(-360).max(360).optional() }),
])
export type ExtraSeat = z.output<typeof extraSeat>

/** Where something stands on a floor plan: its centre in seat units from the top left, and its clockwise turn in degrees. */
export const placement = z.object({ x: metre, y: metre, angle: z.number().min(0).max(360).optional() })
export type Placement = z.output<typeof placement>

/** A long table has chairs on both sides; a one-sided one only on the far side, as a top table has. */
export const TABLE_SHAPES = ["round", "long", "oneSided"] as const
export const MAX_OBJECT_NAME = 40
/** Erasing a person from a name can lengthen it. */
export const storedName = z.string().max(5 * MAX_OBJECT_NAME)
const placedTable = placement.extend({ shape: z.enum(TABLE_SHAPES), name: storedName.optional() })
export type PlacedTable = z.output<typeof placedTable>

/**
 * `blocks`: the numbers of seats between aisles, from left to right as seen from the hall. In other layouts a row is
 * one side or one table.
 */
export const hallRow = z.object({
  label: hallLabel,
  blocks: z.array(z.number().int().min(0).max(400)).min(1).max(20),
  key: rowKey.optional(),
  /** The permanent numbers of the places, from left to right; undefined = 0, 1, 2 … Part of the seats' ids. */
  places: z.array(z.number().int().min(0).max(9999)).max(400).optional(),
  /** The label was set by hand and is not changed by automatic numbering. */
  named: z.boolean().optional(),
  /** Shifts the whole row to the right (as seen from the hall), in seats. */
  offset: z.number().min(-200).max(200).optional(),
  /** Free space in front of this row (a cross aisle), in rows. */
  gap: z.number().min(0).max(50).optional(),
  /** False: no voting units in this row. */
  votes: z.boolean().optional(),
  /** 主桌: the main table, in front in the middle. */
  main: z.boolean().optional(),
  extra: z.array(extraSeat).max(400).optional(),
  /** On a floor plan: the table that this row is. Its number is the row's label. */
  table: placedTable.optional(),
})

export const NUMBERING_SCHEMES = ["center-out", "left-to-right", "right-to-left", "explicit"] as const

/** As many as a hall has seats: a list that is too long for its row is a problem that is named, not a fault of the file. */
const MOST_LABELS = 20_000

/** Numbering as seen from the hall. `labels` (scheme explicit): one list of labels per row label. */
export const hallNumbering = z.object({
  scheme: z.enum(NUMBERING_SCHEMES),
  oddSide: z.enum(["left", "right"]).optional(),
  labels: z.record(z.string(), z.array(hallLabel).max(MOST_LABELS)).optional(),
  /** The first number; default 1. */
  start: z.number().int().min(0).max(100_000).optional(),
  /** Numbers continue from row to row (left-to-right and right-to-left). */
  continuous: z.boolean().optional(),
  /** Every block is numbered separately, with its name before the number (左5). "" = no name. */
  blockNames: z.array(z.string().max(6)).max(20).optional(),
})

export const ROW_STYLES = ["figures", "chinese", "letters"] as const
/** The labels of rows: 1 2 3, 一 二 三, A B C. Rows that are `named` keep theirs. */
export const rowNumbering = z.object({
  style: z.enum(ROW_STYLES),
  start: z.number().int().min(1).max(1000).optional(),
  /** Letters without I and O, which look like digits. */
  skipIO: z.boolean().optional(),
  /** Continues after the last row of the previous section. */
  continuing: z.boolean().optional(),
})
export type RowNumbering = z.output<typeof rowNumbering>

/**
 * How the rows of a section stand. Without it: straight rows.
 * - theatre: rows bent around the stage; `curve` = radius of the first row in seats.
 * - classroom: desks in front of the seats, `perTable` seats each.
 * - photo: the first row nearest to the camera (below); staggered = heads in the gaps of the row before.
 * - u: rows are the left side, the closed end, the right side, counted from the opening (towards the stage) on the left
 *   round to the opening on the right; three more rows sit behind them.
 * - square 回形: rows are the far side, right, near side, left, clockwise from the far left corner; four more sit behind.
 * - long 长条: rows are the far and the near side, then the left and the right end; `along` turns the table lengthwise.
 * - round 圆桌: each row is a table, seat 0 farthest from the viewer, then clockwise; `columns` tables side by side.
 */
export const hallLayout = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("theatre"), curve: z.number().min(4).max(1000).optional() }),
  z.object({ kind: z.literal("classroom"), perTable: z.number().int().min(1).max(10) }),
  z.object({ kind: z.literal("photo"), staggered: z.boolean().optional() }),
  z.object({ kind: z.literal("u") }),
  z.object({ kind: z.literal("square") }),
  z.object({ kind: z.literal("long"), along: z.boolean().optional() }),
  z.object({ kind: z.literal("round"), columns: z.number().int().min(1).max(40) }),
])
export type HallLayout = z.output<typeof hallLayout>

/** Settings of one seat. `label` is not changed by any numbering. */
const seatMark = z.object({
  label: hallLabel.optional(),
  blocked: z.boolean().optional(),
  accessible: z.boolean().optional(),
  votes: z.boolean().optional(),
  removed: z.boolean().optional(),
})
export type SeatMark = z.output<typeof seatMark>
/** By the seat's id without its section: "row/place". */
export const seatMarks = z.record(z.string().min(3).max(60), seatMark)

export const FIXTURES = ["ballotBox", "pillar", "mixingDesk", "screen", "lectern", "flagStand", "camera"] as const

/** A thing that is not a seat. x from the middle line, y from the top of the section or stage, in seat units. */
export const placedFixture = z.object({
  kind: z.enum(FIXTURES),
  name: z.string().max(20),
  x: metre,
  y: metre,
  width: z.number().min(0.2).max(200).optional(),
  height: z.number().min(0.2).max(200).optional(),
})
export type PlacedFixture = z.output<typeof placedFixture>

export const DOOR_SIDES = ["left", "right", "back", "front"] as const
export const MAX_DOORS = 40
export const MAX_DOOR_NAME = 40
/** A door in a wall of its section. One in a side wall is beside the row with this label, or else beside the last. */
const wallDoor = z.strictObject({
  name: z.string().max(MAX_DOOR_NAME),
  side: z.enum(DOOR_SIDES),
  row: z.string().max(MAX_DOOR_NAME).optional(),
})
export type WallDoor = z.output<typeof wallDoor>

/** "东门@6" = beside row 6, in the wall that its name says; a door at its own position, like a fixture; or one in a wall. */
export const hallDoorInput = z.union([
  z.string().max(MAX_DOOR_NAME),
  z.object({ name: z.string().min(1).max(20), x: metre, y: metre, side: z.enum(DOOR_SIDES) }),
  wallDoor,
])
