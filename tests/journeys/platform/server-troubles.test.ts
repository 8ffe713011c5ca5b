import { request } from "node:http"
import pg from "pg"
import type { Page } from "playwright-core"
import { beforeAll, describe, expect, inject, test } from "vitest"
import { LARGEST } from "@/lib/platform/body-guard"
import { axe } from "@/tests/support/axe"
import { expectPageConsole, openPage, PHONE, useBrowser } from "@/tests/support/browser"
import { product } from "@/tests/support/product"
import { rows, sample } from "../steps/database"
import { lookAt, lookInBoth, pressButton, seeText } from "../steps/look"
import { fillSignIn, passwordOf, signedIn } from "../steps/sign-in"

const METRICS_TOKEN = "the-token-of-the-monitoring-system"

// The launcher names the key of back-ups to the web server in this way.
useBrowser({ settings: () => ({ HUIWU_KEY_FINGERPRINT: "0".repeat(32), HUIWU_METRICS_TOKEN: METRICS_TOKEN }) })
beforeAll(async () => {
  await rows(
    `INSERT INTO "BackupRun" (id, "startedAt", "finishedAt", host, file, error) VALUES ('b', now(), now(), 'h', '', 'ENOSPC')`,
  )
})

test("administrators are told on their pages that the nightly back-up failed, and health has the details for them", async () => {
  const admin = await signedIn("admin")
  // Pages reuse the last health check for a minute, and one was made when the server started.
  await expect
    .poll(async () => (await admin.request.get("/api/health")).json())
    .toMatchObject({ status: "ok", troubles: [{ kind: "backup_failed" }] })
  await admin.reload()
  await admin.getByText("服务器需要检查").waitFor()
  await admin.getByText(/^自动备份失败/).waitFor()
  await axe(admin)
})

test("administrators are asked to keep a copy of the backups' key until one of them confirms it", async () => {
  const admin = await signedIn("admin")
  const reminder = admin.getByText("请另行保管备份密钥")
  await admin.goto("/directory")
  expect(await reminder.count()).toBe(0)
  await admin.goto("/today")
  await reminder.waitFor()
  await lookInBoth(admin, "backup-key")
  await admin.getByRole("button", { name: "已另行保管" }).click()
  await admin.getByRole("dialog").getByRole("button", { name: "确认", exact: true }).click()
  await reminder.waitFor({ state: "detached" })
  await admin.goto("/admin/audit")
  await admin.getByText("确认备份密钥已另行保管").first().waitFor()
  await admin.goto("/rooms/settings")
  expect(await reminder.count()).toBe(0)
})

/** Closes the database of this file to everybody, or opens it again. */
async function allowConnections(allowed: boolean, sparedPid = 0): Promise<void> {
  const url = new URL(product().databaseUrl.replace("@/", "@localhost/"))
  const name = url.pathname.slice(1)
  const client = new pg.Client({ connectionString: product().databaseUrl.replace(`/${name}`, "/postgres") })
  await client.connect()
  try {
    await client.query(`ALTER DATABASE "${name}" ALLOW_CONNECTIONS ${allowed}`)
    if (!allowed)
      await client.query(
        "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = $1 AND pid <> $2",
        [name, sparedPid],
      )
  } finally {
    await client.end()
  }
}

test("while the database is away, pages answer 503 with a sentence, and come back by themselves", async () => {
  // React reports the server's error when a page was already being written as the database left.
  expectPageConsole(/503|React error #441/)
  const office = await signedIn("zuzhi")
  const phone = await openPage({ viewport: PHONE })
  const link = inject("demo").delegateLink ?? ""
  await allowConnections(false)
  try {
    const answers = await Promise.all([
      office.goto("/venues"),
      phone.goto(link),
      office.request.get(`${link}/calendar.ics`),
      office.request.get("/sign-in", { headers: { cookie: "huiwu-locale=en" } }),
    ])
    expect(answers.map((answer) => answer?.status())).toEqual([503, 503, 503, 503])
    expect(answers.map((answer) => Number(answer?.headers()["retry-after"]) > 0)).toEqual([true, true, true, true])
    expect(await answers[3].text()).toContain("The database cannot be reached")
    for (const page of [office, phone]) await seeText(page, "本页每隔几秒自动重试")
    if (process.env.HUIWU_PICTURES) await phone.screenshot({ path: `${process.env.HUIWU_PICTURES}/database-away.png` })
  } finally {
    await allowConnections(true)
  }
  await office.getByRole("navigation").first().waitFor()
  await phone.locator(`link[rel=manifest]`).waitFor({ state: "attached" })
})

describe("Next.js runs the server hooks", () => {
  test("nameSenders: the log has the address of the connection, not the one that is claimed", async () => {
    const page = await openPage()
    await page.setExtraHTTPHeaders({ "x-forwarded-for": "203.0.113.7" })
    const [last] = await rows<{ id: string }>(`SELECT max(id) AS id FROM "AuditEntry"`)
    await page.goto("/sign-in")
    await fillSignIn(page, "zuzhi", passwordOf("zuzhi"))
    await page.waitForURL((url) => url.pathname !== "/sign-in")
    const logged = await rows(`SELECT DISTINCT address FROM "AuditEntry" WHERE id > $1 AND address IS NOT NULL`, [
      last?.id,
    ])
    expect(logged).toEqual([{ address: expect.stringMatching(/^(127\.0\.0\.1|::1)$/) }])
  })

  test("guardBodies: too large a body is refused even where no route reads one", async () => {
    const post = request(`${product().baseUrl}/api/health`, {
      method: "POST",
      headers: { "content-length": LARGEST + 1 },
    })
    const status = await new Promise((resolve, reject) => {
      post
        .on("response", ({ statusCode }) => resolve(statusCode))
        .on("error", reject)
        .flushHeaders()
    })
    post.destroy()
    expect(status).toBe(413)
  })

  test("countAnswers: each answer is counted", async () => {
    const address = `${product().baseUrl}/metrics`
    const countRefusals = async (): Promise<number> => {
      const metrics = await fetch(address, { headers: { authorization: `Bearer ${METRICS_TOKEN}` } })
      return Number(/_count\{status="4xx"\} (\d+)/.exec(await metrics.text())?.[1] ?? 0)
    }
    const before = await countRefusals()
    await fetch(address)
    await expect.poll(countRefusals).toBeGreaterThan(before)
  })

  test("noteAskers and sendAwayAs503: a waiting page is known as its user's, and ends in 503 when the database leaves", async () => {
    const page = await signedIn("zuzhi")
    await page.goto("about:blank")
    const blocker = new pg.Client({ connectionString: product().databaseUrl })
    await blocker.connect()
    try {
      await blocker.query(`BEGIN; LOCK TABLE "Venue"`)
      const waiting = page.request.get("/venues", { timeout: 0 })
      const progress = async (): Promise<string> =>
        (await page.request.get("/api/background/progress?path=/venues")).text()
      await expect.poll(progress).toContain('"working":true')
      const [{ pid }] = (await blocker.query("SELECT pg_backend_pid() AS pid")).rows
      await allowConnections(false, pid)
      expect((await waiting).status()).toBe(503)
    } finally {
      await blocker.end()
      await allowConnections(true)
    }
    await expect.poll(async () => (await page.request.get("/venues")).status()).toBe(200)
  })
})

/** The next action of the page is one that the server does not have, as after an upgrade. */
const outdate = (page: Page) =>
  page.route(
    () => true,
    (route) => {
      const headers = route.request().headers()
      const action = headers["next-action"]
      return route.continue(
        action ? { headers: { ...headers, "next-action": action.slice(0, 2).padEnd(action.length, "0") } } : {},
      )
    },
  )

async function reloadAsOffered(page: Page, picture: string): Promise<void> {
  await seeText(page, "系统已升级，本次操作未保存")
  if (process.env.HUIWU_PICTURES) await page.screenshot({ path: `${process.env.HUIWU_PICTURES}/${picture}.png` })
  await page.unrouteAll()
  await Promise.all([page.waitForEvent("load"), pressButton(page, "刷新页面")])
}

test("a page left open over an upgrade offers to reload, and what was typed is there again and can be saved", async () => {
  expectPageConsole(/409/)
  const page = await signedIn("zuzhi", `/events/${await sample.eventId()}/people/new`)
  await page.getByLabel("姓名", { exact: true }).fill("何立秋")
  await outdate(page)
  await page.getByRole("button", { name: "仅存入草稿" }).click()
  await reloadAsOffered(page, "upgraded")
  await page.waitForFunction(() =>
    Array.from(document.querySelectorAll("input")).some(({ value }) => value === "何立秋"),
  )
  await page.getByRole("button", { name: "仅存入草稿" }).click()
  await page.waitForURL((url) => !url.pathname.endsWith("/new"))
  expect(await rows(`select 1 from "Person" where name = '何立秋'`)).toHaveLength(1)
})

test("what was typed in a dialog is shown after the reload, and filled in when the dialog opens again", async () => {
  expectPageConsole(/409/)
  const page = await signedIn("zuzhi", `/events/${await sample.eventId()}/readiness/wordings`)
  const text = page.getByRole("dialog").locator("[name=text]")
  await pressButton(page, "添加文稿")
  await text.fill("各位代表，现在开会。")
  await outdate(page)
  await page.getByRole("dialog").locator("[type=submit]").click()
  await reloadAsOffered(page, "upgraded-dialog")
  await seeText(page, /重新打开原表单.*各位代表，现在开会/)
  await lookAt(page, "upgraded-waiting")
  await pressButton(page, "添加文稿")
  await expect.poll(() => text.inputValue()).toBe("各位代表，现在开会。")
})

test("every page tells browsers to keep its address from other sites", async () => {
  const page = await signedIn("zuzhi")
  for (const path of ["/events", "/sign-in", "/check-in", "/nothing", inject("demo").delegateLink ?? ""])
    expect((await page.request.get(path)).headers()["referrer-policy"], path).toBe("same-origin")
})
