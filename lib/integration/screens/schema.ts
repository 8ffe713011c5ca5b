import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { CARD_GROUNDS } from "@/lib/session/documents/schema"

export const MOST_SCREENS = 100
/** The sides of a name card's picture. */
export const CARD_PIXELS = { least: 64, most: 2560 } as const
/** Name cards show the next meeting of their room from so many days before it. */
export const CARD_DAYS_AHEAD = 60

const someId = z.string().max(64).default("")

export const screenInput = z.object({ screenId: idInput })
/** With a room it is for name cards, and otherwise for a lobby. */
export const saveScreenInput = z.object({
  screenId: idInput.optional(),
  name: z.string().trim().min(1).max(60),
  roomId: someId,
  venueId: someId,
  withBookings: z.boolean().default(false),
})

const side = z.coerce.number().int().min(CARD_PIXELS.least).max(CARD_PIXELS.most)

/** How a device wants its pictures. `meeting`: this one, and not the room's next. */
export const cardLookInput = z.object({
  width: side.default(800),
  height: side.default(480),
  format: z.enum(["png", "jpg"]).default("png"),
  ground: z.enum(CARD_GROUNDS).default("white"),
  post: z.enum(["no", "yes"]).default("no"),
  meeting: idInput.optional(),
})
export type CardLook = z.output<typeof cardLookInput>
export const cardInput = cardLookInput.extend({ seat: z.string().min(1).max(200) })
