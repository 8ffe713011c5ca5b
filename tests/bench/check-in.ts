import { randomUUID } from "node:crypto"
import { setTimeout as pause } from "node:timers/promises"
import { proposeFor } from "@/lib/day/absence-rules/rules/propose"
import { SHIPPED_RULE_SETS } from "@/lib/day/absence-rules/rules/shipped"
import { type AttendanceRecord, RECORD_STANDINGS } from "@/lib/day/absence-rules/schema/record"
import { OCCASIONS } from "@/lib/day/absence-rules/schema/rule-set"
import type { BoardNews } from "@/lib/day/attendance/queries/board"
import { findAtDoor } from "@/lib/day/attendance/rules/door"
import { withFeed } from "@/lib/day/attendance/rules/feed"
import { headFigures, rollLines } from "@/lib/day/attendance/rules/tally"
import { BOARD_PAUSE, type LogEntry, type RegisterCopy, type RegisterFeed } from "@/lib/day/attendance/schema/register"
import { dayAfter } from "@/lib/kernel/when/days"
import { placeOf, urlOf } from "@/lib/platform/postgres/place"
import { requiredBrowser } from "@/tests/support/chromium"
import { tryMistypedCounts } from "@/tests/support/count-sheets"
import { freePort } from "@/tests/support/free-port"
import { randomOf } from "@/tests/support/random"
import { ask } from "@/tests/support/whole-state"
import { within } from "../drill/served"
import { congressWithDoors, doorClient, lostAndDoubled, postJson, scanOf } from "./check-in/doors"
import type { BenchLine } from "./line"
import { emptyPage } from "./server/empty-page"
import { startProduct } from "./server/start"
import { warm } from "./timed"

const PEOPLE = 3000
const DEVICES = 32

/** Each client sends one request after the other. */
async function load(clients: readonly (() => Promise<unknown>)[], seconds: number) {
  const times: number[] = []
  const end = performance.now() + seconds * 1000
  await Promise.all(
    clients.map(async (send) => {
      for (let from = performance.now(); from < end; from = performance.now()) {
        await send()
        times.push(performance.now() - from)
      }
    }),
  )
  return { rate: times.length / seconds, p95: within(times, 0.95) }
}

async function bareInserts(database: string) {
  await ask(database, "CREATE TABLE bare (nonce text PRIMARY KEY)")
  const bare = await emptyPage(await freePort())
  const clients = Array(DEVICES).fill(() => postJson(`${bare.address}/insert`, "", { database, nonce: randomUUID() }))
  await load(clients, 4)
  return load(clients, 8).finally(bare.stop)
}

/** Follows the register and works out the figures as a board does, until `done`. Drawing is not part of it. */
async function followAsBoard(url: string, cookie: string, state: { measuring: boolean; done: boolean }) {
  const worst = { behind: 0, bytes: 0 }
  for (let copy: RegisterCopy | null = null; !state.done; await pause(BOARD_PAUSE)) {
    const answer = await fetch(`${url}?stamp=${copy?.stamp ?? ""}&after=${copy?.after ?? 0}`, {
      headers: { cookie, "accept-encoding": "identity" },
    })
    const text: string = await answer.text()
    const { feed } = JSON.parse(text) as BoardNews
    copy = withFeed(copy, feed)
    if (copy) headFigures(copy.roll, rollLines(copy.roll, copy.entries), "opening")
    if (!state.measuring) continue
    worst.behind = Math.max(worst.behind, ...feed.entries.map((entry) => Date.now() - entry[4]))
    worst.bytes = Math.max(worst.bytes, Buffer.byteLength(text))
  }
  return worst
}

/** Milliseconds from opening the page, with nothing kept, until it shows the door. */
async function slowDoor(address: string, token: string): Promise<number> {
  const browser = await requiredBrowser()
  const page = await browser.newPage({ viewport: { width: 390, height: 844 } })
  await page.context().addCookies([{ name: "huiwu-device", value: token, url: address }])
  await (await page.context().newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate: 6 })
  await page.addInitScript(`new MutationObserver(() => {
    if (document.querySelector("output")) requestAnimationFrame(() => setTimeout(() => console.log(performance.now())))
    else document.querySelector("h2 + button")?.click()
  }).observe(document, { childList: true, subtree: true })`)
  const [said] = await Promise.all([page.waitForEvent("console"), page.goto(`${address}/check-in?lang=zh-CN`)])
  await browser.close()
  return Number(said.text())
}

function ruleLines({ roll, index }: Required<RegisterFeed>): BenchLine[] {
  const random = randomOf(5)
  const log = Array.from(
    { length: 50_000 },
    (): LogEntry => ({ ...scanOf("", random(PEOPLE)), at: random(1e7), kind: random(4) ? "IN" : "OUT", door: "东门" }),
  )
  const records = Array.from({ length: 500 * 10 * 20 }, (_, n): AttendanceRecord => {
    const meeting = Math.floor(n / 500)
    const standing = RECORD_STANDINGS[random(40)] ?? "present"
    return {
      person: `p${n % 500}`,
      date: dayAfter("2017-01-01", meeting * 18),
      meeting: "会议",
      category: OCCASIONS[meeting % 5] ?? "activity",
      standing,
      approved: standing === "leave",
      reason: "出差",
      askedOn: "",
    }
  })
  const initials = () => index.searchKeys[random(PEOPLE)]?.split("\n")[1] ?? ""
  const sheets = tryMistypedCounts(10_000)
  return [
    {
      name: "50,000 offline entries merged",
      value: warm(
        () => log,
        (all) => rollLines(roll, all),
      ).ms,
      unit: "ms",
      limit: 1000,
    },
    {
      name: "Lookup by initials among 3,000",
      value: warm(initials, (query) => findAtDoor(roll, index, query)).ms,
      unit: "ms",
      limit: 16,
    },
    {
      name: "Ten years of 500 members, all rule sets",
      value: warm(
        () => records,
        (all) => proposeFor(all, SHIPPED_RULE_SETS, "2026-12-31"),
      ).ms,
      unit: "ms",
      limit: 200,
      note: "100,000 records",
    },
    {
      name: "Of 10,000 count sheets: faults missed, false alarms",
      value: sheets.missed + sheets.falseAlarms,
      unit: "",
      limit: 0,
    },
  ]
}

/** The rush before the opening of a congress of 3,000: one check-in with each request. */
export async function bench(): Promise<BenchLine[]> {
  const {
    data,
    cookie,
    made: { eventId, meetingId, tokens },
  } = await congressWithDoors(PEOPLE, DEVICES)
  const { address, stop } = await startProduct(data, await freePort())
  const whole = () => doorClient(address, tokens[0] ?? "", meetingId)([])
  const first = (await whole()) as Required<RegisterFeed>
  const opening = await slowDoor(address, tokens[0] ?? "")
  const answered: string[] = []
  let next = 0
  const clients = tokens
    .map((token) => doorClient(address, token, meetingId))
    .map((send) => async () => {
      const scan = scanOf(meetingId, next++ % PEOPLE)
      await send([scan])
      answered.push(scan.nonce)
    })
  const state = { measuring: false, done: false }
  const following = followAsBoard(
    `${address}/board/${eventId}/${meetingId}/news`,
    `${cookie.name}=${cookie.value}`,
    state,
  )
  await load(clients, 8)
  state.measuring = true
  const ours = await load(clients, 20)
  state.done = true
  const board = await following
  const kept = lostAndDoubled(answered, await whole())
  const bare = await bareInserts(urlOf(placeOf(data), "huiwu"))
  await stop()
  return [
    {
      name: "Check-ins of 32 devices",
      value: ours.rate,
      unit: "/s",
      limit: 300,
      least: true,
      note: `a bare insert: ${bare.rate.toFixed(0)}/s`,
    },
    { name: "… p95", value: ours.p95, unit: "ms", limit: 150, note: `a bare insert: ${bare.p95.toFixed(0)} ms` },
    ...kept,
    { name: "… the board is behind, at most", value: board.behind, unit: "ms", limit: 2000 },
    { name: "… its largest update, unpacked", value: board.bytes / 1000, unit: "kB", limit: 20 },
    { name: "Door usable, CPU 6× slower, first visit", value: opening, unit: "ms", limit: 2000, note: "3,000 people" },
    ...ruleLines(first),
  ]
}
