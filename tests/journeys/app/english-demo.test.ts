import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { messagesOf } from "@/lib/platform/messages"
import { openPage, PHONE } from "@/tests/support/browser"
import { chineseIn } from "@/tests/support/chinese-text"
import { twentyFourHourTimes } from "@/tests/support/clock-text"
import { MANUAL } from "@/tests/support/manual"
import { IN_LONDON, useEnglishDemo } from "../steps/english-demo"
import { lookAt, pressButton, seeText } from "../steps/look"
import { signedIn } from "../steps/sign-in"

const demo = useEnglishDemo({ withWeek: true })

/** What next-intl shows for a message that lacks an argument: "people.import.title". */
const MESSAGE_KEY = new RegExp(
  `\\b(?:${Object.keys(messagesOf("en")).join("|")})\\.(?!(?:xlsx|csv|json|ics)\\b)[a-z][A-Za-z_.]+`,
  "g",
)
const OF_CONGRESS = /.{0,25}\b(?:deputies|presidium|ethnicity|rostrum|secretariat|strokes|pinyin)\b.{0,25}/gi
const NO_PAGE = /^\/api\/|\.ics|[?&]format=|\/(?:export|file|template|copy|look|papers|picture|phone-list)\b/

/** A page's texts, also folded ones and those of attributes, without the logo and the names of languages. */
function readPage() {
  const body = document.body.cloneNode(true)
  for (const element of body.querySelectorAll("script, style")) element.remove()
  const texts = [document.title]
  for (const element of body.querySelectorAll("*")) {
    texts.push(
      ...["title", "placeholder", "aria-label", "alt", "value"].map((name) => element.getAttribute(name) ?? ""),
    )
    for (const node of element.childNodes) if (node.nodeType === Node.TEXT_NODE) texts.push(node.textContent)
  }
  const links = [...body.querySelectorAll("a[href^='/']:not([download])")].map((anchor) => anchor.getAttribute("href"))
  const fields = [...document.querySelectorAll("input:not([type])")].map(({ value }) => value)
  const shown = [document.body.innerText, ...fields].join("\n")
  return { shown, text: texts.filter((text) => !/^会$|^(?:Language: )?中文$/.test(text.trim())).join("\n"), links }
}

const foreignWords = ({ text }) => [
  ...chineseIn(text),
  ...(text.match(MESSAGE_KEY) ?? []),
  ...(text.match(OF_CONGRESS) ?? []),
]

/** Follows the links from these pages, and opens one page of each kind. Returns how many it saw, and their faults. */
async function crawl(page, first, faultsOf = foreignWords) {
  const kindOf = (address) => address.replace(/[\da-f-]{36}/g, "*").replace(/#.*|\?(?!topic=|tab=).*/, "")
  const queue = new Map(first.map((address) => [kindOf(address), address]))
  const faults = []
  for (const [kind, address] of queue) {
    await page.goto(address)
    await page.locator("h1").first().waitFor({ state: "attached" })
    const { links, ...read } = await page.evaluate(readPage)
    const found = faultsOf(read, kind)
    faults.push(...[...new Set(found)].map((words) => `${kind}: ${words}`))
    for (const next of links) if (!NO_PAGE.test(next) && !queue.has(kindOf(next))) queue.set(kindOf(next), next)
  }
  return { count: queue.size, faults }
}

test("no page that the organiser can reach has Chinese or a congress on it", async () => {
  const page = await signedIn("organiser", "/today", IN_LONDON)
  await lookAt(page, "en-today")
  const event = await page.getByRole("link", { name: "Resolve a room conflict" }).getAttribute("href")
  await page.goto(`${event}/schedule`)
  await page.getByText("Finance committee").filter({ visible: true }).first().waitFor()
  await lookAt(page, "help-conflicts")
  const underMore = ["start", "meetings", "materials", "readiness", "history"].map((path) => `${event}/${path}`)
  const { count, faults } = await crawl(page, ["/today", ...underMore])
  expect(faults).toEqual([])
  expect(count).toBeGreaterThan(50)
})

test("an attendee whose browser speaks French gets the organisation's English", async () => {
  const page = await openPage({ locale: "fr-FR", viewport: PHONE })
  expect((await crawl(page, [demo.link])).faults).toEqual([])
  await page.goto(demo.link)
  await page.getByRole("link", { name: "中文" }).waitFor()
  await lookAt(page, "en-phone")
})

test("the organiser resolves the conflict, assigns a task and publishes alone", async () => {
  const page = await signedIn("organiser", "/today", IN_LONDON)
  await page.getByRole("link", { name: "Resolve a room conflict" }).click()
  await seeText(page, "One problem must be resolved")
  await lookAt(page, "en-overview")
  await pressButton(page, /^Move it to that/)
  await seeText(page, "Some changes are not published")

  await page.getByLabel("Add a task in one line").fill("Tom order the flowers by Friday 5 pm")
  await page.getByLabel("Add a task in one line").press("Enter")
  await page
    .getByRole("listitem")
    .filter({ hasText: /Order the flowers.*Tom Reyes.*17:00/ })
    .waitFor()

  await page.getByRole("link", { name: "Review and notify" }).first().click()
  await page.getByRole("button", { name: "Publish and notify", disabled: false }).waitFor()
  await lookAt(page, "help-notices")
  await page.getByRole("button", { name: "Publish and notify" }).press("Enter")
  await seeText(page, "Everything is published.")

  await page.reload()
  await page.getByRole("link", { name: "Seating", exact: true }).click()
  await page.getByRole("link", { name: "Opening plenary" }).first().click()
  await page.getByRole("heading", { level: 1, name: "Opening plenary" }).waitFor()
  await page.locator("svg text", { hasText: "Abbott" }).first().waitFor()
  await lookAt(page, "en-seating")
})

test("a new task can be sent at once, read in the mailbox and confirmed on its owner's phone", async () => {
  const page = await signedIn("organiser", "/today", IN_LONDON)
  await page.getByRole("link", { name: "Assign tasks" }).click()
  await page.getByLabel("Add a task in one line").fill("Martin Hale book the piano by Friday 5 pm")
  await page.getByLabel("Add a task in one line").press("Enter")
  await pressButton(page, "Send now · Book the piano")
  await seeText(page, "The email is on its way.")

  await page.goto("/today")
  await page.getByRole("link", { name: "Read the emails" }).click()
  await page
    .getByRole("row", { name: /Martin Hale/ })
    .getByRole("link", { name: /Your tasks/ })
    .click()
  const mail = page.frameLocator("iframe")
  await mail.getByText("Book the piano").filter({ visible: true }).first().waitFor()
  const phone = await openPage({ ...IN_LONDON, viewport: PHONE })
  await phone.goto(new URL(await mail.locator("a[href*='/p/']").getAttribute("href")).pathname)
  await phone.getByRole("link", { name: /^Open/ }).click()
  await pressButton(phone, "Got it")
  await seeText(phone, "Confirmed")
})

test("the help pages show the screens of the demo", async () => {
  const page = await signedIn("organiser", "/meetings", IN_LONDON)
  await page.getByRole("link", { name: "Board of trustees" }).first().click()
  await page.getByRole("heading", { level: 1, name: "Board of trustees" }).waitFor()
  await lookAt(page, "help-meetings")
  await page.goto("/today")
  await page.getByRole("link", { name: "Assign tasks" }).click()
  await seeText(page, "Print the badges")
  await lookAt(page, "help-tasks")
  await page.getByRole("link", { name: /^People/ }).click()
  await seeText(page, "Amelia Abbott")
  await lookAt(page, "help-guest-list")
  await page.getByRole("link", { name: "Seating", exact: true }).click()
  await page.getByRole("link", { name: "Annual dinner" }).first().click()
  await page.locator("svg text", { hasText: "Abbott" }).first().waitFor()
  await lookAt(page, "help-seating")

  await page.goto("/help/seating")
  const picture = await page.request.get(await page.getByRole("img", { name: /floor plan/ }).getAttribute("src"))
  expect(await picture.body()).toEqual(readFileSync(`${MANUAL}/en/pictures/seating.png`))
})

test("in the United States, times have AM and PM on every page, until the organisation chooses 24 hours", async () => {
  const page = await signedIn("organiser", "/rooms/settings", IN_LONDON)
  const save = async () => {
    await page.getByRole("button", { name: "Save", exact: true }).first().click()
    await seeText(page, "saved")
    await page.reload()
  }
  await page.getByLabel("Country or region").selectOption("US")
  await save()
  await page.getByLabel("Type of organization").waitFor()
  await lookAt(page, "us-settings")

  await page.goto("/events")
  const event = await page
    .getByRole("main")
    .getByRole("link", { name: /General Assembly/ })
    .first()
    .getAttribute("href")
  const underMore = ["meetings", "materials", "readiness", "history"].map((path) => `${event}/${path}`)
  // The manual keeps its words. So do mails and the titles of notices that were written before.
  const isWritten = (kind) => /^\/help|mailbox|\/n\//.test(kind)
  const { count, faults } = await crawl(page, ["/today", demo.link, ...underMore], ({ shown }, kind) =>
    isWritten(kind) ? [] : twentyFourHourTimes(shown.replace(/Notice of meeting \(.+?\)/g, "")),
  )
  expect(faults).toEqual([])
  expect(count).toBeGreaterThan(50)

  await page.goto("/rooms/settings")
  await page.getByLabel("Clock").selectOption("24")
  await save()
  await page.goto(`${event}/schedule`)
  await seeText(page, "14:00")
})
