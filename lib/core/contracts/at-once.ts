import type { Tx } from "@/lib/platform/db"
import type { Responder } from "./change"

/** The answer of a noun that holds something of the office for an event. */
export type AtOnce = Responder & {
  /** Its key in the noun's `onChange`. */
  readonly name: string
  /** Whether it may hold anything for a meeting of this event. That spares reading a whole plan. */
  readonly servesMeetings: (eventId: string, tx: Tx) => Promise<boolean>
}
