import type { Page } from "playwright-core"
import { changesBetween } from "@/lib/follow-up/minutes/rules/merge"
import { minutesPath } from "@/lib/follow-up/minutes/schema/minutes"
import { startMinutes } from "@/lib/follow-up/minutes/store/start"
import { syncMinutes } from "@/lib/follow-up/minutes/store/text"
import { db } from "@/lib/platform/db"
import { accepted } from "../store/workflows/publishing/flow"
import { requiredBrowser } from "../support/chromium"
import { freePort } from "../support/free-port"
import { largeEvent } from "../support/large-event"
import type { BenchLine } from "./line"
import { median } from "./merge"
import { prepared } from "./prepared"
import { startProduct } from "./server/start"

/** An official page has 22 lines of 28 characters. */
const CHARACTERS = 50 * 22 * 28
const PARAGRAPH =
  "会议认为，报告全面客观地反映了全县经济社会发展情况，指出的问题符合实际，提出的措施切实可行，要切实抓好落实。".repeat(
    2,
  )
const ROUNDS = 3
const WORDS = 12
/** A fast typist: milliseconds between two keys. */
const KEY_EVERY = 60

/** Types words through an input method, and returns the frames a second meanwhile. */
async function framesWhileTyping(page: Page): Promise<number> {
  const input = await page.context().newCDPSession(page)
  await page.evaluate(`window.counted = { frames: 0, from: performance.now() };
    (function count(own) { own.frames += 1; if (own === window.counted) requestAnimationFrame(() => count(own)) })(window.counted)`)
  for (let word = 0; word < WORDS; word++) {
    for (const text of ["l", "lu", "luo", "luo's", "luo'sh", "luo'shi"]) {
      await input.send("Input.imeSetComposition", { text, selectionStart: text.length, selectionEnd: text.length })
      await page.waitForTimeout(KEY_EVERY)
    }
    await input.send("Input.insertText", { text: "落实" })
  }
  return page.evaluate<number>("(counted.frames * 1000) / (performance.now() - counted.from)")
}

/** Typing in the middle of 50 pages under one item, which is the worst case, while they are saved. */
export async function bench(): Promise<BenchLine[]> {
  const count = Math.ceil(CHARACTERS / PARAGRAPH.length)
  const { data, cookie, made } = await prepared(async (actor) => {
    const { eventId } = await largeEvent(actor, { people: 300, delegations: 10, meetings: 3, seated: 0 })
    const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { eventId } })
    accepted(await startMinutes(actor, { meetingId }, new Date()))
    const { id: partId, minutesId } = await db().minutesPart.findFirstOrThrow({ orderBy: { position: "asc" } })
    const blocks = Array.from({ length: count }, (_, at) => ({
      id: `p${at}`,
      kind: at % 20 === 19 ? ("decision" as const) : ("text" as const),
      text: PARAGRAPH,
    }))
    const saves = [{ partId, nonce: "all", stint: "all", changes: changesBetween([], blocks) }]
    accepted(await syncMinutes(actor, meetingId, { minutesId, saves, known: [] }, new Date()))
    return minutesPath(meetingId)
  })
  const product = await startProduct(data, await freePort())
  const browser = await requiredBrowser()
  try {
    const context = await browser.newContext({
      baseURL: product.address,
      locale: "zh-CN",
      viewport: { width: 1440, height: 900 },
    })
    await context.addCookies([{ ...cookie, url: product.address }])
    const page = await context.newPage()
    await page.goto(made)
    const middle = page.locator(`[contenteditable=true] [data-block=p${Math.floor(count / 2)}]`)
    await middle.click()
    const frames: number[] = []
    for (let round = 0; round < ROUNDS; round++) frames.push(await framesWhileTyping(page))
    if ((await middle.textContent())?.length !== PARAGRAPH.length + 2 * WORDS * ROUNDS)
      throw new Error("the typing did not arrive")
    const note = `${frames.map((each) => each.toFixed(0)).join(", ")}; ${CHARACTERS} characters`
    return [
      {
        name: "Minutes: frames while typing in 50 pages",
        value: median(frames),
        unit: "frames/s",
        limit: 50,
        least: true,
        note,
      },
    ]
  } finally {
    await browser.close()
    await product.stop()
  }
}
