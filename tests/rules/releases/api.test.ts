import { readFileSync } from "node:fs"
import { describe, expect, it } from "vitest"
import { descriptionText } from "@/lib/workflows/api/store/description"
import type { Json } from "@/tests/support/api/breaches"
import { apiChanges } from "@/tests/support/releases/api-changes"
import { unexplained } from "@/tests/support/releases/breaks"
import { fileOf, LAST_RELEASE, RECORDING, writeRecord } from "@/tests/support/releases/recorded"

if (RECORDING) writeRecord(RECORDING, "openapi.json", JSON.parse(descriptionText()))

const descriptionOf = (release: string): Json => JSON.parse(readFileSync(fileOf(release, "openapi.json"), "utf8"))

it("a client of the last release's API keeps working", () => {
  expect(unexplained("openapi.json", apiChanges(descriptionOf(LAST_RELEASE), JSON.parse(descriptionText())))).toEqual(
    [],
  )
})

describe("a description against the recorded one", () => {
  const text = () => ({ type: "string" })
  const listRooms = (api: Json): Json => api.paths["/rooms"].get
  const book = (api: Json): Json => api.paths["/bookings"].post
  const bodyOf = (operation: Json): Json => operation.requestBody.content["application/json"].schema
  const room = (api: Json): Json => api.components.schemas.Room
  const status = (api: Json): Json => api.components.schemas.Booking.properties.status
  const news = (api: Json): Json => bodyOf(api.webhooks["booking.created"].post).properties.data
  const parameter = (required: boolean) => ({ name: "floor", in: "query", required, schema: text() })

  // The cases name a few addresses of the recorded description.
  const whole = descriptionOf(LAST_RELEASE)
  const paths = Object.entries(whole.paths).filter(([path]) => /^\/(?:rooms|bookings)/.test(path))
  const recorded = { ...whole, paths: Object.fromEntries(paths) }

  function changesAfter(change: (api: Json) => unknown): string[] {
    const changed = structuredClone(recorded)
    change(changed)
    return apiChanges(recorded, changed)
  }

  it.each<[string, (api: Json) => unknown]>([
    ["an operation", (api) => Object.assign(api.paths, { "/halls": api.paths["/rooms"] })],
    ["an optional parameter", (api) => listRooms(api).parameters.unshift(parameter(false))],
    ["an optional field of a request", (api) => Object.assign(bodyOf(book(api)).properties, { colour: text() })],
    ["a request that needs less", (api) => bodyOf(book(api)).required.pop()],
    [
      "a field of an answer",
      (api) => Object.assign(room(api).properties, { wing: text() }) && room(api).required.push("wing"),
    ],
    ["a value", (api) => status(api).enum.unshift("HELD")],
    ["a status", (api) => Object.assign(book(api).responses, { 202: { description: "Later." } })],
    ["a webhook", (api) => Object.assign(api.webhooks, { "hall.built": api.webhooks["item.closed"] })],
    ["a field of a webhook", (api) => Object.assign(news(api).properties, { roomId: text() })],
    ["other words", (api) => Object.assign(book(api), { summary: "Reserve", description: "Reserves a room." })],
  ])("passes the addition of %s", (_, change) => {
    expect(changesAfter(change)).toEqual([])
  })

  it.each<[string, (api: Json) => unknown]>([
    ["post /bookings is gone", (api) => delete api.paths["/bookings"].post],
    ["post /bookings has another name or area", (api) => Object.assign(book(api), { operationId: "reserve" })],
    ["get /rooms has another name or area", (api) => Object.assign(listRooms(api), { tags: ["venues"] })],
    ["get /rooms parameters.limit is gone", (api) => listRooms(api).parameters.shift()],
    [
      "get /rooms parameters.limit differs in the type integer",
      (api) => Object.assign(listRooms(api).parameters[0], { schema: text() }),
    ],
    ["get /rooms parameters.floor is required", (api) => listRooms(api).parameters.push(parameter(true))],
    [
      "get /rooms: limit in the query no longer holds",
      (api) => Object.assign(listRooms(api).parameters[0], { in: "header" }),
    ],
    ["post /bookings body.title is gone", (api) => delete bodyOf(book(api)).properties.title],
    ["post /bookings body.colour is required", (api) => bodyOf(book(api)).required.push("colour")],
    [
      "delete /bookings/{id}: no body is needed no longer holds",
      (api) => Object.assign(api.paths["/bookings/{id}"].delete, { requestBody: book(api).requestBody }),
    ],
    ["get /rooms 200.data[].name is gone", (api) => delete room(api).properties.name],
    [
      "get /rooms/{id} 200.name differs in the type integer",
      (api) => Object.assign(room(api).properties.name, { type: "integer" }),
    ],
    ["get /rooms/{id}: 200.name has a type no longer holds", (api) => delete room(api).properties.name.type],
    ["get /bookings/{id} 200.status has lost the value FREED", (api) => status(api).enum.pop()],
    ["post /bookings 201 is gone", (api) => delete book(api).responses[201]],
    ["post /bookings 409 is gone", (api) => delete book(api).responses[409]],
    [
      "get /rooms: 429 with the header Retry-After no longer holds",
      (api) => delete api.components.responses.Refused_429.headers,
    ],
    [
      "post /bookings: body as application/json no longer holds",
      (api) => Object.assign(book(api).requestBody, { content: { "text/xml": { schema: bodyOf(book(api)) } } }),
    ],
    ["post booking.created is gone", (api) => delete api.webhooks["booking.created"]],
    ["post booking.created body.data.bookingId is gone", (api) => delete news(api).properties.bookingId],
    [
      "post booking.created body.data.bookingId differs in the type integer",
      (api) => Object.assign(news(api).properties.bookingId, { type: "integer" }),
    ],
    [
      'get /rooms: security [{"token":[]}] no longer holds',
      (api) => Object.assign(listRooms(api), { security: [{ token: ["admin"] }] }),
    ],
    [
      "signing in: token by http bearer no longer holds",
      (api) => Object.assign(api.components.securitySchemes.token, { scheme: "basic" }),
    ],
    ["servers: /api/v1 no longer holds", (api) => Object.assign(api.servers[0], { url: "/api/v2" })],
  ])("reports that %s", (report, change) => {
    expect(changesAfter(change)).toContain(report)
  })
})
