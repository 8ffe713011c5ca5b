import { checkerChoices } from "@/lib/core/events/queries/checkers"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import type { CheckerChoice } from "@/lib/core/events/schema/checker"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { checkerOfEvent } from "@/lib/workflows/small-meetings/queries/meeting"

/** To whom the actor can submit the next version. A single meeting has the checker of its body. */
export async function loadCheckers(actor: UserActor, event: EventHead): Promise<CheckerChoice[]> {
  const choices = await checkerChoices(actor, event.id)
  if (!isSmallMeeting(event)) return choices
  const own = await checkerOfEvent(db(), event.id, actor.id)
  return choices
    .filter(({ id }) => own !== "missing" && id === own?.id)
    .map((choice) => ({ ...choice, isMember: true }))
}
