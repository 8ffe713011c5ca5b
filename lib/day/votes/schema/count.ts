import { z } from "zod"
import { SHARES } from "@/lib/core/events/schema/shares"
import { voteCount } from "./vote"

const label = z.union([z.string().min(1).max(100), z.number().transform(String)])

const postCount = z.object({
  valid: voteCount,
  void: voteCount.default(0),
  candidates: z.record(
    z.string().max(100),
    z.object({ for: voteCount, against: voteCount.default(0), abstain: voteCount.default(0) }),
  ),
  /** 另选人: votes for people who are no candidates. */
  others: z.record(z.string().max(100), voteCount).default({}),
})
export type PostCount = z.output<typeof postCount>

/** The marks of one line of a count sheet. Only a rating has `partly`, for 基本满意. */
export type Marks = PostCount["candidates"][string] & { partly?: number }
export const MARKS = ["for", "partly", "against", "abstain"] as const
export type Mark = (typeof MARKS)[number]

/** 计票单 of one box. Also CountSheet.figures: only add to it. */
export const boxCount = z.object({ id: label, returned: voteCount, posts: z.record(z.string().max(100), postCount) })
export type BoxCount = z.output<typeof boxCount>

const allDifferent = (texts: readonly string[]): boolean => new Set(texts).size === texts.length

/** A whole count, as `huiwu count` reads it. */
export const ballotCount = z.object({
  members: voteCount.min(1),
  present: voteCount,
  issued: voteCount,
  /** The share of members who must be present. */
  quorum: z.enum(SHARES).nullable().default("twoThirds"),
  /** Whether the 选举办法 asks for more than half of all members in a run-off too. */
  runOffNeedsMajority: z.boolean().optional(),
  posts: z
    .array(
      z.object({
        id: label,
        seats: voteCount.min(1),
        candidates: z.array(label).min(1).refine(allDifferent),
        /** 再次投票 between those who tied. */
        runOff: z.boolean().optional(),
      }),
    )
    .min(1)
    .refine((posts) => allDifferent(posts.map(({ id }) => id))),
  boxes: z
    .array(boxCount)
    .min(1)
    .refine((boxes) => allDifferent(boxes.map(({ id }) => id))),
})
export type BallotCount = z.output<typeof ballotCount>

type FaultCode =
  | "present_exceeds_members"
  | "no_quorum"
  | "issued_not_present"
  | "returned_exceeds_issued"
  | "post_missing"
  | "post_unknown"
  | "ballots_sum"
  | "candidate_missing"
  | "candidate_unknown"
  | "candidate_sum"
  | "write_in_is_candidate"
  | "write_in_exceeds_valid"
  | "write_in_ambiguous"
  | "too_many_marks"

/** What cannot be. `difference`: what is there minus what should be. Box and post are null where it concerns all. */
export type CountFault = {
  code: FaultCode
  box: string | null
  post: string | null
  difference: number
  candidate?: string
}

/** `open`: seats that are not filled, those of a tie among them. */
export type PostResult = { id: string; elected: string[]; tied: string[]; open: number; votes: Record<string, number> }

/** What a count sheet asks for, in the order of its paper. `longNames`: each stands on a line of its own, above its marks. */
export type SheetLayout = {
  readonly posts: readonly { id: string; title: string; candidates: readonly string[]; writeIns: boolean }[]
  readonly marks: readonly (readonly [mark: Mark, label: string])[]
  readonly longNames: boolean
}
