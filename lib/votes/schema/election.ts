import { z } from "zod"
import { meetingInEvent } from "@/lib/attendance/schema/asks"
import type { HeadFigures } from "@/lib/attendance/schema/head-count"
import { idInput } from "@/lib/events/schema"
import type { BoxCount } from "./count"
import { voteCount } from "./vote"

/** What the law allows as 差额 depends on the office (rules/candidates.ts). */
export const OFFICES = ["chief", "vice", "member", "deputy", "other"] as const
/** 正式选举, 补选, 预选, 再次投票 after a tie, 另行选举 for unfilled seats. */
export const ROUNDS = ["first", "byElection", "preliminary", "runOff", "again"] as const
export const BALLOT_COLOURS = ["pink", "yellow", "blue", "green", "white"] as const
/** The way through them is in docs/attendance.md. */
export const ELECTION_STATES = ["draft", "approved", "issued", "announced", "annulled"] as const
export type ElectionState = (typeof ELECTION_STATES)[number]

const names = z.array(z.string().trim().min(1).max(100)).max(500).default([])

const electionPost = z.object({
  id: z.string().trim().min(1).max(100),
  office: z.enum(OFFICES),
  round: z.enum(ROUNDS),
  seats: z.number().int().min(1).max(500),
  candidates: names,
})
export type ElectionPost = z.output<typeof electionPost>

/** Election.setup: only add to it. People stand by the names of the event's list; a post's id is its title. */
export const electionSetup = z.object({
  posts: z.array(electionPost).min(1).max(12),
  /** 监票人, 总监票人 among them, 计票人. */
  tellers: names,
  chiefTellers: names,
  counters: names,
  /** The number of the box, from 1, for each block of seats (rules/boxes.ts). */
  boxOfBlock: z.record(z.string().max(40), z.number().int().min(1).max(40)).default({}),
})
export type ElectionSetup = z.output<typeof electionSetup>

export const oneElection = meetingInEvent.extend({ electionId: idInput })
export type OneElection = z.output<typeof oneElection>

export const saveElectionAsk = meetingInEvent.extend({
  electionId: idInput.nullable(),
  title: z.string().trim().min(1).max(100),
  colour: z.enum(BALLOT_COLOURS),
  setup: electionSetup,
})
export const issueAsk = oneElection.extend({ issued: voteCount, headCountId: z.string().max(64).default("") })
export const annulElectionAsk = oneElection.extend({ reason: z.string().trim().min(2).max(200) })
export const boxAsk = oneElection.extend({ boxId: z.string().max(4) })

/** A count sheet as it is typed: posts and candidates in the order of the ballot, write-ins as lines of a name and a number. */
export const sheetAsk = boxAsk.extend({
  returned: voteCount,
  posts: z
    .array(
      z.object({
        valid: voteCount,
        void: voteCount,
        candidates: z.array(z.object({ for: voteCount, against: voteCount, abstain: voteCount })).max(500),
        others: names,
      }),
    )
    .max(12),
})
export type TypedSheet = z.output<typeof sheetAsk>

type KeptSheet = { readonly typistId: string; readonly typistName: string; readonly figures: BoxCount }
export type KeptElection = {
  readonly id: string
  readonly title: string
  readonly colour: (typeof BALLOT_COLOURS)[number]
  readonly state: ElectionState
  readonly setup: ElectionSetup
  readonly followsId: string | null
  readonly annulledFor: string
  /** The heads counted when ballots were issued. */
  readonly figures: HeadFigures | null
  readonly sheets: readonly KeptSheet[]
}
