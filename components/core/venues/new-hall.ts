"use client"

import { withStableIds } from "@/lib/core/venues/rules/edit/parts"
import { usualHall } from "@/lib/core/venues/rules/usual-hall"
import type { HallDescription, HallSection, RoomLayout } from "@/lib/core/venues/schema"

let made = 0
/** An id that was never used in this hall: the time and a counter. */
export function freshKey(): string {
  made = (made + 1) % 46_656
  return `k${Math.floor(Date.now() / 1000).toString(36)}${made.toString(36)}`.slice(0, 10)
}

/** The initial content of a new section. */
export const newSection = (name: string): HallSection => ({
  name,
  key: freshKey(),
  rows: Array.from({ length: 10 }, (_, index) => ({ label: String(index + 1), blocks: [6, 12, 6], key: freshKey() })),
  numbering: { scheme: "center-out", oddSide: "left" },
})

/** A new hall with the room's usual layout. It has no ids yet, so indexes are used as keys (equal on server and browser). */
export const newHall = (name: string, section: string, usual: RoomLayout): HallDescription =>
  withStableIds(usualHall(name, section, usual))
