import { spawnSync } from "node:child_process"
import { monitorEventLoopDelay } from "node:perf_hooks"
import { setTimeout as sleep } from "node:timers/promises"
import { saveUnitGroup } from "@/lib/core/directory/store/unit-groups"
import type { UserActor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { readPeopleAside } from "@/lib/logistics/visits/queries/pasted-people"
import { runAside } from "@/lib/platform/aside"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { productRoot } from "@/lib/platform/root"
import { encodedChainPreview } from "@/lib/session/unit-receipts/queries/chain"
import { previewAgenda } from "@/lib/workflows/small-meetings/queries/agenda"
import { previewMeeting } from "@/lib/workflows/small-meetings/queries/preview"
import { previewQuickChart } from "@/lib/workflows/small-meetings/queries/quick-chart"
import { holdInput, previewInput } from "@/lib/workflows/small-meetings/schema"
import { quickChartInput } from "@/lib/workflows/small-meetings/schema/quick-chart"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { readPastedPlaces } from "@/lib/workflows/unit-table/queries/read"
import { nameAt, PASTE_READERS, pastedText, SHAPES, UNITS } from "../support/paste-readers"
import { type BenchLine, ms } from "./line"
import { prepared } from "./prepared"

const LONGEST_BLOCK = 250
const BENCHED = ["digits", "spaces", "han", "punctuation", "names", "replies"]
const BLANK = { endDay: "", roomId: "" }

type Reads = Partial<Record<keyof typeof PASTE_READERS, (text: string) => Promise<unknown>>>

function must<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
  return outcome.value
}

/** The longest time for which the event loop stood still during `work`, and how long that took in all. */
async function watch(work: () => unknown): Promise<{ block: number; whole: number }> {
  const delays = monitorEventLoopDelay({ resolution: 1 })
  delays.enable()
  await sleep(5)
  const from = performance.now()
  // A result is turned into text on its way to the browser.
  JSON.stringify(await work())
  const whole = performance.now() - from
  await sleep(5)
  delays.disable()
  return { block: delays.max / 1e6, whole }
}

/** What the server's actions call for the readers that use the worker pool, in an office with 1,000 people in 100 units. */
async function serverReads(actor: UserActor): Promise<Reads> {
  const units = [...UNITS, ...Array.from({ length: 90 }, (_, n) => `${nameAt(n * 21).slice(1)}镇`)]
  const people = Array.from({ length: 1000 }, (_, n) => ({ name: nameAt(n), unit: units[n % units.length] }))
  await db().person.createMany({ data: people })
  const room = must(await addRoom(actor, { venue: "机关", layout: "回形", name: "会议室", capacity: 30 }))
  const now = clock.now()
  const form = { title: "座谈会", day: dayAfter(dayOf(now, "Asia/Shanghai"), 7), from: "10:00", to: "11:00" }
  const names = `${UNITS.join("、")}主要负责同志`
  const { eventId, meetingId } = must(
    await holdMeeting(actor, holdInput.parse({ ...form, roomId: room.id, names }), now),
  )
  must(await sendMeetingNotice(actor, { meetingId }, now))
  const chain = runAside("lib/session/unit-receipts/queries/chain", { encodedChainPreview })
  return {
    "replies of units": (text) => readPastedPlaces(actor, { eventId, text }, now),
    "paragraph of attendees": (text) => readPastedPlaces(actor, { eventId, text, kind: "paragraph" }, now),
    agenda: (text) => previewAgenda(actor, { meetingId, text, isNameList: false }, now),
    "people of an agenda item": (text) => previewAgenda(actor, { meetingId, text, isNameList: true }, now),
    "group chat": (text) =>
      chain(actor, { eventId, noticeId: null, answers: {}, file: { name: "chat.txt", bytes: Buffer.from(text) } }),
    "names of a meeting": (text) => previewMeeting(actor, previewInput.parse({ ...form, ...BLANK, names: text }), now),
    "names of a quick chart": (text) => previewQuickChart(actor, quickChartInput.parse({ names: text }), "zh-CN"),
    "guests of a visit": readPeopleAside,
    "units of a group": (pasted) => saveUnitGroup(actor, { groupId: "", name: "各单位", units: [], pasted }),
  }
}

/** Each reader of pasted text at its limit, and at the most that is read without a worker, on one line and on many. */
export async function bench(): Promise<BenchLine[]> {
  spawnSync(process.execPath, ["-e", `import("./bin/compile.mjs").then(({ compile }) => compile())`], {
    cwd: productRoot(),
  })
  const { made } = await prepared(async (actor) => {
    const reads = await serverReads(actor)
    // Only the web server hands work to the pool.
    process.env.NEXT_RUNTIME = "nodejs"
    const found: BenchLine[] = []
    for (const [name, { characters, lines, read }] of Object.entries(PASTE_READERS)) {
      const work = reads[name as keyof Reads] ?? read
      const runs = []
      await work(pastedText(SHAPES.replies, 200, 4))
      for (const shape of BENCHED)
        for (const [size, count] of [
          [characters, 1],
          [characters, lines],
          [1000, 1],
        ])
          runs.push({
            ...(await watch(() => work(pastedText(SHAPES[shape], size, count)))),
            at: `${shape}, ${size} in ${count}`,
          })
      const [worst] = runs.toSorted((a, b) => b.block - a.block)
      const slowest = Math.max(...runs.map(({ whole }) => whole)).toFixed(0)
      const note = `${worst.at} lines; the slowest took ${slowest} ms in all`
      found.push(ms(`Paste, longest block: ${name}`, worst.block, LONGEST_BLOCK, note))
    }
    return found
  })
  return made
}
