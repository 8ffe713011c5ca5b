import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { alive, spoken } from "@/tests/journeys/steps/board"
import { boxOf, card, drag, expectWholeTitles, LAPTOP, pointAt, roomsUnder } from "@/tests/journeys/steps/calendar"
import { rows } from "@/tests/journeys/steps/database"
import { IN_LONDON, useEnglishDemo } from "@/tests/journeys/steps/english-demo"
import { lookAt } from "@/tests/journeys/steps/look"
import { clickUnderMore } from "@/tests/journeys/steps/more"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { PHONE } from "@/tests/support/browser"

useEnglishDemo()

const organiser = (): Promise<Page> => signedIn("organiser", "/today", { ...IN_LONDON, ...LAPTOP })

async function demoSchedule(): Promise<Page> {
  const page = await organiser()
  const [event] = await rows<{ eventId: string }>(`SELECT "eventId" FROM "Meeting" WHERE title = 'Finance committee'`)
  await page.goto(`/events/${event?.eventId}/schedule`)
  await alive(page)
  return page
}

/** The schedule of an event of two days without sessions, with the demo's settings. */
async function emptySchedule(startsOn: string, endsOn: string): Promise<Page> {
  const [event] = await rows<{ id: string }>(
    `INSERT INTO "Event" SELECT (jsonb_populate_record(e, jsonb_build_object('id', gen_random_uuid(), 'startsOn', $1::text, 'endsOn', $2::text))).*
       FROM "Event" e WHERE id = (SELECT "eventId" FROM "Meeting" WHERE title = 'Finance committee') RETURNING id`,
    [startsOn, endsOn],
  )
  const page = await organiser()
  await page.goto(`/events/${event?.id}/schedule`)
  await alive(page)
  return page
}

async function saveNew(page: Page, title: string, times?: [from: string, to: string]): Promise<void> {
  const form = page.getByRole("dialog", { name: "New session" })
  await form.getByLabel("Title").fill(title)
  if (times) {
    await form.getByLabel("Start", { exact: true }).fill(times[0])
    await form.getByLabel("End", { exact: true }).fill(times[1])
  }
  await form.getByRole("button", { name: "Save", exact: true }).click()
  await form.waitFor({ state: "hidden" })
}

const shows = (page: Page, title: string, time: string): Promise<void> => card(page, title).getByText(time).waitFor()
const saved = (page: Page): Promise<void> => page.locator("[data-saving]").waitFor({ state: "detached" })

test("no title of the demo is cut", async () => {
  await expectWholeTitles(await organiser(), "en-calendar")
})

test("a card says who leads a session and how full it is, and a phone lists the same by time", async () => {
  const page = await demoSchedule()
  await card(page, "Healthy soil").getByText("Elena Marković").waitFor()
  await card(page, "Healthy soil").getByText("20 of 20, 2 waiting").waitFor()
  await page.setViewportSize(PHONE)
  const list = page.locator("[data-day-list] > li")
  await list.filter({ hasText: "Healthy soil" }).getByText("Elena Marković").first().waitFor()
  const starts = (await list.allTextContents()).map((text) => text.slice(0, 5))
  expect(new Set(starts).size).toBeGreaterThan(3)
  expect(starts).toEqual([...starts].sort())
  await lookAt(page, "en-calendar-phone")
})

test("a conflict stands beside its cards, covers none, and is solved from there", async () => {
  const page = await demoSchedule()
  const callout = page.getByRole("complementary", { name: "Conflict and its fix" })
  const note = await boxOf(callout)
  const [first, second] = [await boxOf(card(page, "Healthy soil")), await boxOf(card(page, "Finance committee"))]
  expect(first.x + first.width).toBeLessThan(second.x)
  for (const { x, y, width, height } of [first, second])
    expect(note.x > x + width || note.x + note.width < x || note.y > y + height || note.y + note.height < y).toBe(true)
  const fix = callout.getByRole("button", { name: /^Move to / })
  const room = (await fix.textContent())?.replace("Move to ", "")
  await fix.click()
  await callout.waitFor({ state: "hidden" })
  await page.getByText("✓ no conflicts").waitFor()
  expect(await roomsUnder(page, "Finance committee")).toEqual([room])
})

test("by mouse, from an empty event: a room is added, and a session is drawn, moved, resized and taken to the next day", async () => {
  const page = await emptySchedule("2031-05-10", "2031-05-11")
  expect(await page.locator("[data-room-name]").count()).toBe(4)
  await lookAt(page, "en-calendar-empty")
  await page.getByRole("button", { name: "Add a room" }).click()
  await page.getByRole("dialog").locator("[name=name]").fill("Greenhouse")
  await page.getByRole("dialog").locator("[name=capacity]").fill("30")
  await page.keyboard.press("Enter")
  await page.getByRole("dialog").waitFor({ state: "hidden" })

  await drag(page, await pointAt(page, "Greenhouse", "10:00", 5), await pointAt(page, "Greenhouse", "11:00", 28))
  await saveNew(page, "Seed swap")
  await shows(page, "Seed swap", "10:00–11:30")
  expect(await roomsUnder(page, "Seed swap")).toEqual(["Greenhouse"])

  await drag(page, await pointAt(page, "Greenhouse", "10:00", 30), await pointAt(page, "Oak Room", "13:00", 30))
  await shows(page, "Seed swap", "13:00–14:30")
  expect(await roomsUnder(page, "Seed swap")).toEqual(["Oak Room"])
  await saved(page)
  await drag(page, await pointAt(page, "Oak Room", "14:00", 27), await pointAt(page, "Oak Room", "15:00"))
  await shows(page, "Seed swap", "13:00–15:00")
  await saved(page)
  await drag(page, await pointAt(page, "Oak Room", "13:00", 3), await pointAt(page, "Oak Room", "12:00", 30))
  await shows(page, "Seed swap", "12:30–15:00")
  await saved(page)

  const tab = await boxOf(page.locator('[data-day="2031-05-11"]'))
  await drag(page, await pointAt(page, "Oak Room", "13:00"), [tab.x + 20, tab.y + 10])
  await saved(page)
  await page.goto(`${new URL(page.url()).pathname}?day=2031-05-11`)
  await shows(page, "Seed swap", "12:30–15:00")
  expect(await roomsUnder(page, "Seed swap")).toEqual(["Oak Room"])
})

test("by keyboard: a short session is created with its whole title, moved and resized, and both layouts show it", async () => {
  const page = await emptySchedule("2031-06-14", "2031-06-15")
  const title = "Lightning talk: what three years of composting in a very small courtyard have taught us"
  await page.getByRole("button", { name: "Add a session in Main Hall" }).press("Enter")
  await saveNew(page, title, ["09:00", "09:05"])
  const [text, box] = [await boxOf(card(page, title).locator("[data-title]")), await boxOf(card(page, title))]
  expect(text.height).toBeGreaterThan(30)
  expect(text.y + text.height).toBeLessThanOrEqual(box.y + box.height)

  await card(page, title).focus()
  for (const key of ["Enter", "ArrowRight", "Shift+ArrowDown", "Control+ArrowDown"]) await page.keyboard.press(key)
  await spoken(page, "Garden Room 09:15–09:25").waitFor()
  await page.keyboard.press("Enter")
  await shows(page, title, "09:15–09:25")
  expect(await roomsUnder(page, title)).toEqual(["Garden Room"])
  await saved(page)
  expect(await page.evaluate(() => document.activeElement?.textContent)).toContain(title)
  await lookAt(page, "en-calendar-short")

  await clickUnderMore(page, "Timeline")
  await page.locator("[data-board=timeline] [data-room]", { hasText: "Garden Room" }).getByText(title).waitFor()
  await clickUnderMore(page, "Calendar")
  await card(page, title).waitFor()
})
