import { expect, test } from "vitest"
import { findConflict, hasHolder, isLive, minutesWorked, openPlaces } from "@/lib/session/shifts/rules/conflicts"
import { type FillProposal, proposeFill } from "@/lib/session/shifts/rules/fill"
import type { Engagement, RotaFacts, RotaShift } from "@/lib/session/shifts/schema"
import { fillProver } from "@/tests/support/shifts/highs"
import { anyRota, engagement, rotaShift } from "@/tests/support/shifts/rotas"

const rota = (shifts: RotaShift[], helperIds: string[], engagements: Record<string, Engagement[]> = {}): RotaFacts => ({
  shifts,
  helperIds,
  engagements: new Map(Object.entries(engagements)),
})
const by = (...ids: string[]) => ({ holders: ids.map((id) => ({ id, confirmed: false })) })
const seeds = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1)

const withAdded = (facts: RotaFacts, added: FillProposal["added"]): RotaFacts => ({
  ...facts,
  shifts: facts.shifts.map((shift) => {
    const ids = added.filter(({ shiftId }) => shiftId === shift.id).map(({ participationId }) => participationId)
    return { ...shift, holders: [...shift.holders, ...by(...ids).holders] }
  }),
})

test.each<[string, RotaFacts, string[]]>([
  ["without helpers nobody is added", rota([rotaShift("a", 8, 10)], []), []],
  [
    "a holder stays and is not added again",
    rota([rotaShift("a", 8, 10, { needed: 3, ...by("ann") })], ["ann", "bo", "bo"]),
    ["a bo"],
  ],
  [
    "shifts that are over or cancelled get nobody, and one that has begun does",
    rota([rotaShift("a", 0, 1), rotaShift("b", 0.5, 2), rotaShift("c", 8, 9, { cancelled: true })], ["ann"]),
    ["b ann"],
  ],
  [
    "a cancelled shift does not keep its holder from another",
    rota([rotaShift("a", 8, 10, { cancelled: true, ...by("ann") }), rotaShift("b", 8, 10)], ["ann"]),
    ["b ann"],
  ],
  [
    "a shift may begin when a talk ends",
    rota([rotaShift("a", 8, 10)], ["ann"], { ann: [engagement("speaking", 7, 8)] }),
    ["a ann"],
  ],
  [
    "the only one who can take the later shift is saved for it",
    rota([rotaShift("a", 8, 10), rotaShift("b", 9, 12)], ["ann", "bo"], { bo: [engagement("away", 11, 12)] }),
    ["a bo", "b ann"],
  ],
  [
    "two short shifts come before one long one",
    rota([rotaShift("a", 8, 12), rotaShift("b", 8, 10), rotaShift("c", 10, 12)], ["ann"]),
    ["b ann", "c ann"],
  ],
  [
    "hours already worked count",
    rota([rotaShift("a", 0, 1, by("ann")), rotaShift("b", 8, 9)], ["ann", "bo"]),
    ["b bo"],
  ],
  [
    "nobody hurries to another place when the other can stay",
    rota(
      [
        rotaShift("a", 8, 10, { place: "Door", ...by("ann") }),
        rotaShift("b", 8, 10, { place: "Desk", ...by("bo") }),
        rotaShift("c", 10, 12, { place: "Desk" }),
        rotaShift("d", 10, 12, { place: "Door" }),
      ],
      ["ann", "bo"],
    ),
    ["c bo", "d ann"],
  ],
  [
    "nobody works six hours on end when both can have a break",
    rota(
      [
        rotaShift("a", 5, 8, by("bo")),
        rotaShift("b", 8, 11, by("ann")),
        rotaShift("c", 11, 14),
        rotaShift("d", 15, 18),
      ],
      ["ann", "bo"],
    ),
    ["c bo", "d ann"],
  ],
])("%s", (_, facts, expected) => {
  expect(proposeFill(facts, 60).added.map((row) => `${row.shiftId} ${row.participationId}`)).toEqual(expected)
})

test("no desk is left empty while another has two", () => {
  const facts = rota([rotaShift("a", 8, 10, { needed: 2 }), rotaShift("b", 8, 10, { needed: 2 })], ["ann", "bo"])
  expect(proposeFill(facts, 0).added.map(({ shiftId }) => shiftId)).toEqual(["a", "b"])
})

test("each helper who is not on an open shift counts under one cause", () => {
  const facts = rota(
    [rotaShift("a", 8, 10, { needed: 4, ...by("guest") }), rotaShift("b", 9, 11, by("di"))],
    ["ann", "bo", "cy", "di", "ed", "flo"],
    {
      ann: [engagement("speaking", 8, 9), engagement("away", 9, 12)],
      bo: [engagement("speaking", 9, 10)],
      cy: [engagement("duty", 0, 24)],
      flo: [engagement("away", 0, 9)],
    },
  )
  expect(proposeFill(facts, 0).open).toEqual([
    { shiftId: "a", places: 2, why: { away: 2, speaking: 1, duty: 1, shift: 1, helpers: 5 } },
  ])
})

test("the fingerprint changes with the people and the hours, and not with the clock", () => {
  const seen = (id: string, to: number, now = 0) => proposeFill(rota([rotaShift("a", 8, to)], [id]), now).seen
  expect(seen("ann", 10, 5)).toBe(seen("ann", 10))
  expect(new Set([seen("ann", 10), seen("bo", 10), seen("ann", 11)]).size).toBe(3)
})

test("random rotas get no conflict, and a place stays open only if nobody is free for it", () => {
  const now = 10 * 60
  const reached = { full: 0, short: 0 }
  for (const seed of seeds(40)) {
    const shape = { shifts: 20, helpers: 4 + (seed % 16), days: 2, needed: 3, engagements: 2, byHand: 0.4 }
    const facts = anyRota(seed, { ...shape, hours: [1, 1.5, 3] })
    const proposal = proposeFill(facts, now)
    expect(proposeFill(structuredClone(facts), now)).toEqual(proposal)
    const after = withAdded(facts, proposal.added)
    for (const { shiftId, participationId } of proposal.added) {
      const shift = after.shifts.find(({ id }) => id === shiftId) ?? expect.unreachable()
      expect(findConflict(after, participationId, shift)).toBeNull()
      expect(isLive(shift, now)).toBe(true)
      expect(new Set(shift.holders.map(({ id }) => id)).size).toBe(shift.holders.length)
      expect(shift.holders.length).toBeLessThanOrEqual(shift.needed)
    }
    const short = after.shifts.filter((shift) => isLive(shift, now) && openPlaces(shift) > 0)
    expect(proposal.open.map(({ shiftId, places, why }) => [shiftId, places, why.helpers, why.shift])).toEqual(
      short.map((shift) => {
        const causes = facts.helperIds.filter((id) => !hasHolder(shift, id)).map((id) => findConflict(after, id, shift))
        expect(causes).not.toContain(null)
        return [shift.id, openPlaces(shift), causes.length, causes.filter((cause) => cause?.kind === "shift").length]
      }),
    )
    reached[short.length > 0 ? "short" : "full"]++
  }
  expect(Math.min(reached.full, reached.short)).toBeGreaterThan(5)
})

/** Every way to add helpers without a conflict. */
function everyFill(facts: RotaFacts): FillProposal["added"][] {
  let fills: FillProposal["added"][] = [[]]
  for (const [at, { id: shiftId }] of facts.shifts.entries())
    for (const participationId of facts.helperIds)
      fills = fills.flatMap((added) => {
        const after = withAdded(facts, added)
        const shift = after.shifts[at] as RotaShift
        const fits =
          openPlaces(shift) > 0 && !hasHolder(shift, participationId) && !findConflict(after, participationId, shift)
        return fits ? [added, [...added, { shiftId, participationId }]] : [added]
      })
  return fills
}

test("on small rotas, trying everything fills no more places, and shares the same places no more evenly", () => {
  for (const seed of seeds(60)) {
    const facts = anyRota(seed, {
      shifts: 6,
      helpers: 3,
      days: 1,
      needed: 2,
      engagements: 1,
      hours: [1, 2, 3.5],
      byHand: 0.3,
    })
    const { added } = proposeFill(facts, 0)
    const fills = everyFill(facts)
    expect(added.length, `seed ${seed}`).toBe(Math.max(...fills.map(({ length }) => length)))
    const placesOf = (fill: typeof added) => fill.map(({ shiftId }) => shiftId).join()
    const unevenness = (fill: typeof added) =>
      facts.helperIds.reduce((sum, id) => sum + minutesWorked(withAdded(facts, fill), id) ** 2, 0)
    const alike = fills.filter((fill) => placesOf(fill) === placesOf(added))
    expect.soft(unevenness(added), `seed ${seed}`).toBe(Math.min(...alike.map(unevenness)))
  }
})

test("on tight rotas it fills as many places as HiGHS", async () => {
  const prove = await fillProver()
  for (const seed of seeds(6)) {
    const facts = anyRota(seed, {
      shifts: 40,
      helpers: 12,
      days: 1,
      needed: 3,
      engagements: 4,
      hours: [1, 2, 3.5],
      byHand: 0.2,
    })
    expect(proposeFill(facts, 0).added.length, `seed ${seed}`).toBe(prove(facts, 0))
  }
})
