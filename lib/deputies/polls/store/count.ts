import type { z } from "zod"
import { mayTypeSheets } from "@/lib/day/votes/policy"
import { sumOf } from "@/lib/day/votes/rules/count"
import { readReturned, readTyping, soundCount } from "@/lib/day/votes/rules/double-entry"
import { checkIssue, mayVote } from "@/lib/day/votes/rules/vote"
import type { boxInput, issueInput, returnInput } from "@/lib/day/votes/schema/election"
import { countForVote } from "@/lib/day/votes/store/vote"
import { actorId } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import { ratedUnitOf } from "../queries/rated-unit"
import type { pollSheetInput } from "../schema/inputs"
import { pollStep } from "./step"

/** Ballots are issued: as many as members are in the room. Refuses meeting_closed, no_such_entry, and as `mayVote` and `checkIssue`. */
export const issuePollBallots = pollStep<z.output<typeof issueInput>>(
  { action: "poll.issue", from: ["approved"], to: "issued" },
  async (open, input, actor, now) => {
    if (open.roll.endedAt !== null) return refuse({ code: "meeting_closed", title: open.roll.title })
    const counted = await countForVote(open, actor, input.headCountId, now)
    if (!counted) return refuse({ code: "no_such_entry" })
    for (const step of [mayVote(counted.figures), checkIssue(input, counted.figures)]) if (!step.ok) return step
    const { id, terms } = open.election
    await open.tx.poll.update({
      where: { id },
      data: { headCountId: counted.id, setup: { ...terms, received: input.received } },
    })
    return accept({ count: input.issued })
  },
)

/** Keeps how many ballots were found in each box before the count. Refuses as `readReturned`. */
export const returnPollBallots = pollStep<z.output<typeof returnInput>>(
  { action: "poll.return", from: ["issued"] },
  async ({ tx, election: poll }, input) => {
    const returned = readReturned(input.returned, poll)
    if (!returned.ok) return returned
    await tx.poll.update({ where: { id: poll.id }, data: { setup: { ...poll.terms, returned: returned.value } } })
    return accept({ count: sumOf(input.returned) })
  },
)

/** Keeps the actor's typing of a box's sheet, in place of their own earlier one. Refuses rated_unit_types, rating_sum, and as `readTyping`. */
export const typePollSheet = pollStep<z.output<typeof pollSheetInput>>(
  { action: "poll.type", from: ["issued"], may: mayTypeSheets },
  async ({ tx, election: poll }, input, actor) => {
    const unit = await ratedUnitOf(actor, poll, tx)
    if (unit) return refuse({ code: "rated_unit_types", unit })
    const isRating = poll.kind === "rating"
    if (!isRating && input.posts.some(({ candidates }) => candidates.some(({ partly }) => partly !== undefined)))
      return refuse({ code: "no_such_entry" })
    const key = { pollId: poll.id, boxId: input.boxId, typistId: actorId(actor) }
    const read = readTyping(
      { ...input, posts: input.posts.map((post) => ({ ...post, others: [] })) },
      poll,
      key.typistId,
    )
    if (!read.ok)
      return isRating && read.refusal.code === "count_candidate_sum"
        ? refuse({ ...read.refusal, code: "rating_sum" })
        : read
    const figures = read.value
    await tx.pollSheet.upsert({
      where: { pollId_boxId_typistId: key },
      create: { ...key, typistName: actor.name, figures },
      update: { figures },
    })
    return accept({ box: input.boxId, _figures: JSON.stringify(figures) })
  },
)

/** Drops both typings of a box, which is counted again. They stay in the audit log. */
export const recountPollBox = pollStep<z.output<typeof boxInput>>(
  { action: "poll.recount", from: ["issued"] },
  async ({ tx, election: poll }, { boxId }) => {
    await tx.pollSheet.deleteMany({ where: { pollId: poll.id, boxId } })
    return accept({ box: boxId })
  },
)

/** Makes the result final. Refuses as `soundCount`. */
export const announcePoll = pollStep(
  { action: "poll.announce", from: ["issued"], to: "announced" },
  async ({ election: poll }) => {
    const counted = soundCount(poll)
    return counted.ok ? accept({ count: counted.value.returned }) : counted
  },
)
