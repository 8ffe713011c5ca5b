import { readdirSync } from "node:fs"
import { join } from "node:path"

const ROOT = join(import.meta.dirname, "../../..")
const files = readdirSync(join(ROOT, "app"), { recursive: true, encoding: "utf8" })
const METHODS = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"]

export type FoundRoute = {
  /** "POST /api/language"; groups of pages in brackets are no part of an address. */
  readonly name: string
  readonly method: string
  /** With its parameters in square brackets. */
  readonly path: string
  /** Its source, as an absolute path. */
  readonly file: string
  readonly run: (request: Request, context: { params: Promise<Record<string, unknown>> }) => Promise<Response>
}

/** Every method of every route.ts below app. Only those whose path is wanted are loaded. */
export async function discoverRoutes(isWanted = (_path: string) => true): Promise<FoundRoute[]> {
  const found: FoundRoute[] = []
  for (const file of files.filter((one) => /(^|\/)route\.tsx?$/.test(one))) {
    const path = `/${file.replace(/\/?route\.tsx?$/, "").replace(/\([^)]*\)\//g, "")}`
    if (!isWanted(path)) continue
    const exported: Record<string, unknown> = await import(join(ROOT, "app", file))
    for (const method of METHODS.filter((one) => one in exported))
      found.push({
        name: `${method} ${path}`,
        method,
        path,
        file: join(ROOT, "app", file),
        run: exported[method] as FoundRoute["run"],
      })
  }
  return found.sort((a, b) => a.name.localeCompare(b.name))
}
