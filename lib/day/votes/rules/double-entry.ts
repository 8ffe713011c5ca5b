import { normaliseDigits, normaliseName } from "@/lib/core/names/rules/normalise"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { type BallotCount, type BoxCount, MARKS, type Mark, type Marks, type PostCount } from "../schema/count"
import type { ElectionPost, KeptElection, TypedSheet } from "../schema/election"
import { boxIdsOf } from "./boxes"
import { isConfirmedWithoutRules, marksOf, nextRoundOf, rulesOf } from "./candidates"
import { boxFaults, countAsWritten, countBallots, faultRefusal, sumOf } from "./count"

/** The posts as the count takes them. */
function countedPosts(election: KeptElection): BallotCount["posts"] {
  const rules = rulesOf(election)
  return election.setup.posts.map((post) => ({ ...post, seats: marksOf(post, rules), runOff: post.round === "runOff" }))
}

/** A typed sheet under the names of posts and candidates. Refuses returned_differs, write_in_unreadable, and the first fault of its sums. */
function readTypedSheet({ boxId, returned, posts: typed }: TypedSheet, election: KeptElection): Outcome<BoxCount> {
  const found = election.setup.returned?.[boxId] ?? returned
  if (found !== returned) return refuse({ code: "returned_differs", box: boxId, found, counted: returned })
  const posts = countedPosts(election)
  const counts: [string, PostCount][] = []
  for (const [at, post] of posts.entries()) {
    const figures = typed[at]
    if (!figures) continue
    const others = new Map<string, number>()
    for (const line of figures.others) {
      const [, written, votes] = /^(\D*[^\d\s:：，,])[\s:：，,]*(\d{1,5})票?$/.exec(normaliseDigits(line)) ?? []
      if (!written || others.has(normaliseName(written))) return refuse({ code: "write_in_unreadable", line })
      others.set(normaliseName(written), Number(votes))
    }
    const candidates = Object.fromEntries(
      figures.candidates.map((marks, place) => [post.candidates[place] ?? "", marks]),
    )
    counts.push([post.id, { ...figures, candidates, others: Object.fromEntries(others) }])
  }
  const box = { id: boxId, returned, posts: Object.fromEntries(counts) }
  const [fault] = boxFaults(box, posts)
  return fault ? refuse(faultRefusal(fault)) : accept(box)
}

type Field = { post: string; name: string; field: "returned" | "valid" | "void" | Mark }

function fieldsOf({ returned, posts }: BoxCount): Map<string, Field & { value: number }> {
  const all: (Field & { value: number })[] = [{ post: "", name: "", field: "returned", value: returned }]
  for (const [post, counted] of Object.entries(posts)) {
    for (const field of ["valid", "void"] as const) all.push({ post, name: "", field, value: counted[field] })
    for (const [name, marks] of Object.entries<Marks>(counted.candidates))
      for (const field of MARKS) all.push({ post, name, field, value: marks[field] ?? 0 })
    for (const [name, value] of Object.entries(counted.others)) all.push({ post, name, field: "for", value })
  }
  return new Map(all.map((figure) => [JSON.stringify([figure.post, figure.name, figure.field]), figure]))
}

/** The fields in which two typings differ, without their values: each typist has to look at the paper again. */
function differingFields(first: BoxCount, second: BoxCount): Field[] {
  const a = fieldsOf(first)
  const b = fieldsOf(second)
  return [...new Map([...a, ...b])].flatMap(([key, { value: _, ...field }]) =>
    (a.get(key)?.value ?? 0) === (b.get(key)?.value ?? 0) ? [] : field,
  )
}

/** How far each box has come. A box is `agreed` when two people have typed the same. */
export const boxStates = ({ setup, sheets }: KeptElection) =>
  boxIdsOf(setup).map((id) => {
    const own = sheets.filter(({ figures }) => figures.id === id)
    const [first, second] = own
    const differences = first && second ? differingFields(first.figures, second.figures) : []
    const state: "empty" | "once" | "different" | "agreed" = !first
      ? "empty"
      : !second
        ? "once"
        : differences.length > 0
          ? "different"
          : "agreed"
    return { id, state, sheets: own, differences }
  })

/** The count of an election; null until all its boxes are agreed. */
export function electionCount(election: KeptElection) {
  const states = boxStates(election)
  if (!election.figures || states.some(({ state }) => state !== "agreed")) return null
  const { tally, quorum } = election.figures
  const boxes = states.flatMap(({ sheets }) => sheets[0]?.figures ?? [])
  const given = {
    members: tally.due,
    present: tally.inside,
    issued: tally.inside,
    quorum: quorum?.share ?? null,
    runOffNeedsMajority: rulesOf(election).runOff === "majority",
    posts: countedPosts(election),
    boxes,
  }
  const { posts, faults } = isConfirmedWithoutRules(election) ? countAsWritten(given) : countBallots(given)
  const results = election.setup.posts.flatMap((post) =>
    posts.filter(({ id }) => id === post.id).map((result) => ({ post, result })),
  )
  return { ...given, returned: sumOf(boxes.map(({ returned }) => returned)), faults, results }
}
export type ElectionCount = NonNullable<ReturnType<typeof electionCount>>

/** The ballots found in each box: as reported before the count, or else as counted. Null while that is not known. */
export function returnedByBox(election: KeptElection): Readonly<Record<string, number>> | null {
  const boxes = electionCount(election)?.boxes
  return election.setup.returned ?? (boxes ? Object.fromEntries(boxes.map(({ id, returned }) => [id, returned])) : null)
}

/** Whether more ballots came back than were issued, which makes a round void (选举法 art. 44). */
export const isVoid = (election: KeptElection): boolean =>
  sumOf(Object.values(returnedByBox(election) ?? {})) > (election.figures?.tally.inside ?? 0)

/** How many of the issued ballots did not come back; 0 while that is not known. */
export function ballotsMissing(election: KeptElection): number {
  const returned = returnedByBox(election)
  return returned ? Math.max(0, (election.figures?.tally.inside ?? 0) - sumOf(Object.values(returned))) : 0
}

/** The posts of the next round: all of them after an annulled one. None while this round is under way, or after a withdrawn rehearsal. */
export function postsToFollow(election: KeptElection): ElectionPost[] {
  if (election.state === "annulled") return election.setup.rehearsed ? [] : election.setup.posts
  const counted = election.state === "announced" ? electionCount(election) : null
  return counted?.results.flatMap(({ post, result }) => nextRoundOf(post, result, rulesOf(election)) ?? []) ?? []
}

/** Two people type a box. Each may correct their own typing until the two agree. */
export const mayTypeBox = ({ state, sheets }: ReturnType<typeof boxStates>[number], userId: string): boolean =>
  state !== "agreed" && sheets.filter(({ typistId }) => typistId !== userId).length < 2

/** A user's typing of a box. Refuses no_such_entry, box_typed_twice when two others have typed it or the two agree, and as `readTypedSheet`. */
export function readTyping(typed: TypedSheet, election: KeptElection, userId: string): Outcome<BoxCount> {
  const box = boxStates(election).find(({ id }) => id === typed.boxId)
  if (!box) return refuse({ code: "no_such_entry" })
  return mayTypeBox(box, userId) ? readTypedSheet(typed, election) : refuse({ code: "box_typed_twice" })
}

/** The ballots found in each box, from a list in their order. Refuses no_such_entry, and returned_differs where a typed sheet says otherwise. */
export function readReturned(
  found: readonly number[],
  { setup, sheets }: KeptElection,
): Outcome<Record<string, number>> {
  const boxes = boxIdsOf(setup)
  if (boxes.length !== found.length) return refuse({ code: "no_such_entry" })
  const returned = Object.fromEntries(boxes.map((box, at) => [box, found[at] ?? 0]))
  const other = sheets.find(({ figures }) => figures.returned !== returned[figures.id])?.figures
  return other
    ? refuse({ code: "returned_differs", box: other.id, found: returned[other.id] ?? 0, counted: other.returned })
    : accept(returned)
}

/** The count that can be confirmed. Refuses boxes_not_agreed, and its first fault. */
export function soundCount(election: KeptElection): Outcome<ElectionCount> {
  const counted = electionCount(election)
  if (!counted) return refuse({ code: "boxes_not_agreed" })
  const [fault] = counted.faults
  return fault ? refuse(faultRefusal(fault)) : accept(counted)
}

/** How far a round has come whose ballots were issued. */
export function countingStage(election: KeptElection): "void" | "counted" | "counting" | "voting" {
  if (isVoid(election)) return "void"
  return soundCount(election).ok ? "counted" : election.setup.returned ? "counting" : "voting"
}
