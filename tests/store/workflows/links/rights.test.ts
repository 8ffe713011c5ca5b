import { readFileSync } from "node:fs"
import { beforeAll, expect, onTestFinished, test } from "vitest"
import { ACTS } from "@/app/_link/acts"
import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { LINK_MODES, LINK_RIGHTS, LINK_TOPICS, linkMay } from "@/lib/core/accounts/schema/link-rights"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { feedByToken } from "@/lib/core/accounts/store/feed-links"
import { receiptByToken } from "@/lib/core/accounts/store/receipt-links"
import { passwordLinkHolder } from "@/lib/core/accounts/store/set-password"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { reportToken } from "@/lib/platform/channels/open"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { placeField } from "@/lib/workflows/placeholders/schema/unit-answer"
import { published } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { asOwner, freshDatabase } from "@/tests/support/database"
import { LINK_ROUTES, post, request } from "./requests"

freshDatabase()

const KINDS = Object.keys(LINK_RIGHTS)
const tokenOf = (kind: string): string => (kind === "deliveryReports" ? reportToken("sms") : kind.padEnd(43, "_"))
const secret = (kind: string) => ({ tokenHash: linkTokenHash(tokenOf(kind)) })

let session: SmallSession
let placeId: string

const feed = (stored: string, subjectId: string) => (kind: string) =>
  db().feedLink.create({ data: { ...secret(kind), kind: stored, subjectId, createdById: "", createdByName: "" } })
const personal = (participationId: string) => (kind: string) =>
  db().personalLink.create({ data: { ...secret(kind), participationId } })

/** Stores one link of each kind. */
beforeAll(async () => {
  session = await smallSession()
  const { eventId, people, organiser, opening } = session
  await published(session)
  const createdAt = clock.now()
  const { id: roomId } = await db().room.findFirstOrThrow()
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: people.李龚 } })
  const listed = (person: object, more: object) =>
    db().participation.create({
      data: { event: { connect: { id: eventId } }, category: "INVITED", person: { create: person }, ...more },
    })
  const helper = await listed({ name: "孙帮手" }, { tasksOnly: true })
  const waiting = await listed({ name: "县水利局", unit: "县水利局", isPlaceholder: true }, { forUnit: "县水利局" })
  placeId = (await listed({ name: "陆明", unit: "县医院" }, { forUnit: "县医院" })).id
  const party = { title: "年会", shortTitle: "年会", startsOn: "2027-01-13", endsOn: "2027-01-13" }
  const partyId = (await db().event.create({ data: { ...party, settings: { eventType: "ordinary" } } })).id
  const neighbour = await db().neighbour.create({ data: { name: "政协办" } })
  const standing = (holder: object) => (kind: string) =>
    db().standingLink.create({ data: { ...secret(kind), ...holder, createdById: organiser.id, createdAt } })
  const screen = (more: object) => (kind: string) =>
    db().screen.create({ data: { ...secret(kind), id: kind, name: kind, ...more } })
  const expiresAt = new Date("2030-01-01")
  const asked = { id: "request", leaderName: "主席", matter: "开幕", askedById: organiser.id, askedByName: "" }
  const reply = { reply: "COMING", answers: {}, guests: [], diet: "", accessNeeds: "" }
  const entry = { state: "UNCONFIRMED", name: "白雪", unit: "", email: "bai@example.org", phone: "", reply }
  const makers = {
    personal: personal(people.李龚),
    helper: personal(helper.id),
    placeholder: personal(waiting.id),
    unitPlaces: feed("UNIT_PLACES", `${eventId} 县医院`),
    unitReceipt: feed("UNIT_RECEIPT", `${eventId} 县医院`),
    standing: standing({ personId }),
    unit: standing({ unit: { create: { name: "县医院" } } }),
    calendar: feed("EVENT", eventId),
    accountCalendar: feed("ACCOUNT", organiser.id),
    programme: feed("PROGRAMME", eventId),
    door: feed("DOOR", roomId),
    neighbour: (kind) =>
      db().neighbour.update({ where: { id: neighbour.id }, data: { ...secret(kind), linkId: kind } }),
    lobbyScreen: screen({}),
    nameCards: screen({ roomId }),
    timeRequest: (kind) =>
      db().timeRequest.create({ data: { ...secret(kind), ...asked, neighbourId: neighbour.id, meetingId: opening } }),
    registration: (kind) =>
      db().registrationLink.create({ data: { eventId: partyId, isOn: true, key: tokenOf(kind) } }),
    confirmation: (kind) =>
      db().registration.create({
        data: {
          ...secret(kind),
          ...entry,
          eventId: partyId,
          language: "en",
          addressHash: "",
          senderHash: "",
          createdAt,
        },
      }),
    deliveryReports: async () => undefined,
    password: (kind) =>
      db().passwordLink.create({
        data: { ...secret(kind), id: kind, userId: organiser.id, purpose: "reset", createdAt, expiresAt },
      }),
  }
  for (const kind of KINDS) await makers[kind](kind)
  await feed("OF_A_LATER_RELEASE", `${eventId} 县医院`)("unknown")
})

/** Every request that the code takes below a secret URL: each method of each route, and each form. */
async function allRequests(): Promise<{ pattern: string; method: string; path: string }[]> {
  const found = []
  for (const [pattern, file] of LINK_ROUTES) {
    const handlers = await import(/* @vite-ignore */ file)
    const paths = pattern.endsWith("[form]")
      ? Object.keys(ACTS["/forms/[form]"]).map((form) => pattern.replace("[form]", form))
      : [pattern]
    const methods = "default" in handlers ? ["PAGE"] : ["GET", "POST"].filter((method) => method in handlers)
    found.push(...methods.flatMap((method) => paths.map((path) => ({ pattern, method, path }))))
  }
  return found
}

/** What a request answers, without the token itself. */
async function answerTo({ pattern, method, path }, token: string): Promise<string> {
  const isConfirmation = pattern === "/r/[key]/[token]"
  const known = { link: token, token, key: isConfirmation ? tokenOf("registration") : token, eventId: session.eventId }
  const params = Object.fromEntries(
    [...path.matchAll(/\[(\w+)]/g)].map(([, name]) => [name, known[name] ?? session.opening]),
  )
  if (method === "PAGE") {
    const page = (await import(/* @vite-ignore */ LINK_ROUTES.get(pattern))).default
    const shown = page({ params: Promise.resolve(params), searchParams: Promise.resolve({}) })
    return shown.then(
      () => "shown",
      (error) => error.message,
    )
  }
  const address = path.replace(/\[(\w+)]/g, (_, name) => params[name])
  const response = await (method === "GET" ? request(address) : post(address, ""))
  const body = response.ok ? "" : (await response.text()).replace(/<script.*?<\/script>/gs, "")
  return `${response.status} ${response.headers.get("location")} ${body}`.replaceAll(token, "")
}

/** The requests that answer this token differently from one that was never issued. */
async function openedBy(token: string, requests): Promise<string[]> {
  const opened = []
  for (const one of requests) {
    one.refusal ??= await answerTo(one, tokenOf("never"))
    if ((await answerTo(one, token)) !== one.refusal) opened.push(`${one.method} ${one.path}`)
  }
  const passwordHolder = await passwordLinkHolder(token)
  return passwordHolder ? [...opened, "PAGE /set-password"] : opened
}

function withRights(kind: string, may: object): void {
  const { may: before } = LINK_RIGHTS[kind]
  LINK_RIGHTS[kind].may = may
  // A home is cached while its data stands, and the table is no data.
  globalThis.huiwuDatabaseSwaps = (globalThis.huiwuDatabaseSwaps ?? 0) + 1
  onTestFinished(() => {
    LINK_RIGHTS[kind].may = before
  })
}

let requests: Awaited<ReturnType<typeof allRequests>>
beforeAll(async () => {
  requests = await allRequests()
})

test.each(KINDS)(
  "a link of the kind %s opens only its own addresses, and none without its row of the table",
  async (kind) => {
    const { address } = LINK_RIGHTS[kind]
    const opened = await openedBy(tokenOf(kind), requests)
    expect(opened.length).toBeGreaterThan(0)
    expect(opened.filter((one) => !`${one.split(" ")[1]}?token=`.startsWith(address))).toEqual([])
    withRights(kind, {})
    expect(
      await openedBy(
        tokenOf(kind),
        requests.filter(({ path }) => path.startsWith(address)).map(({ refusal: _, ...one }) => one),
      ),
    ).toEqual([])
  },
)

test("an unknown kind may do nothing", async () => {
  for (const kind of ["OF_A_LATER_RELEASE", "constructor", undefined])
    expect(LINK_TOPICS.filter((topic) => linkMay(kind, topic))).toEqual([])
  expect(await openedBy(tokenOf("unknown"), requests)).toEqual([])
})

test("every kind with several topics is admitted to exactly those of its row, for reading and for writing", async () => {
  const lookups = {
    personal: delegateByToken,
    helper: delegateByToken,
    placeholder: delegateByToken,
    unitPlaces: receiptByToken,
    unitReceipt: receiptByToken,
    standing: standingLinkByToken,
    unit: standingLinkByToken,
    calendar: feedByToken,
    programme: feedByToken,
    door: feedByToken,
  }
  const several = KINDS.filter((kind) => Object.keys(LINK_RIGHTS[kind].may).length > 1)
  expect(Object.keys(lookups)).toEqual(expect.arrayContaining(several))
  for (const [kind, lookup] of Object.entries(lookups)) {
    const admitted = {}
    for (const topic of LINK_TOPICS)
      for (const mode of LINK_MODES) if (await lookup(tokenOf(kind), topic, mode)) admitted[topic] = mode
    expect(admitted, kind).toEqual(LINK_RIGHTS[kind].may)
  }
})

test.each(KINDS.filter((kind) => /^\/[ps]\/$/.test(LINK_RIGHTS[kind].address)))(
  "a link of the kind %s that may only read takes no post",
  async (kind) => {
    withRights(kind, Object.fromEntries(LINK_TOPICS.map((topic) => [topic, "read"])))
    const posts = requests.filter(({ method, path }) => method === "POST" && path.startsWith(LINK_RIGHTS[kind].address))
    expect(await openedBy(tokenOf(kind), posts)).toEqual([])
  },
)

test("a helper's link opens tasks and the desk, and nothing of an attendee's", async () => {
  const opened = await openedBy(tokenOf("helper"), requests)
  expect(opened).toContain("GET /p/[link]/tasks")
  expect(opened.filter((one) => !/\[link]$|task|shift|problem|desk|manifest/.test(one))).toEqual([])
})

test("a receipt link of 0.5.0 shows the unit's names, and only a later one replaces them", async () => {
  const { eventId } = session
  const [{ finished_at: upgraded }] = await asOwner(
    `SELECT finished_at FROM _prisma_migrations WHERE migration_name LIKE '0104%'`,
  )
  for (const [name, after] of Object.entries({ old: -1000, recent: 1 })) {
    const { id } = await feed("UNIT_RECEIPT", `${eventId} 县医院`)(name)
    await db().feedLink.update({ where: { id }, data: { createdAt: new Date(+upgraded + after) } })
  }
  await asOwner(readFileSync("prisma/migrations/0140_unit_places_links/migration.sql", "utf8"))
  const holder = async () =>
    (await db().participation.findUniqueOrThrow({ where: { id: placeId }, include: { person: true } })).person.name
  const use = async (name: string) => {
    const page = await (await request(`/p/${tokenOf(name)}/unit`)).text()
    const fields = { [placeField("was", placeId)]: "陆明", [placeField("text", placeId)]: "方华" }
    await post(`/p/${tokenOf(name)}/forms/unit-places`, fields)
    return [page.includes("陆明"), page.includes("forms/unit-places"), await holder()]
  }
  expect(await use("old")).toEqual([true, false, "陆明"])
  expect(await use("recent")).toEqual([true, true, "方华"])
})
