import type { Tx } from "@/lib/platform/db"
import type { Responder } from "./change"

/** The answer of a noun that holds something of the office for an event. Its two questions spare the reading of a whole plan. */
export type AtOnce = Responder & {
  /** Whether it may hold anything for a meeting of this event. */
  readonly servesMeetings: (eventId: string, tx: Tx) => Promise<boolean>
  /** The ids of those on the event's list for whom it may hold anything. */
  readonly servedPeople: (eventId: string, tx: Tx) => Promise<string[]>
}
