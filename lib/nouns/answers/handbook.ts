import { handbookParts as buses } from "@/lib/buses/queries/handbook"
import { handbookParts as lodging } from "@/lib/lodging/queries/handbook"
import { handbookParts as meals } from "@/lib/meals/queries/handbook"
import type { ByNoun } from "../schema"
import type { HandbookParts } from "../schema/handbook"

/** A noun's chapters of an event's handbook. */
export const HANDBOOK_PARTS: ByNoun<HandbookParts["handbookParts"]> = {
  lodging,
  buses,
  meals,
}
