import type { Page } from "playwright-core"
import { type ClickTimes, makeStopwatch, openHydrated } from "./in-page"
import type { StagedEvent } from "./stage"

export type Round = (round: number) => Promise<ClickTimes>
/** Opens its page, and returns the function that does and times the action once. */
export type ClickAction = (page: Page, event: StagedEvent) => Promise<Round>

const BAR = { selector: "[data-pending-bar]" }
const TOAST = '[aria-live="polite"].fixed > div'
/** Longer than a page waits before it reloads its menu's numbers, and than the seat editor before it reloads its findings. */
const [QUIET, SEATS_QUIET] = [400, 1400] as const

const arrowKey = (round: number): string => (round % 2 === 0 ? "ArrowRight" : "ArrowLeft")

/** Follows a link of the page `from`, until the element `arrived` is painted. */
export async function followLink(page: Page, from: string, link: string, arrived: string): Promise<Round> {
  const time = makeStopwatch(page, QUIET)
  const done = { selector: arrived }
  await openHydrated(page, from, link)
  return async () => {
    const times = await time({ heard: BAR, done }, () => page.locator(link).first().click())
    await page.goBack()
    await page.locator(done.selector).first().waitFor({ state: "detached" })
    return times
  }
}

function followTab(page: Page, from: string, to: string): Promise<Round> {
  const tab = `main > nav a[href="${to}"]`
  return followLink(page, from, tab, `${tab}[aria-current]`)
}

export const openEmptyPage = (page: Page): Promise<Round> => followTab(page, "/today", "/my-tasks")

export const openNotices: ClickAction = (page, { base }) => followTab(page, `${base}/publish`, `${base}/notices`)

export const moveOnBoard: ClickAction = async (page, { base, draftId }) => {
  const time = makeStopwatch(page, QUIET)
  const tile = `[data-board] [data-meeting="${draftId}"]`
  const heard = { selector: "[data-saving]", text: "正在保存" }
  await openHydrated(page, `${base}/schedule?day=2027-01-12`, tile)
  const isCalendar = (await page.locator("[data-board=calendar]").count()) > 0
  const [later, earlier] = isCalendar ? ["ArrowDown", "ArrowUp"] : ["ArrowRight", "ArrowLeft"]
  return async (round) => {
    await page.locator(tile).focus()
    await page.keyboard.press("Enter")
    await page.keyboard.press(round % 2 === 0 ? later : earlier)
    const times = await time({ heard, done: { selector: TOAST, text: "已移动" } }, () => page.keyboard.press("Enter"))
    await page.evaluate((toast) => document.querySelector<HTMLElement>(`${toast} > [aria-label]`)?.click(), TOAST)
    return times
  }
}

export const swapSeats: ClickAction = async (page, { base, plenaryId }) => {
  const time = makeStopwatch(page, SEATS_QUIET)
  const hall = '[role="listbox"][aria-multiselectable]'
  const announced = (hasText: string): Promise<void> =>
    page.locator('main p.sr-only[aria-live="assertive"]').filter({ hasText }).waitFor()
  await page.goto(`${base}/seating/${plenaryId}`)
  await page.waitForFunction(
    (drawing) => document.querySelector(drawing)?.parentElement?.style.width.endsWith("px"),
    hall,
  )
  await page.keyboard.press("/")
  await page.waitForFunction(() => document.activeElement?.getAttribute("role") === "combobox")
  await page.keyboard.insertText("3排5座")
  await page.keyboard.press("Enter")
  return async (round) => {
    await page.locator(hall).focus()
    await page.keyboard.press("Enter")
    await announced("已选取")
    await page.keyboard.press(arrowKey(round))
    await announced("互换")
    return time({ heard: BAR, done: { ...BAR, gone: true } }, () => page.keyboard.press("Enter"))
  }
}

export const addTask: ClickAction = async (page, { base }) => {
  const time = makeStopwatch(page, QUIET)
  const heard = { selector: 'main button[type="submit"][aria-busy]' }
  await openHydrated(page, `${base}/tasks`, "main form output")
  return async (round) => {
    const text = `摆好${"甲乙丙丁戊己庚辛壬癸"[round]}区桌牌`
    await page.getByLabel("一句话添加任务").fill(text)
    return time({ heard, done: { selector: "main h3 + ul > li", text } }, () => page.keyboard.press("Enter"))
  }
}

/** Runs in the page. The tab of a PDF has no clock that we can read, so the page fetches the clicked link in its place. */
function fetchNextLink(mark: string): void {
  const load = async (event: Event): Promise<void> => {
    event.preventDefault()
    const link = event.target as HTMLAnchorElement
    const file = await (await fetch(link.href)).blob()
    if (file.type === "application/pdf") link.dataset.fetched = mark
  }
  addEventListener("click", load, { once: true })
}

export const getChart: ClickAction = async (page, { base, plenaryId }) => {
  const time = makeStopwatch(page, QUIET)
  const link = 'a[href*="/documents/seat-chart"]'
  await openHydrated(page, `${base}/print?meeting=${plenaryId}`, link)
  return async (round) => {
    await page.locator(BAR.selector).waitFor({ state: "detached" })
    return time({ heard: BAR, done: { selector: `[data-fetched="${round}"]` } }, async () => {
      await page.evaluate(fetchNextLink, String(round))
      await page.locator(link).first().click()
    })
  }
}
