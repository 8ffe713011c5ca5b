import type { z } from "zod"
import { makeMissingLinks } from "@/lib/core/accounts/store/link-rows"
import type { Writing } from "@/lib/core/contracts/change"
import { countFreePlaces } from "@/lib/core/guest-list/store/event-limit"
import type { helperWalkInInput, walkInInput } from "@/lib/day/attendance/schema/desk"
import { atDesk, atHelperDesk, type WalkIn, writeWalkIn } from "@/lib/day/attendance/store/desk"
import type { Actor, DelegateActor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { tellRegistered } from "./tell"

type WalkInInput = z.output<typeof walkInInput>

async function admitWalkIn(writing: Writing, input: Omit<WalkInInput, "eventId">): Promise<Outcome<WalkIn>> {
  const added = await writeWalkIn(writing, input)
  if (!added.ok) return added
  const { id } = added.value
  await makeMissingLinks(writing.tx, writing.event.id, [id])
  await tellRegistered(writing, id, id, "coming")
  return added
}

/** Registers somebody at the front desk, and sends them their schedule. Refuses as `writeWalkIn`. */
export const addWalkIn = (actor: Actor, input: WalkInInput, now: Date): Promise<Outcome<WalkIn>> =>
  atDesk(actor, input, now, (writing) => admitWalkIn(writing, input))

/** The same for a helper, who cannot pass the event's limit. Further refusal: walk_in_no_place. */
export const addWalkInAsHelper = (
  helper: DelegateActor,
  input: z.output<typeof helperWalkInInput>,
  now: Date,
): Promise<Outcome<WalkIn>> =>
  atHelperDesk(helper, now, async (writing, day): Promise<Outcome<WalkIn>> => {
    if ((await countFreePlaces(writing.tx, writing.event.id)) <= 0) return refuse({ code: "walk_in_no_place" })
    return admitWalkIn(writing, { ...input, day })
  })
