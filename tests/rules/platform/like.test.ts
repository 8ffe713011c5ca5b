import { expect, test } from "vitest"
import { secondCopies } from "@/tests/support/architecture/one-home"

test.each([
  ['{ email: { equals: name, mode: "insensitive" } }', 1],
  ["{ email: { equals: name, mode: Prisma.QueryMode.insensitive } }", 1],
  ["{ title: { contains: query } }", 1],
  ["{ title: { contains: escapeLike(query) } }", 0],
  ["{ email: equalsIgnoringCase(name) }", 0],
])("the filter %s breaks the rule against unescaped patterns %i times", (source, count) => {
  expect(secondCopies([{ file: "lib/a/queries.ts", source }] as never)).toHaveLength(count)
})
