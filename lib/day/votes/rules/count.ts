import { majorityOf, neededFor } from "@/lib/day/attendance/rules/quorum"
import type { BallotCount, BoxCount, CountFault, PostCount, PostResult } from "../schema/count"
import { ambiguousWriteIns, mayBeSamePerson, withOneSpelling } from "./write-ins"

type Post = BallotCount["posts"][number]

export const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0)
const ownValue = <T>(record: Readonly<Record<string, T>>, key: string): T | undefined =>
  Object.hasOwn(record, key) ? record[key] : undefined

function postFaults({ id: box, returned }: BoxCount, post: Post, counted: PostCount): CountFault[] {
  const faults: CountFault[] = []
  const fault = (code: CountFault["code"], difference: number, candidate?: string) =>
    faults.push({ code, box, post: post.id, difference, candidate })
  const { valid, candidates, others } = counted
  if (valid + counted.void !== returned) fault("ballots_sum", valid + counted.void - returned)
  for (const name of post.candidates) if (!ownValue(candidates, name)) fault("candidate_missing", -valid, name)
  for (const [name, marks] of Object.entries(candidates)) {
    const all = sumOf(Object.values(marks))
    if (!post.candidates.includes(name)) fault("candidate_unknown", all, name)
    else if (all !== valid) fault("candidate_sum", all - valid, name)
  }
  for (const [name, votes] of Object.entries(others)) {
    if (post.candidates.some((candidate) => mayBeSamePerson(candidate, name)))
      fault("write_in_is_candidate", votes, name)
    else if (votes > valid) fault("write_in_exceeds_valid", votes - valid, name)
  }
  // A ballot with more marks than seats is void (选举法 art. 44), so the valid ones cannot hold more than this.
  const beyond =
    sumOf([...Object.values(candidates).map((marks) => marks.for), ...Object.values(others)]) - post.seats * valid
  if (beyond > 0) fault("too_many_marks", beyond)
  return faults
}

/** Everything that does not add up on the sheet of one box. */
export function boxFaults(box: BoxCount, posts: readonly Post[]): CountFault[] {
  const unknown = Object.keys(box.posts).filter((id) => !posts.some((post) => post.id === id))
  return [
    ...unknown.map((post): CountFault => ({ code: "post_unknown", box: box.id, post, difference: box.returned })),
    ...posts.flatMap((post): CountFault[] => {
      const counted = ownValue(box.posts, post.id)
      return counted
        ? postFaults(box, post, counted)
        : [{ code: "post_missing", box: box.id, post: post.id, difference: -box.returned }]
    }),
  ]
}

function wholeFaults({ members, present, issued, quorum, boxes }: BallotCount): CountFault[] {
  const differences: [CountFault["code"], number][] = [
    ["present_exceeds_members", Math.max(0, present - members)],
    ["no_quorum", quorum ? Math.min(0, present - neededFor(quorum, members)) : 0],
    ["issued_not_present", issued - present],
    // More ballots than voters make an election void (选举法 art. 44).
    ["returned_exceeds_issued", Math.max(0, sumOf(boxes.map(({ returned }) => returned)) - issued)],
  ]
  return differences.flatMap(([code, difference]) =>
    difference === 0 ? [] : { code, box: null, post: null, difference },
  )
}

/** Votes for candidates and write-ins over all boxes, most first; equal ones in the order of the ballot. */
function votesFor(post: Post, boxes: readonly BoxCount[]): [name: string, votes: number][] {
  const votes = new Map(post.candidates.map((name) => [name, 0]))
  const add = (name: string, more: number) => votes.set(name, (votes.get(name) ?? 0) + more)
  for (const counted of boxes.flatMap((box) => ownValue(box.posts, post.id) ?? [])) {
    for (const [name, marks] of Object.entries(counted.candidates)) add(name, marks.for)
    for (const [name, more] of Object.entries(counted.others)) add(name, more)
  }
  return [...votes].sort((a, b) => b[1] - a[1])
}

/** Who takes the first `places` of a list sorted by votes, and who ties for the last of them. */
export function leadersOf(
  ranked: readonly (readonly [string, number])[],
  places: number,
): { sure: string[]; tied: string[] } {
  const firstOut = ranked[places]?.[1] ?? -1
  const sure = ranked.filter(([, votes]) => votes > firstOut).map(([name]) => name)
  const tied = sure.length < places ? ranked.filter(([, votes]) => votes === firstOut).map(([name]) => name) : []
  return { sure, tied }
}

/**
 * Whether so many votes can elect this person: more than half of all members (地方组织法 art. 25). A run-off is held between
 * those who tied, and more votes win it (地方组织法 art. 29, 选举法 art. 45).
 */
const mayWin = ({ members, runOffNeedsMajority }: BallotCount, post: Post, name: string, votes: number): boolean =>
  post.runOff && !runOffNeedsMajority ? votes > 0 && post.candidates.includes(name) : votes >= majorityOf(members)

type Count = { posts: PostResult[]; faults: CountFault[] }

/** `countBallots` with the names of write-ins exactly as they stand on the sheets. */
export function countAsWritten(given: BallotCount, found: readonly CountFault[] = []): Count {
  const faults = [...wholeFaults(given), ...given.boxes.flatMap((box) => boxFaults(box, given.posts)), ...found]
  const posts = given.posts.map((post): PostResult => {
    const ranked = votesFor(post, given.boxes)
    const sound = faults.every((fault) => fault.post !== null && fault.post !== post.id)
    const { sure, tied } = leadersOf(
      ranked.filter(([name, votes]) => sound && mayWin(given, post, name, votes)),
      post.seats,
    )
    return { id: post.id, elected: sure, tied, open: post.seats - sure.length, votes: Object.fromEntries(ranked) }
  })
  return { posts, faults }
}

/**
 * Checks a count and finds who is elected: those with the most votes among those who may win (地方组织法 art. 29). Nobody is
 * elected to a post whose figures have a fault.
 */
export function countBallots(given: BallotCount): Count {
  const boxes = withOneSpelling(given.boxes)
  return countAsWritten({ ...given, boxes }, ambiguousWriteIns(boxes))
}

/** A fault as a refusal; its words name the cause and the remedy. */
export const faultRefusal = ({ code, box, post, difference, candidate }: CountFault) =>
  ({
    code: `count_${code}`,
    box: box ?? "",
    post: post ?? "",
    candidate: candidate ?? "",
    difference: Math.abs(difference),
    sign: difference > 0 ? "more" : "fewer",
  }) as const
