import type { ReactElement } from "react"
import { EventUntold } from "@/app/(office)/today/untold/event-untold"
import type { Actor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"

type Props = { actor: Actor; eventId: string; since: Date; ids: ReadonlySet<string> }

/** Those of these people who have yet to hear of what has happened `since`, and the text for their group. */
export async function Calls({ actor, eventId, since, ids }: Props): Promise<ReactElement> {
  const now = clock.now()
  const matters = (await untoldFor(actor, now, eventId)).matters.filter(({ open }) =>
    open.some(({ news, createdAt, participationId }) => news && createdAt >= since && ids.has(participationId)),
  )
  return <EventUntold {...{ actor, eventId, matters, now }} only={ids} callsFirst />
}
