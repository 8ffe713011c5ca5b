import { expect, test } from "vitest"
import { compileCheck } from "@/bin/compile.mjs"

test("huiwu check holds the facts of the nouns, and nothing that reaches the database", async () => {
  const files: string[] = await compileCheck({ write: false })
  expect(files).toContain("lib/day/duty/facts.ts")
  expect(files.filter((file) => /^lib\/(platform\/db\.ts|generated\/prisma\/)/.test(file))).toEqual([])
})
