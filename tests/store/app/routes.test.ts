import { beforeAll, beforeEach, describe, expect, it } from "vitest"
import { db } from "@/lib/platform/db"
import { limitsOf, route } from "@/lib/platform/route"
import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"
import { jar } from "@/tests/support/framework/headers"
import { ADMINISTRATOR, LINK, makeWorld, sessionOf, tokenOfLink, VISITORS, WORLD } from "../../support/actions/world"
import { freshDatabase } from "../../support/database"
import { discoverRoutes, type FoundRoute } from "../../support/routes/discover"
import { ROUTES } from "../../support/routes/rows"

freshDatabase()

const routes = await discoverRoutes()
const HOST = "http://10.0.0.8:3000"
const each = (list: readonly FoundRoute[]) => list.map((route) => [route.name, route] as const)
const posts = routes.filter(({ method }) => method !== "GET")

type Ask = { params?: Record<string, string>; search?: string; headers?: Record<string, string>; body?: BodyInit }

function ask({ name, method, path, run }: FoundRoute, { params, search = "", headers, body }: Ask = {}) {
  const given = { ...ROUTES[name]?.params, ...params }
  const address = path.replace(/\[(?:\.\.\.)?(\w+)\]/g, (_, key: string) => encodeURIComponent(given[key] ?? ""))
  const request = new Request(`${HOST}${address}${search}`, {
    method,
    headers: { host: "10.0.0.8:3000", ...headers },
    ...(body ? { body, duplex: "half" } : {}),
  } as RequestInit)
  return run(request, { params: Promise.resolve(given) })
}

/** A body without an end, which counts what is taken from it. */
function endless(): { body: ReadableStream<Uint8Array>; taken: () => number; ended: Promise<void> } {
  let taken = 0
  let end = (): void => undefined
  const ended = new Promise<void>((resolve) => {
    end = resolve
  })
  const body = new ReadableStream<Uint8Array>(
    {
      async pull(controller) {
        await new Promise((later) => setTimeout(later, 1))
        taken += 65_536
        controller.enqueue(new Uint8Array(65_536))
      },
      cancel: () => end(),
    },
    { highWaterMark: 0 },
  )
  return { body, taken: () => taken, ended }
}

beforeAll(makeWorld)
beforeEach(() => jar.clear())

const signIn = async (): Promise<void> => {
  jar.set(
    SESSION_COOKIE,
    await makeSessionToken({ userId: ADMINISTRATOR, sessionId: sessionOf(ADMINISTRATOR), since: nowSeconds() }),
  )
}

describe("every route handler", () => {
  it.each(each(routes))("%s passes the door, and has a row", (name, route) => {
    expect(limitsOf(route.run), `${name} is not made by route() of lib/platform/route.ts`).toBeDefined()
    expect(ROUTES[name], `${name} is not tried yet: add a line to tests/support/routes/rows.ts`).toBeDefined()
  })

  it("leaves no row over", () => {
    const names = routes.map(({ name }) => name)
    expect(Object.keys(ROUTES).filter((name) => !names.includes(name))).toEqual([])
  })

  it.each(each(routes.filter(({ name }) => ROUTES[name]?.stranger !== null)))(
    "%s answers a stranger",
    async (name, route) => {
      expect((await ask(route)).status).toBe(ROUTES[name]?.stranger)
    },
  )

  it.each(each(routes))("%s refuses characters that cannot be stored", async (_, route) => {
    const refused = await ask(route, { search: "?fine=1&find=%E7%8E%8B%00" })
    // The API has the values of a refusal under `data`.
    const { code, data, ...plain } = await refused.json()
    expect([refused.status, code, data ?? plain]).toEqual([400, "bad_input", { fields: ["find"] }])
    for (const key of Object.keys(ROUTES[route.name]?.params ?? {}))
      expect((await ask(route, { params: { [key]: "a\0b" } })).status).toBe(404)
  })
})

/** What a browser saves or shows as a document, not as a page or its data. */
const FILE = /pdf|zip|sheet|xml|calendar|image/

describe("whoever takes a file with people in it is in the audit log", () => {
  const gets = routes.filter(({ method, name }) => method === "GET" && ROUTES[name]?.stranger !== null)
  const seen = new Set<string>()

  it.each(each(gets))("%s", async (name, route) => {
    await signIn()
    const row = ROUTES[name]
    const own: Record<string, string> = name.includes("[link]") ? { link: tokenOfLink(LINK.id) } : {}
    const before = await db().auditEntry.count()
    const answer = await ask(route, { params: own, search: row?.search ?? "" })
    const saved = answer.headers.has("content-disposition") || FILE.test(answer.headers.get("content-type") ?? "")
    if (answer.status !== 200 || !saved) return expect(answer.status).not.toBe(500)
    seen.add(name)
    const written = (await db().auditEntry.count()) - before
    expect(written, `${name} hands out a file: recordHandOut (lib/core/audit/store.ts), or say why it need not`).toBe(
      row?.unrecorded ? 0 : 1,
    )
  })

  it("a task's file is recorded once, however often and however fast it is fetched", async () => {
    await signIn()
    const { id: taskId } = await db().task.findFirstOrThrow({ where: { eventId: WORLD.eventId } })
    const { id: fileId } = await db().taskFile.create({ data: { taskId, name: "名单.xlsx", bytes: Buffer.of(1) } })
    const route = gets.find(({ name }) => name.endsWith("/files/[fileId]")) as FoundRoute
    const answers = await Promise.all([1, 2, 3, 4, 5].map(() => ask(route, { params: { fileId } })))
    expect(answers.map(({ status }) => status)).toEqual(Array(5).fill(200))
    expect(await db().auditEntry.findMany({ where: { subjectId: fileId } })).toMatchObject([
      { action: "file.download", subjectTitle: "名单.xlsx" },
    ])
  })

  it("a picture is served under the ending of its content", async () => {
    await signIn()
    const { id: taskId } = await db().task.findFirstOrThrow({ where: { eventId: WORLD.eventId } })
    const bytes = Buffer.from("\x89PNG\r\n", "latin1")
    const { id: fileId } = await db().taskFile.create({ data: { taskId, name: "b.html", bytes } })
    const route = gets.find(({ name }) => name.endsWith("/files/[fileId]")) as FoundRoute
    const disposition = (await ask(route, { params: { fileId } })).headers.get("content-disposition")
    expect(disposition).toMatch(/^inline;.*b\.png$/)
    expect(disposition).not.toContain("html")
  })

  it("was tried with real files", () => {
    expect([...seen].filter((name) => !ROUTES[name]?.unrecorded)).toEqual([
      "GET /admin/audit/export",
      "GET /api/events/[eventId]/documents/[kind]",
      "GET /api/events/[eventId]/documents/change/[changeId]",
      "GET /api/events/[eventId]/documents/event-file",
      "GET /api/events/[eventId]/documents/handbook",
      "GET /api/events/[eventId]/documents/readiness",
      "GET /api/events/[eventId]/documents/receipt",
      "GET /api/events/[eventId]/documents/tasks",
      "GET /cars/export",
      "GET /deputy-record/paper",
      "GET /directory/export",
      "GET /events/[eventId]/notices/phone-list",
      "GET /events/[eventId]/people/[participationId]/copy",
      "GET /events/[eventId]/people/export",
      "GET /events/[eventId]/schedule/export/[format]",
      "GET /follow-up/paper",
      "GET /rooms/week-list/file",
      "GET /suggestions/handling/paper",
      "GET /suggestions/paper",
      "GET /veterans/paper",
    ])
  })
})

describe("door staff take nothing with them", () => {
  const files = [
    "schedule/export/[format]",
    "people/export",
    "documents/[kind]",
    "notices/phone-list",
    "week-list/file",
  ]
  const handing = routes.filter(({ path }) => files.some((file) => path.endsWith(file)))

  it.each(each(handing))("%s", async (name, route) => {
    const userId = VISITORS.door.id
    jar.set(SESSION_COOKIE, await makeSessionToken({ userId, sessionId: sessionOf(userId), since: nowSeconds() }))
    expect([403, 404]).toContain((await ask(route, { search: ROUTES[name]?.search })).status)
  })
})

describe("ids of any shape find nothing", () => {
  const STRANGE = ["x", "'", "%", "../..", "𠮷�", "null", "-1", "a".repeat(5_000)]
  const named = routes.filter(({ name }) => ROUTES[name]?.params && ROUTES[name]?.stranger !== null)

  it.each(each(named.filter(({ path }) => !/\/(?:look|seen)$/.test(path))))("%s", async (name, route) => {
    await signIn()
    const own: Record<string, string> = name.includes("[link]") ? { link: tokenOfLink(LINK.id) } : {}
    for (const key of Object.keys(ROUTES[name]?.params ?? {}))
      for (const strange of STRANGE) {
        const { status } = await ask(route, { params: { ...own, [key]: strange }, search: ROUTES[name]?.search })
        // A document nobody knows is a wrong question; reading a notice leads back to its page, which finds nothing.
        const fine = key === "kind" ? 400 : key === "recipientId" && name.endsWith("/read") ? 303 : 404
        const fines = [fine, key === "link" ? fine : ROUTES[name]?.strange]
        expect(fines, `${key}: ${strange.slice(0, 20)}`).toContain(status)
      }
  })
})

describe("what is posted", () => {
  it("passes only doors that know other sites", () => {
    expect(posts.filter(({ run }) => !limitsOf(run)?.writes).map(({ name }) => name)).toEqual([])
  })

  it.each(each(posts))("%s is refused from other sites", async (_, route) => {
    for (const origin of ["http://evil.example", "null", "http://10.0.0.8:3001"])
      expect((await ask(route, { headers: { origin } })).status).toBe(403)
    expect((await ask(route, { headers: { "sec-fetch-site": "cross-site" } })).status).toBe(403)
  })

  it.each(each(posts))("%s is refused when it says that it is too large", async (_, route) => {
    await signIn()
    const { body, taken } = endless()
    const headers = { origin: HOST, "content-length": "200000000" }
    expect((await ask(route, { headers, body })).status).toBe(413)
    expect(taken()).toBe(0)
  })

  // All at once: each waits for the end of its body.
  it("is refused by every route as soon as it turns out to be too large", async () => {
    await signIn()
    await Promise.all(
      posts.map(async (route) => {
        const { body, taken, ended } = endless()
        expect.soft((await ask(route, { headers: { origin: HOST }, body })).status, route.name).toBe(413)
        expect.soft(taken(), route.name).toBeLessThanOrEqual((limitsOf(route.run)?.bytes ?? 0) + 2 * 65_536)
        await ended
      }),
    )
  })

  it("is not waited for without end", async () => {
    const slow = new ReadableStream({ start: (controller) => controller.enqueue(new Uint8Array(1)) })
    const handler = route({ writes: true, bytes: 10, seconds: 0.05 }, async () => new Response("read"))
    const request = new Request(HOST, { method: "POST", body: slow, duplex: "half" } as RequestInit)
    expect((await handler(request, {})).status).toBe(408)
  })
})
