import { expect, test } from "vitest"
import { workingDay } from "@/lib/core/office/rules/working-day"
import { groupedBy } from "@/lib/kernel/grouped"
import { areaOf } from "@/lib/veterans/rules/address"
import { cardsOf, routeMark, teamsWithStaleRoute } from "@/lib/veterans/rules/cards"
import { daysToPlan } from "@/lib/veterans/rules/days"
import { linesOf, type RoundFacts, tallyOf, toursOf } from "@/lib/veterans/rules/lines"
import { nextRound } from "@/lib/veterans/rules/repeat"
import { birthOf } from "@/lib/veterans/rules/roll"
import { moveStop, shareOut } from "@/lib/veterans/rules/share-out"
import type { Veteran } from "@/lib/veterans/schema/veteran"
import { pickerOf, randomOf } from "@/tests/support/random"
import { rounds } from "@/tests/support/rounds"
import { DAYS, rideWith, roundFacts, STREETS, veteran, withStops } from "./facts"

const works = (day: string): boolean => workingDay(day).works
const shared = (facts: RoundFacts, days = DAYS): RoundFacts =>
  withStops(facts, shareOut(facts, linesOf(facts), days, false))
const changed = (facts: RoundFacts, personId: string, change: Partial<Veteran>): RoundFacts => ({
  ...facts,
  veterans: facts.veterans.map((person) => (person.personId === personId ? { ...person, ...change } : person)),
})

test("visited, arranged, declined and missing are the roll after each of thousands of random edits", () => {
  const random = randomOf(30)
  const pick = pickerOf(random)
  const reached = new Set<string>()
  for (let run = 0; run < rounds(50, 200); run++) {
    let facts = roundFacts(12, run % 2 ? { kind: "checkUp", startMinute: 450, endMinute: 570 } : {})
    // The second opinion: who lives and is on the roll, and what was last reported of each.
    const living = new Set(facts.veterans.map(({ personId }) => personId))
    const reported = new Map<string, string>()
    for (let step = 0; step < 50; step++) {
      const { personId, diedOn } = pick(facts.veterans)
      const before = linesOf(facts)
      const line = before.find(({ stop }) => stop.personId === personId)
      const days = DAYS.filter((day) => day >= facts.today)
      const edit = pick([
        "join",
        "house",
        "death",
        "back",
        "leave",
        "report",
        "report",
        "move",
        "move",
        "leader",
        "car",
        "other",
      ])
      if (edit === "join") {
        facts = { ...facts, veterans: [...facts.veterans, veteran(100 + step)] }
        living.add(`v${100 + step}`)
      } else if (edit === "house")
        facts = changed(facts, personId, { address: pick(["", `${pick(STREETS)}1号`, "省城中山路9号"]) })
      else if (edit === "death" || edit === "leave") {
        facts = changed(facts, personId, edit === "death" ? { diedOn: facts.today } : { untilDay: "2027-01-01" })
        living.delete(personId)
      } else if (edit === "back" && diedOn) {
        facts = changed(facts, personId, { diedOn: null, untilDay: null })
        living.add(personId)
      } else if (edit === "report" && line) {
        const result = pick(["visited", "declined", "notMet", ""] as const)
        facts = withStops(facts, [{ personId, result }])
        reported.set(personId, result)
      } else if (edit === "move" && line) {
        const move = {
          teamId: pick(["a", "b"]),
          day: pick(DAYS),
          number: pick([undefined, 1, 99]),
          minute: run % 2 ? 480 : null,
        }
        facts = withStops(facts, moveStop(facts, before, line, move))
        if (reported.get(personId) === "declined") reported.delete(personId)
      } else if (edit === "leader") {
        const leader = random(2) ? null : { personId: "a", name: "a", phone: "" }
        facts = { ...facts, teams: facts.teams.map((team) => (team.id === "a" ? { ...team, leader } : team)) }
      } else if (edit === "car")
        facts = { ...facts, rides: new Map([...facts.rides, [personId, rideWith(random(2) ? "ahead" : null)]]) }
      else if (edit === "other" && random(12) === 0)
        facts = withStops(facts, shareOut(facts, before, days, random(2) === 0))
      else if (edit === "other" && random(4) === 0) facts = { ...facts, today: pick(DAYS) }

      const lines = linesOf(facts)
      const { roll, visited, arranged, declined, missing } = tallyOf(lines)
      const due = facts.veterans
        .map(({ personId: id }) => id)
        .filter((id) => living.has(id) || reported.get(id) === "visited")
      const count = (result: string): number => due.filter((id) => reported.get(id) === result).length
      const isSound = lines.every(
        ({ state, team, stop }) => state !== "arranged" || (team?.leader && stop.day >= facts.today),
      )
      const found = [
        lines
          .map(({ stop }) => stop.personId)
          .sort()
          .join(),
        roll,
        visited + arranged + declined + missing,
        visited,
        declined,
        isSound,
      ]
      const wanted = [due.sort().join(), due.length, due.length, count("visited"), count("declined"), true]
      expect(found.join(" "), `run ${run}, step ${step}: ${edit}`).toBe(wanted.join(" "))
      for (const { state, why } of lines) reached.add(why ?? state)
    }
  }
  expect([...reached].sort().join(" ")).toBe(
    "arranged declined far noAddress noCar noLeader noRide notMet notToday overdue unplanned visited",
  )
})

test("visits are shared out whole, a household together and each street in one go, and a newcomer moves nobody to another tour", () => {
  const facts = shared(changed(roundFacts(42), "v7", { address: "和平街 0 号" }))
  const lines = linesOf(facts)
  expect(tallyOf(lines)).toMatchObject({ arranged: 42, missing: 0 })
  expect(new Set(lines.map(({ stop }) => stop.teamId))).toEqual(new Set(["a", "b"]))
  const [first, second] = ["v0", "v7"].map((id) => lines.find(({ stop }) => stop.personId === id))
  expect([second.stop.teamId, second.stop.day, second.minute]).toEqual([
    first.stop.teamId,
    first.stop.day,
    first.minute,
  ])
  for (const tour of toursOf(lines)) {
    const areas = tour.map(({ area }) => area).filter((area, at, all) => area !== all[at - 1])
    expect(areas).toEqual([...new Set(areas)])
    for (const street of groupedBy(tour, ({ area }) => area).values()) {
      const houses = street.map(({ address }) => Number(/\d+/.exec(address)?.[0]))
      expect(houses).toEqual(houses.toSorted((a, b) => a - b))
    }
    expect(tour.every(({ minute }) => minute < 720 || (minute >= 840 && minute <= 1020))).toBe(true)
  }
  const later = linesOf(shared({ ...facts, veterans: [...facts.veterans, veteran(42)] }))
  const tourOf = ({ stop }: (typeof lines)[number]): string => `${stop.teamId} ${stop.day}`
  expect(later.slice(0, 42).map(tourOf)).toEqual(lines.map(tourOf))
  expect(later[42].state).toBe("arranged")
})

test("whoever finds no time stays missing", () => {
  const { arranged, missing } = tallyOf(linesOf(shared(roundFacts(42, { endMinute: 660 }), DAYS.slice(0, 1))))
  expect(arranged).toBeLessThanOrEqual(12)
  expect(arranged + missing).toBe(42)
})

test("a check-up gives days and teams even shares, and up to three neighbours one arrival within its hours", () => {
  const lines = linesOf(shared(roundFacts(42, { kind: "checkUp", startMinute: 450, endMinute: 570 })))
  expect(toursOf(lines).map(({ length }) => length)).toEqual([7, 7, 7, 7, 7, 7])
  const arrivals = [...groupedBy(lines, ({ stop, minute }) => `${stop.day} ${minute}`).values()]
  expect(arrivals.filter((load) => load.length > 3 || load.some(({ area }) => area !== load[0].area))).toEqual([])
  expect(arrivals.length).toBeLessThanOrEqual(18)
  expect(lines.every(({ minute }) => minute >= 450 && minute <= 570)).toBe(true)
})

test("a stop that is moved without a number goes beside its neighbours, and with one to that place", () => {
  const stops = [0, 1, 2].map((position) => ({ personId: `v${position}`, teamId: "a", day: DAYS[0], position }))
  const facts = withStops(roundFacts(7), stops)
  const lines = linesOf(facts)
  const order = (number?: number) =>
    moveStop(facts, lines, lines[6], { teamId: "a", day: DAYS[0], number, minute: null }).map(
      ({ personId }) => personId,
    )
  expect(order()).toEqual(["v0", "v1", "v6", "v2"])
  expect(order(1)).toEqual(["v6", "v0", "v1", "v2"])
})

test("a route greets no spouse who has died, and is stale after a death but not after a visit", () => {
  const planned = shared(changed(changed(roundFacts(4), "v0", { spouse: "老干部1" }), "v1", { spouse: "老干部0" }))
  const printed = (id: string): string => routeMark(cardsOf(planned, linesOf(planned), id))
  const facts = { ...planned, teams: planned.teams.map((team) => ({ ...team, printed: printed(team.id) })) }
  const cards = (now: RoundFacts) => ["a", "b"].flatMap((id) => cardsOf(now, linesOf(now), id))
  expect(cards(facts).find(({ personId }) => personId === "v0")?.spouse).toBe("老干部1")
  const visited = withStops(facts, [{ personId: "v2", result: "visited" }])
  expect(teamsWithStaleRoute(visited, linesOf(visited))).toEqual([])
  const after = changed(facts, "v1", { diedOn: "2027-01-19" })
  expect(JSON.stringify(cards(after))).not.toContain("老干部1")
  expect(teamsWithStaleRoute(after, linesOf(after))).not.toEqual([])
})

test.each([
  ["week", "送报", "2026-12-28", "送报", "2027-01-04"],
  ["month", "2027年1月送报", "2027-01-31", "2027年2月送报", "2027-02-28"],
  ["quarter", "2026年第四季度体检", "2026-12-28", "2027年第一季度体检", "2027-03-28"],
  ["quarter", "Check-up Q1 2027", "2027-03-01", "Check-up Q2 2027", "2027-06-01"],
  ["year", "2027年七一慰问", "2027-06-28", "2028年七一慰问", "2028-06-28"],
  // 春节 is on 6 February 2027 and on 26 January 2028.
  ["spring", "2027年春节慰问", "2027-01-27", "2028年春节慰问", "2028-01-16"],
  // 重阳 is on 8 October 2027 and on 26 October 2028.
  ["ninth", "重阳慰问", "2027-10-08", "重阳慰问", "2028-10-26"],
] as const)("repeated by %s, “%s” of %s is followed by “%s” of %s", (repeat, title, fromDay, nextTitle, nextDay) => {
  const next = nextRound({ repeat, title, fromDay, untilDay: fromDay, everyDay: true }, fromDay, works)
  expect(next).toEqual({ repeat, title: nextTitle, fromDay: nextDay, untilDay: nextDay })
})

test.each([
  // 中秋 is on 15 September 2027 and on 3 October 2028.
  ["moon", false, "2028-09-28", "2028-09-29"],
  ["moon", true, "2028-10-01", "2028-10-02"],
  ["year", false, "2028-09-13", "2028-09-14"],
] as const)(
  "a yearly round (%s, on days off too: %s) comes again from %s to %s",
  (repeat, everyDay, fromDay, untilDay) => {
    const round = { repeat, everyDay, title: "慰问", fromDay: "2027-09-13", untilDay: "2027-09-14" }
    expect(nextRound(round, "2027-09-14", works)).toMatchObject({ fromDay, untilDay })
  },
)

test("who was examined and has died since stays counted and waits for no car, unless the report is of a later day", () => {
  const planned = shared(roundFacts(2, { kind: "checkUp", startMinute: 450, endMinute: 570 }))
  const examined = withStops(planned, [{ personId: "v0", result: "visited", visitedOn: DAYS[0], carAsked: true }])
  const lineAfter = (diedOn: string) =>
    linesOf(changed({ ...examined, today: DAYS[2] }, "v0", { diedOn })).find(({ stop }) => stop.personId === "v0")
  expect(lineAfter(DAYS[0])).toMatchObject({ state: "visited", why: null, stage: null, carless: [] })
  expect(lineAfter("2027-01-24")).toBeUndefined()
})

test("rounds that are over are skipped, and a single round has no next", () => {
  const round = { title: "送报", fromDay: "2027-01-04", untilDay: "2027-01-05", everyDay: false }
  expect(nextRound({ ...round, repeat: "week" }, "2027-01-27", works)?.fromDay).toBe("2027-02-01")
  expect(nextRound({ ...round, repeat: "none" }, "2027-01-04", works)).toBeNull()
})

test.each([
  ["2027-01-20", 0, DAYS[1], [DAYS[0], DAYS[2]]],
  [DAYS[0], 600, "", DAYS.slice(1)],
  [DAYS[2], 600, "", [DAYS[2]]],
  [DAYS[2], 600, DAYS[2], []],
  ["2027-01-28", 0, "", []],
])("on %s at minute %i with %j off, stops go on %j", (today, minute, off, days) => {
  expect(daysToPlan(roundFacts(0).round, { today, minute }, (day) => day !== off)).toEqual(days)
})

test.each([
  ["城关镇和平街12号2单元301", "", "城关镇和平街"],
  ["东关街道文昌路８号", "", "东关街道文昌路"],
  ["城关镇滨河小区3栋", "", "滨河小区"],
  ["老城干休所2号楼", "", "县干休所"],
  ["12 Elm Street, flat 3", "", "Elm Street"],
  ["和平街1号", "干休所", "县干休所"],
])("%s with the area %j is at %s", (address, entered, area) => {
  const places = [
    { id: "1", name: "滨河小区", otherNames: [] },
    { id: "2", name: "县干休所", otherNames: ["干休所"] },
  ]
  expect(areaOf(address, entered, places)).toBe(area)
})

test.each([
  ["1938.5", "1938-05"],
  ["1938年5月12日", "1938-05-12"],
  ["１９３８／１２", "1938-12"],
  ["19380512", "1938-05-12"],
  ["193805", "1938-05"],
  ["1938年", "1938"],
  ["1938-02-30", null],
  ["88岁", null],
])("the date of birth %s is %j", (written, read) => {
  expect(birthOf(written)).toBe(read)
})
