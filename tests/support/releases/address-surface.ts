import path from "node:path"
import { vi } from "vitest"
import { readSources } from "../architecture/scan"
import { expectConsole } from "../quiet"
import { addTo, isObject, type Surface } from "./compare"
import { calendarFactsOf, headingsOf, jsonFieldsOf, xmlNamesOf } from "./contents"
import { cookieJar, LANGUAGE_COOKIE } from "./framework"
import { fieldsOf, observing } from "./observe"
import { type Access, filledIn } from "./recorded"
import { addressOf, isAddress } from "./source-surface"
import { get } from "./visitor"

const ROOT = path.join(import.meta.dirname, "../../..")
const EVENT = "/events/[eventId]"
const PAPERS = "/api/events/[eventId]/documents"
const METRICS_TOKEN = "a-token"

/** Lists whose entries depend on the state of the machine. */
const OF_THE_MOMENT = /\.(?:troubles|stalled)\[\]/

const IN_CHINESE: readonly string[] = [
  "/api/health",
  "/metrics",
  "/api/search?q=王伟",
  ...["eventFeed", "roomFeed", "personFeed"].map((feed) => `/feeds/[${feed}]/calendar.ics`),
  "/p/[link]/calendar.ics",
  "/p/[staffLink]/tasks.ics",
  "/p/[staffLink]/duty.ics",
  "/admin/audit/export",
  "/rooms/week-list/file?day=2027-01-12&format=xlsx",
  ...["xml", "json", "ics", "xlsx"].map((format) => `${EVENT}/schedule/export/${format}`),
  `${EVENT}/people/export`,
  `${EVENT}/notices/phone-list`,
  ...["schedule", "index", "sign-in"].map((kind) => `${PAPERS}/${kind}?version=1&meeting=[meetingId]&format=xlsx`),
  ...[
    "links?who=all",
    "attendance?paper=statistics&meeting=[meetingId]",
    "attendance?paper=reconciliation&meeting=[meetingId]",
    "absences?paper=statistics&period=2026",
    "tasks?paper=breakdown",
    "tasks?paper=template&of=例会",
    "duty?month=2027-01",
    "receipt?unit=县教育局",
    "run-sheet?paper=sheet&meetingId=[meetingId]",
  ].map((paper) => `${PAPERS}/${paper}&format=xlsx`),
]

/** What programs fetch, and every workbook again in English. A release records those that it answers. */
export const FETCHED: readonly string[] = [
  ...IN_CHINESE,
  ...IN_CHINESE.filter((address) => /xlsx$|export$|phone-list$/.test(address)).map((address) => `${address}#en`),
]

/** The type of each answer, and its fields, headings or calendar entries. */
export async function fetchedSurface(addresses: readonly string[], ids: Access["ids"]): Promise<Surface> {
  vi.stubEnv("HUIWU_METRICS_TOKEN", METRICS_TOKEN)
  const surface: Surface = {}
  for (const address of addresses) {
    cookieJar.set(LANGUAGE_COOKIE, address.split("#")[1] ?? "zh-CN")
    const answer = await get(filledIn(address, ids) ?? "/-", { authorization: `Bearer ${METRICS_TOKEN}` })
    if (answer.status !== 200) continue
    const [type = ""] = answer.headers.get("content-type")?.split(";") ?? []
    addTo(surface, `answer of ${address}`, [type])
    const add = (facts: Iterable<string>): void => addTo(surface, `contents of ${address}`, facts)
    if (type.endsWith("sheet")) {
      const sheets = await headingsOf(new Uint8Array(await answer.arrayBuffer()))
      for (const [sheet, cells] of Object.entries(sheets)) surface[`headings of ${address}, sheet ${sheet}`] = cells
    } else if (type.endsWith("json"))
      add(jsonFieldsOf(await answer.json()).filter((field) => !OF_THE_MOMENT.test(field)))
    else if (type.endsWith("xml")) add(xmlNamesOf(await answer.text()))
    else if (type.endsWith("calendar")) add(calendarFactsOf(await answer.text()))
    else if (type.includes("openmetrics")) add((await answer.text()).match(/^# TYPE .*/gm) ?? [])
  }
  return surface
}

/** A parameter that no address has. It marks the input that comes from the query. */
const MARK = "probe"

/** Asks one page or route handler, and returns the parameters that it looks for. It is stopped once it has parsed them. */
async function parametersOf(file: string, ids: Access["ids"]): Promise<string[]> {
  const names: string[] = []
  const spies = (["get", "getAll", "has"] as const).map((method) => {
    const original = URLSearchParams.prototype[method]
    return vi.spyOn(URLSearchParams.prototype, method).mockImplementation(function (
      this: URLSearchParams,
      name: string,
    ) {
      if (String(this).startsWith(MARK)) names.push(name)
      return Reflect.apply(original, this, [name])
    })
  })
  const query = new Proxy(
    { [MARK]: "" },
    {
      get(target, name) {
        if (typeof name === "string" && name !== "then") names.push(name)
        return Reflect.get(target, name)
      },
    },
  )
  const schema: Parameters<typeof observing>[0]["schema"] = (parsedBy, input) => {
    if (!isObject(input) || !(MARK in input)) return
    const inPath = (field: string): boolean => file.includes(`[${field}]`)
    names.push(...fieldsOf(parsedBy).filter((field) => !inPath(field)))
    throw new Error("the parameters are known")
  }
  const params = Promise.resolve({ floor: "1", kind: "schedule", format: "xml", ...ids })
  const module: Record<string, unknown> = await import(path.join(ROOT, file))
  const ask = async (): Promise<unknown> => {
    if (typeof module.GET === "function") return module.GET(new Request(`http://localhost/?${MARK}`), { params })
    return typeof module.default === "function" && module.default({ params, searchParams: Promise.resolve(query) })
  }
  await observing({ schema }, ask).catch(() => null)
  for (const spy of spies) spy.mockRestore()
  return names.filter((name) => name !== MARK)
}

/** The parameters in the query of every address, with their choices. */
export async function parameterSurface(ids: Access["ids"]): Promise<Surface> {
  const surface: Surface = {}
  // A page of a link logs that it was stopped.
  expectConsole(/the parameters are known/)
  for (const [file, text] of readSources(ROOT, ["app"])) {
    // Loading a page takes long, and one that never names its query has no parameters.
    const mayHaveSome = file.endsWith("page.tsx") ? text.includes("searchParams") : !file.includes("[...")
    if (isAddress(file) && mayHaveSome)
      addTo(surface, `parameters of ${addressOf(file)}`, await parametersOf(file, ids))
  }
  return surface
}
