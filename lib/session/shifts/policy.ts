import { mayEditArea } from "@/lib/core/events/policy"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import type { EventHead, Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"

/** Only somebody who runs the check-in can pass it on to a shift. */
export const mayOpenDesk = (
  actor: Actor,
  { event, membership }: { readonly event: EventHead; readonly membership: Membership },
): boolean => hasGuestList(event) && mayEditArea(actor, membership, "attendance")
