import { createHash } from "node:crypto"
import { beforeAll, expect, test } from "vitest"
import { migrate } from "@/lib/platform/migrate"
import { grantToProgram } from "@/lib/platform/postgres/grants"
import { alive } from "@/tests/journeys/steps/board"
import { rows } from "@/tests/journeys/steps/database"
import { lookAt, pressButton, seeText } from "@/tests/journeys/steps/look"
import { openPage, PHONE, useBrowser } from "@/tests/support/browser"
import { chineseIn } from "@/tests/support/chinese-text"
import { countClicksAndFields } from "@/tests/support/clicks"
import { makeDatabase } from "@/tests/support/clone"
import { textOf } from "@/tests/support/pdf-text"

useBrowser({
  database: async () => {
    const empty = await makeDatabase(null)
    await migrate(empty.url)
    await grantToProgram(empty.url, empty.programUrl)
    return empty
  },
})

const TOKEN = "a".repeat(43)
const csv = (name, lines) => ({ name, mimeType: "text/csv", buffer: Buffer.from(lines.join("\n")) })
const FILES = [
  csv("members.csv", [
    "First name,Last name,Company,Job title,Email,Dietary",
    "Ruth,Okafor,Lakeside Orchards,Grower,ruth@example.org,",
    "Daniel,Weiss,Weiss Farms,Grower,daniel@example.org,No nuts",
    "María,de la Cruz,Valley Fruit,Buyer,maria@example.org,Vegan",
    "Owen,Pratt,Pratt Cider,Owner,owen@example.org,",
    "Lena,Novak,Valley Fruit,Agronomist,lena@example.org,",
  ]),
  // The clocks go forward between the two days.
  csv("agenda.csv", [
    "Date,Start,End,Session,Room,Attendees",
    "3/13/2027,9:00 am,10:30 am,Opening session,Hudson Hall,Everyone",
    "3/14/2027,9:00 am,11:00 am,Business meeting,Hudson Hall,Everyone",
  ]),
]

async function createAccount(page) {
  await page.getByLabel("Name", { exact: true }).fill("Grace Holt")
  await page.getByLabel("Login name").fill("grace")
  for (const name of ["newPassword", "newPasswordAgain"])
    await page.locator(`[name="${name}"]`).fill("Apple7-harvest-Moon!")
  await lookAt(page, "lone-claim")
  await pressButton(page, "Create the account and sign in")
}

async function importFiles(page) {
  await page.getByRole("link", { name: "Plan an event" }).first().click()
  await page.getByRole("heading", { level: 1, name: "Plan an event" }).waitFor()
  const chooser = page.waitForEvent("filechooser")
  await page.getByText("Choose files", { exact: true }).click()
  await (await chooser).setFiles(FILES)
  await page
    .getByLabel(/agenda\.csv/)
    .first()
    .waitFor()
  await page.getByLabel("Full name").fill("Growers' Annual Meeting")
  await lookAt(page, "lone-files")
  await pressButton(page, "Create and import")
  await seeText(page, /These rooms will be created.*Hudson Hall/)
  await pressButton(page, "Import 2 rows")
}

async function moveSession(page, address, title, start, button) {
  await page.goto(address)
  await alive(page)
  await page.locator("[data-board] [data-meeting]", { hasText: title }).click()
  await page.getByRole("dialog").getByRole("button", { name: "Move to…" }).click()
  const dialog = page.getByRole("dialog", { name: `Move “${title}”` })
  await dialog.getByLabel("Start", { exact: true }).fill(start)
  // The dialog grows when its preview arrives, which can move the button from under a click.
  await dialog.getByRole("button", { name: button, exact: true }).press("Enter")
  await dialog.waitFor({ state: "hidden" })
}

/** Two sessions move. One move is announced, and the other is held back. */
async function announceMoves(page, overview) {
  const bar = page.getByRole("region", { name: "Unpublished changes" })
  await moveSession(page, `${overview}/schedule?day=2027-03-14`, "Business meeting", "10:00", "Move")
  await bar.getByText("1 change is not published.").waitFor()
  await lookAt(page, "lone-bar")
  await moveSession(page, `${overview}/schedule?day=2027-03-13`, "Opening session", "09:30", "Save and review")
  const other = page.getByRole("checkbox", { name: /^Business meeting on .* moves/ })
  await seeText(page, "1 of 2 changes will be published.")
  await other.press("Space")
  await seeText(page, "2 of 2 changes will be published.")
  await other.press("Space")
  await seeText(page, "1 of 2 changes will be published.")
  const publish = page.getByRole("button", { name: "Publish and notify 5 people", disabled: false })
  await publish.waitFor()
  const words = await page
    .locator("section", { has: page.getByRole("heading", { name: "What they will read" }) })
    .innerText()
  expect([words.includes("Opening session"), words.includes("Business meeting")]).toEqual([true, false])
  await lookAt(page, "lone-review")
  await publish.press("Enter")
  await seeText(page, "One change is still held back.")
  const [{ meetings }] = await rows(`select snapshot->'meetings' as meetings from "PlanVersion" where number = 2`)
  expect(meetings.map(({ startsAt }) => startsAt).sort()).toEqual([
    "2027-03-13T14:30:00.000Z",
    "2027-03-14T13:00:00.000Z",
  ])
  await page.setViewportSize(PHONE)
  await page.goto(overview)
  await bar.waitFor()
  await lookAt(page, "lone-bar-phone")
  await bar.getByRole("link", { name: "Review and notify" }).click()
  await other.check()
  await publish.waitFor()
  await lookAt(page, "lone-review-phone")
  await publish.click()
  await seeText(page, "Everything is published.")
}

beforeAll(async () => {
  await rows(`insert into "ClaimToken" ("tokenHash", "expiresAt") values ($1, '2999-01-01')`, [
    createHash("sha256").update(TOKEN).digest("hex"),
  ])
})

test("the page of the first start can be switched to English", async () => {
  const page = await openPage({ viewport: PHONE })
  await page.goto(`/claim?token=${TOKEN}`)
  await lookAt(page, "lone-claim-phone")
  await pressButton(page, "English")
  await seeText(page, "Set up the administrator account")
  expect(await page.getByLabel("Working language").inputValue()).toBe("en")
})

test("an organiser in New York publishes a seated two-day event alone, in at most 40 clicks and fields", async () => {
  const page = await openPage({ locale: "en-US", timezoneId: "America/New_York" })
  await page.goto(`/claim?token=${TOKEN}`)
  const steps = await countClicksAndFields(page)
  await page.locator("option:checked", { hasText: "United States" }).waitFor({ state: "attached" })
  await createAccount(page)
  await importFiles(page)

  await page.getByRole("link", { name: "Choose the head table" }).click()
  await page.getByLabel("Names in order").fill("Owen Pratt, Ruth Okafor")
  await pressButton(page, "Save the ranks")
  await pressButton(page, "Seat everyone")
  await seeText(page, "2 sessions are seated")
  for (const [owner, task] of [
    ["Lena", "print the badges"],
    ["Daniel", "book the caterer"],
    ["Ruth", "greet the guests"],
  ]) {
    await page.getByRole("textbox").fill(`${owner} ${task} by March 10`)
    await page.getByRole("textbox").press("Enter")
    await page
      .getByRole("listitem")
      .filter({ hasText: new RegExp(`${task}.*${owner}`, "i") })
      .waitFor()
  }
  await lookAt(page, "lone-overview")
  const overview = page.url()
  await page.getByRole("link", { name: "Review and notify" }).first().click()
  await pressButton(page, "Publish and notify")
  await seeText(page, "Everything is published.")
  await page.getByRole("link", { name: "Overview", exact: true }).click()
  await page.waitForURL(overview)
  await page.getByRole("link", { name: "Print charts and cards" }).click()
  const chart = await page
    .getByRole("link", { name: /Seating chart/ })
    .first()
    .getAttribute("href")
  expect((await steps()) + 1).toBeLessThanOrEqual(40)

  const pages = await textOf(new Uint8Array(await (await page.request.get(chart)).body()))
  const printed = pages.flatMap(({ boxes }) => boxes.map(({ text }) => text)).join(" ")
  for (const surname of ["Okafor", "Weiss", "Cruz", "Pratt", "Novak"]) expect(printed).toContain(surname)
  expect(chineseIn(printed)).toEqual([])
  const starts = await rows(`select "startsAt" from "Meeting" order by 1`)
  expect(starts.map(({ startsAt }) => startsAt.toISOString())).toEqual([
    "2027-03-13T14:00:00.000Z",
    "2027-03-14T13:00:00.000Z",
  ])
  await announceMoves(page, overview)
}, 300_000)
