import { z } from "zod"

/** A room as frozen in a plan. In use: never change it, nor anything else in this file. */
export const frozenRoomV1 = z.object({
  id: z.string(),
  name: z.string(),
  floor: z.string(),
  venueId: z.string(),
  venueName: z.string(),
  address: z.string(),
})

/** A seat as shown and printed; see lib/core/venues/schema/seat-name.ts. */
export const frozenSeatV1 = z.object({
  seatId: z.string(),
  section: z.string(),
  row: z.string(),
  label: z.string(),
  at: z.enum(["row", "table"]).optional(),
})

const extraSeatV1 = z.union([
  z.object({ key: z.string(), end: z.enum(["left", "right"]) }),
  z.object({ key: z.string(), x: z.number(), y: z.number(), angle: z.number().optional() }),
])

const rowV1 = z.object({
  label: z.string(),
  blocks: z.array(z.number()),
  places: z.array(z.number()).optional(),
  key: z.string().optional(),
  named: z.boolean().optional(),
  offset: z.number().optional(),
  gap: z.number().optional(),
  votes: z.boolean().optional(),
  main: z.boolean().optional(),
  extra: z.array(extraSeatV1).optional(),
})

const numberingV1 = z.object({
  scheme: z.enum(["center-out", "left-to-right", "right-to-left", "explicit"]),
  oddSide: z.enum(["left", "right"]).optional(),
  labels: z.record(z.string(), z.array(z.string())).optional(),
  start: z.number().optional(),
  continuous: z.boolean().optional(),
  blockNames: z.array(z.string()).optional(),
})

const layoutV1 = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("theatre"), curve: z.number().optional() }),
  z.object({ kind: z.literal("classroom"), perTable: z.number() }),
  z.object({ kind: z.literal("photo"), staggered: z.boolean().optional() }),
  z.object({ kind: z.literal("u") }),
  z.object({ kind: z.literal("square") }),
  z.object({ kind: z.literal("long"), along: z.boolean().optional() }),
  z.object({ kind: z.literal("round"), columns: z.number() }),
])

const markV1 = z.object({
  label: z.string().optional(),
  blocked: z.boolean().optional(),
  accessible: z.boolean().optional(),
  votes: z.boolean().optional(),
  removed: z.boolean().optional(),
})

const fixtureV1 = z.object({
  kind: z.enum(["ballotBox", "pillar", "mixingDesk", "screen", "lectern", "flagStand", "camera"]),
  name: z.string(),
  x: z.number(),
  y: z.number(),
  width: z.number().optional(),
  height: z.number().optional(),
})

const doorV1 = z.union([
  z.string(),
  z.object({ name: z.string(), x: z.number(), y: z.number(), side: z.enum(["left", "right", "back", "front"]) }),
])

const partV1 = {
  name: z.string(),
  votes: z.boolean().optional(),
  rowNumbering: z
    .object({
      style: z.enum(["figures", "chinese", "letters"]),
      start: z.number().optional(),
      skipIO: z.boolean().optional(),
      continuing: z.boolean().optional(),
    })
    .optional(),
  fixtures: z.array(fixtureV1).optional(),
  marks: z.record(z.string(), markV1).optional(),
  blocked: z.array(z.string()).optional(),
}

/**
 * The description of a hall as frozen in a plan, from which its seats are computed. For the meaning of the fields see
 * lib/core/venues/schema.ts.
 */
const descriptionV1 = z.object({
  name: z.string(),
  stage: z
    .object({
      ...partV1,
      rows: z.array(rowV1),
      lectern: z.enum(["left", "right", "center", "none"]).optional(),
      numbering: numberingV1.optional(),
    })
    .optional(),
  sections: z.array(
    z.object({
      ...partV1,
      key: z.string().optional(),
      floor: z.number().optional(),
      rows: z.array(rowV1),
      layout: layoutV1.optional(),
      numbering: numberingV1,
      doors: z.array(doorV1).optional(),
      accessible: z.array(z.string()).optional(),
      beside: z.boolean().optional(),
      shift: z.number().optional(),
    }),
  ),
})

export const frozenHallV1 = z.object({
  id: z.string(),
  roomId: z.string(),
  name: z.string(),
  description: descriptionV1,
})

const placementV2 = z.object({ x: z.number(), y: z.number(), angle: z.number().optional() })
const sizeV2 = { width: z.number(), height: z.number() }
const partV2 = {
  rows: z.array(
    rowV1.extend({
      table: placementV2
        .extend({ shape: z.enum(["round", "long", "oneSided"]), name: z.string().optional() })
        .optional(),
    }),
  ),
  at: placementV2.optional(),
}

const wallDoorV2 = z.object({
  name: z.string(),
  side: z.enum(["left", "right", "back", "front"]),
  row: z.string().optional(),
})

/** Adds floor plans, and doors by their wall. Every description of version 1 is also one of version 2. */
export const frozenDescriptionV2 = descriptionV1.extend({
  stage: descriptionV1.shape.stage.unwrap().extend(partV2).optional(),
  sections: z.array(
    descriptionV1.shape.sections.element.extend({
      ...partV2,
      doors: z.array(z.union([doorV1, wallDoorV2])).optional(),
    }),
  ),
  floorPlan: z
    .object({
      ...sizeV2,
      items: z.array(
        placementV2.extend({
          ...sizeV2,
          key: z.string(),
          kind: z.enum([...fixtureV1.shape.kind.options, "stage", "area", "door"]),
          name: z.string(),
          section: z.string().optional(),
        }),
      ),
      picture: z.object({ ...sizeV2, id: z.string(), x: z.number(), y: z.number() }).optional(),
    })
    .optional(),
})

export const frozenHallV2 = frozenHallV1.extend({ description: frozenDescriptionV2 })
