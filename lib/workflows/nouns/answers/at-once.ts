import { onChange as cars } from "@/lib/cars/cars/store/on-change"
import type { Responder } from "@/lib/core/contracts/change"

/**
 * Those answers to a late change (on-change.ts) that also follow a meeting which is cancelled or moved away from the desk. They hold
 * something of the office that is no part of the event's draft. Undo steps store the keys.
 */
export const AT_ONCE: Readonly<Record<string, Responder>> = { "cars.rides": cars.rides }
