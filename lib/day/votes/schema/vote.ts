import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { SHARES } from "@/lib/core/events/schema/shares"
import { meetingInEvent } from "@/lib/day/attendance/schema/inputs"

export const VOTE_METHODS = ["hands", "device", "ballot"] as const
export const voteCount = z.number().int().min(0).max(100_000)

export const voteInput = meetingInEvent.extend({
  title: z.string().trim().min(1).max(200),
  method: z.enum(VOTE_METHODS),
  share: z.enum(SHARES),
  /** The head count that was made for this vote; "" = count now. */
  headCountId: z.string().max(64).default(""),
  yes: voteCount,
  no: voteCount,
  abstain: voteCount,
  /** Present, but without a valid vote: 未按表决器, 无效票. */
  notVoting: voteCount.default(0),
})
export const voteFigures = voteInput.pick({
  title: true,
  method: true,
  share: true,
  yes: true,
  no: true,
  abstain: true,
  notVoting: true,
})
export type VoteFigures = z.output<typeof voteFigures>

export const annulVoteInput = meetingInEvent.extend({ voteId: idInput, reason: z.string().trim().min(2).max(200) })
