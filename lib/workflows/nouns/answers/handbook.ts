import type { HandbookParts } from "@/lib/core/contracts/handbook"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { handbookParts as buses } from "@/lib/logistics/buses/queries/handbook"
import { handbookParts as lodging } from "@/lib/logistics/lodging/queries/handbook"
import { handbookParts as meals } from "@/lib/logistics/meals/queries/handbook"

/** A noun's chapters of an event's handbook. */
export const HANDBOOK_PARTS: ByNoun<HandbookParts["handbookParts"]> = {
  lodging,
  buses,
  meals,
}
