import type { z } from "zod"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import { inRegister } from "@/lib/day/attendance/store/open"
import { electionsOf } from "@/lib/day/votes/queries"
import { pollsOf } from "@/lib/day/votes/queries/polls"
import { freeColour, heldBeside } from "@/lib/day/votes/rules/candidates"
import { termsToFollow } from "@/lib/day/votes/rules/poll-result"
import type { annulElectionInput, KeptElection } from "@/lib/day/votes/schema/election"
import { pollRules } from "@/lib/day/votes/schema/poll"
import type { Actor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { earlierProjects } from "../queries/projects"
import { projectKey, readItems } from "../rules/items"
import type { savePollInput } from "../schema/inputs"
import { withdrawProjects } from "./projects"
import { pollStep } from "./step"

/** The other polls and the elections whose ballots may be in the room at the same time. */
const ballotsBeside = async (input: MeetingInEvent, id: string | null, tx: Tx): Promise<KeptElection[]> =>
  heldBeside([...(await electionsOf(input, tx)), ...(await pollsOf(input, tx))], id)

/**
 * Creates a poll, or changes one whose ballots have not been issued; its list then has to be settled again. Refusals: no_such_poll,
 * poll_moved_on, poll_colour_taken, no_such_project, poll_too_many_places, and those of `readItems`.
 */
export const savePoll = (actor: Actor, input: z.output<typeof savePollInput>, now: Date) =>
  inRegister(actor, input, now, async ({ tx, event, audit }) => {
    const { electionId: id, eventId, meetingId, title, colour } = input
    const before = (await pollsOf(input, tx)).find((poll) => poll.id === id)
    if (id !== null && !before) return refuse({ code: "no_such_poll" })
    if (before && before.state !== "draft" && before.state !== "approved") return refuse({ code: "poll_moved_on" })
    const kind = before?.kind ?? input.kind
    const same = (await ballotsBeside(input, id, tx)).find((other) => other.colour === colour)
    if (same) return refuse({ code: "poll_colour_taken", input: "colour", title: same.title })

    const offered = kind === "rating" ? (await earlierProjects(actor, event, tx)).map(({ item }) => item) : []
    const known = [...offered, ...(before?.terms.items ?? [])]
    const rated = [...new Set(input.projects)].map((key) =>
      known.find(({ project }) => project && projectKey(project) === key),
    )
    if (rated.includes(undefined)) return refuse({ code: "no_such_project" })
    const items = readItems(
      input.lines,
      rated.filter((item) => item !== undefined),
    )
    if (!items.ok) return items
    const count = items.value.length
    if (kind === "projects" && input.places > count)
      return refuse({ code: "poll_too_many_places", input: "places", count })

    const data = { title, colour, setup: { ...pollRules.parse(input), items: items.value }, state: "draft" }
    const saved = before
      ? await tx.poll.update({ where: { id: before.id }, data })
      : await tx.poll.create({ data: { eventId, meetingId, kind, ...data, createdAt: now } })
    await audit(before ? "poll.update" : "poll.create", {
      title,
      count,
      ...(before ? { _part: before.id, _unlisted: true } : {}),
    })
    return accept({ electionId: saved.id })
  })

/** The list is settled, so that ballots are printed without the word 票样. */
export const approvePoll = pollStep({ action: "poll.approve", from: ["draft"], to: "approved" }, async () => accept({}))

/** Deletes a poll whose ballots have not been issued. */
export const deletePoll = pollStep({ action: "poll.delete", from: ["draft", "approved"] }, async ({ tx, election }) => {
  await tx.poll.delete({ where: { id: election.id } })
  return accept({})
})

/**
 * Declares a round void, with a reason, and withdraws the follow-up items of its projects. All of it stays readable. Refuses
 * poll_is_followed while a later round rests on its result.
 */
export const annulPoll = pollStep<z.output<typeof annulElectionInput>>(
  { action: "poll.annul", from: ["issued", "announced"], to: "annulled" },
  async ({ tx, election: poll, all }, { reason }, actor, now) => {
    const after = (id: string): KeptElection[] =>
      all.filter(({ followsId }) => followsId === id).flatMap((next) => [next, ...after(next.id)])
    if (after(poll.id).some(({ state }) => state !== "annulled")) return refuse({ code: "poll_is_followed" })
    await tx.poll.updateMany({ where: { followsId: poll.id }, data: { followsId: null } })
    await tx.poll.update({ where: { id: poll.id }, data: { annulledFor: reason } })
    const withdrawn = await withdrawProjects(tx, actor, poll, reason, now)
    return withdrawn.ok ? accept({ reason }) : withdrawn
  },
)

/** Prepares the next round for what is not settled, with the same rules, on paper of another colour. Refuses poll_moved_on. */
export const followPoll = pollStep(
  { action: "poll.follow", from: ["announced", "annulled"] },
  async ({ tx, election: poll, all }, input, _, now) => {
    const setup = termsToFollow(poll)
    if (!setup || poll.followedIn) return refuse({ code: "poll_moved_on" })
    const { eventId, meetingId, kind, title } = poll
    const colour = freeColour([...all, poll, ...(await ballotsBeside(input, null, tx))])
    await tx.poll.create({
      data: { eventId, meetingId, kind, title, colour, setup, followsId: poll.id, createdAt: now },
    })
    return accept({ count: setup.items.length })
  },
)
