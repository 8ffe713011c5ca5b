import { routedPeople } from "@/lib/channels/queries"
import { hasOpenChannel } from "@/lib/channels/rules"
import type { Tx } from "@/lib/platform/db"
import { several } from "../rules/several"
import type { ChangeLines, Named } from "../schema/lines"

/** How these people will hear of a change. */
export async function toldLine(eventId: string, people: readonly Named[], tx: Tx): Promise<ChangeLines["told"]> {
  const routed = await routedPeople(
    tx,
    eventId,
    people.map(({ id }) => id),
  )
  return {
    ...several(people),
    mailed: routed.people.filter(({ route }) => hasOpenChannel(routed.open, route)).length,
  }
}
