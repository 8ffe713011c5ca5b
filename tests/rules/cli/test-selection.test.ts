import { readdirSync } from "node:fs"
import { expect, test } from "vitest"
import { affectedTests } from "@/tests/support/select/affected"
import { testsAskedFor } from "@/tests/support/select/asked"
import { nounOf } from "@/tests/support/select/test-files"

const TREE = {
  "lib/day/duty/rules.ts": "",
  "lib/day/duty/schema.ts": "",
  "lib/day/duty/store.ts": 'import { fit } from "./rules"\nimport type { Shift } from "./schema"',
  "lib/day/votes/rules.ts": 'wordsFor(locale, "votes")',
  "lib/day/votes/templates/ballot.typ": "",
  "app/duty/page.tsx": 'import { save } from "@/lib/day/duty/store"',
  "messages/en/day/votes.json": "",
  "tests/support/scripts/write.ts": 'import { count } from "@/lib/day/votes/rules"',
  "tests/rules/day/duty/fit.test.ts": 'import { fit } from "@/lib/day/duty/rules"',
  "tests/store/day/duty/save.test.ts": 'import { save } from "@/lib/day/duty/store"',
  "tests/journeys/day/duty/month.test.ts": "",
  "tests/journeys/app/pages.test.ts": "",
  "tests/store/day/votes/kill.test.ts": 'runScript("tests/support/scripts/write.ts")',
  "tests/journeys/day/votes/elect.test.ts": "",
}
const ALL = "elect fit kill month pages save"

test.each([
  ["lib/day/duty/rules.ts", "fit month pages save"],
  ["lib/day/duty/schema.ts", "month"],
  ["app/duty/page.tsx", "month pages"],
  ["lib/day/votes/rules.ts", "elect kill"],
  ["lib/day/votes/templates/ballot.typ", "elect kill"],
  ["messages/en/day/votes.json", "elect kill"],
  ["tests/rules/day/duty/fit.test.ts", "fit"],
  ["docs/tasks.md", ""],
  ["prisma/schema/duty.prisma", ALL],
  ["package-lock.json", ALL],
  ["tests/fixtures/unknown.csv", ALL],
])("a change of %s runs: %s", (changed, expected) => {
  const tests = affectedTests([changed], Object.keys(TREE), (file) => TREE[file])
  expect(tests.map((file) => /(\w+)\.test/.exec(file)[1]).sort()).toEqual(expected.split(" ").filter(Boolean))
})

test("a noun's name runs its rules and stores, its journeys if asked, and no others; an unknown word is refused with the nouns", () => {
  const asked = testsAskedFor(["duty", "--journeys"])
  expect(testsAskedFor(["duty"])).toEqual({ ...asked, journeys: [] })
  for (const project of ["rules", "store", "journeys"])
    expect(new Set(asked[project].map((file) => file.split("/", 3).join("/")))).toEqual(
      new Set([`tests/${project}/duty`]),
    )
  expect(testsAskedFor(["dutty"]).refusal).toMatch(/no tests of dutty[\s\S]* duty /)
})

test("every test is filed under a folder of lib, or under app, messages or releases", () => {
  const folders = [...readdirSync("lib"), "app", "messages", "releases"]
  const stray = Object.values(testsAskedFor([]))
    .flat()
    .filter((file) => !folders.includes(nounOf(file)))
  expect(stray).toEqual(["tests/architecture.test.ts"])
})
