import { setTimeout as pause } from "node:timers/promises"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import { repairRoster } from "@/lib/day/duty/rules/propose"
import { runState } from "@/lib/day/run-sheet/rules/run"
import type { LiveNews } from "@/lib/day/run-sheet/schema"
import { LIVE_PAUSE } from "@/lib/day/run-sheet/schema/choices"
import { draftRunSheet } from "@/lib/day/run-sheet/store/edit"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import type { CommandNews } from "@/lib/workflows/command-board/schema"
import { COMMAND_PAUSE } from "@/lib/workflows/command-board/schema"
import { congressWithDoors, doorClient, postJson, scanOf } from "@/tests/bench/check-in/doors"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { dutyOffice, recountRoster, rostered, wholeYear, withIllness } from "@/tests/support/duty-year"
import { freePort } from "@/tests/support/free-port"
import { within } from "../drill/served"
import type { BenchLine } from "./line"
import { ms } from "./line"
import { startProduct } from "./server/start"
import { middleOf, timed } from "./timed"

const PHONES = 50
const DOORS = 32
const PRESSES = 8

function rosterFigures(): BenchLine[] {
  const { ms: took, value: year } = timed(() => rostered(dutyOffice(10, 30, [2026]), wholeYear(2026)))
  const { gaps, broken, spread } = recountRoster(year)
  const repairs = year.shifts
    .filter((_, at) => at % 10 === 0)
    .map((shift) => timed(() => repairRoster(withIllness(year, shift), shift.holderId ?? "", shift.from - 60)))
  return [
    ms("A year's duty for 40 people", took, 2000, `${year.shifts.length} shifts, first run`),
    { name: "… gaps and broken rules", value: gaps + broken, unit: "", limit: 0 },
    { name: "… most less fewest, in any class", value: spread, unit: "", limit: 1 },
    ms(
      "A sick call planned, slowest",
      Math.max(...repairs.map((one) => one.ms)),
      50,
      `of ${repairs.length}; without the database`,
    ),
    {
      name: "… shifts changed, at most",
      value: Math.max(...repairs.map(({ value }) => value.length)),
      unit: "",
      limit: 2,
    },
  ]
}

async function withSheet(actor: UserActor, input: MeetingInEvent): Promise<string[]> {
  const { eventId, meetingId } = input
  await db().agendaItem.createMany({
    data: ["听取政府工作报告", "表决选举办法", "选举"].map((title, position) => ({ meetingId, title, position })),
  })
  accepted(await draftRunSheet(actor, { ...input, template: "opening", revision: null }))
  const ids = Array.from({ length: PHONES }, (_, at) => `deputy-${2999 - at}`)
  await db().participation.updateMany({ where: { id: { in: ids } }, data: { category: "STAFF" } })
  return accepted(await linkTokensFor(actor, eventId, ids)).map(({ path }) => path)
}

/** The opening of a congress of 3,000 is called while 32 doors check in one person a second each. Drawing is not measured. */
export async function bench(): Promise<BenchLine[]> {
  let links: string[] = []
  const {
    data,
    cookie: session,
    made,
  } = await congressWithDoors(3000, DOORS, async (actor, input) => {
    links = await withSheet(actor, input)
  })
  const { eventId, meetingId } = made
  process.env.HUIWU_CLOCK = "2027-01-12T00:30:00Z"
  const { address, stop } = await startProduct(data, await freePort())
  const cookie = `${session.name}=${session.value}`
  const get = async (path: string) => {
    const answer = await fetch(address + path, { headers: path.startsWith("/p/") ? {} : { cookie }, redirect: "error" })
    if (!answer.ok) throw new Error(`${path} answers ${answer.status}`)
    return answer
  }
  const papers: BenchLine[] = []
  for (const paper of ["script", "sheet"])
    papers.push(
      ms(
        `PDF: ${paper}`,
        await middleOf(7, async () =>
          (await get(`/api/events/${eventId}/documents/run-sheet?meetingId=${meetingId}&paper=${paper}`)).arrayBuffer(),
        ),
        300,
        "the whole request, 3,000 people",
      ),
    )

  let done = false
  const every = async (wait: number, work: () => Promise<unknown>) => {
    for (await pause(Math.random() * wait); !done; await pause(wait)) await work()
  }
  const seen = {
    pressed: [] as number[],
    scanned: [] as number[],
    phones: [] as number[],
    board: [] as number[],
    inside: 0,
  }
  const doors = made.tokens
    .map((token) => doorClient(address, token, meetingId))
    .map((send) => every(1000, () => send([scanOf(meetingId, seen.scanned.push(performance.now()))])))
  const phones = links.map((link) => {
    let has = { stamp: "", turn: 0 }
    return every(LIVE_PAUSE, async () => {
      const news: LiveNews = await (
        await get(`${link}/live/${meetingId}/news?stamp=${has.stamp}&turn=${has.turn}`)
      ).json()
      seen.phones.push(...seen.pressed.slice(has.turn, news.turn).map((at) => performance.now() - at))
      has = news
    })
  })
  const board = every(COMMAND_PAUSE, async () => {
    const news: CommandNews = await (await get(`/events/${eventId}/command/news`)).json()
    // The oldest check-in that the board did not show until now.
    if (seen.pressed.length > 0) seen.board.push(performance.now() - (seen.scanned[seen.inside] ?? performance.now()))
    seen.inside = news.doors[0]?.inside ?? 0
  })
  await pause(8000)
  const live = `/live/${eventId}/${meetingId}/news`
  for (let press = 0; press < PRESSES; press++) {
    const { marks = [], now }: LiveNews = await (await get(live)).json()
    seen.pressed.push(performance.now())
    await postJson(address + live, cookie, {
      presses: [{ kind: "next", stepId: runState(marks).currentId, nonce: `press-00${press}`, minutes: 0, at: now }],
    })
    await pause(7000)
  }
  done = true
  await Promise.all([...doors, ...phones, board])
  await stop()
  if (seen.phones.length !== PHONES * PRESSES) throw new Error("a phone missed a step")
  return [
    {
      ...ms("“Next” on 50 phones, p95", within(seen.phones, 0.95), 1000, `they ask every ${LIVE_PAUSE} ms`),
      byClock: true,
    },
    {
      ...ms(
        "Command board behind, at most",
        Math.max(...seen.board),
        2000,
        `${seen.inside} check-ins; it asks every ${COMMAND_PAUSE} ms`,
      ),
      byClock: true,
    },
    ...papers,
    ...rosterFigures(),
  ]
}
