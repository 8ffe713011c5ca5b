import type { Roll, RollPerson } from "@/lib/attendance/schema/register"
import type { Sentence } from "@/lib/kernel/sentence"
import { splitAnnotation } from "@/lib/names/rules/normalise"
import type { PostResult } from "../schema/count"
import { BALLOT_COLOURS, type ElectionPost, type ElectionSetup, type KeptElection } from "../schema/election"
import { leadersOf } from "./count"

/** By how many the candidates exceed the seats, at least and at most: 地方组织法 art. 27, for deputies 选举法 art. 31. */
const SURPLUS: Readonly<Record<ElectionPost["office"], (seats: number) => readonly [least: number, most: number]>> = {
  chief: () => [0, 1],
  vice: () => [1, 3],
  member: (seats) => [Math.ceil(seats / 10), Math.floor(seats / 5)],
  deputy: (seats) => [Math.ceil(seats / 5), Math.floor(seats / 2)],
  other: () => [0, Number.POSITIVE_INFINITY],
}

/** How many candidates a post may have. A by-election may have as many as seats, or more (art. 30); a run-off has the tied. */
export function candidateRange({ office, round, seats }: Omit<ElectionPost, "id" | "candidates">): {
  least: number
  most: number
} {
  const [least, most] = SURPLUS[round === "byElection" || round === "runOff" ? "other" : office](seats)
  return { least: seats + least, most: seats + Math.max(least, most) }
}

/**
 * The post as it is voted on next; null when it is settled (art. 27, 29). After a preliminary vote its leaders stand, after a
 * tie the tied, and for unfilled seats the next by votes. Where a tie leaves too many, another preliminary vote comes first.
 */
export function nextRoundOf(post: ElectionPost, { elected, tied, open, votes }: PostResult): ElectionPost | null {
  const preliminary = post.round === "preliminary"
  if (!preliminary && open === 0) return null
  if (!preliminary && tied.length > 0) return { ...post, round: "runOff", seats: open, candidates: tied }
  const next: ElectionPost = preliminary
    ? { ...post, round: "first" }
    : { ...post, round: post.round === "byElection" ? post.round : "again", seats: open }
  const { most } = candidateRange(next)
  const ranked = Object.entries(votes)
    .filter(([name]) => preliminary || !elected.includes(name))
    .sort((a, b) => b[1] - a[1])
  const leaders = leadersOf(ranked, most)
  return {
    ...next,
    round: leaders.tied.length > 0 ? "preliminary" : next.round,
    candidates: [...leaders.sure, ...leaders.tied],
  }
}

function postProblems(post: ElectionPost, roll: Roll): Sentence[] {
  const { least, most } = candidateRange(post)
  const { id, candidates, round } = post
  const problem = (key: string, values: Sentence["values"] = {}): Sentence => ({
    key: `problem.${key}`,
    values: { post: id, ...values },
  })
  const namesakes = (name: string) =>
    roll.people.filter((person) => person.name !== name && splitAnnotation(person.name).name === name)
  return [
    ...(candidates.length < least ? [problem("tooFew", { least })] : []),
    ...(candidates.length > most && round !== "preliminary" ? [problem("tooMany", { most })] : []),
    ...(candidates.length <= most && round === "preliminary" ? [problem("needlessPreliminary")] : []),
    ...candidates.flatMap((name, at) => {
      if (candidates.indexOf(name) < at) return problem("twice", { name })
      const meant = roll.people.some((person) => person.name === name) ? [] : namesakes(name)
      return meant.length > 1 ? problem("namesakes", { name, names: { list: meant.map((person) => person.name) } }) : []
    }),
  ]
}

/** Members who could be tellers: they come, and are no candidates. */
const possibleTellers = (roll: Roll, candidates: ReadonlySet<string>): RollPerson[] =>
  roll.people.filter(({ member, away, name }) => member && !away && !candidates.has(name))

const candidatesIn = (posts: readonly ElectionPost[]): Set<string> =>
  new Set(posts.flatMap(({ candidates }) => candidates))

/** One teller for each delegation, from its ordinary members. */
export function proposeTellers(roll: Roll, posts: readonly ElectionPost[]): string[] {
  const possible = possibleTellers(roll, candidatesIn(posts))
  return roll.groups.flatMap((group) => possible.findLast((person) => person.group === group)?.name ?? [])
}

/** What keeps an election from being put to the meeting (handbook §3.7, check 53). `beside`: the posts of elections held with it. */
function setupProblems(
  { posts, tellers, chiefTellers, counters }: ElectionSetup,
  roll: Roll,
  beside: readonly ElectionPost[],
): Sentence[] {
  const candidates = candidatesIn([...posts, ...beside])
  const possible = possibleTellers(roll, candidates)
  const groups = new Set(roll.quorum?.body === "congress" ? possible.flatMap(({ group }) => group || []) : [])
  const named = {
    candidateWorks: [...tellers, ...counters].filter((name) => candidates.has(name)),
    tellerNoMember: tellers.filter((name) => !candidates.has(name) && !possible.some((person) => person.name === name)),
    groupWithoutTeller: [...groups].filter(
      (group) => !possible.some((person) => person.group === group && tellers.includes(person.name)),
    ),
    chiefNoTeller: chiefTellers.filter((name) => !tellers.includes(name)),
    tellerCounts: counters.filter((name) => tellers.includes(name)),
    postTwice: posts.map(({ id }) => id).filter((id, at, all) => all.indexOf(id) < at),
  }
  return [
    ...posts.flatMap((post) => postProblems(post, roll)),
    ...Object.entries(named).flatMap(([key, list]) =>
      list.length > 0 ? { key: `problem.${key}`, values: { names: { list } } } : [],
    ),
    ...(chiefTellers.length === 0 ? [{ key: "problem.noChief", values: {} }] : []),
    ...(counters.length === 0 ? [{ key: "problem.noCounter", values: {} }] : []),
  ]
}

/** The other elections of a meeting that are still under way. */
export const heldBeside = (elections: readonly KeptElection[], id: string | null): KeptElection[] =>
  elections.filter((election) => election.id !== id && election.state !== "announced" && election.state !== "annulled")

/** `setupProblems` of one of a meeting's elections. */
export const electionProblems = (
  { id, setup }: KeptElection,
  elections: readonly KeptElection[],
  roll: Roll,
): Sentence[] =>
  setupProblems(
    setup,
    roll,
    heldBeside(elections, id).flatMap((election) => election.setup.posts),
  )

/** A colour of paper that none of these elections has. */
export const freeColour = (elections: readonly KeptElection[]): KeptElection["colour"] =>
  BALLOT_COLOURS.find((colour) => elections.every((election) => election.colour !== colour)) ?? "white"
