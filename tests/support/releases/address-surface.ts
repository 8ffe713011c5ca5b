import path from "node:path"
import { vi } from "vitest"
import { LOCALE_COOKIE } from "@/lib/platform/locale-cookie"
import { readSources } from "../architecture/scan"
import { jar } from "../framework/headers"
import { expectConsole } from "../quiet"
import { addTo, isObject, type Surface } from "./compare"
import { calendarFactsOf, headingsOf, jsonFieldsOf, xmlNamesOf } from "./contents"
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
  ...["people", "units", "members&body=[bodyId]"].map((list) => `/directory/export?list=${list}`),
  "/directory/units/names?q=教育",
  `${PAPERS}/schedule-picture?version=1&day=2027-01-13&format=png`,
  `${PAPERS}/tasks?paper=breakdown&format=docx`,
  ...["pdf", "docx"].map((format) => `${PAPERS}/agenda?meeting=[meetingId]&format=${format}`),
  "/rooms/week-list/file?day=2027-01-12&format=xlsx",
  ...["xml", "json", "ics", "xlsx"].map((format) => `${EVENT}/schedule/export/${format}`),
  `${EVENT}/people/export`,
  `${EVENT}/notices/phone-list`,
  ...["schedule", "seat-chart", "name-cards", "index", "sign-in"].map(
    (kind) => `${PAPERS}/${kind}?version=1&meeting=[meetingId]&format=xlsx`,
  ),
  ...[
    "links?who=all",
    "catering?version=1&meeting=[meetingId]",
    "attendance?paper=statistics&meeting=[meetingId]",
    "attendance?paper=reconciliation&meeting=[meetingId]",
    "absences?paper=statistics&period=2026",
    "absences?paper=records&period=2026",
    "tasks?paper=breakdown",
    "tasks?paper=template&of=例会",
    "duty?month=2027-01",
    "incidents?incident=[incidentId]",
    "votes?paper=result&meeting=[meetingId]&id=[electionId]",
    "polls?paper=result&meeting=[meetingId]&id=[pollId]",
    "receipt?unit=县教育局",
    "run-sheet?paper=sheet&meetingId=[meetingId]",
    ...["desk", "groups", "rooms", "needs", "bill", "changes"].map((list) => `lodging?list=${list}`),
    "buses?paper=lists&meetingId=[meetingId]",
    "buses?paper=pickUps",
    ...["kitchen", "difference"].map((paper) => `meals?paper=${paper}`),
    ...["budget", "settlement", "subsidies"].map((paper) => `costs?paper=${paper}`),
    ...["list", "bags", "packing", "replace"].map((kind) => `materials?kind=${kind}`),
    "materials?kind=register&material=[numberedId]",
  ].map((paper) => `${PAPERS}/${paper}&format=xlsx`),
  ...[
    ...["plan", "list", "guests"].map((paper) => `/api/events/[visitId]/documents/visit?paper=${paper}`),
    "/api/events/[visitId]/documents/archive?what=catalogue",
    ...["vehicles", "drivers", "places", "requests", "register", "allowances", "costs", "prices"].map(
      (list) => `/cars/export?list=${list}`,
    ),
    "/cars/export?list=statement&payer=person:[riderId]",
    ...["table", "public"].map((paper) => `/deputy-record/paper?paper=${paper}`),
    ...["ledger", "units", "digest"].map((paper) => `/follow-up/paper?paper=${paper}&scope=all&leader=崔毅`),
    "/suggestions/paper?paper=catalogue&intake=[intakeId]",
    ...["ledger", "promises", "report"].map((paper) => `/suggestions/handling/paper?paper=${paper}&year=2027`),
    ...["roll", "rounds", "wishes"].map((paper) => `/veterans/paper?paper=${paper}`),
    ...["round", "routes"].map((paper) => `/veterans/paper?paper=${paper}&round=[roundId]`),
    "/year/paper?paper=list",
  ].map((address) => `${address}&format=xlsx`),
  "/s/[standingLink]/calendar.ics",
  "/feeds/[busyFeed]/busy.ics",
  "/neighbours/settings/file?neighbour=[neighbourId]",
  "/screen/[cardScreen]/seats.json?meeting=[meetingId]",
  "/screen/[cardScreen]/card?meeting=[meetingId]&seat=0/0/0&width=200&height=120",
  ...[
    ...["tokens/current", "people", "people?externalId=oa-17", "units", "bodies", "memberships", "rooms", "bookings"],
    ...["free-times?minutes=60", "events", "events/[eventId]/participants", "meetings", "meetings/[meetingId]/seats"],
    ...["meetings/[meetingId]/attendance", "receipts", "tasks", "places", "trips", "car-requests", "follow-up-items"],
    ...["supervisors", "webhooks"],
  ].map((path) => `/api/v1/${path}`),
]

/** What programs fetch, and every workbook again in English. Recording fails unless each is answered. */
export const FETCHED: readonly string[] = [
  ...IN_CHINESE,
  ...IN_CHINESE.filter((address) => /xlsx$|export$|phone-list$|^\/directory\/export/.test(address)).map(
    (address) => `${address}#en`,
  ),
]

/** The type of each answer, and its fields, headings or calendar entries. */
export async function fetchedSurface(addresses: readonly string[], ids: Access["ids"]): Promise<Surface> {
  vi.stubEnv("HUIWU_METRICS_TOKEN", METRICS_TOKEN)
  const surface: Surface = {}
  for (const address of addresses) {
    jar.set(LOCALE_COOKIE, address.split("#")[1] ?? "zh-CN")
    const token = address.startsWith("/api/v1/") ? ids.apiToken : METRICS_TOKEN
    const answer = await get(filledIn(address, ids) ?? "/-", { authorization: `Bearer ${token}` })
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

/** Which link `[token]` stands for in a folder of app. Elsewhere it is a door's. */
const TOKEN_BELOW: Readonly<Record<string, string>> = { s: "standingLink", screen: "cardScreen", n: "requestLink" }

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
  const token = ids[TOKEN_BELOW[file.split("/")[1] ?? ""] ?? ""] ?? ids.token
  const params = Promise.resolve({ floor: "1", kind: "schedule", format: "xml", ...ids, token })
  const module: Record<string, unknown> = await import(path.join(ROOT, file))
  const ask = async (): Promise<unknown> => {
    if (typeof module.GET === "function") return module.GET(new Request(`http://localhost/?${MARK}`), { params })
    return typeof module.default === "function" && module.default({ params, searchParams: Promise.resolve(query) })
  }
  await observing({ schema }, ask).catch(() => null)
  for (const spy of spies) spy.mockRestore()
  return names.filter((name) => name !== MARK)
}

/** The parameters in the query of every address, with their choices. With `recorded`, only its addresses are asked. */
export async function parameterSurface(ids: Access["ids"], recorded?: Surface): Promise<Surface> {
  const surface: Surface = {}
  // A page of a link logs that it was stopped.
  expectConsole(/the parameters are known/)
  for (const [file, text] of readSources(ROOT, ["app"])) {
    // Loading a page takes long, and one that never names its query has no parameters.
    const mayHaveSome = file.endsWith("page.tsx") ? text.includes("searchParams") : !file.includes("[...")
    const subject = `parameters of ${addressOf(file)}`
    if (isAddress(file) && mayHaveSome && (!recorded || subject in recorded))
      addTo(surface, subject, await parametersOf(file, ids))
  }
  return surface
}
