import { mayEditArea } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { Mend } from "@/lib/core/findings/schema"
import { maySendNotices } from "@/lib/core/notices/policy"
import { mayCallSteps } from "@/lib/day/run-sheet/policy"
import type { Actor } from "@/lib/kernel/actor"
import { mayEditWordings } from "@/lib/session/proofreading/policy"
import { mayPlanTasks } from "@/lib/session/tasks/policy"

/** Who may take each kind of mend: whoever may make the same change by hand. */
export const MAY_MEND: Readonly<Record<Mend["kind"], (actor: Actor, membership: Membership) => boolean>> = {
  wording: mayEditWordings,
  script: mayCallSteps,
  letter: maySendNotices,
  agenda: (actor, membership) => mayEditArea(actor, membership, "meetings"),
  owner: mayPlanTasks,
}

/** Those who may take at least one kind. */
export const mayMendAny = (actor: Actor, membership: Membership): boolean =>
  Object.values(MAY_MEND).some((may) => may(actor, membership))
