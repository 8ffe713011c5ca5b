import type { z } from "zod"
import { headCountsOf } from "@/lib/day/attendance/queries/book"
import type { FrozenCount } from "@/lib/day/attendance/rules/papers"
import { writeHeadCount } from "@/lib/day/attendance/store/head-count"
import { inRegister, type OpenRegister } from "@/lib/day/attendance/store/open"
import type { Actor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { checkVote } from "../rules/vote"
import { type annulVoteInput, voteFigures, type voteInput } from "../schema/vote"

/** The head count that was made for a vote of this meeting, or a new one for "". Undefined when there is no such count. */
export async function countForVote(
  open: OpenRegister,
  actor: Actor,
  headCountId: string,
  now: Date,
): Promise<FrozenCount | undefined> {
  if (headCountId === "") return writeHeadCount(open, actor, "vote", now)
  const counts = await headCountsOf({ eventId: open.event.id, meetingId: open.roll.meetingId }, open.tx)
  return counts.find(({ id, figures }) => id === headCountId && figures.purpose === "vote")
}

/** Keeps a vote with its head count. Refusals: no_such_entry, meeting_closed, and those of `checkVote` and `inRegister`. */
export const recordVote = (actor: Actor, input: z.output<typeof voteInput>, now: Date) =>
  inRegister(actor, input, now, async (open) => {
    // A vote for which heads were counted in the meeting may be typed afterwards.
    if (open.roll.endedAt !== null && input.headCountId === "")
      return refuse({ code: "meeting_closed", title: open.roll.title })
    const counted = await countForVote(open, actor, input.headCountId, now)
    if (!counted) return refuse({ code: "no_such_entry" })
    const vote = voteFigures.parse(input)
    const sound = checkVote(vote, counted.figures)
    if (!sound.ok) return sound
    await open.tx.vote.create({ data: { ...vote, headCountId: counted.id, at: now, byName: actor.name } })
    await open.audit("vote.create", pick(vote, ["title", "yes", "no", "abstain"]))
    return accept(null)
  })

/** Marks a vote as entered wrongly. It stays readable. Refuses no_such_entry, and as `inRegister`. */
export const annulVote = (actor: Actor, { voteId: id, reason, ...input }: z.output<typeof annulVoteInput>, now: Date) =>
  inRegister(actor, input, now, async ({ tx, audit }) => {
    const [vote] = await tx.vote.updateManyAndReturn({
      where: { id, annulledFor: "", headCount: input },
      data: { annulledFor: reason },
    })
    if (!vote) return refuse({ code: "no_such_entry" })
    await audit("vote.annul", { title: vote.title, reason })
    return accept(null)
  })
