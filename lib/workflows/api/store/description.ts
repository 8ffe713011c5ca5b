import { OpenAPIRegistry, OpenApiGeneratorV31, type RouteConfig } from "@asteasolutions/zod-to-openapi"
import { z } from "zod"
import { WEBHOOK_DATA, webhookBody, webhookKind } from "@/lib/core/webhooks/schema/kinds"
import { ANSWER_HOURS } from "@/lib/integration/tokens/schema"
import { API_ROOT, LARGEST_BODY, LONGEST_KEY, problem, REQUESTS_A_MINUTE } from "../schema/common"
import type { Operation } from "./operation"
import { OPERATIONS } from "./operations"

const INTRODUCTION = `Reads and writes what the pages of Huiwu do, with the rights of the token's account.

* **Token.** Send \`Authorization: Bearer <token>\`. Tokens are made under Settings, or by \`huiwu token create\`. They only read unless
  writing was asked for. The tag of an operation is the area that the token must cover.
* **Lists** are in the order of their ids. Pass \`nextCursor\` as \`cursor\` until it is null.
* **Changes.** Pass \`asOf\` of your last reading as \`changedSince\`. Nothing is missed, but a row may come twice.
* **Your own ids.** \`externalId\` belongs to the token's account. Lists find a row by it.
* **Repeating.** A write with an \`Idempotency-Key\` is done once. For ${ANSWER_HOURS} hours the same request gets the first answer, and another
  request with that key is refused with 422.
* **Refusals** are problems after RFC 9457 with a \`code\`. What the account may not see reads as not found.
* **Limits.** A token makes ${REQUESTS_A_MINUTE} requests a minute; then the answer is 429 with \`Retry-After\`. A body has at most ${LARGEST_BODY} bytes.
* **Later versions** add operations, fields and values, and remove or rename nothing. Ignore what you do not know.`

const REFUSALS: Readonly<Record<string, string>> = {
  400: "The request cannot be read. `errors` says where.",
  401: "The token is missing, wrong, expired or revoked.",
  403: "The token or its account lacks the right.",
  404: "An id names nothing that the account may see.",
  409: "It conflicts with what is there, such as another booking.",
  422: "A rule of the office refuses it.",
  429: "The token is over its rate limit.",
  default: "Any other refusal.",
}

const json = (schema: z.ZodType) => ({ "application/json": { schema } })
const RETRY_AFTER = { "Retry-After": { description: "Seconds to wait.", schema: { type: "integer" } } } as const
const idempotency = z.object({ "Idempotency-Key": z.string().min(1).max(LONGEST_KEY).optional() })

function routeOf({
  name,
  method,
  path,
  area,
  summary,
  description,
  query,
  body,
  answer,
  creates,
}: Operation): RouteConfig {
  const ids = [...path.matchAll(/\{(\w{1,20})\}/g)].map(([, id = ""]) => [id, z.string()] as const)
  const refusals = Object.keys(REFUSALS).map((status) => [status, { $ref: `#/components/responses/Refused_${status}` }])
  const success = answer
    ? { [creates ? 201 : 200]: { description: "Done.", content: json(answer) } }
    : { 204: { description: "Done." } }
  return {
    operationId: name,
    method: ({ GET: "get", POST: "post", PATCH: "patch", DELETE: "delete" } as const)[method],
    path,
    tags: [area ?? "token"],
    summary,
    description,
    request: {
      params: z.object(Object.fromEntries(ids)),
      query,
      headers: method === "GET" ? undefined : idempotency,
      body: body && { required: true, content: json(body) },
    },
    responses: { ...success, ...Object.fromEntries(refusals) },
  }
}

const signed = z.object({
  "webhook-id": z.string().describe("The same in every attempt."),
  "webhook-timestamp": z.string().describe("Seconds since 1970."),
  "webhook-signature": z.string().describe("After the Standard Webhooks specification."),
})

function describe(): object {
  const registry = new OpenAPIRegistry()
  registry.registerComponent("securitySchemes", "token", { type: "http", scheme: "bearer" })
  const content = { "application/problem+json": { schema: { $ref: "#/components/schemas/Problem" } } }
  for (const [status, description] of Object.entries(REFUSALS))
    registry.registerComponent("responses", `Refused_${status}`, {
      description,
      content,
      headers: status === "429" ? RETRY_AFTER : undefined,
    })
  for (const described of OPERATIONS) registry.registerPath(routeOf(described))
  for (const kind of webhookKind.options)
    registry.registerWebhook({
      method: "post",
      path: kind,
      summary: WEBHOOK_DATA[kind].description,
      security: [],
      request: { headers: signed, body: { required: true, content: json(webhookBody(kind)) } },
      responses: { "2XX": { description: "It has arrived. After any other answer it is sent again." } },
    })
  return new OpenApiGeneratorV31([...registry.definitions, { type: "schema", schema: problem }]).generateDocument({
    openapi: "3.1.0",
    info: { title: "Huiwu 会务", version: "1", description: INTRODUCTION },
    servers: [{ url: API_ROOT }],
    security: [{ token: [] }],
  })
}

let text: string | undefined

/** The description after OpenAPI 3.1, made from the table of operations. */
export function descriptionText(): string {
  text ??= JSON.stringify(describe())
  return text
}
