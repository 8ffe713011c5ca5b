import { setTimeout as pause } from "node:timers/promises"
import { recordHandOutOnce } from "@/lib/core/audit/store"
import { coversArea } from "@/lib/integration/tokens/policy"
import type { Caller } from "@/lib/integration/tokens/schema"
import { callerOf } from "@/lib/integration/tokens/store/caller"
import { JSON_LIMITS } from "@/lib/kernel/json/measure"
import { parseJson } from "@/lib/kernel/json/read"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { askedBy } from "@/lib/platform/asker"
import { clock } from "@/lib/platform/clock"
import { inTurn } from "@/lib/platform/in-turn"
import { log } from "@/lib/platform/log"
import { troubleCode } from "@/lib/platform/trouble"
import { editPlanAs } from "@/lib/workflows/editing/store/edit-plan"
import { rateLimit } from "../rules/rate"
import { API_ROOT, LONGEST_KEY, REQUESTS_A_MINUTE } from "../schema/common"
import { type Answer, problemOf, responseOf } from "./answers"
import { descriptionText } from "./description"
import { once } from "./idempotency"
import type { Call, Operation } from "./operation"
import { operationsAt } from "./operations"

const allowanceOf = rateLimit(REQUESTS_A_MINUTE)
/** A refusal over the limit waits this long, so that a client that asks again at once cannot keep the server busy (milliseconds). */
const REFUSAL_PAUSE = 1000

/** The writes of one account take turns, so that a repeated request waits for the first and finds what that has made. */
const turns = new Map<string, ReturnType<typeof inTurn>>()
function inTurnOf<T>(userId: string, work: () => Promise<T>): Promise<T> {
  const turn = turns.get(userId) ?? inTurn()
  turns.set(userId, turn)
  return turn(work)
}

/** The refusal of a request at the door of the route. */
export const refuseOverLimits = (request: Request, status: number, refusal: Refusal): Response =>
  responseOf(problemOf(request, refusal, { status }))

/** The parameters of an address. A plus sign that was not escaped arrives as a space, and is put back in the offset of an instant. */
function searchOf({ searchParams }: URL): Outcome<Record<string, string>> {
  const names = [...searchParams.keys()]
  const fields = [...new Set(names.filter((name, at) => names.indexOf(name) < at))]
  if (fields.length > 0) return refuse({ code: "bad_input", fields })
  const restored = (value: string): string => value.replace(/^(\d{4}-\d\d-\d\dT[\d:.]{5,18}) (\d\d:\d\d)$/, "$1+$2")
  return accept(Object.fromEntries([...searchParams].map(([name, value]) => [name, restored(value)])))
}

async function bodyOf(request: Request, { body }: Operation): Promise<Outcome<unknown>> {
  if (!body) return accept(undefined)
  if (!/^application\/(?:[\w.-]{1,40}\+)?json\b/i.test(request.headers.get("content-type") ?? ""))
    return refuse({ code: "json_expected" })
  const parsed = parseJson(new Uint8Array(await request.arrayBuffer()), JSON_LIMITS)
  return parsed.ok ? accept(parsed.value.value) : parsed
}

/** Private fields leave the product like a file, so the audit log has a line for every hour in which a token may have read them. */
const recordPrivateReading = ({ actor, token, now }: Call): Promise<void> =>
  recordHandOutOnce(
    actor,
    { action: "token.read", subject: { kind: "token", id: token.id, title: token.name }, people: [], version: null },
    now,
  )

async function answerCall(request: Request, url: URL, found: Operation, call: Call): Promise<Answer> {
  const { area, method, creates, answer } = found
  if (area && !coversArea(call.token, area)) return problemOf(request, { code: "token_lacks_area", area })
  if (method !== "GET" && !call.token.writes) return problemOf(request, { code: "token_reads_only" })
  const search = searchOf(url)
  if (!search.ok) return problemOf(request, search.refusal)
  const body = await bodyOf(request, found)
  if (!body.ok) return problemOf(request, body.refusal)
  const ready = found.read(search.value, body.value)
  if ("faults" in ready)
    return problemOf(
      request,
      { code: "bad_input", fields: ready.faults.map(({ field }) => field) },
      { errors: ready.faults },
    )
  const work = async (): Promise<Answer> => {
    const outcome = await (method === "GET" ? ready.run(call) : editPlanAs(call.actor, () => ready.run(call), call.now))
    if (!outcome.ok) return problemOf(request, outcome.refusal)
    if (call.token.privateFields) await recordPrivateReading(call)
    return answer ? { status: creates ? 201 : 200, body: JSON.stringify(outcome.value) } : { status: 204, body: "" }
  }
  if (method === "GET") return work()
  const key = request.headers.get("idempotency-key")
  if (key === null) return inTurnOf(call.actor.id, work)
  if (key === "" || key.length > LONGEST_KEY)
    return problemOf(request, { code: "bad_input", fields: ["Idempotency-Key"] })
  const done = await inTurnOf(call.actor.id, () => once(call, key, [method, url.pathname, ready.input], work))
  return done.ok ? done.value : problemOf(request, done.refusal)
}

async function callerIn({ headers }: Request, now: Date): Promise<Outcome<Caller>> {
  const [, token] = /^Bearer +(\S+)$/i.exec(headers.get("authorization") ?? "") ?? []
  if (!token) return refuse({ code: "token_missing" })
  const caller = await callerOf(token, now)
  return caller ? accept(caller) : refuse({ code: "token_invalid" })
}

async function respond(request: Request): Promise<Response> {
  const url = new URL(request.url)
  const path = url.pathname.slice(API_ROOT.length)
  const method = request.method === "HEAD" ? "GET" : request.method
  const isDescription = path === "/openapi.json"
  if (isDescription && method === "GET") return responseOf({ status: 200, body: descriptionText() })
  const { operations, ids } = operationsAt(path)
  const found = operations.find((candidate) => candidate.method === method)
  if (!found) {
    const methods = isDescription ? ["GET"] : operations.map((other) => other.method)
    if (methods.length === 0) return responseOf(problemOf(request, { code: "no_such_address" }))
    return responseOf(problemOf(request, { code: "method_not_allowed", methods }), { Allow: methods.join(", ") })
  }
  const now = clock.now()
  const caller = await callerIn(request, now)
  if (!caller.ok) return responseOf(problemOf(request, caller.refusal), { "WWW-Authenticate": "Bearer" })
  const { allowed, remaining, seconds } = allowanceOf(caller.value.token.id, performance.now())
  const rate = {
    "RateLimit-Limit": `${REQUESTS_A_MINUTE}`,
    "RateLimit-Remaining": `${remaining}`,
    "RateLimit-Reset": `${seconds}`,
  }
  if (!allowed) {
    await pause(REFUSAL_PAUSE)
    return responseOf(problemOf(request, { code: "rate_limited", most: REQUESTS_A_MINUTE, seconds }), {
      ...rate,
      "Retry-After": `${seconds}`,
    })
  }
  // A program's requests take turns with each other, and not with the pages of its account.
  await askedBy(`api ${caller.value.actor.id}`)
  const [id = "", partId = ""] = ids
  return responseOf(await answerCall(request, url, found, { ...caller.value, now, id, partId }), rate)
}

/** Answers any request below /api/v1. */
export async function serveApi(request: Request): Promise<Response> {
  try {
    return await respond(request)
  } catch (error) {
    log.error("api_failed", { method: request.method, error })
    const code = troubleCode(error)
    return responseOf(problemOf(request, { code: code ?? "server_fault" }), code ? { "Retry-After": "10" } : {})
  }
}
