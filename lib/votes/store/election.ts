import type { z } from "zod"
import type { mayKeepRegister } from "@/lib/attendance/policy"
import { inRegister, type OpenRegister } from "@/lib/attendance/store/open"
import type { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { nameKey, normaliseName, splitAnnotation } from "@/lib/names/rules/normalise"
import { sortNames } from "@/lib/names/rules/order"
import { orderOptions } from "@/lib/people/rules/name-order"
import { mayTypeSheets } from "../policy"
import { electionsOf } from "../queries"
import { electionProblems, freeColour, heldBeside, proposeTellers } from "../rules/candidates"
import { faultRefusal } from "../rules/count"
import { boxStates, electionCount, mayTypeBox, postsToFollow, readTypedSheet } from "../rules/double-entry"
import { mayVote } from "../rules/vote"
import type {
  annulElectionAsk,
  boxAsk,
  ElectionSetup,
  ElectionState,
  issueAsk,
  KeptElection,
  OneElection,
  saveElectionAsk,
  TypedSheet,
} from "../schema/election"
import { countForVote } from "./vote"

type OpenElection = OpenRegister & { readonly election: KeptElection; readonly all: readonly KeptElection[] }
type Step = {
  readonly action: string
  readonly from: readonly ElectionState[]
  readonly to?: ElectionState
  readonly may?: typeof mayKeepRegister
}

/**
 * A step of an election, allowed in the states `from`. `work` returns what the audit log keeps of it. Refusals:
 * no_such_election, election_moved_on, and those of `inRegister`.
 */
const electionStep =
  <Ask extends OneElection>(
    { action, from, to, may }: Step,
    work: (open: OpenElection, ask: Ask, actor: Actor, now: Date) => Promise<Outcome<Prisma.InputJsonObject>>,
  ) =>
  (actor: Actor, ask: Ask, now: Date): Promise<Outcome<null>> =>
    inRegister(
      actor,
      ask,
      now,
      async (open) => {
        const all = await electionsOf(ask, open.tx)
        const election = all.find(({ id }) => id === ask.electionId)
        if (!election) return refuse({ code: "no_such_election" })
        if (!from.includes(election.state)) return refuse({ code: "election_moved_on" })
        const done = await work({ ...open, election, all }, ask, actor, now)
        if (!done.ok) return done
        if (to) await open.tx.election.update({ where: { id: election.id }, data: { state: to } })
        await open.audit(action, { title: election.title, ...done.value })
        return accept(null)
      },
      may,
    )

/** Names as the list writes them, and candidates in the order of the strokes of their surnames (handbook §3.7). */
function forTheBallot(setup: ElectionSetup, { event, roll }: OpenRegister): ElectionSetup {
  const known = new Map(roll.people.map(({ name }) => [nameKey(name), name]))
  const plain = (names: readonly string[]) => names.map((name) => known.get(nameKey(name)) ?? normaliseName(name))
  const order = {
    ...orderOptions({ ...event.settings, strokeRule: "surname" }),
    nameOf: (name: string) => splitAnnotation(name).name,
  }
  const posts = setup.posts.map((post) => ({ ...post, candidates: sortNames(plain(post.candidates), order) }))
  return {
    ...setup,
    posts,
    tellers: plain(setup.tellers),
    chiefTellers: plain(setup.chiefTellers),
    counters: plain(setup.counters),
  }
}

/**
 * Creates an election, or changes one whose ballots have not been issued; the meeting then has to approve it again. Without
 * tellers, one for each delegation is proposed. Refusals: colour_taken, no_such_election, election_moved_on.
 */
export const saveElection = (
  actor: Actor,
  { electionId: id, title, colour, setup: given, ...ask }: z.output<typeof saveElectionAsk>,
  now: Date,
) =>
  inRegister(actor, ask, now, async (open) => {
    const all = await electionsOf(ask, open.tx)
    const before = all.find((election) => election.id === id)
    if (id !== null && !before) return refuse({ code: "no_such_election" })
    if (before && before.state !== "draft" && before.state !== "approved") return refuse({ code: "election_moved_on" })
    const beside = heldBeside(all, id)
    const same = beside.find((election) => election.colour === colour)
    if (same) return refuse({ code: "colour_taken", title: same.title })
    const setup = forTheBallot(given, open)
    if (setup.tellers.length === 0)
      setup.tellers = proposeTellers(open.roll, [...setup.posts, ...beside.flatMap((election) => election.setup.posts)])
    if (setup.chiefTellers.length === 0) setup.chiefTellers = setup.tellers.slice(0, 2)
    const data = { title, colour, setup, state: "draft" }
    const saved =
      id === null
        ? await open.tx.election.create({ data: { ...ask, ...data } })
        : await open.tx.election.update({ where: { id }, data })
    await open.audit(id === null ? "election.create" : "election.update", {
      title,
      names: setup.posts.flatMap(({ candidates }) => candidates),
    })
    return accept({ electionId: saved.id })
  })

const withoutProblems = async ({ election, all, roll }: OpenElection) =>
  electionProblems(election, all, roll).length > 0
    ? refuse({ code: "election_has_problems" })
    : accept({ names: election.setup.tellers })

/** The meeting has approved candidates and tellers. Refuses election_has_problems. */
export const approveElection = electionStep(
  { action: "election.approve", from: ["draft"], to: "approved" },
  withoutProblems,
)

/** Ballots are issued: as many as members are in the room. Refuses quorum_not_met, issued_not_present, election_has_problems. */
export const issueBallots = electionStep<z.output<typeof issueAsk>>(
  { action: "election.issue", from: ["approved"], to: "issued" },
  async (open, { issued, headCountId }, actor, now) => {
    const counted = await countForVote(open, actor, headCountId, now)
    if (!counted) return refuse({ code: "no_such_entry" })
    for (const step of [await withoutProblems(open), mayVote(counted.figures)]) if (!step.ok) return step
    const present = counted.figures.tally.inside
    if (issued !== present)
      return refuse({ code: "issued_not_present", issued, present, difference: Math.abs(issued - present) })
    await open.tx.election.update({ where: { id: open.election.id }, data: { headCountId: counted.id } })
    return accept({ count: issued })
  },
)

/**
 * Keeps the actor's typing of a box's sheet, in place of their own earlier one. Refuses sums that are wrong, and
 * box_typed_twice when two others have typed it, or the two agree.
 */
export const typeSheet = electionStep<TypedSheet>(
  { action: "election.type", from: ["issued"], may: mayTypeSheets },
  async ({ tx, election }, ask, actor) => {
    const key = { electionId: election.id, boxId: ask.boxId, typistId: actorId(actor) }
    const box = boxStates(election).find(({ id }) => id === ask.boxId)
    if (!box) return refuse({ code: "no_such_entry" })
    if (!mayTypeBox(box, key.typistId)) return refuse({ code: "box_typed_twice" })
    const read = readTypedSheet(ask, election.setup.posts)
    if (!read.ok) return read
    const figures = read.value
    await tx.countSheet.upsert({
      where: { electionId_boxId_typistId: key },
      create: { ...key, typistName: actor.name, figures },
      update: { figures },
    })
    return accept({ box: ask.boxId, _figures: JSON.stringify(figures) })
  },
)

/** Drops both typings of a box, which is counted again. They stay in the audit log. */
export const recountBox = electionStep<z.output<typeof boxAsk>>(
  { action: "election.recount", from: ["issued"] },
  async ({ tx }, { electionId, boxId }) => {
    await tx.countSheet.deleteMany({ where: { electionId, boxId } })
    return accept({ box: boxId })
  },
)

/** Makes the result final. Refuses boxes_not_agreed, and the first fault of the count. */
export const announceElection = electionStep(
  { action: "election.announce", from: ["issued"], to: "announced" },
  async ({ election }) => {
    const counted = electionCount(election)
    if (!counted) return refuse({ code: "boxes_not_agreed" })
    const [fault] = counted.faults
    return fault
      ? refuse(faultRefusal(fault))
      : accept({
          names: counted.results.flatMap(({ post, result }) => (post.round === "preliminary" ? [] : result.elected)),
        })
  },
)

/** Declares a round void, with a reason. All of it stays readable. */
export const annulElection = electionStep<z.output<typeof annulElectionAsk>>(
  { action: "election.annul", from: ["draft", "approved", "issued"], to: "annulled" },
  async ({ tx }, { electionId: id, reason }) => {
    await tx.election.update({ where: { id }, data: { annulledFor: reason } })
    return accept({ reason })
  },
)

/** Prepares the next round for what is not settled, with the same tellers and boxes, on paper of another colour. */
export const followElection = electionStep(
  { action: "election.follow", from: ["announced", "annulled"] },
  async (open, { eventId, meetingId }) => {
    const { election, all } = open
    const posts = postsToFollow(election)
    if (posts.length === 0 || all.some(({ followsId }) => followsId === election.id))
      return refuse({ code: "election_moved_on" })
    const colour = freeColour([election, ...heldBeside(all, null)])
    const setup = forTheBallot({ ...election.setup, posts }, open)
    await open.tx.election.create({
      data: { eventId, meetingId, title: election.title, colour, setup, followsId: election.id },
    })
    return accept({ names: posts.flatMap(({ candidates }) => candidates) })
  },
)
