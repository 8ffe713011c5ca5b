import type { AfterCopy } from "@/lib/core/contracts/after-copy"
import { eventFor } from "@/lib/core/events/queries/access"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { busesOf } from "../queries/buses"
import { proposeFor } from "../rules/propose"
import { writeSeats } from "./write"

/** Gives a bus again to those who were away last time, as far as there are seats. */
export const afterCopy: AfterCopy = async (tx, actor, eventId, absentIds) => {
  const event = absentIds.size > 0 ? (await eventFor(THE_PROGRAM, eventId, tx))?.event : null
  if (!event) return accept([])
  const { buses, context } = await busesOf(event, tx)
  await writeSeats({ tx, actor, event }, proposeFor(buses, context, absentIds).put)
  return accept([])
}
