import type { z } from "zod"
import { normaliseName, splitAnnotation } from "@/lib/core/names/rules/normalise"
import { sortNames } from "@/lib/core/names/rules/order"
import { orderOptions } from "@/lib/core/people/rules/name-order"
import { readLog } from "@/lib/day/attendance/queries/log"
import { readRoll } from "@/lib/day/attendance/queries/roll"
import { headFigures, rollLines } from "@/lib/day/attendance/rules/tally"
import type { HeadFigures } from "@/lib/day/attendance/schema/head-count"
import { inRegister, type OpenRegister } from "@/lib/day/attendance/store/open"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { enumerated } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { mayTypeSheets } from "../policy"
import { electionsIn, electionsOf } from "../queries"
import { electedTo, freeColour, heldBeside, rulesOf, sameBody } from "../rules/candidates"
import { sumOf } from "../rules/count"
import { postsToFollow, readReturned, readTyping, soundCount } from "../rules/double-entry"
import { dispensableTellers, notInRoom, peopleCalled, proposeTellers } from "../rules/eligibility"
import { rehearsedRounds } from "../rules/rehearsal"
import { roundName } from "../rules/sentences"
import { checkIssue, mayVote } from "../rules/vote"
import {
  type annulElectionInput,
  type boxInput,
  type ElectionSetup,
  type followInput,
  type issueInput,
  type returnInput,
  type saveElectionInput,
  type TypedSheet,
  USUAL_RULES,
} from "../schema/election"
import { electionStep, withoutProblems } from "./step"
import { countForVote } from "./vote"

/** Names as the list writes them, and candidates in the order of the strokes of their surnames. Namesakes are never guessed at. */
function forTheBallot(setup: ElectionSetup, { event, roll }: OpenRegister): ElectionSetup {
  const plain = (names: readonly string[], outsiders: readonly string[] = []) =>
    names.map((name) => {
      const [only, other] = outsiders.includes(name) ? [] : peopleCalled(roll, name)
      return only && !other ? only.name : normaliseName(name)
    })
  const order = {
    ...orderOptions({ ...event.settings, strokeRule: "surname" }),
    nameOf: (name: string) => splitAnnotation(name).name,
  }
  const posts = setup.posts.map((post) => ({
    ...post,
    candidates: sortNames(plain(post.candidates, post.outsiders), order),
    outsiders: post.outsiders?.map(normaliseName),
  }))
  return {
    posts,
    tellers: plain(setup.tellers),
    chiefTellers: plain(setup.chiefTellers),
    counters: plain(setup.counters),
    boxOfBlock: setup.boxOfBlock,
    rules: setup.rules ?? USUAL_RULES,
  }
}

/** The figures of those in the room at this moment. */
async function headsNow({ roll, tx }: OpenRegister): Promise<HeadFigures> {
  const { entries } = await readLog(roll.meetingId, 0, tx)
  return headFigures(roll, rollLines(roll, entries), "vote")
}

/**
 * Creates an election, or changes one whose ballots have not been issued; the meeting then has to approve it again. Without
 * tellers, one for each delegation is proposed. Refusals: colour_taken, no_such_election, election_moved_on.
 */
export const saveElection = (
  actor: Actor,
  { electionId: id, title, colour, setup: given, ...input }: z.output<typeof saveElectionInput>,
  now: Date,
) =>
  inRegister(actor, input, now, async (open) => {
    const all = await electionsOf(input, open.tx)
    const before = all.find((election) => election.id === id)
    if (id !== null && !before) return refuse({ code: "no_such_election" })
    if (before && before.state !== "draft" && before.state !== "approved") return refuse({ code: "election_moved_on" })
    const beside = heldBeside(all, id)
    const same = beside.find((election) => election.colour === colour)
    if (same) return refuse({ code: "colour_taken", title: same.title })
    const setup = forTheBallot(given, open)
    const posts = [...setup.posts, ...beside.flatMap((election) => election.setup.posts)]
    if (setup.tellers.length === 0)
      setup.tellers = [...new Set([...setup.chiefTellers, ...proposeTellers(open.roll, posts, await headsNow(open))])]
    if (setup.chiefTellers.length === 0) setup.chiefTellers = setup.tellers.slice(0, 2)
    const data = { title, colour, setup, state: "draft" }
    const saved =
      id === null
        ? await open.tx.election.create({ data: { ...input, ...data } })
        : await open.tx.election.update({ where: { id }, data })
    await open.audit(id === null ? "election.create" : "election.update", {
      title,
      names: setup.posts.flatMap(({ candidates }) => candidates),
      ...(id === null ? {} : { _part: id, _unlisted: true }),
    })
    return accept({ electionId: saved.id })
  })

/** The meeting has approved candidates and tellers. Refuses election_has_problems. */
export const approveElection = electionStep(
  { action: "election.approve", from: ["draft"], to: "approved" },
  async (open) => withoutProblems(open, await headsNow(open)),
)

/**
 * Ballots are issued: as many as members are in the room. Tellers without whom the election goes on leave its list, so that
 * no report waits for their signature. Refuses meeting_closed, quorum_not_met, tellers_not_present,
 * issued_not_present, issued_exceeds_received, election_has_problems.
 */
export const issueBallots = electionStep<z.output<typeof issueInput>>(
  { action: "election.issue", from: ["approved"], to: "issued" },
  async (open, { issued, received, headCountId, withoutAbsentTellers }, actor, now) => {
    if (open.roll.endedAt !== null) return refuse({ code: "meeting_closed", title: open.roll.title })
    const counted = await countForVote(open, actor, headCountId, now)
    if (!counted) return refuse({ code: "no_such_entry" })
    for (const step of [withoutProblems(open, counted.figures), mayVote(counted.figures)]) if (!step.ok) return step
    const { election, all, roll } = open
    const dropped = withoutAbsentTellers ? dispensableTellers(election, all, roll, counted.figures) : []
    const kept = (role: "tellers" | "chiefTellers") => election.setup[role].filter((name) => !dropped.includes(name))
    const setup = { ...election.setup, tellers: kept("tellers"), chiefTellers: kept("chiefTellers"), received }
    const absent = notInRoom(setup.tellers, roll, counted.figures)
    if (absent.length > 0) return refuse({ code: "tellers_not_present", names: enumerated(absent) })
    const sound = checkIssue({ issued, received }, counted.figures)
    if (!sound.ok) return sound
    await open.tx.election.update({ where: { id: election.id }, data: { headCountId: counted.id, setup } })
    return accept({ count: issued, ...(dropped.length > 0 && { names: dropped }) })
  },
)

/**
 * Keeps how many ballots the tellers found in each box before the count (选举法 art. 43). More than were issued are kept too: the
 * report then says that the round is void. Refuses no_such_entry, and returned_differs where a typed sheet says otherwise.
 */
export const returnBallots = electionStep<z.output<typeof returnInput>>(
  { action: "election.return", from: ["issued"] },
  async ({ tx, election }, input) => {
    const returned = readReturned(input.returned, election)
    if (!returned.ok) return returned
    const setup = { ...election.setup, returned: returned.value }
    await tx.election.update({ where: { id: election.id }, data: { setup } })
    return accept({ count: sumOf(input.returned) })
  },
)

/**
 * Keeps the actor's typing of a box's sheet, in place of their own earlier one. Refuses sums that are wrong, and
 * box_typed_twice when two others have typed it, or the two agree.
 */
export const typeSheet = electionStep<TypedSheet>(
  { action: "election.type", from: ["issued"], may: mayTypeSheets },
  async ({ tx, election }, input, actor) => {
    const key = { electionId: election.id, boxId: input.boxId, typistId: actorId(actor) }
    const read = readTyping(input, election, key.typistId)
    if (!read.ok) return read
    const figures = read.value
    await tx.countSheet.upsert({
      where: { electionId_boxId_typistId: key },
      create: { ...key, typistName: actor.name, figures },
      update: { figures },
    })
    return accept({ box: input.boxId, _figures: JSON.stringify(figures) })
  },
)

/** Drops both typings of a box, which is counted again. They stay in the audit log. */
export const recountBox = electionStep<z.output<typeof boxInput>>(
  { action: "election.recount", from: ["issued"] },
  async ({ tx }, { electionId, boxId }) => {
    await tx.countSheet.deleteMany({ where: { electionId, boxId } })
    return accept({ box: boxId })
  },
)

/** Makes the result final, with the rules by which it was found. Refuses boxes_not_agreed, and the first fault of the count. */
export const announceElection = electionStep(
  { action: "election.announce", from: ["issued"], to: "announced" },
  async ({ tx, election, roll }, _ask, _actor, now) => {
    const counted = soundCount(election)
    if (!counted.ok) return counted
    const setup = { ...election.setup, rules: rulesOf(election), rehearsed: now.getTime() < roll.startsAt || undefined }
    await tx.election.update({ where: { id: election.id }, data: { setup } })
    return accept({ names: counted.value.results.flatMap(({ post, result }) => electedTo(post, result)) })
  },
)

/**
 * Declares a round void, with a reason. All of it stays readable. A confirmed one is void only as a rehearsal, together with its
 * other rounds; a binding round before them can then be followed again. Refuses election_moved_on.
 */
export const annulElection = electionStep<z.output<typeof annulElectionInput>>(
  { action: "election.annul", from: ["draft", "approved", "issued", "announced"], to: "annulled" },
  async ({ tx, election }, { eventId, electionId: id, reason }) => {
    if (election.state !== "announced") {
      await tx.election.update({ where: { id }, data: { annulledFor: reason } })
      return accept({ reason })
    }
    const rounds = rehearsedRounds(id, await electionsIn(eventId, tx))
    if (rounds.length === 0) return refuse({ code: "election_moved_on" })
    for (const [at, round] of rounds.entries())
      await tx.election.update({
        where: { id: round.id },
        data: {
          state: "annulled",
          annulledFor: round.annulledFor || reason,
          followsId: at === 0 ? null : round.followsId,
          setup: { ...round.setup, rehearsed: true },
        },
      })
    return accept({ reason, count: rounds.length })
  },
)

/**
 * Prepares the next round for what is not settled, with the same rules, tellers and boxes, on paper of another colour. It is
 * held in this meeting or in a later one of the same body. Refuses election_moved_on, no_such_meeting.
 */
export const followElection = electionStep<z.output<typeof followInput>>(
  { action: "election.follow", from: ["announced", "annulled"] },
  async (open, { eventId, meetingId: current, inMeetingId: meetingId = current }, _, now) => {
    const { election, tx } = open
    const posts = postsToFollow(election)
    if (posts.length === 0 || election.followedIn) return refuse({ code: "election_moved_on" })
    const roll = meetingId === current ? open.roll : await readRoll({ eventId, meetingId }, now, tx)
    if (!roll || roll.startsAt < open.roll.startsAt || !sameBody(roll.kind, open.roll.kind))
      return refuse({ code: "no_such_meeting" })
    const inMeeting = await electionsOf({ eventId, meetingId }, tx)
    const colour = freeColour([...open.all, ...inMeeting, election, ...heldBeside(inMeeting, null)])
    const title = roundName(posts, { t: wordsFor(officeLocale(), "votes"), locale: officeLocale() }).slice(0, 100)
    const setup = forTheBallot({ ...election.setup, posts }, { ...open, roll })
    await tx.election.create({
      data: { eventId, meetingId, title, colour, setup, followsId: election.id },
    })
    return accept({ names: posts.flatMap(({ candidates }) => candidates) })
  },
)
