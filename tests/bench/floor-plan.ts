import type { Page } from "playwright-core"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { layOutTables } from "@/lib/core/venues/rules/floor-plan/first-layout"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { db } from "@/lib/platform/db"
import { requiredBrowser } from "../support/chromium"
import { freePort } from "../support/free-port"
import { dragFrames } from "./board/in-page"
import { openHydrated } from "./clicks/in-page"
import type { BenchLine } from "./line"
import { type Prepared, prepared } from "./prepared"
import { startProduct } from "./server/start"

const TABLE = { thing: "[data-table]", area: "[data-scrolls]", root: "[data-scrolls]", proof: "[data-moved]" }
const DRAGS = 3
const SECONDS = 2

/** A dinner with 100 full tables of 10. `made` is the address of its floor plan. */
const stage = (): Promise<Prepared<string>> =>
  prepared(async (administrator) => {
    const description = layOutTables("Ballroom", new Array(100).fill({ chairs: 10 }))
    const guests = hallGeometry(description).seats.map(({ id: seatId }, at) => ({ id: `guest-${at}`, seatId }))
    const days = { startsOn: "2030-05-04", endsOn: "2030-05-04" }
    const { id: eventId } = await db().event.create({
      data: {
        title: "Gala",
        shortTitle: "Gala",
        ...days,
        settings: initialSettings("ordinary"),
        members: { create: { userId: administrator.id } },
      },
    })
    const venue = await db().venue.create({ data: { name: "Hotel" } })
    const { id: roomId } = await db().room.create({ data: { venueId: venue.id, name: "Ballroom", layouts: [] } })
    const hall = await db().hall.create({ data: { roomId, name: "Ballroom", description } })
    await db().person.createMany({ data: guests.map(({ id }, at) => ({ id, name: `Alex Morgan ${at}` })) })
    await db().participation.createMany({
      data: guests.map(({ id }) => ({ id, eventId, personId: id, category: "DEPUTY" as const })),
    })
    const { id: meetingId } = await db().meeting.create({
      data: {
        eventId,
        roomId,
        title: "Dinner",
        kind: "MEAL",
        scopes: { create: { role: "ATTEND", kind: "CATEGORY", ref: "DEPUTY" } },
      },
    })
    const assignments = { createMany: { data: guests.map(({ id, seatId }) => ({ participationId: id, seatId })) } }
    await db().seatingPlan.create({ data: { eventId, meetingId, hallId: hall.id, assignments } })
    return `/events/${eventId}/seating/${meetingId}/tables`
  })

async function measureDrags(page: Page, name: string): Promise<BenchLine> {
  const lengths: number[] = []
  for (let n = 0; n < DRAGS; n++) lengths.push(...(await dragFrames(page, SECONDS, TABLE)).lengths)
  return {
    name: `Floor plan of 100 tables: frames under 33 ms while dragging one, ${name}`,
    value: (100 * lengths.filter((length) => length < 33).length) / lengths.length,
    unit: "%",
    limit: 95,
    least: true,
    note: `${lengths.length} frames, the longest ${Math.max(...lengths).toFixed(0)} ms; ${await page.locator("[data-name]").count()} names`,
  }
}

/** Dragging a table in Chromium on the built server. */
export async function bench(): Promise<BenchLine[]> {
  const ready = await stage()
  const product = await startProduct(ready.data, await freePort())
  const browser = await requiredBrowser()
  try {
    const viewport = { width: 1440, height: 900 }
    const context = await browser.newContext({ baseURL: product.address, locale: "zh-CN", viewport })
    await context.addCookies([{ ...ready.cookie, url: product.address }])
    // The compiler names functions by a helper of its own, which is not there in the page.
    await context.addInitScript({ content: "globalThis.__name = (named) => named" })
    const page = await context.newPage()
    await openHydrated(page, ready.made, TABLE.thing)
    const whole = await measureDrags(page, "whole room")
    await page.getByRole("button", { name: /^(放大到显示全部姓名|Zoom in to all names)$/ }).press("Enter")
    await page.locator("[data-name]").first().waitFor()
    return [whole, await measureDrags(page, "with names")]
  } finally {
    await browser.close()
    await product.stop()
  }
}
