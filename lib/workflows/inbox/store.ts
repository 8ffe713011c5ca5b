import { z } from "zod"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { waitingFor } from "./queries/waiting"
import type { SettleInput } from "./schema"

/** A store that tells people returns the names of those whom no message reaches. */
const withCalls = z.object({ toCall: z.array(z.string()) })

/** Presses the button of an item on the actor's own list. The noun's store checks permissions and writes the audit row. */
export async function settleWaiting(
  actor: UserActor,
  { code, id }: SettleInput,
  now: Date,
): Promise<Outcome<{ toCall: string[] }>> {
  const item = (await waitingFor(actor, now)).find((waiting) => waiting.code === code && waiting.id === id)
  if (!item?.press) return refuse({ code: "no_such_waiting_item" })
  const settled = await item.press.settle()
  return settled.ok ? accept(withCalls.safeParse(settled.value).data ?? { toCall: [] }) : settled
}
