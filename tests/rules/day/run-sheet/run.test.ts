import { expect, test } from "vitest"
import { LiveRun } from "@/components/day/run-sheet/live-run"
import { cuesAhead, runClock, runState, withPresses } from "@/lib/day/run-sheet/rules/run"
import type { LiveSheet, RunPress, ShownStep } from "@/lib/day/run-sheet/schema"
import { runPress, runStep } from "@/lib/day/run-sheet/schema"
import { randomOf } from "@/tests/support/random"

const MINUTE = 60_000
const IDS = [..."abcdef"]
const steps = IDS.map(
  (id): ShownStep => ({
    ...runStep.parse({ id, title: id }),
    minutes: 10,
    who: "",
    whoIds: [],
    open: [],
    cues: id === "b" ? [{ personId: "me", name: "苏波", text: "播放国歌", before: 0 }] : [],
  }),
)
const sheet: LiveSheet = {
  steps,
  from: 0,
  to: 60,
  title: "",
  room: "",
  chair: "",
  zone: "UTC",
  unpublished: false,
  followers: [],
  crew: [],
}

/** Presses written as "kind step minute [minutes]". */
function clockAfter(presses: string, minute: number) {
  const all = presses
    .split(", ")
    .filter(Boolean)
    .map((text, nth) => {
      const [kind, stepId, at, minutes = 0] = text.split(" ")
      return runPress.parse({
        kind,
        stepId,
        at: Math.round(Number(at) * MINUTE),
        minutes: Number(minutes),
        nonce: `nonce-00${nth}`,
      })
    })
  return runClock(sheet, withPresses(steps, [], [...all, ...all]), minute * MINUTE)
}

test.each([
  ["a late start", "", 3, "-", 3],
  ["an overrun, without anybody pressing", "next - 0", 14, "a", 4],
  ["an early end", "next - 0, next a 7", 8, "b", -3],
  ["a pause", "next - 0, pause a 2, resume a 7", 8, "a", 5],
  ["a pause that next ends", "next - 0, pause a 2, next a 12", 15, "b", 2],
  ["a step left out and one cut", "next - 0, adjust b 1 0, adjust d 1 6, next a 10", 11, "c", -14],
  ["two presses for one step", "next - 0, next a 10, next a 10.5", 11, "b", 0],
  ["a press just after another's arrived", "next - 0, next a 10, next b 10.01", 11, "b", 0],
  ["a step taken back", "next - 0, next a 4, back b 5", 6, "a", 0],
  ["an old press that arrives after a step back", "next - 0, next a 4, back b 5, next a 4.2", 6, "a", 0],
  ["a device that comes back two steps ahead", "next - 0, next a 11, next a 10, next b 20", 21, "c", 0],
  ["a rehearsal", "next - 0, adjust b 0 0, reset a 0", 0, "-", 0],
])("%s", (_, presses, minute, currentId, over) => {
  expect(clockAfter(presses, minute)).toMatchObject({ currentId, over: over * MINUTE })
})

test("a cue for the start of a step waits for the step, however late", () => {
  expect(cuesAhead(clockAfter("next - 0", 15), "me")).toMatchObject([{ waits: true }])
  expect(cuesAhead(clockAfter("next - 0, next a 15", 15), "me")).toMatchObject([{ waits: false }])
  expect(cuesAhead(clockAfter("next - 0", 15), "other")).toEqual([])
})

test("devices with wrong clocks lose requests and answers, and are closed: no step is skipped or taken twice, and all agree", async () => {
  for (let seed = 1; seed <= 100; seed++) {
    const random = randomOf(seed)
    const server = { now: MINUTE, marks: [] as RunPress[], flaky: true }
    const news = () => ({ sheet, stamp: "", turn: server.marks.length, marks: server.marks, now: server.now })
    const kept: (readonly RunPress[])[] = [[], [], []]
    const open = (device: number) => {
      const run = new LiveRun(news(), {
        read: () => ({ wall: server.now + device * 3_600_000, steady: server.now }),
        keep: (pending) => kept.splice(device, 1, pending),
        async send(_, body) {
          if (server.flaky && random(2)) throw new Error("request lost")
          server.marks = withPresses(steps, server.marks, body?.presses ?? [])
          if (server.flaky && random(2)) throw new Error("answer lost")
          return { status: 200, value: news() }
        },
      })
      run.queue(kept[device] ?? [])
      return run
    }
    const runs = [0, 1, 2].map(open)
    let farthest = 0
    for (let round = 0; round < 6; round++) {
      server.now += 5000
      const device = random(3)
      const run = runs[device] as LiveRun
      run.press("next", runState(run.marks()).currentId)
      farthest = Math.max(farthest, runState(run.marks()).begun.length)
      await run.sync()
      if (random(4) === 0) runs[device] = open(device)
    }
    server.flaky = false
    for (const run of [...runs, ...runs]) await run.sync()
    expect(
      runState(server.marks).begun.map(({ id }) => id),
      `seed ${seed}`,
    ).toEqual(IDS.slice(0, farthest))
    for (const run of runs) expect([run.marks(), run.now() - 1]).toEqual([server.marks, server.now])
  }
})
