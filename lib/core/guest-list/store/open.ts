import type { Writing } from "@/lib/core/contracts/change"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { type DraftRefusal, openDraft } from "@/lib/core/events/store/draft"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"

export type OpenRefusal = DraftRefusal | { readonly code: "no_guest_list" }

/** Locks an ordinary event for somebody who may edit its people. */
export async function openGuestList(
  tx: Tx,
  actor: Actor,
  eventId: string,
  now: Date,
): Promise<Outcome<Writing, OpenRefusal>> {
  const opened = await openDraft(tx, actor, eventId, "people")
  if (!opened.ok) return opened
  const { event } = opened.value
  return hasGuestList(event) ? accept({ tx, actor, event, now }) : refuse({ code: "no_guest_list" })
}
