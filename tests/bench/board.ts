import { requiredBrowser } from "../support/chromium"
import { freePort } from "../support/free-port"
import { heardAfter } from "./board/colleague"
import { type Dragged, dragFrames, type Paint, paintTimes, watchForBoard } from "./board/in-page"
import { stage } from "./board/stage"
import type { BenchLine } from "./line"
import { median } from "./merge"
import { startProduct } from "./server/start"

const LOADS = 5
const SECONDS = 2
const DRAGS = 3

/** The day board with 60 rooms, seven days and 600 meetings in Chromium, served by the built product. */
export async function bench(): Promise<BenchLine[]> {
  const ready = await stage()
  const product = await startProduct(ready.data, await freePort())
  const browser = await requiredBrowser()
  try {
    const context = await browser.newContext({
      baseURL: product.address,
      locale: "zh-CN",
      viewport: { width: 1440, height: 900 },
    })
    await context.addCookies([{ ...ready.cookie, url: product.address }])
    const page = await context.newPage()
    await watchForBoard(page)
    // The first visit warms up the server and fills the cache with the scripts, as for anybody who plans.
    await paintTimes(page, ready.made)
    const loads: Paint[] = []
    for (let n = 0; n < LOADS; n++) loads.push(await paintTimes(page, ready.made))
    const drags: Dragged[] = []
    for (let n = 0; n < DRAGS; n++) drags.push(await dragFrames(page, SECONDS))
    const other = await context.newPage()
    await watchForBoard(other)
    await paintTimes(other, ready.made)
    const heard = await heardAfter(page, other)
    const spread = (values: readonly number[]): string =>
      `${Math.min(...values).toFixed(0)}–${Math.max(...values).toFixed(0)} of ${values.length}`
    const [answered, painted, alive] = (["answered", "painted", "alive"] as const).map((what) =>
      loads.map((one) => one[what]),
    ) as [number[], number[], number[]]
    const frames = drags.map((one) => one.frames)
    return [
      {
        name: "Board, 60 rooms × 7 days × 600 meetings: asked for to first paint",
        value: median(painted),
        unit: "ms",
        limit: 500,
        note: `${spread(painted)}; first byte ${median(answered).toFixed(0)}, a board that answers ${median(alive).toFixed(0)}`,
      },
      {
        name: "Board: frames while a meeting is dragged",
        value: median(frames),
        unit: "frames/s",
        limit: 50,
        least: true,
        note: `${spread(frames)}; slowest move ${Math.max(...drags.map((one) => one.slowest)).toFixed(1)} ms`,
      },
      {
        name: "Board: a change made on one board seen on another",
        value: median(heard),
        unit: "ms",
        limit: 2000,
        note: spread(heard),
      },
    ]
  } finally {
    await browser.close()
    await product.stop()
  }
}
