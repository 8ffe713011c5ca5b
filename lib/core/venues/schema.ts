import { z } from "zod"
import { importAnswers } from "@/lib/core/imports/schema/preview"
import { MAX_ID_LENGTH } from "@/lib/kernel/ids"
import { floorPlan } from "./schema/floor-plan"
import {
  type DOOR_SIDES,
  type FIXTURES,
  hallDoorInput,
  hallLayout,
  hallNumbering,
  hallRow,
  MAX_DOORS,
  placedFixture,
  placement,
  rowNumbering,
  seatMarks,
  sectionKey,
} from "./schema/hall-parts"

/** Fields shared by sections and the stage. */
const part = {
  name: z.string().min(1).max(40),
  /** False: seats or rows without voting units. */
  votes: z.boolean().optional(),
  rowNumbering: rowNumbering.optional(),
  fixtures: z.array(placedFixture).max(200).optional(),
  marks: seatMarks.optional(),
  /** "row-label": "20-1". Marks by seat id take precedence and survive renumbering. */
  blocked: z.array(z.string().max(30)).max(5000).optional(),
  /** On a floor plan: the centre of its seats. A section of tables has none, because each table has its own place. */
  at: placement.optional(),
}

const hallSection = z.object({
  ...part,
  key: sectionKey.optional(),
  /** 2 = 二楼 (balcony); undefined = ground floor. */
  floor: z.number().int().min(-5).max(20).optional(),
  rows: z.array(hallRow).min(1).max(300),
  layout: hallLayout.optional(),
  numbering: hallNumbering,
  doors: z.array(hallDoorInput).max(MAX_DOORS).optional(),
  accessible: z.array(z.string().max(30)).max(5000).optional(),
  /** Placed beside the previous section instead of behind it. */
  beside: z.boolean().optional(),
  /** Shifts the section to the right (as seen from the hall), in seats. */
  shift: z.number().min(-400).max(400).optional(),
})

/** The description of a hall (hall.json). */
export const hallDescription = z.object({
  name: z.string().min(1).max(80),
  stage: z
    .object({
      ...part,
      rows: z.array(hallRow).max(20),
      lectern: z.enum(["left", "right", "center", "none"]).optional(),
      /** Default: left to right. Row 1 of the stage is nearest to the audience. */
      numbering: hallNumbering.optional(),
    })
    .optional(),
  sections: z.array(hallSection).max(40),
  /** With it, everything stands where it was put. Without it, sections follow each other around one axis. */
  floorPlan: floorPlan.optional(),
})
export type HallDescription = z.output<typeof hallDescription>
export type HallStage = NonNullable<HallDescription["stage"]>
export type HallSection = z.output<typeof hallSection>
export type HallRow = z.output<typeof hallRow>
export type HallNumbering = z.output<typeof hallNumbering>

/**
 * A seat. `id` = "stage" or the section / the row / the place in the row (from 0, left to right as seen from the hall).
 * A section or row with a key uses it instead of the index; seats added by hand have "+" and their key as place. The
 * printed label is not part of the id, so renumbering changes no id (docs/design/seating.md). x, y: the centre of the seat in
 * seat units (1 = the distance between neighbouring seats and rows), from the top left, with the stage at the top.
 */
export type Seat = {
  id: string
  /** "stage" or the section's index as text */
  area: string
  sectionName: string
  rowIndex: number
  rowLabel: string
  seatIndex: number
  label: string
  x: number
  y: number
  blocked: boolean
  accessible: boolean
  /** The index of the block (between aisles) in the row, and whether the seat is its first or last. */
  block: number
  aisle: boolean
  /** The id of its table (HallGeometry.tables); undefined in rows. */
  table?: string
  /**
   * The rotation of the chair in degrees, 0 = facing the stage, clockwise as seen from the hall; undefined = 0. Seats
   * at a table have enough space to be drawn upright; those in bent rows are drawn turned.
   */
  angle?: number
  /** False: no voting unit. Undefined = has one, or the hall has none at all. */
  votes?: boolean
  /** The floor of the section (2 = 二楼); undefined = ground floor, or the stage. */
  floor?: number
}

/** A table. `main`: 主桌. Centre and size in seat units; `angle` turns it clockwise about its centre. */
export type HallTable = {
  id: string
  area: string
  label: string
  shape: "round" | "long"
  main: boolean
  x: number
  y: number
  width: number
  height: number
  angle?: number
  name?: string
}

/** A stage without seats, or a labelled area such as a dance floor. Centre, size and angle as of a table. */
export type HallZone = Pick<HallTable, "x" | "y" | "width" | "height" | "angle"> & {
  kind: "stage" | "area"
  name: string
}

/** A thing in the hall that is not a seat. Centre and size in seat units. */
export type HallFixture = {
  kind: (typeof FIXTURES)[number]
  name: string
  area: string
  x: number
  y: number
  width: number
  height: number
  angle?: number
}

export type DoorSide = (typeof DOOR_SIDES)[number]
/** `area` is "" for a door that leads to every section. */
export type HallDoor = { name: string; area: string; x: number; y: number; side: DoorSide }

/** The complete drawing, in seat units inside [0, width] × [0, height]. `axis`: the x of the middle line. */
export type HallGeometry = {
  axis: number
  width: number
  height: number
  seats: readonly Seat[]
  stage: { x: number; y: number; width: number; height: number; name: string } | null
  lectern: { x: number; y: number } | null
  doors: readonly HallDoor[]
  rowMarks: readonly { area: string; label: string; x: number; y: number }[]
  sectionMarks: readonly { area: string; name: string; x: number; y: number }[]
  tables: readonly HallTable[]
  fixtures: readonly HallFixture[]
  /** Only a floor plan has zones, and its walls are the edge of the drawing. */
  zones?: readonly HallZone[]
}

export type RoomLayout = { layout: string; capacity: number }

export type RoomDto = {
  id: string
  venueId: string
  venueName: string
  address: string
  name: string
  floor: string
  layouts: readonly RoomLayout[]
  /** Seats of the usual (first) layout. */
  capacity: number
  equipment: readonly string[]
  /** Minutes after local midnight. */
  opensAt: number
  closesAt: number
  setUpMinutes: number
  clearAwayMinutes: number
  hallId: string | null
  /** Undefined = open every day. */
  openDays?: OpenDays
  /** Undefined = can be booked. */
  bookable?: boolean
  /** 需审批; undefined = no. */
  needsApproval?: boolean
  /** The user who manages the room and can approve its use. */
  keeperId?: string | null
  /** Minutes after the start until an unused room is freed; 0 or undefined = never. */
  freeAfterMinutes?: number
}

export const OPEN_DAYS = ["ALL", "WORKDAYS"] as const
export type OpenDays = (typeof OPEN_DAYS)[number]

export type VenueDto = { id: string; name: string; address: string; rooms: readonly RoomDto[] }

/** Minutes from one venue to another, by `${fromVenueId}>${toVenueId}`. Missing = unknown. */
export type TravelMinutes = Readonly<Record<string, number>>

const id = z.string().min(1).max(MAX_ID_LENGTH)
const line = (length: number) => z.string().trim().max(length)

export const MAX_MARGIN_MINUTES = 600
export const MAX_TRAVEL_MINUTES = 1440
export const MAX_CAPACITY = 100_000

export const venueInput = z.object({
  id: id.optional(),
  name: line(60).min(1),
  address: line(120).default(""),
})
export type VenueInput = z.output<typeof venueInput>

export const roomLayout = z.object({ layout: line(20).min(1), capacity: z.number().int().min(1).max(MAX_CAPACITY) })

export const roomInput = z.object({
  id: id.optional(),
  venueId: id,
  name: line(60).min(1),
  floor: line(20).default(""),
  /** The usual one first. */
  layouts: z
    .array(roomLayout)
    .min(1)
    .max(12)
    .refine((all) => new Set(all.map((setup) => setup.layout)).size === all.length),
  equipment: z.array(line(30).min(1)).max(40).default([]),
  /** Minutes after local midnight. */
  opensAt: z.number().int().min(0).max(1439).default(0),
  closesAt: z.number().int().min(1).max(1440).default(1440),
  setUpMinutes: z.number().int().min(0).max(MAX_MARGIN_MINUTES).default(0),
  clearAwayMinutes: z.number().int().min(0).max(MAX_MARGIN_MINUTES).default(0),
  openDays: z.enum(OPEN_DAYS).default("ALL"),
  bookable: z.boolean().default(true),
  needsApproval: z.boolean().default(false),
  keeperId: id.nullable().default(null),
  freeAfterMinutes: z.number().int().min(0).max(240).default(0),
})
export type RoomInput = z.output<typeof roomInput>

export const copyRoomInput = z.object({ roomId: id, name: line(60).min(1) })
export const saveRoomInput = z.object({ roomId: id })
export const saveVenueInput = z.object({ venueId: id })

/** `minutes: null` deletes the time. `both`: also set the way back. */
export const travelInput = z.object({
  fromVenueId: id,
  toVenueId: id,
  minutes: z.number().int().min(0).max(MAX_TRAVEL_MINUTES).nullable(),
  both: z.boolean().default(true),
})
export type TravelInput = z.output<typeof travelInput>

export const saveHallInput = z.object({
  roomId: id,
  description: hallDescription,
  /** The user accepts that people lose their seat. */
  confirmed: z.boolean().default(false),
  /** When the description was read (HallDto.updatedAt); null = there was none. */
  readAt: z.string().max(40).nullable(),
})

export type HallDto = {
  id: string
  roomId: string
  roomName: string
  venueName: string
  description: HallDescription
  /** ISO instant of the last change. */
  updatedAt: string
}

/** A file of rooms and travel times, with the user's answers. */
export const roomsFileInput = z.object({ file: z.file(), answers: importAnswers })

/** A spreadsheet with a drawing of a hall. */
export const sketchInput = z.object({ file: z.file() })
/**
 * The result of reading a drawing: seats, cells with formulas (seats without a number), ignored sheets, and cells with
 * text that is not about a seat.
 */
export type SketchRead = {
  description: HallDescription
  notes: { seats: number; formulas: string[]; otherSheets: string[]; ignored: string[] }
}

/** The result of saving a hall. `unseated`: people who lost their seat. */
export type HallSaved = { hallId: string; seats: number; unseated: number }
