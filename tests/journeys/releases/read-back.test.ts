import path from "node:path"
import { afterAll, beforeAll, describe, expect, it } from "vitest"
import { loadBackup } from "@/lib/cli/backup-load"
import { grantToProgram } from "@/lib/platform/postgres/grants"
import { knownMigrations } from "@/lib/platform/schema-version"
import { readSources } from "@/tests/support/architecture/scan"
import { makeDatabase } from "@/tests/support/clone"
import { product, startProduct } from "@/tests/support/product"
import { accessOf, backupOf, filledIn, RECORDED_AT, RELEASES } from "@/tests/support/releases/recorded"

const PAGES = [...readSources(path.join(import.meta.dirname, "../../.."), ["app/(office)"]).keys()]
  .filter((file) => file.endsWith("/page.tsx"))
  .map((file) => file.replace(/^app|\/\([^)]*\)|\/page\.tsx$/g, ""))
const EVENT = "/events/[eventId]"

/** What was stored, and where it must be seen again. */
const SHOWN: readonly (readonly [address: string, ...texts: string[]])[] = [
  ["/events", "云溪县第十九届人民代表大会第二次会议"],
  [`${EVENT}/people`, "欧阳静", "县第一中学", "东山镇代表团"],
  [`${EVENT}/schedule`, "主席团第一次会议", "城关镇代表团审议"],
  [`${EVENT}/seating/[meetingId]`, "崔毅", "池座"],
  [`${EVENT}/tasks`, "布置会场", "苏波"],
  [`${EVENT}/notices`, "丁一", "因病住院"],
  [`${EVENT}/publish`, "第一版"],
  ["/rooms/bookings/[bookingId]", "代表建议座谈会"],
  ["/rooms/closures", "音响检修"],
  ["/admin/audit", "周海燕"],
  ["/admin/accounts", "陈国平"],
]

/** The same without signing in. */
const LINKED: typeof SHOWN = [
  ["/p/[link]", "王伟", "第二次全体会议", "大礼堂"],
  ["/p/[link]/calendar.ics", "SUMMARY:第二次全体会议"],
  ["/feeds/[eventFeed]/calendar.ics", "SUMMARY:主席团第一次会议"],
  ["/feeds/[roomFeed]/calendar.ics", "主任会议"],
  ["/feeds/[personFeed]/calendar.ics", "城关镇代表团审议"],
  ["/door/[token]", "大礼堂"],
]

const cookiesOf = (answer: Response): string =>
  answer.headers
    .getSetCookie()
    .map((cookie) => cookie.split(";")[0])
    .join("; ")

describe.each(RELEASES)("a server on the back-up of %s", (release) => {
  const { secret, loginName, password, ids } = accessOf(release)
  let stop: (() => Promise<void>) | undefined
  let cookie = ""
  const open = (address: string, headers = { cookie }): Promise<Response> =>
    fetch(`${product().baseUrl}${filledIn(address, ids)}`, { headers, redirect: "manual" })

  beforeAll(async () => {
    const restored = async () => {
      const database = await makeDatabase(null)
      await loadBackup(database.url, backupOf(release))
      await grantToProgram(database.url, database.programUrl)
      return database
    }
    stop = await startProduct({
      database: restored,
      clock: RECORDED_AT.toISOString(),
      settings: () => ({ NEXTAUTH_SECRET: secret }),
    })
    const form = await open("/api/auth/csrf")
    const body = new URLSearchParams({ ...(await form.json()), loginName, password })
    const signIn = { method: "POST", body, headers: { cookie: cookiesOf(form) }, redirect: "manual" } as const
    cookie = cookiesOf(await fetch(`${product().baseUrl}/api/auth/callback/credentials`, signIn))
  })
  afterAll(() => stop?.())

  it.each(SHOWN)("shows what was stored at %s to the old account", async (address, ...texts) => {
    const page = await (await open(address)).text()
    expect(texts.filter((text) => !page.includes(text))).toEqual([])
  })

  it.each(LINKED)("answers the old link %s", async (address, ...texts) => {
    const page = await (await open(address, { cookie: "" })).text()
    expect(texts.filter((text) => !page.includes(text))).toEqual([])
  })

  it("opens every page of the office without an error", async () => {
    const addresses = PAGES.filter((address) => filledIn(address, ids) !== null)
    const failed: string[] = []
    for (const address of addresses) {
      const answer = await open(address)
      const page = await answer.text()
      // An error after the first bytes leaves the status at 200, and a numbered digest in the page.
      if (answer.status >= 500 || /digest\\?":\\?"\d/.test(page)) failed.push(address)
    }
    expect(addresses.length).toBeGreaterThan(50)
    expect(failed).toEqual([])
  })

  it("leads from /rooms/blocks to the closures, and tells anybody its health with the versions", async () => {
    const moved = await open("/rooms/blocks?room=[roomId]")
    expect([moved.status, moved.headers.get("location")]).toEqual([308, `/rooms/closures?room=${ids.roomId}`])
    const health = await (await open("/api/health", { cookie: "" })).json()
    expect(health).toEqual({
      status: "ok",
      database: "ok",
      version: expect.any(String),
      schema: knownMigrations().at(-1),
    })
  })
})
