import { readFileSync, writeFileSync } from "node:fs"
import { expect, test } from "vitest"
import { descriptionText } from "@/lib/workflows/api/store/description"
import { breaches, type Json } from "@/tests/support/api/breaches"

const RECORD = "tests/fixtures/api/v1.openapi"
const described = (): Json => JSON.parse(descriptionText())

test("a client of the recorded description keeps working, and all that is offered has been recorded", () => {
  expect(breaches(JSON.parse(readFileSync(RECORD, "utf8")), described())).toEqual([])
  if (process.env.HUIWU_RECORD_API) writeFileSync(RECORD, `${JSON.stringify(described(), null, 1)}\n`)
  const unrecorded = breaches(described(), JSON.parse(readFileSync(RECORD, "utf8")))
  expect(unrecorded, "record the additions with HUIWU_RECORD_API=1").toEqual([])
})

const newBooking = (api: Json): Json => api.paths["/bookings"].post.requestBody.content["application/json"].schema

test.each<[string, (api: Json) => unknown]>([
  ["post /bookings is gone", (api) => delete api.paths["/bookings"].post],
  ["post booking.created is gone", (api) => delete api.webhooks["booking.created"]],
  ["get /rooms/{id} 200.name is gone", (api) => delete api.components.schemas.Room.properties.name],
  ["get /rooms/{id} 200.id is optional", (api) => api.components.schemas.Room.required.shift()],
  [
    "get /rooms/{id} 200.name differs in the type null",
    (api) => Object.assign(api.components.schemas.Room.properties.name, { type: ["string", "null"] }),
  ],
  [
    "get /bookings/{id} 200.status has lost the value FREED",
    (api) => api.components.schemas.Booking.properties.status.enum.pop(),
  ],
  ["post /bookings body.note is required", (api) => newBooking(api).required.push("note")],
  [
    "post /bookings body.title has another maxLength",
    (api) => Object.assign(newBooking(api).properties.title, { maxLength: 20 }),
  ],
  ["get /rooms parameters.limit is gone", (api) => api.paths["/rooms"].get.parameters.shift()],
])("it is noticed that %s", (breach, change) => {
  const changed = described()
  change(changed)
  expect(breaches(described(), changed)).toContain(breach)
})
