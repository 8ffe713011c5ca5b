import { expect, test } from "vitest"
import { z } from "zod"
import { eventFile } from "@/lib/workflows/event-file/schema/file"

test("the published schema is that of the code", async () => {
  const schema = z.toJSONSchema(eventFile, { io: "input", unrepresentable: "any", reused: "ref" })
  await expect(`${JSON.stringify(schema, null, 1)}\n`).toMatchFileSnapshot("../../../../docs/event-file.schema.json")
})
