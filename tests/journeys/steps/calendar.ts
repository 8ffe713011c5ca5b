import type { Locator, Page } from "playwright-core"
import { expect } from "vitest"
import { alive } from "./board"
import { rows } from "./database"
import { lookAt } from "./look"

export const LAPTOP = { viewport: { width: 1440, height: 900 } }

export const card = (page: Page, title: string): Locator =>
  page.locator("[data-board=calendar] [data-meeting]").filter({ has: page.locator("[data-title]", { hasText: title }) })

const head = (page: Page, room: string): Locator =>
  page.locator("[data-room-name]").filter({ has: page.getByText(room, { exact: true }) })

export async function boxOf(element: Locator): Promise<{ x: number; y: number; width: number; height: number }> {
  const box = await element.boundingBox()
  if (!box) throw new Error("not on screen")
  return box
}

/** The point in a room's column that lies some minutes after a full hour such as "09:00". */
export async function pointAt(page: Page, room: string, hour: string, minutes = 0): Promise<[number, number]> {
  const column = await boxOf(head(page, room))
  const row = await boxOf(page.locator("[data-hour]", { hasText: hour }))
  return [column.x + column.width / 2, row.y + (row.height * minutes) / 60]
}

export async function drag(page: Page, from: [number, number], to: [number, number]): Promise<void> {
  await page.mouse.move(...from)
  await page.mouse.down()
  await page.mouse.move(...to, { steps: 5 })
  await page.locator("[data-ghost]").first().waitFor()
  await page.mouse.up()
}

/** The names of the rooms in whose columns a card lies. */
export async function roomsUnder(page: Page, title: string): Promise<string[]> {
  const { x, width } = await boxOf(card(page, title))
  return page
    .locator("[data-room-name]")
    .evaluateAll(
      (heads, [left = 0, right = 0]) =>
        heads
          .filter((one) => one.getBoundingClientRect().left < right && one.getBoundingClientRect().right > left)
          .map((one) => one.firstElementChild?.textContent ?? ""),
      [x, x + width],
    )
}

/** Runs in the page: the titles of which some part lies outside their card or under another one. */
function findCutTitles(): string[] {
  const cards = [...document.querySelectorAll("[data-board] [data-meeting]")]
  return cards
    .filter((own) => {
      const range = document.createRange()
      range.selectNodeContents(own.querySelector("[data-title]") ?? own)
      const text = range.getBoundingClientRect()
      const box = own.getBoundingClientRect()
      const isCovered = cards.some((other) => {
        const { left, right, top, bottom } = other.getBoundingClientRect()
        return other !== own && left < text.right && right > text.left && top < text.bottom && bottom > text.top
      })
      return isCovered || text.right > box.right + 1 || text.bottom > box.bottom + 1
    })
    .map((own) => own.textContent ?? "")
}

/** Every day of the event with the most sessions is a calendar that needs no scrolling sideways, and shows every title whole. */
export async function expectWholeTitles(page: Page, name: string): Promise<void> {
  const [event] = await rows<{ id: string; days: string[]; sessions: number }>(
    `SELECT e.id, array_agg(DISTINCT to_char(m."startsAt" AT TIME ZONE e.zone, 'YYYY-MM-DD')) AS days, count(*)::int AS sessions
     FROM "Event" e JOIN "Meeting" m ON m."eventId" = e.id WHERE m."startsAt" IS NOT NULL AND m."cancelledAt" IS NULL
     GROUP BY e.id ORDER BY count(*) DESC LIMIT 1`,
  )
  if (!event) throw new Error("no event has sessions")
  let titles = 0
  for (const [at, day] of event.days.entries()) {
    await page.goto(`/events/${event.id}/schedule?day=${day}`)
    await alive(page)
    await page.evaluate(() => document.fonts.ready)
    await lookAt(page, `${name}-${at + 1}`)
    const board = page.locator("[data-board=calendar]")
    expect(await board.evaluate((box) => box.scrollWidth - box.clientWidth), day).toBe(0)
    expect(await page.evaluate(findCutTitles), day).toEqual([])
    titles += await board.locator("[data-title]").count()
  }
  expect(titles).toBeGreaterThanOrEqual(event.sessions)
}
