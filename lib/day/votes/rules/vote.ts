import type { Say } from "next-intl"
import { neededFor } from "@/lib/day/attendance/rules/quorum"
import { quorumIn } from "@/lib/day/attendance/rules/tally"
import type { HeadFigures, HeadTally } from "@/lib/day/attendance/schema/head-count"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { VoteFigures } from "../schema/vote"

/** Whether those in the room may vote. Refuses `quorum_not_met`. */
export function mayVote(figures: HeadFigures): Outcome<null> {
  const judged = quorumIn(figures)
  return judged && !judged.met
    ? refuse({ code: "quorum_not_met", present: figures.tally.inside, needed: judged.needed, missing: judged.missing })
    : accept(null)
}

/** Holds a vote against those in the room. Refuses `quorum_not_met`, `votes_not_present`. */
export function checkVote({ yes, no, abstain, notVoting }: VoteFigures, figures: HeadFigures): Outcome<null> {
  const quorate = mayVote(figures)
  const sum = yes + no + abstain + notVoting
  const present = figures.tally.inside
  return !quorate.ok || sum === present
    ? quorate
    : refuse({ code: "votes_not_present", sum, present, difference: Math.abs(sum - present) })
}

/** As many ballots are issued as members are in the room. Refuses issued_not_present, issued_exceeds_received. */
export function checkIssue(
  { issued, received }: { issued: number; received?: number },
  { tally }: HeadFigures,
): Outcome<null> {
  const present = tally.inside
  if (issued !== present)
    return refuse({ code: "issued_not_present", issued, present, difference: Math.abs(issued - present) })
  return received !== undefined && received < issued
    ? refuse({ code: "issued_exceeds_received", issued, received })
    : accept(null)
}

/** A vote is carried by its share of all members, not of those present (地方组织法 art. 25, 51). */
export const isCarried = ({ yes, share }: VoteFigures, { due }: HeadTally): boolean => yes >= neededFor(share, due)

/** The figures as the chair reads them, and whether they carry the item. */
export const voteResult = (vote: VoteFigures, tally: HeadTally, t: Say<"votes">): string =>
  t("vote.result", { ...vote, carried: String(isCarried(vote, tally)) })

/** The same after the name of the item. */
export const voteSentence = (vote: VoteFigures, tally: HeadTally, t: Say<"votes">): string =>
  t("vote.sentence", { title: vote.title, result: voteResult(vote, tally, t) })
