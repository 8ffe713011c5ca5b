import { afterAll, beforeAll, describe, expect, it } from "vitest"
import { loadBackup } from "@/lib/cli/backup-load"
import { grantToProgram } from "@/lib/platform/postgres/grants"
import { knownMigrations } from "@/lib/platform/schema-version"
import { makeDatabase } from "@/tests/support/clone"
import { product, startProduct } from "@/tests/support/product"
import { accessOf, backupOf, filledIn, RECORDED_AT, RELEASES, releasesAfter } from "@/tests/support/releases/recorded"
import { pageRoutes } from "@/tests/support/routes/page-routes"

/** The office's pages, with the names under which the records hold their ids. */
const PAGES = pageRoutes("app/(office)").map((address) =>
  address
    .replace("/suggestions/items/[itemId]", "/suggestions/items/[suggestionId]")
    .replace("/veterans/people/[personId]", "/veterans/people/[veteranId]")
    .replace("/visits/[eventId]", "/visits/[visitId]"),
)
const EVENT = "/events/[eventId]"

/** An error after the first bytes leaves the status at 200, and a numbered digest in the page. */
const LATE_ERROR = /digest\\?":\\?"\d/

/** What was stored, and where it must be seen again. */
const SHOWN: readonly (readonly [address: string, ...texts: string[]])[] = [
  ["/events", "云溪县第十九届人民代表大会第二次会议"],
  [`${EVENT}/people`, "欧阳静", "县第一中学", "东山镇代表团"],
  [`${EVENT}/schedule`, "主席团第一次会议", "城关镇代表团审议"],
  [`${EVENT}/seating/[meetingId]`, "崔毅", "池座"],
  [`${EVENT}/tasks`, "布置会场", "苏波"],
  [`${EVENT}/notices?tab=receipts`, "丁一", "因病住院"],
  [`${EVENT}/publish`, "第一版"],
  ["/rooms/bookings/[bookingId]", "代表建议座谈会"],
  ["/rooms/closures", "音响检修"],
  ["/admin/audit", "周海燕"],
  ["/admin/accounts", "陈国平"],
]

/** The same without signing in. */
const LINKED: typeof SHOWN = [
  ["/p/[link]", "王伟"],
  ["/p/[link]?tab=schedule", "第二次全体会议", "大礼堂"],
  ["/p/[link]/calendar.ics", "SUMMARY:第二次全体会议"],
  ["/feeds/[eventFeed]/calendar.ics", "SUMMARY:主席团第一次会议"],
  ["/feeds/[roomFeed]/calendar.ics", "主任会议"],
  ["/feeds/[personFeed]/calendar.ics", "城关镇代表团审议"],
  ["/door/[token]", "大礼堂"],
]

/** What the releases after 62881751 have stored as well. */
const SHOWN_LATER: typeof SHOWN = [
  ["/directory/bodies/[bodyId]", "云溪县人民代表大会", "欧阳静"],
  [`${EVENT}/lodging`, "迎宾楼", "王伟"],
  [`${EVENT}/buses`, "代表一号车"],
  [`${EVENT}/meals`, "职工食堂"],
  [`${EVENT}/costs`, "会场租金"],
  [`${EVENT}/materials/[materialId]`, "政府工作报告"],
  [`${EVENT}/attendance/[meetingId]/polls`, "农村公路提升"],
  ["/visits/[visitId]", "顾明远", "座谈交流"],
  ["/meetings/[meetingId]/minutes", "乡镇卫生院留人难"],
  ["/cars/register/[tripId]", "贺志刚", "抄表有误"],
  ["/veterans/rounds/[roundId]", "春节慰问", "赵德厚"],
  ["/follow-up/items/[itemId]", "校舍安全排查", "已排查过半"],
  ["/suggestions/handling/[assignmentId]", "在12所学校门口设置护学岗"],
  ["/deputy-record/[personId]", "走访选民"],
  ["/year", "养老服务专题调研"],
]

/** The links that those releases have given out as well. */
const LINKED_LATER: typeof SHOWN = [
  ["/s/[standingLink]/calendar.ics", "SUMMARY:第二次全体会议"],
  ["/s/[standingLink]/record", "王伟", "走访选民"],
  ["/s/[standingLink]/suggestions/[suggestionId]", "整治校园周边交通秩序"],
  ["/s/[unitLink]/follow-up", "校舍安全排查"],
  ["/s/[unitLink]/handling/[assignmentId]", "整治校园周边交通秩序"],
  ["/p/[link]/materials", "政府工作报告"],
  ["/feeds/[busyFeed]/busy.ics", "崔毅"],
  ["/n/[requestLink]", "贺振华", "列席第二次全体会议"],
  ["/screen/[lobbyScreen]", "城关镇代表团审议"],
  ["/screen/[cardScreen]/seats.json?meeting=[meetingId]", "崔毅"],
]

/** What the releases after c8b65e88 have stored as well. */
const SHOWN_RECENTLY: typeof SHOWN = [
  ["/today/untold?round=[noticeRound]", "春耕备耕座谈会", "孟春华", "常玉梅"],
  ["/today/untold?round=[cancellationRound]", "水利项目协调会", "孟春华", "戴立新"],
  ["/directory/rank", "崔毅", "刘洋"],
]

/** Pages that work without a network get their contents by a POST to their own address. */
const SYNCED: typeof SHOWN = [
  ["/s/[driverLink]/driver", "贺志刚", "南坪镇"],
  ["/s/[teamLink]/teams/[teamId]", "赵德厚", "文昌路2号"],
]

const cookiesOf = (answer: Response): string =>
  answer.headers
    .getSetCookie()
    .map((cookie) => cookie.split(";")[0])
    .join("; ")

describe.each(RELEASES)("a server on the back-up of %s", (release) => {
  const { secret, loginName, password, ids } = accessOf(release)
  const isLater = releasesAfter("62881751").includes(release)
  const isRecent = releasesAfter("c8b65e88").includes(release)
  const shown = [...SHOWN, ...(isLater ? SHOWN_LATER : []), ...(isRecent ? SHOWN_RECENTLY : [])]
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

  it.each(shown)("shows what was stored at %s to the old account", async (address, ...texts) => {
    const answer = await open(address)
    const moved = answer.headers.get("location")
    const page = await (moved ? await open(moved) : answer).text()
    expect(page).not.toMatch(LATE_ERROR)
    expect(texts.filter((text) => !page.includes(text))).toEqual([])
  })

  it.each(isLater ? [...LINKED, ...LINKED_LATER] : LINKED)("answers the old link %s", async (address, ...texts) => {
    const page = await (await open(address, { cookie: "" })).text()
    expect(texts.filter((text) => !page.includes(text))).toEqual([])
  })

  it.each(isLater ? SYNCED : [])("gives a phone its contents by the old link %s", async (address, ...texts) => {
    const url = `${product().baseUrl}${filledIn(address, ids)}`
    expect((await fetch(url)).status).toBe(200)
    const headers = { "content-type": "application/json", origin: product().baseUrl }
    const body = JSON.stringify({ entries: [], sentAt: RECORDED_AT.getTime() })
    const view = await (await fetch(url, { method: "POST", headers, body })).text()
    expect(texts.filter((text) => !view.includes(text))).toEqual([])
  })

  if (isLater)
    it("takes the old token of the API, and finds a person by the id that its program gave", async () => {
      const headers = { authorization: `Bearer ${ids.apiToken}` }
      const answer = await fetch(`${product().baseUrl}/api/v1/people?externalId=oa-17`, { headers })
      expect(await answer.json()).toMatchObject({ data: [{ name: "罗文", externalId: "oa-17" }] })
    })

  it("opens every other page of the office without an error", async () => {
    const addresses = PAGES.filter(
      (address) => filledIn(address, ids) !== null && !shown.some(([seen]) => seen === address),
    )
    const failed: string[] = []
    for (const address of addresses) {
      const answer = await open(address)
      if (answer.status >= 500 || LATE_ERROR.test(await answer.text())) failed.push(address)
    }
    expect(addresses.length).toBeGreaterThan(100)
    expect(failed).toEqual([])
  })

  it("tells anybody its health with the versions", async () => {
    const health = await (await open("/api/health", { cookie: "" })).json()
    expect(health).toEqual({
      status: "ok",
      database: "ok",
      version: expect.any(String),
      schema: knownMigrations().at(-1),
    })
  })
})
