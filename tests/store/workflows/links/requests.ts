import { readdirSync } from "node:fs"
import { resolve } from "node:path"

/** The route files of the pages that a secret URL opens, by their pattern: "/p/[link]/cars". */
export const LINK_ROUTES = new Map(
  readdirSync("app", { recursive: true, encoding: "utf8" })
    .filter((file) => /^(?!\(office\)).*\[(?:link|token|key)].*\b(?:route|page)\.tsx?$/.test(file))
    .filter((file) => /\/(?:route|page)\.tsx?$/.test(file))
    .map((file) => [`/${file.replace(/\/\w+\.tsx?$/, "")}`, resolve("app", file)]),
)

/** Calls the handler of a route. Of two patterns that fit, the one with fewer parameters counts, as in Next.js. */
export async function request(address: string, init: RequestInit = {}): Promise<Response> {
  const sent = new Request(`http://localhost${address}`, init)
  const patterns = [...LINK_ROUTES.keys()].sort((a, b) => a.split("[").length - b.split("[").length)
  for (const pattern of patterns) {
    const found = new RegExp(`^${pattern.replace(/\[(\w+)]/g, "(?<$1>[^/]+)")}$`).exec(new URL(sent.url).pathname)
    if (!found) continue
    const handlers = await import(/* @vite-ignore */ LINK_ROUTES.get(pattern))
    return handlers[sent.method](sent, { params: Promise.resolve({ ...found.groups }) })
  }
  throw new Error(`no route for ${address}`)
}

export const post = (address: string, fields: string | object, cookie = ""): Promise<Response> =>
  request(address, {
    method: "POST",
    headers: { accept: "application/json", cookie },
    body: new URLSearchParams(fields),
  })
