import { groupedBy } from "@/lib/kernel/grouped"
import { handOutsAbout } from "@/lib/workflows/privacy/queries/hand-outs"
import "@/tests/support/readers/as-reader"
import { beforeAll, expect, it, vi } from "vitest"
import { exportInput } from "@/lib/cars/car-accounts/schema/papers"
import { attendancePaperInput } from "@/lib/day/attendance/schema/inputs"
import { votePaperInput } from "@/lib/day/votes/schema/paper"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"
import { DOCUMENT_KINDS, SHEET_KINDS } from "@/lib/session/documents/schema"
import { taskPaperInput } from "@/lib/session/tasks/schema"
import { FOLLOW_UP, makeFollowUpWorld } from "@/tests/support/actions/follow-up-world"
import { SUGGESTIONS } from "@/tests/support/actions/suggestions-world"
import { WORLD } from "@/tests/support/actions/world"
import { freshDatabase } from "@/tests/support/database"
import { jar } from "@/tests/support/framework/headers"
import { textInFile } from "@/tests/support/readers/file-text"
import { discoverPages, type FoundPage, pageSource } from "@/tests/support/readers/page-source"
import { discoverRoutes, type FoundRoute } from "@/tests/support/routes/discover"
import { ROUTES } from "@/tests/support/routes/rows"
import { later } from "../late-change/desk"
import { type EventWithSecrets, eventWithSecrets, READERS, type Reader, SECRETS, standsIn } from "./secrets"

vi.hoisted(() => vi.resetModules())
freshDatabase()

const TABS = ["", "tab=notices", "tab=own"]

/** Places that nobody opens here, with the reason why no secret of an event can stand in them. */
const NOT_OPENED: Readonly<Record<string, string>> = {
  "GET /p/[link]/materials/[materialId]/file":
    "it sends only the bytes that were uploaded; tests/store/day/materials/attachments.test.ts tries who gets them",
  "GET /api/v1/[...path]": "it needs a token; each operation is tried in tests/store/workflows/api",
  "GET /p/[link]/follow-up": "only the links of the office's container open it; /s/[token]/follow-up is the same page",
  "app/(office)/mailbox/page.tsx": "only in the demo; its readers are tried in tests/store/workflows/mailings",
  "app/page.tsx": "it only leads elsewhere",
  "app/(office)/events/[eventId]/cars/page.tsx": "it only leads elsewhere",
  "GET /s/[token]/[eventId]": "it leads a person elsewhere, and shows a unit the page of /p/[link]/unit",
  "GET /p/[link]/look": "it only leads elsewhere",
  "GET /s/[token]/look": "it only leads elsewhere",
  "GET /api/auth/[...nextauth]": "the library of signing in",
  "GET /meetings/[meetingId]/agenda/waiting-list":
    "only of a small meeting; its readers are tried in tests/store/workflows/small-meetings",
  "app/(office)/meetings/[meetingId]/agenda/page.tsx": "only of a small meeting, for those who may see its people",
  "app/(office)/meetings/[meetingId]/units/page.tsx":
    "only of a small meeting; that of a larger event has the same table",
  "GET /meetings/[meetingId]/by-unit":
    "only of a small meeting; its readers are tried in tests/store/workflows/small-meetings",
  "GET /meetings/[meetingId]/papers":
    "only of a small meeting; its readers are tried in tests/store/workflows/small-meetings",
  "app/(office)/meetings/[meetingId]/edit/page.tsx": "only of a small meeting, and only for those who run it",
  "GET /api/logos/[id]": "a logo, found by its hash; tried in tests/store/core/branding",
  "GET /api/floor-pictures/[id]": "the plan of a building; tried in tests/store/seating/named-layouts",
  "GET /help/[page]/picture": "a file of the manual",
  "GET /s/[token]/driver": "an empty page; what a driver fetches is tried in tests/store/cars/car-accounts",
  "GET /s/[token]/allowance": "an allowance belongs to no event; tried in tests/store/cars/car-accounts",
  "app/(office)/visits/[eventId]/page.tsx": "only of a visit; its readers are tried in tests/store/logistics/visits",
  "GET /api/events/[eventId]/documents/visit": "only of a visit; its readers are tried in tests/store/logistics/visits",
  "GET /neighbours/settings/file": "names and times alone; tried in tests/store/integration/neighbours",
  "GET /feeds/[token]": "published titles, times and places alone; tried in tests/store/workflows/personal-page",
  "GET /feeds/[token]/busy.ics": "names and times alone; tried in tests/store/integration/neighbours",
  "GET /n/[token]": "only what was typed for the neighbour; tried in tests/journeys/integration/neighbours",
  "GET /screen/[token]": "published titles and seats alone; tried in tests/store/integration/screens",
  "GET /screen/[token]/seats.json": "published seats alone; tried in tests/store/integration/screens",
  "GET /screen/[token]/card": "a picture of one of those seats",
  "GET /year/paper": "a plan belongs to no event; tried in tests/store/workflows/year",
  "GET /api/events/[eventId]/documents/archive":
    "only for those who run the event; tried in tests/store/workflows/archive",
  "GET /p/[link]/replies": "replies belong to no event; tried in tests/store/deputies/replies",
  "GET /s/[token]/replies": "replies belong to no event; tried in tests/store/deputies/replies",
  "GET /s/[token]/handling": "replies belong to no event; tried in tests/store/deputies/replies",
  "GET /s/[token]/handling/[assignmentId]": "replies belong to no event; tried in tests/store/deputies/replies",
  "app/(office)/suggestions/handling/[assignmentId]/page.tsx":
    "replies belong to no event; tried in tests/store/deputies/replies",
  "app/(office)/events/[eventId]/people/form/page.tsx":
    "only of an ordinary event; its readers are tried in tests/store/core/guest-list",
  "app/(office)/events/[eventId]/desk/page.tsx":
    "only of an ordinary event; its readers are tried in tests/store/core/guest-list",
  "GET /p/[link]/desk": "only during a shift at an ordinary event; its readers are tried in tests/store/day/attendance",
  "GET /p/[link]/reply": "only of an ordinary event; its readers are tried in tests/store/core/guest-list",
  "GET /r/[key]": "only of an ordinary event; its readers are tried in tests/store/core/guest-list",
  "GET /r/[key]/[token]": "only of an ordinary event; its readers are tried in tests/store/core/guest-list",
  "GET /metrics": "figures of the server",
  "GET /check-in": "an empty page; what a door fetches is tried in tests/store/day/attendance",
  "app/(office)/rooms/bookings/[bookingId]/page.tsx":
    "a booking belongs to no event; tried in tests/store/schedule/bookings",
  "GET /api/events/[eventId]/documents/[kind]/picture": "a picture of the first page of documents/[kind]",
  "GET /api/events/[eventId]/documents/stale": "the papers of documents/[kind] once more",
  "GET /p/[link]/n/[recipientId]/files/[file]": "the paper of documents/letter, for its own recipient",
}

let event: EventWithSecrets
const sent = new Set<string>()

beforeAll(async () => {
  event = await eventWithSecrets()
  vi.spyOn(clock, "now").mockImplementation(() => later(10))
  await db().session.createMany({ data: Object.values(event.users).map(({ id }) => ({ id, userId: id })) })
  await db().costAccount.create({ data: { eventId: event.params.eventId, meetingClass: 1 } })
  await makeFollowUpWorld((await db().user.findFirstOrThrow({ where: { role: "ORGANISER" } })).id)
  await db().user.updateMany({ data: { mustChangePassword: false } })
})

/** `ofDeputy`: the page names the deputies whom its reader can ask to sign, so only a reader with a link opens it. */
type Asked = { readonly params?: Readonly<Record<string, string>>; readonly search?: string; readonly ofDeputy?: true }

type Answer = { readonly text: string; readonly found: boolean }

/** What a page is asked to show the most, and what else is asked of a route that serves several papers. */
function variantsOf(path: string): Asked[] {
  const { meetingId, participationId } = event.params
  const papers = (kinds: readonly string[], rest: string) => kinds.map((kind) => ({ search: `paper=${kind}&${rest}` }))
  const variants: Record<string, Asked[]> = {
    "/api/events/[eventId]/documents/[kind]": DOCUMENT_KINDS.map((kind) => ({
      params: { kind },
      search: `meeting=${meetingId}&format=${SHEET_KINDS.includes(kind) ? "xlsx" : "pdf"}`,
    })),
    "/api/events/[eventId]/documents/agenda": [{ search: "version=draft" }],
    "/api/events/[eventId]/documents/catering": [{ search: `meeting=${meetingId}&format=xlsx` }],
    "/api/events/[eventId]/documents/attendance": papers(
      attendancePaperInput.shape.paper.options,
      `meeting=${meetingId}&number=1`,
    ),
    "/api/events/[eventId]/documents/votes": papers(
      votePaperInput.shape.paper.options,
      `meeting=${meetingId}&id=${event.electionId}`,
    ),
    "/api/events/[eventId]/documents/polls": papers(["sheets", "result"], `meeting=${meetingId}&id=${event.pollId}`),
    "/deputy-record/paper": papers(["sheets", "public"], "year=2026"),
    "app/(office)/deputy-record/[personId]/page.tsx": [{ search: "year=2026" }],
    "/s/[token]/record": [{ params: { token: event.standingToken } }],
    "/api/events/[eventId]/documents/tasks": papers(taskPaperInput.shape.paper.options, "format=xlsx"),
    "/api/events/[eventId]/documents/shifts": papers(["rota", "people"], "format=xlsx"),
    "/api/events/[eventId]/documents/incidents": [{ search: `incident=${event.incidentId}` }],
    "/api/events/[eventId]/documents/event-file": [{ search: "personal=yes" }],
    "/api/events/[eventId]/documents/absences": [{ search: `paper=statistics&period=2026&person=${participationId}` }],
    "/api/events/[eventId]/documents/letter": [{ search: `letterId=${event.letterId}` }],
    "/api/events/[eventId]/documents/bulletin": [{ search: `bulletinId=${event.bulletinId}` }],
    "/feeds/[token]/calendar.ics": [{ params: { token: event.feedToken } }],
    "/s/[token]": TABS.map((search) => ({ params: { token: event.standingToken }, search })),
    "/p/[link]": [...TABS, "leave=choose"].map((search) => ({ search })),
    "/s/[token]/teams/[teamId]": [{ params: { token: event.standingToken } }],
    "/veterans/paper": papers(["round", "routes", "wishes"], `round=${event.params.roundId}&format=xlsx`),
    "/s/[token]/calendar.ics": [{ params: { token: event.standingToken } }],
    "app/(office)/help/[page]/page.tsx": [{ params: { page: "today" } }],
    "/s/[token]/suggestions": [{ params: { token: event.standingToken }, ofDeputy: true }],
    "/s/[token]/suggestions/[itemId]": [
      { params: { token: event.standingToken, itemId: SUGGESTIONS.itemId }, ofDeputy: true },
    ],
    "/p/[link]/suggestions/[itemId]": [{ params: { itemId: SUGGESTIONS.itemId } }],
    "app/(office)/suggestions/items/[itemId]/page.tsx": [{ params: { itemId: SUGGESTIONS.itemId } }],
    "app/(office)/suggestions/items/[itemId]/edit/page.tsx": [{ params: { itemId: SUGGESTIONS.itemId } }],
    "/s/[token]/follow-up": [{ params: { token: event.standingToken } }],
    "app/(office)/follow-up/items/[itemId]/page.tsx": [{ params: FOLLOW_UP }],
    "app/(office)/follow-up/items/[itemId]/edit/page.tsx": [{ params: FOLLOW_UP }],
    "app/(office)/follow-up/circulars/[month]/page.tsx": [{ params: FOLLOW_UP }],
    "/s/[token]/cars": [{ params: { token: event.standingToken } }],
    "/cars/people": [{ search: "q=赵" }, { search: "q=钱" }],
    "/cars/export": exportInput.shape.list.options.map((list) => ({ search: `list=${list}` })),
    "/cars/slips": [{ search: `trip=${event.params.tripId}` }],
    "/directory/find": [{ search: "q=赵" }],
    "app/(office)/directory/units/one/page.tsx": [{ search: "unit=县医院" }],
    "app/door/[token]/page.tsx": [{ params: { token: event.doorToken } }],
    "app/(office)/events/[eventId]/notices/page.tsx": [{ search: "list=all" }],
    "app/(office)/events/[eventId]/tasks/person/[participationId]/page.tsx": [
      { params: { participationId: event.workerId } },
    ],
    "/api/background/menu": [{ search: "" }, { search: `event=${event.params.eventId}` }],
    "/api/background/unpublished": [{ search: `event=${event.params.eventId}` }],
    "/api/background/findings": [{ search: `event=${event.params.eventId}` }],
    "/api/search": ["赵四", "电池", "137", "钱"].map((text) => ({ search: `q=${text}&event=${event.params.eventId}` })),
  }
  return variants[path] ?? []
}

/** Signs the reader in. Returns the parameters of addresses: only the deputy and the worker have a personal link. */
async function arrive(reader: Reader): Promise<Record<string, string>> {
  jar.clear()
  if (reader === "otherDeputy" || reader === "worker") return { ...event.params, link: event.links[reader] }
  const { id } = event.users[reader]
  jar.set(SESSION_COOKIE, await makeSessionToken({ userId: id, sessionId: id, since: nowSeconds() }))
  return { ...event.params, link: "A".repeat(43) }
}

async function openPage(page: FoundPage, params: Record<string, string>): Promise<Answer[]> {
  const { params: other, search } = variantsOf(page.name)[0] ?? {}
  return [await pageSource(page, { ...params, ...other }, Object.fromEntries(new URLSearchParams(search)))]
}

/** For each export, reader and name in it: whether that person's record lists the export. */
const disclosures: { what: string; isRecorded: boolean }[] = []

async function checkDisclosures(address: string, text: string, lastEntry: bigint): Promise<void> {
  const persons = await db().person.findMany({ select: { id: true, name: true } })
  const unspaced = text.replace(/\s/g, "")
  for (const [name, namesakes] of groupedBy(persons, (person) => person.name)) {
    if (!unspaced.includes(name)) continue
    const copies = await handOutsAbout(namesakes.map(({ id }) => id))
    disclosures.push({ what: `${address}: ${name}`, isRecorded: copies.some(({ id }) => BigInt(id) > lastEntry) })
  }
}

async function openRoute({ name, path, run }: FoundRoute, given: Record<string, string>): Promise<Answer[]> {
  const usual = ROUTES[name]?.search?.slice(1).replace(WORLD.meetingId, event.params.meetingId) ?? ""
  const answers: Answer[] = []
  for (const { params, search, ofDeputy } of [{ search: usual }, ...variantsOf(path)] satisfies Asked[]) {
    if (ofDeputy && jar.has(SESSION_COOKIE)) continue
    const all = { ...ROUTES[name]?.params, ...given, ...params }
    const last = await db().auditEntry.findFirstOrThrow({ orderBy: { id: "desc" }, select: { id: true } })
    const answer = await run(new Request(`http://localhost/?${search}`), { params: Promise.resolve(all) })
    const text = await textInFile(Buffer.from(await answer.arrayBuffer()))
    const isExport = answer.ok && answer.headers.has("content-disposition") && jar.has(SESSION_COOKIE)
    if (isExport) await checkDisclosures(`${name} ${params?.kind ?? ""} ${search}`, text, last.id)
    answers.push({ text, found: answer.ok })
  }
  return answers
}

type Open = (params: Record<string, string>) => Promise<Answer[]>
const places: [string, Open][] = [
  ...(await discoverPages()).map((page): [string, Open] => [page.name, (params) => openPage(page, params)]),
  ...(await discoverRoutes())
    .filter(({ method }) => method === "GET")
    .map((route): [string, Open] => [route.name, (params) => openRoute(route, params)]),
]

it.each(places.filter(([name]) => !NOT_OPENED[name]))(
  "%s sends each reader only what they may see",
  async (_, open) => {
    const leaks: string[] = []
    let opened = false
    for (const reader of READERS) {
      const answers = await open(await arrive(reader))
      opened ||= answers.some(({ found }) => found)
      for (const [secret, { text, for: allowed }] of Object.entries(SECRETS)) {
        if (!answers.some((answer) => standsIn(answer.text, text))) continue
        sent.add(secret)
        if (!allowed.some((one) => one === reader)) leaks.push(`${secret} to ${reader}`)
      }
    }
    expect(leaks).toEqual([])
    expect(
      opened,
      "nobody could open it: give it what it needs in secrets.ts or variantsOf, or a reason in NOT_OPENED",
    ).toBe(true)
  },
)

it("every export is in the record of each person whom it names", () => {
  const missing = disclosures.filter(({ isRecorded }) => !isRecorded).map(({ what }) => what)
  expect([...new Set(missing)], "pass the file's `content` to recordHandOut").toEqual([])
  expect(disclosures.length).toBeGreaterThan(50)
})

it("every secret reached somebody who may see it, so each can be recognised, and no reason is left over", () => {
  const readable = Object.entries(SECRETS).filter(([, secret]) => secret.for.length > 0)
  expect([...sent].sort()).toEqual(readable.map(([secret]) => secret).sort())
  expect(Object.keys(NOT_OPENED).filter((name) => !places.some(([place]) => place === name))).toEqual([])
})
