import { importRoomsFile, importRosterFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { eventFor } from "@/lib/core/events/queries/access"
import { loadQuestions } from "@/lib/core/guest-list/queries/questions"
import { saveReplyForm } from "@/lib/core/guest-list/store/form"
import { db } from "@/lib/platform/db"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { answerReplyForm } from "@/lib/workflows/personal-page/store/reply"
import { publishDraft } from "@/lib/workflows/review/store/submit"
import { createSession } from "@/lib/workflows/start/store/session"
import { requiredBrowser } from "../support/chromium"
import { freePort } from "../support/free-port"
import { LONDON } from "../support/office-profile"
import { saveOfficeProfile } from "../support/save-office-profile"
import { openEmptyPage } from "./clicks/actions"
import { makeStopwatch, openHydrated } from "./clicks/in-page"
import type { BenchLine } from "./line"
import { median } from "./merge"
import { prepared } from "./prepared"
import { startProduct } from "./server/start"
import { done, took } from "./staged-session"

const NOW = new Date("2027-01-04T09:00:00Z")
const DAY = "2027-01-14"
const ROUNDS = 11
const PROGRAMME = `Date,Start,End,Session,Room,Capacity
${DAY},09:30,10:30,Keynote,Hall,
${DAY},11:00,12:00,Maps,Hall,25
${DAY},11:00,12:00,Coins,Studio,
${DAY},19:00,21:00,Dinner,Refectory,`

const letters = (number) =>
  [...number.toString(26)].map((digit) => String.fromCharCode(97 + Number.parseInt(digit, 26))).join("")

/** A published conference with two workshops and a seated dinner. Returns, for each kind of reply, a function that times one. */
async function stageConference(actor, size) {
  const day = size === 300 ? DAY : "2027-01-21"
  const details = { title: `Forum ${size}`, shortTitle: "", startsOn: day, endsOn: day, zone: LONDON.zone }
  const { eventId } = done(await createSession(actor, details))
  done(await editPlan(importScheduleFile)(actor, eventId, Buffer.from(PROGRAMME.replaceAll(DAY, day)), "programme.csv"))
  const people = Array.from(
    { length: size },
    (_, at) =>
      `Pat Mor${letters(at + size)},p${at}.${size}@example.org,${at < 10 ? "Maps" : "Coins"},Yes,${at % 2 ? "Beef" : "Salmon"}`,
  )
  done(
    await importRosterFile(
      actor,
      eventId,
      Buffer.from(`Name,Email,Workshop,Dinner,Main course\n${people.join("\n")}`),
      "people.csv",
    ),
  )
  done(await seatEverybody(actor, { eventId }))
  const { draftRevision } = (await eventFor(actor, eventId)).event
  done(await publishDraft(actor, { eventId, draftRevision, number: 1, answerBy: null }, NOW))
  done(await saveReplyForm(actor, { eventId, isOpen: true, lastDay: "", mostGuests: 0, guestsAtId: "" }, NOW))
  await db().$executeRaw`ANALYZE`
  const questions = await loadQuestions(db(), eventId)
  const rows = await db().participation.findMany({
    where: { eventId },
    orderBy: { listNumber: "desc" },
    take: 3 * ROUNDS,
  })
  const links = done(
    await linkTokensFor(
      actor,
      eventId,
      rows.map(({ id }) => id),
    ),
  )
  async function timeReply(reply, labels) {
    const delegate = await delegateByToken(links.pop().path.split("/").at(-1))
    const answers = Object.fromEntries(
      questions.map(({ id, options }) => [
        id,
        options.filter(({ label }) => labels.includes(label)).map((option) => option.id),
      ]),
    )
    return (
      await took(async () =>
        done(await editPlan(answerReplyForm)(delegate, { reply, answers, guests: [], diet: "", accessNeeds: "" }, NOW)),
      )
    ).ms
  }
  return { eventId, timeReply }
}

const REPLIES = [
  ["A reply with another workshop", "COMING", ["Maps", "yes", "Beef"]],
  ["A reply that gives up a seat", "COMING", ["Coins", "no"]],
  ["A no", "DECLINED", []],
]

async function measureReplies(actor) {
  await saveOfficeProfile(LONDON)
  done(await importRoomsFile(actor, Buffer.from("Room,Capacity\nHall,3000\nStudio,3000\nRefectory,3000"), "rooms.csv"))
  const events = [await stageConference(actor, 300), await stageConference(actor, 3000)]
  const lines = []
  for (const [name, reply, labels] of REPLIES) {
    const times = [[], []]
    for (let round = 0; round < ROUNDS; round++)
      for (const [at, { timeReply }] of events.entries()) times[at].push(await timeReply(reply, labels))
    const [small, large] = times.map((own) => median(own.slice(2)))
    const note = `${Math.round(large)} ms and ${Math.round(small)} ms`
    lines.push({ name: `${name}: 3,000 people against 300`, value: large / small, unit: "×", limit: 1.5, note })
  }
  return { lines, eventId: events[0].eventId }
}

/** From Enter in a cell until the saved dish is painted in the totals. */
async function editCell(page, eventId) {
  const time = makeStopwatch(page, 400)
  await openHydrated(page, `/events/${eventId}/people`, '[role="grid"]')
  const beef = "main section p:nth-of-type(2) b"
  return async () => {
    const count = await page
      .locator("main section", { hasText: "Main course" })
      .locator("p:nth-of-type(2) b")
      .first()
      .textContent()
    await page.getByRole("gridcell", { name: "Salmon", exact: true }).first().press("Enter")
    await page.getByRole("grid").getByRole("combobox").press("ArrowDown")
    const signs = {
      heard: { selector: '[role="grid"] select', gone: true },
      done: { selector: beef, text: String(Number(count) + 1) },
    }
    return time(signs, () => page.keyboard.press("Enter"))
  }
}

async function measureCell({ data, cookie, made }) {
  process.env.HUIWU_CLOCK = NOW.toISOString()
  const product = await startProduct(data, await freePort())
  delete process.env.HUIWU_CLOCK
  const browser = await requiredBrowser()
  try {
    const context = await browser.newContext({
      baseURL: product.address,
      locale: "en-GB",
      viewport: { width: 1440, height: 900 },
    })
    await context.addCookies([{ ...cookie, url: product.address }])
    await context.addInitScript({ content: "globalThis.__name = (named) => named" })
    const medians = []
    for (const action of [openEmptyPage, editCell]) {
      const act = await action(await context.newPage(), made.eventId)
      const times = []
      for (let round = 0; round < ROUNDS; round++) times.push((await act(round)).done)
      medians.push(median(times.slice(2)))
    }
    const [empty, cell] = medians
    const note = `${Math.round(cell)} ms and ${Math.round(empty)} ms, 300 people`
    return { name: "A cell's edit, beside an empty page", value: cell / empty, unit: "×", limit: 3, note }
  } finally {
    await browser.close()
    await product.stop()
  }
}

/** What a reply costs as the list grows, and what an edit in the table of people costs in Chromium. */
export async function bench(): Promise<BenchLine[]> {
  const ready = await prepared(measureReplies)
  return [...ready.made.lines, await measureCell(ready)]
}
