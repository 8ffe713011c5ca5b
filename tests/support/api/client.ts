import { Ajv2020 } from "ajv/dist/2020"
import addFormats from "ajv-formats"
import { expect } from "vitest"
import { DELETE, GET, PATCH, POST, PUT } from "@/app/api/v1/[...path]/route"
import { createTokenInput } from "@/lib/integration/tokens/schema"
import { createToken } from "@/lib/integration/tokens/store/tokens"
import type { UserActor } from "@/lib/kernel/actor"
import { descriptionText } from "@/lib/workflows/api/store/description"
import { operationsAt } from "@/lib/workflows/api/store/operations"
import type { Json } from "./breaches"

export const DESCRIPTION: Json = JSON.parse(descriptionText())

const ajv = new Ajv2020({ strict: false })
addFormats(ajv)
ajv.addSchema(DESCRIPTION, "api")

export type Answered = { status: number; body: Json; headers: Headers }

/** The answer is one that the description promises. */
function expectDescribed(method: string, address: string, { status, body, headers }: Answered): void {
  if (status === 204) return
  const path = operationsAt(address.split("?")[0] ?? "").operations[0]?.path.replaceAll("/", "~1") ?? ""
  const place =
    status >= 400
      ? "components/schemas/Problem"
      : `paths/${encodeURIComponent(path)}/${method.toLowerCase()}/responses/${status}/content/application~1json/schema`
  expect(headers.get("content-type")).toBe(status >= 400 ? "application/problem+json" : "application/json")
  const validate = ajv.getSchema(`api#/${place}`)
  expect(validate?.(body) || validate?.errors, `${method} ${address}`).toBe(true)
  if (status >= 400) expect(body.detail, "the refusal has words").not.toBe(body.code)
}

/** Calls the route with a request such as "POST /bookings". A body that is a text is sent as it is. */
export async function call(
  token: string,
  line: string,
  body?: unknown,
  more: Record<string, string> = {},
): Promise<Answered> {
  const [method = "", address = ""] = line.split(" ")
  const request = new Request(`http://127.0.0.1/api/v1${address}`, {
    method,
    headers: { ...(token && { authorization: `Bearer ${token}` }), "content-type": "application/json", ...more },
    body: typeof body === "string" || body === undefined ? body : JSON.stringify(body),
  })
  const response = await { GET, POST, PUT, PATCH, DELETE }[method as "GET"](request, {})
  const text = await response.text()
  const answered = { status: response.status, body: text && JSON.parse(text), headers: response.headers }
  expectDescribed(method, address, answered)
  return answered
}

/** "409 room_taken", or the status alone for a success. */
export const outcomeOf = ({ status, body }: Answered): string => (status < 400 ? `${status}` : `${status} ${body.code}`)

export async function tokenOf(actor: UserActor, rights: object = { writes: true }, now = new Date()): Promise<string> {
  const made = await createToken(actor, actor.id, createTokenInput.parse({ name: "test", ...rights }), now)
  if (!made.ok) throw new Error(made.refusal.code)
  return made.value.token
}

/** A clock time in Beijing, so many days from now. */
export const inDays = (days: number, time: string): string =>
  `${new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10)}T${time}:00+08:00`
