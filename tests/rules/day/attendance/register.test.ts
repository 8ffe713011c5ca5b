import { expect, it } from "vitest"
import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { attendanceSettings } from "@/lib/core/events/schema/attendance"
import { outOfOffice, suspendedAt } from "@/lib/core/presence/rules/mandates"
import { checkInCode, codeDigest } from "@/lib/day/attendance/rules/codes"
import { isStillIn, repeatsOf } from "@/lib/day/attendance/rules/door"
import { dayStanding, NO_MOVEMENTS, replay } from "@/lib/day/attendance/rules/fold"
import { LEGAL_QUORUM, quorumRuleOf } from "@/lib/day/attendance/rules/quorum"
import { chairSentence } from "@/lib/day/attendance/rules/tally"
import type {
  DayStanding,
  EntryKind,
  EntryWay,
  LogEntry,
  MeetingTimes,
  RollPerson,
} from "@/lib/day/attendance/schema/register"
import { advanceClock, correctedTime } from "@/lib/kernel/device-clock"
import { wordsFor } from "@/lib/platform/messages"
import { randomOf } from "@/tests/rules/seating/constraints/small"

const MINUTE = 60_000
const times: MeetingTimes = { startsAt: 100 * MINUTE, endedAt: null, lateMinutes: 5, counted: false }

/** "IN 90, OUT 110 seat, VOID 111 code 1": kind, minute, way, and the place of the entry that is taken back. */
const logOf = (text: string): LogEntry[] =>
  text
    .split(", ")
    .filter(Boolean)
    .map((part, place) => {
      const [kind, minute, way = "code", voids = ""] = part.split(" ")
      return {
        nonce: String(place),
        participationId: "p",
        kind: kind as EntryKind,
        way: way as EntryWay,
        at: Number(minute) * MINUTE,
        door: "东门",
        voids,
      }
    })
const movesOf = (text: string) => replay(logOf(text)).get("p") ?? NO_MOVEMENTS
const ENDED = { endedAt: 200 * MINUTE }

it.each<[string, DayStanding, Partial<MeetingTimes>?, RollPerson["away"]?]>([
  ["", "awaited"],
  ["", "absent", { counted: true }],
  ["", "absent", ENDED],
  ["ASKS_LEAVE 90", "awaited"],
  ["", "excused", ENDED, "onLeave"],
  ["", "represented", {}, "substituted"],
  ["IN 90", "present", {}, "onLeave"],
  ["IN 90, IN 91", "present"],
  ["IN 105", "present"],
  ["IN 106", "late"],
  ["IN 120 seat", "present"],
  ["IN 120 list", "present"],
  ["IN 120, IN 95 paper", "present"],
  ["IN 90, OUT 110", "out"],
  ["IN 90, OUT 110, OUT 111", "out"],
  ["IN 90, OUT 110, IN 120", "present"],
  ["IN 90, OUT 110", "leftEarly", ENDED],
  ["IN 90, OUT 200", "present", ENDED],
  ["OUT 90", "awaited"],
  ["IN 90, VOID 80 code 0", "awaited"],
  ["IN 90, OUT 110, VOID 111 code 1", "present"],
  ["IN 90, IN 95, MISUSE 96 code 1", "present"],
])("%s is %s", (log, standing, more, away) => {
  expect(dayStanding(away, movesOf(log), { ...times, ...more })).toBe(standing)
})

it("six devices with wrong clocks merge to what happened, in 10,000 orders with repeats and broken batches", () => {
  const random = randomOf(13)
  const errors = [0, 3_600_000, -3_600_000, 290_000, -45_000, 86_400_000]
  const inside = new Map<string, boolean>()
  const queues = errors.map((): LogEntry[] => [])
  for (let step = 1; step <= 60; step++) {
    const device = random(6)
    const error = errors[device] ?? 0
    const at = advanceClock(
      { server: 0, wall: error, steady: 0 },
      { wall: error + step * 1000, steady: step * 1000 },
    ).server
    const entry: LogEntry = {
      nonce: `${random(1000)}-${step}`,
      participationId: `p${random(12)}`,
      kind: random(3) ? "IN" : "OUT",
      way: "code",
      door: String(device),
      at,
      voids: "",
    }
    queues[device]?.push(entry)
    if (random(8) === 0) queues[device]?.push({ ...entry, nonce: `void-${step}`, kind: "VOID", voids: entry.nonce })
    else inside.set(entry.participationId, entry.kind === "IN")
  }
  const stateOf = (log: LogEntry[]) =>
    [...replay(log)]
      .map(([id, { steps }]) => `${id} ${steps.map(({ entry, meaning }) => entry.nonce + meaning)}`)
      .sort()
      .join()
  const states = new Set<string>()
  for (let round = 0; round < 10_000; round++) {
    const batches = queues.flatMap((queue) => {
      const cut = random(queue.length)
      return [queue.slice(0, cut), queue.slice(cut).reverse(), queue.slice(random(queue.length), random(queue.length))]
    })
    states.add(
      stateOf(
        batches
          .map((batch) => ({ batch, turn: random(1000) }))
          .sort((a, b) => a.turn - b.turn)
          .flatMap(({ batch }) => batch),
      ),
    )
  }
  expect([...states]).toEqual([stateOf(queues.flat())])
  for (const [id, { arrived, left }] of replay(queues.flat()))
    expect(arrived !== null && left === null, id).toBe(inside.get(id) ?? false)
})

it.each([
  ["runs on", 5000, 5000, 5000],
  ["was set back an hour", 5000 - 3_600_000, 5000, 5000],
  ["slept", 600_000, 10, 600_000],
  ["was set back while the page was closed", -3_600_000, 0, 1],
])("a clock that %s", (_, wall, steady, passed) => {
  expect(advanceClock({ server: 7, wall: 0, steady: 0 }, { wall, steady }).server).toBe(7 + passed)
})

it("moves entries from the future back, in their order", () => {
  expect([500, 4400, 4500].map((at) => correctedTime(at, 4600, 1000))).toEqual([500, 800, 900])
})

it("reads a code however it is typed, and the address on a slip as the same", () => {
  const token = "a-B_".repeat(10).padEnd(43, "x")
  const code = checkInCode(linkTokenHash(token))
  expect(code).toMatch(/^[0-9A-Z]{14}$/)
  const fullWidth = code.replace(/./g, (sign) => String.fromCharCode(sign.charCodeAt(0) + 0xfee0))
  for (const typed of [code.toLowerCase(), ` ${code}\n`, fullWidth, `http://10.0.0.8/p/${token}`])
    expect(codeDigest(typed)).toBe(codeDigest(code))
  expect(codeDigest(codeDigest(code))).not.toBe(codeDigest(code))
})

it("knows who is in office at each moment", () => {
  const change = (participationId: string, cause: string, at: number) => ({ participationId, cause, at: new Date(at) })
  const changes = [change("new", "died", 30), change("old", "resigned", 10), change("new", "elected", 20)]
  expect([9, 10, 20, 30].map((at) => [...outOfOffice(changes, new Date(at))].sort())).toEqual([
    ["new"],
    ["new", "old"],
    ["old"],
    ["new", "old"],
  ])
})

it.each([
  ["PLENARY", {}, "twoThirds"],
  ["PLENARY", { body: "committee" }, "moreThanHalf"],
  ["PRESIDIUM", { localQuorum: { presidium: "twoThirds" } }, "twoThirds"],
  ["PLENARY", { localQuorum: { congress: "moreThanHalf" } }, "twoThirds"],
  ["STANDING_COMMITTEE", {}, "moreThanHalf"],
  ["DELEGATION", {}, undefined],
])("the quorum of %s with %j is %s", (kind, settings, share) => {
  expect(quorumRuleOf(kind, { eventType: "congress", attendance: attendanceSettings.parse(settings) })?.share).toBe(
    share,
  )
})

it.each([
  ["IN 90, IN 91", "1", "0 1"],
  ["IN 90, IN 91, OUT 92, OUT 93, IN 94", "3", "2 3"],
  ["IN 90, OUT 92, IN 94, IN 95", "2", "2 3"],
  ["IN 90, IN 91, VOID 92 code 1", "0", "0"],
])("in %s, entry %s is taken back together with %s", (log, nonce, repeats) => {
  expect(repeatsOf(movesOf(log), nonce).map((entry) => entry.nonce)).toEqual(repeats.split(" "))
})

it("says when a scan is taken back and another door's still counts", () => {
  const logs = ["IN 89, IN 90, VOID 91 code 1", "OUT 89, IN 90, VOID 91 code 1", "OUT 89, IN 90, VOID 91 code 1, IN 92"]
  expect(logs.map((log) => isStillIn(movesOf(log), "1"))).toEqual([true, false, false])
})

it.each([
  [4, "应出席组成人员43人，实到24人，请假0人，缺席19人；已离场4人，在场20人，不足法定人数，还差2人。"],
  [2, "应出席组成人员43人，实到24人，请假0人，缺席19人，符合法定人数。"],
])("with %i of 24 gone before the opening, the quorum is that of the room", (out, sentence) => {
  const tally = { due: 43, came: 24, excused: 0, missing: 19, late: 0, out, inside: 24 - out }
  const figures = { quorum: LEGAL_QUORUM.committee, tally, groups: [], excused: [], missing: [], out: [] }
  expect(chairSentence({ ...figures, purpose: "opening" }, wordsFor("zh-CN", "attendance"))).toBe(sentence)
})

it("keeps a suspended deputy in office, until the duties are resumed or the mandate ends", () => {
  const changes = Object.entries({ a: ["suspended", "resumed"], b: ["suspended", "ended"] }).flatMap(
    ([participationId, causes]) =>
      causes.map((cause, step) => ({ participationId, cause, at: new Date(10 + 10 * step) })),
  )
  const at = (time: number) => [suspendedAt, outOfOffice].map((rule) => [...rule(changes, new Date(time))].join(""))
  expect([9, 10, 20].map(at)).toEqual([
    ["", ""],
    ["ab", ""],
    ["", "b"],
  ])
})

it("cites no article for the quorum of a presidium, because none holds one", () => {
  expect(LEGAL_QUORUM.presidium.source).not.toMatch(/第.+条/)
})

it("nobody is called absent before the first check-in", () => {
  const tally = { due: 240, came: 0, excused: 2, missing: 238, out: 0, inside: 0 }
  const sentence = chairSentence({ purpose: "opening", quorum: null, tally }, wordsFor("zh-CN", "attendance"))
  expect(sentence).toMatch(/240人，请假2人，尚无人签到。$/)
})
