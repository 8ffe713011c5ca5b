import { Workbook } from "exceljs"
import type { Page } from "playwright-core"
import { expect } from "vitest"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { closeDb } from "@/lib/platform/db"
import { openPage, PHONE } from "@/tests/support/browser"
import { textOf } from "@/tests/support/pdf-text"
import { product } from "@/tests/support/product"
import { sample } from "./database"
import { signedIn } from "./sign-in"

export async function signInSheet(page: Page, meetingId: string): Promise<string[][]> {
  const answer = await page.request.get(
    `/api/events/${await sample.eventId()}/documents/sign-in?version=latest&meeting=${meetingId}&format=xlsx`,
  )
  expect(answer.status()).toBe(200)
  const book = new Workbook()
  await book.xlsx.load(new Uint8Array(await answer.body()).buffer as ArrayBuffer)
  const lines: string[][] = []
  book.eachSheet((sheet) =>
    sheet.eachRow((row) => {
      const cells: string[] = []
      row.eachCell((cell) => cells.push(cell.text))
      lines.push(cells)
    }),
  )
  return lines
}

export async function ownPage(id: string): Promise<string> {
  process.env.DATABASE_URL = product().databaseUrl
  const links = await linkTokensFor({ kind: "system", name: "test" }, await sample.eventId(), [id])
  await closeDb()
  if (!links.ok || !links.value[0]) throw new Error("no link")
  return links.value[0].path
}

/** The text of a published document of a meeting, without spaces. */
export async function paperText(page: Page, kind: string, meetingId: string): Promise<string> {
  const answer = await page.request.get(
    `/api/events/${await sample.eventId()}/documents/${kind}?version=latest&meeting=${meetingId}`,
  )
  expect(answer.status()).toBe(200)
  const pages = await textOf(await answer.body())
  return pages
    .flatMap(({ boxes }) => boxes.map(({ text }) => text))
    .join("")
    .replace(/\s/g, "")
}

/** Somebody's own page on a phone. */
export async function phoneOf(id: string): Promise<Page> {
  const page = await openPage({ viewport: PHONE })
  await page.goto(await ownPage(id))
  return page
}

/** The checker reads the change with this heading on a phone, and publishes it. */
export async function checkOnPhone(heading: string | RegExp): Promise<void> {
  const page = await signedIn("shenhe", `/events/${await sample.eventId()}/publish`, { viewport: PHONE })
  await page.getByRole("heading", { name: heading }).waitFor()
  expect(await page.getByText("草稿中的其他修改").count(), "people whom the change does not explain").toBe(0)
  await page.mouse.wheel(0, 20_000)
  await page.getByRole("button", { name: /^核对无误，发布/ }).click()
  await page.getByRole("heading", { level: 1, name: "核对并通知" }).waitFor()
}

/** Saves the form of a late change, and waits until its review is ready. */
export async function saveForReview(page: Page): Promise<void> {
  await page.getByRole("button", { name: "保存并核对" }).click()
  await page.waitForURL(/publish\?only=/)
  await page.getByRole("button", { name: "送审", exact: true, disabled: false }).waitFor()
}

/** Submits the review that is open, which leads to the page of its late change. */
export async function submitReview(page: Page): Promise<void> {
  await page.getByRole("button", { name: "送审", exact: true }).click()
  await page.getByText("等待核对").waitFor()
}

/** Saves a late change unless its review is open, and has it published. Its open page follows by itself. */
export async function sendAndCheck(desk: Page, heading: string | RegExp): Promise<void> {
  if (!desk.url().includes("/publish")) await saveForReview(desk)
  await submitReview(desk)
  await checkOnPhone(heading)
  await desk.getByText(/^已发布第 \d+ 版/).waitFor()
}
