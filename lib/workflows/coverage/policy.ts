import { mayEditArea, maySeePersonalData } from "@/lib/core/events/policy"
import type { Area, Membership } from "@/lib/core/events/schema"
import type { WorkArea } from "@/lib/core/findings/schema/areas"
import type { Actor } from "@/lib/kernel/actor"

const RIGHTS: Partial<Record<WorkArea, Area>> = { seats: "seating", materials: "materials" }

/** The right that it takes to fill or release in a column of this area. */
export const rightFor = (area: WorkArea): Area => RIGHTS[area] ?? "logistics"

/** The words of a cell name rooms and diets. Others see only whether something is missing. */
export const maySeeCells = (actor: Actor, membership: Membership): boolean =>
  maySeePersonalData(actor, membership) || mayEditArea(actor, membership, "logistics")
