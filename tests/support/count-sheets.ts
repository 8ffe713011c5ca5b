import { countBallots, sumOf } from "@/lib/day/votes/rules/count"
import type { BallotCount, PostCount } from "@/lib/day/votes/schema/count"
import { randomOf } from "./random"

type Random = (below: number) => number

function markedBallots(
  random: Random,
  returned: number,
  { seats, candidates }: BallotCount["posts"][number],
): PostCount {
  const counted: PostCount = {
    valid: 0,
    void: 0,
    others: {},
    candidates: Object.fromEntries(candidates.map((name) => [name, { for: 0, against: 0, abstain: 0 }])),
  }
  for (let ballot = 0; ballot < returned; ballot++) {
    const marks = candidates.map(() => (["for", "for", "against", "abstain"] as const)[random(4)] ?? "for")
    const writeIn = Number(random(15) === 0)
    const valid = marks.filter((mark) => mark === "for").length + writeIn <= seats
    counted[valid ? "valid" : "void"] += 1
    if (!valid) continue
    for (const [at, sums] of Object.values(counted.candidates).entries()) sums[marks[at] ?? "for"] += 1
    if (writeIn) counted.others.另选 = (counted.others.另选 ?? 0) + 1
  }
  return counted
}

/** A count that is right, because it is made by marking ballots one by one. */
function honestCount(random: Random): BallotCount {
  const posts = ["甲", "乙"].map((id) => {
    const seats = 1 + random(3)
    return { id, seats, candidates: Array.from({ length: seats + 1 + random(2) }, (_, at) => `${id}${at}`) }
  })
  const boxes = Array.from({ length: 1 + random(3) }, (_, at) => {
    const returned = 10 + random(15)
    return {
      id: String(at + 1),
      returned,
      posts: Object.fromEntries(posts.map((post) => [post.id, markedBallots(random, returned, post)])),
    }
  })
  const present = sumOf(boxes.map(({ returned }) => returned)) + random(3)
  return { members: present + random(5), present, issued: present, quorum: "twoThirds", posts, boxes }
}

/** Changes one figure that is part of a sum. Returns the box in which, or null for the head of the count. */
function mistype(given: BallotCount, by: number, random: Random): string | null {
  const of = (box: string | null, owner: object, ...fields: string[]) =>
    fields.map((field) => ({ box, owner: owner as Record<string, number>, field }))
  const figures = [
    ...of(null, given, "present", "issued"),
    ...given.boxes.flatMap((box) => [
      ...of(box.id, box, "returned"),
      ...Object.values(box.posts).flatMap((post) => [
        ...of(box.id, post, "valid", "void"),
        ...Object.values(post.candidates).flatMap((marks) => of(box.id, marks, "for", "against", "abstain")),
      ]),
    ]),
  ]
  const { box, owner, field } = figures[random(figures.length)] as (typeof figures)[number]
  const value = owner[field] ?? 0
  owner[field] = value >= by && random(2) === 0 ? value - by : value + by
  return box
}

/** Tries so many counts as they are and with one wrong figure, which must be found with its box and its difference. */
export function tryMistypedCounts(times: number): { missed: number; falseAlarms: number } {
  const random = randomOf(117)
  const found = { missed: 0, falseAlarms: 0 }
  for (let round = 0; round < times; round++) {
    const given = honestCount(random)
    if (countBallots(given).faults.length > 0) found.falseAlarms += 1
    const by = 1 + random(9)
    const box = mistype(given, by, random)
    if (!countBallots(given).faults.some((fault) => fault.box === box && Math.abs(fault.difference) === by))
      found.missed += 1
  }
  return found
}
