import type { BrowserContext, Page } from "playwright-core"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { db } from "@/lib/platform/db"
import { requiredBrowser } from "../support/chromium"
import { foreignFile, foreignPath } from "../support/foreign-data"
import { freePort } from "../support/free-port"
import { takeSchedule } from "../support/imports/schedule"
import { dragFrames } from "./board/in-page"
import { followLink, openEmptyPage, type Round } from "./clicks/actions"
import { openHydrated } from "./clicks/in-page"
import { type BenchLine, ms } from "./line"
import { median } from "./merge"
import { type Prepared, prepared } from "./prepared"
import { startProduct } from "./server/start"

const FILE = "schedules/fosdem-2024.xml"
const CARD = "[data-board] [data-meeting]"
const [ROUNDS, DRAGS, SECONDS] = [5, 3, 2] as const

/** FOSDEM 2024 as an organiser imports it. `made` is the event's address. */
const stage = (): Promise<Prepared<string>> =>
  prepared(async (administrator) => {
    const { id } = await db().event.create({
      data: {
        title: "FOSDEM 2024",
        shortTitle: "FOSDEM",
        startsOn: "2024-02-03",
        endsOn: "2024-02-04",
        zone: "Europe/Brussels",
        settings: initialSettings("ordinary"),
        members: { create: { userId: administrator.id } },
      },
    })
    const imported = await takeSchedule(administrator, id, { name: "fosdem.xml", bytes: foreignFile(FILE) })
    if (!imported.ok) throw new Error(`the import was refused: ${imported.refusal.code}`)
    return `/events/${id}`
  })

/** The median of the rounds after the first, which warms up. */
async function timeRounds(context: BrowserContext, start: (page: Page) => Promise<Round>): Promise<number> {
  const page = await context.newPage()
  const act = await start(page)
  const times: number[] = []
  for (let round = 0; round <= ROUNDS; round++) times.push((await act(round)).done)
  await page.close()
  return median(times.slice(1))
}

async function measureDrags(context: BrowserContext, address: string, name: string): Promise<BenchLine> {
  const page = await context.newPage()
  await openHydrated(page, address, CARD)
  const lengths: number[] = []
  for (let n = 0; n < DRAGS; n++) lengths.push(...(await dragFrames(page, SECONDS)).lengths)
  const note = `${lengths.length} frames, the longest ${Math.max(...lengths).toFixed(0)} ms; ${await page.locator(CARD).count()} sessions`
  await page.close()
  const value = (100 * lengths.filter((length) => length < 33).length) / lengths.length
  return {
    name: `FOSDEM 2024: frames under 33 ms while dragging ${name}`,
    value,
    unit: "%",
    limit: 95,
    least: true,
    note,
  }
}

/** One day of a large public programme in Chromium on the built server: opening it from the menu, and dragging in both layouts. */
export async function bench(): Promise<BenchLine[]> {
  if (foreignPath(FILE) === null) {
    console.error(`Not measured: ${FILE} is not in HUIWU_TEST_DATA.`)
    return []
  }
  const ready = await stage()
  const product = await startProduct(ready.data, await freePort())
  const browser = await requiredBrowser()
  try {
    const viewport = { width: 1440, height: 900 }
    const context = await browser.newContext({ baseURL: product.address, locale: "zh-CN", viewport })
    await context.addCookies([{ ...ready.cookie, url: product.address }])
    // The compiler names functions by a helper of its own, which is not there in the page.
    await context.addInitScript({ content: "globalThis.__name = (named) => named" })
    const schedule = `${ready.made}/schedule`
    const empty = await timeRounds(context, openEmptyPage)
    const day = await timeRounds(context, (page) =>
      followLink(page, `${ready.made}/tasks`, `nav a[href="${schedule}"]`, CARD),
    )
    return [
      ms("FOSDEM 2024: opening one day", day, 1250, `an empty page takes ${empty.toFixed(0)}`),
      { name: "FOSDEM 2024: opening one day, beside an empty page", value: day / empty, unit: "×", limit: 5 },
      await measureDrags(context, schedule, "as it opens"),
      await measureDrags(context, `${schedule}?layout=calendar`, "in the calendar"),
    ]
  } finally {
    await browser.close()
    await product.stop()
  }
}
