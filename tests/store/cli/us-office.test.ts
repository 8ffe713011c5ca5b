// @module-tag long
import { afterAll, beforeAll, expect, test, vi } from "vitest"
import { loadAssembly } from "@/lib/cli/demo/assembly/load"
import { loadOfficeProfile } from "@/lib/core/office/queries/profile"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { updateOfficeSettings } from "@/lib/core/office/store/settings"
import { createTokenInput } from "@/lib/integration/tokens/schema"
import { createToken } from "@/lib/integration/tokens/store/tokens"
import type { UserActor } from "@/lib/kernel/actor"
import { type Clock, DEFAULT_PROFILE, setOfficeProfile } from "@/lib/kernel/office-profile"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { DOCUMENT_KINDS, SHEET_KINDS } from "@/lib/session/documents/schema"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { twentyFourHourTimes } from "@/tests/support/clock-text"
import { freshDatabase } from "@/tests/support/database"
import { textOf } from "@/tests/support/pdf-text"
import { textInFile } from "@/tests/support/readers/file-text"
import { actAs, get } from "@/tests/support/releases/visitor"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let eventId = ""
let link = ""
let administrator: UserActor

beforeAll(async () => {
  link = (await loadAssembly()).delegateLink
  eventId = (await db().event.findFirstOrThrow({ where: { kind: "event" } })).id
  administrator = await makeUser("settler", "ADMINISTRATOR")
  await actAs("organiser")
  vi.spyOn(clock, "now").mockReturnValue(clock.now())
})
afterAll(() => vi.restoreAllMocks())

const settle = async (country: string, chosen?: Clock) =>
  accepted(await updateOfficeSettings(administrator, { ...(await officeSettingsOf()), country, clock: chosen }))

async function download(address: string, headers = {}): Promise<Buffer> {
  const answer = await get(address, headers)
  expect(answer.status, address).toBe(200)
  return Buffer.from(await answer.arrayBuffer())
}

async function paperAddress(paper: string): Promise<string> {
  const title = /table-|catering|floor-plan|poster/.test(paper) ? "Annual dinner" : "Opening plenary"
  const { id } = await db().meeting.findFirstOrThrow({ where: { title } })
  return `/api/events/${eventId}/documents/${paper}&meeting=${id}`
}

async function readPaper(paper: string): Promise<string> {
  const pages = await textOf(await download(await paperAddress(paper)))
  return pages.flatMap(({ boxes }) => boxes.map(({ text }) => text)).join(" ")
}

test.each([
  ...DOCUMENT_KINDS.filter((kind) => !["card-changes", "schedule-picture"].includes(kind)).map((kind) => `${kind}?`),
  ...["breakdown", "assignment", "notebook"].map((paper) => `tasks?paper=${paper}`),
  "catering?",
  "readiness?",
  "attendance?paper=badges",
  "handbook?form=pages",
])("in the United States, the paper %s has no 24-hour time", async (paper) => {
  await settle("US")
  expect(twentyFourHourTimes(await readPaper(paper))).toEqual([])
})

test("a chosen clock is stored, and holds until the choice is taken back", async () => {
  await settle("US", "24")
  setOfficeProfile(DEFAULT_PROFILE)
  await loadOfficeProfile()
  expect(await readPaper("schedule?")).not.toMatch(/\d [AP]M/)
  await settle("US")
  expect(await readPaper("schedule?")).toMatch(/\d [AP]M/)
})

test("what programs read is the same in the United States on the 12-hour clock as in Britain", async () => {
  const input = createTokenInput.parse({ name: "reader" })
  const { token } = accepted(await createToken(administrator, administrator.id, input, clock.now()))
  const addresses = [
    ...["xlsx", "ics", "json"].map((format) => `/events/${eventId}/schedule/export/${format}`),
    `/events/${eventId}/people/export`,
    `/events/${eventId}/notices/phone-list`,
    "/directory/export",
    `${link}/calendar.ics`,
    "/api/v1/meetings",
    "/api/v1/tasks",
    "/api/v1/rooms",
    ...(await Promise.all(SHEET_KINDS.map((kind) => paperAddress(`${kind}?format=xlsx`)))),
    `/api/events/${eventId}/documents/event-file`,
  ]
  async function readAll(order: readonly string[]): Promise<Map<string, string>> {
    const texts = new Map<string, string>()
    for (const address of order) {
      const headers = address.startsWith("/api/v1") ? { authorization: `Bearer ${token}` } : {}
      const text = await textInFile(await download(address, headers))
      // The size of paper and the order of day and month do follow the country.
      const inBritishOrder = text.replace(/(?<!\d )\b(Jan|Dec) (\d{1,2})\b,?/g, "$2 $1")
      texts.set(address, inBritishOrder.replace(/<pageSetup [^>]*>|<dcterms:.*<\/dcterms:\w+>|"asOf":"[^"]*"/g, ""))
    }
    return texts
  }
  await settle("GB")
  const british = await readAll(addresses)
  await settle("US", "12")
  // The event file lists the prints, so none is made between its two readings.
  const american = await readAll(addresses.toReversed())
  for (const address of addresses) expect.soft(american.get(address), address).toBe(british.get(address))
  expect([...american.values()].join()).toMatch(/Organisation/)
  expect([...american.values()].join()).toMatch(/1[3-9]:[03]0/)
})
