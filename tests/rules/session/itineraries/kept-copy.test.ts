import { readFileSync } from "node:fs"
import vm from "node:vm"
import { beforeEach, expect, test } from "vitest"

type Fetched = { url: string; method: string; mode: string }
type Handler = (event: object) => void

const ORIGIN = "https://huiwu.example.cn"
const HOME = "/p/abc"
const pathOf = (request: string | { url: string }): string =>
  new URL(typeof request === "string" ? request : request.url, ORIGIN).pathname

/** A phone with public/own-page.js, its cache, and the server it can or cannot reach. */
function phone() {
  const kept = new Map<string, Response>()
  const handlers = new Map<string, Handler>()
  const server = { answers: true, status: 200, version: 1 }
  const cache = {
    match: async (request: string | { url: string }) => kept.get(pathOf(request))?.clone(),
    put: async (request: string, response: Response) => void kept.set(pathOf(request), response),
    delete: async (path: string) => kept.delete(path),
    keys: async () => [...kept.keys()].map((path) => ({ url: `${ORIGIN}${path}` })),
    add: async (path: string) => void kept.set(path, await fetched(path)),
  }
  async function fetched(request: string | { url: string }): Promise<Response> {
    if (!server.answers) throw new TypeError("no connection")
    const path = pathOf(request)
    const page = `<html lang="zh-CN"><link href="/own/1/page.css"><img src="${HOME}/hall/v${server.version}/h/0"></html>`
    return new Response(path === HOME ? page : `<html><link href="/_next/static/a.css">${path}</html>`, {
      status: server.status,
    })
  }
  const self = {
    registration: { scope: `${ORIGIN}${HOME}` },
    location: { origin: ORIGIN },
    skipWaiting: () => undefined,
    clients: { claim: async () => undefined },
    addEventListener: (name: string, handler: Handler) => handlers.set(name, handler),
  }
  const caches = { open: async () => cache, match: cache.match, delete: async () => kept.clear() }
  const atOnce = (done: () => void) => done()
  vm.runInNewContext(readFileSync("public/own-page.js", "utf8"), {
    self,
    caches,
    fetch: fetched,
    setTimeout: atOnce,
    URL,
    Response,
  })
  async function fire(name: string, more: object = {}): Promise<Response | undefined> {
    const work: Promise<unknown>[] = []
    let answer: Promise<Response> | undefined
    const respondWith = (response: Promise<Response>) => {
      answer = response
    }
    handlers.get(name)?.({ ...more, respondWith, waitUntil: (part: Promise<unknown>) => work.push(part) })
    const response = await answer
    await Promise.all(work)
    return response
  }
  const request = (path: string, method: string): Fetched => ({ url: `${ORIGIN}${path}`, method, mode: "navigate" })
  const open = async (path: string) => (await fire("fetch", { request: request(path, "GET") }))?.text()
  return { server, kept, fire, open, post: (path: string) => fire("fetch", { request: request(path, "POST") }) }
}

let own: ReturnType<typeof phone>
beforeEach(async () => {
  own = phone()
  await own.fire("activate")
})

test("after one visit the page can be read without a connection, marked as a copy", async () => {
  expect([...own.kept.keys()]).toEqual([HOME, "/own/1/page.css", `${HOME}/hall/v1/h/0`, `${HOME}/check-in`])
  expect(await own.open(HOME)).not.toContain("data-kept")
  own.server.answers = false
  expect(await own.open(`${HOME}?said=answered`)).toMatch(/^<html data-kept lang="zh-CN">/)
  expect(await own.open(`${HOME}/n/7`), "a page never opened").toContain("data-kept")
})

test("a server in trouble is no reason to show nothing", async () => {
  own.server.status = 502
  expect(await own.open(HOME)).toContain("data-kept")
})

test("the plan of a seat is kept once seen, and dropped with the version it belongs to", async () => {
  await own.open(`${HOME}/seat/m1`)
  await own.open(HOME)
  expect(own.kept.has("/_next/static/a.css"), "its styles").toBe(true)
  own.server.answers = false
  expect(await own.open(`${HOME}/seat/m1`)).toContain("/seat/m1")
  Object.assign(own.server, { answers: true, version: 2 })
  await own.open(HOME)
  expect([...own.kept.keys()]).toEqual([HOME, "/own/1/page.css", `${HOME}/check-in`, `${HOME}/hall/v2/h/0`])
})

test("an answer renews the copy; a withdrawn link leaves none", async () => {
  own.server.version = 3
  expect(await own.post(`${HOME}/forms/answer`), "is left to the browser").toBeUndefined()
  await own.open(`${HOME}?said=answered`)
  expect(own.kept.has(`${HOME}/hall/v3/h/0`)).toBe(true)
  own.server.status = 404
  await own.open(HOME)
  expect(own.kept.size).toBe(0)
})
