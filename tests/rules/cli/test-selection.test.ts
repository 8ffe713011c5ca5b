import { readdirSync, readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { affectedTests } from "@/tests/support/select/affected"
import { allTests, isSelectable, partlyAskedFor, testsAskedFor } from "@/tests/support/select/asked"
import { CI_TAG, LISTED, SUITES } from "@/tests/support/select/suites"
import { areaOf, nounOf, projectOf } from "@/tests/support/select/test-files"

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
  "tests/journeys/app/every-page.test.ts": "",
  "tests/store/day/votes/kill.test.ts": 'runScript("tests/support/scripts/write.ts")',
  "tests/journeys/day/votes/elect.test.ts": "",
}
const ALL = "elect fit kill month page save"

test.each([
  ["lib/day/duty/rules.ts", "fit month page save"],
  ["lib/day/duty/schema.ts", "month"],
  ["app/duty/page.tsx", "month page"],
  ["lib/day/votes/rules.ts", "elect kill"],
  ["lib/day/votes/templates/ballot.typ", "elect kill"],
  ["messages/en/day/votes.json", "elect kill"],
  ["tests/rules/day/duty/fit.test.ts", "fit"],
  ["docs/reference/tasks.md", ""],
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
    expect(new Set(asked[project].map((file) => file.split("/", 4).join("/")))).toEqual(
      new Set([`tests/${project}/day/duty`]),
    )
  expect(testsAskedFor(["dutty"]).refusal).toMatch(/no tests of dutty[\s\S]* duty /)
})

test("an area's name runs the tests of all its nouns", () => {
  expect(new Set(testsAskedFor(["cars"]).store.map(nounOf))).toEqual(new Set(["cars", "car-accounts"]))
})

test("a change of any one rule of meals runs their own tests, and at most 48 files of stores and 10 of journeys", () => {
  const files = ["app", "bin", "components", "lib", "tests"].flatMap((folder) =>
    readdirSync(folder, { recursive: true })
      .map((file) => `${folder}/${file}`)
      .filter((file) => /\.(?:tsx?|mjs)$/.test(file) && !file.startsWith("lib/generated/")),
  )
  const texts = new Map(files.map((file) => [file, readFileSync(file, "utf8")]))
  const rules = files.filter((file) => file.startsWith("lib/logistics/meals/rules/"))
  expect(rules.length).toBeGreaterThan(2)
  const tests = affectedTests(rules, files, (file) => texts.get(file)).filter(isSelectable)
  expect(tests).toEqual(expect.arrayContaining(testsAskedFor(["meals"]).store))
  expect(tests.filter((file) => file.startsWith("tests/store/")).length).toBeLessThanOrEqual(48)
  expect(tests.filter((file) => file.startsWith("tests/journeys/")).length).toBeLessThanOrEqual(10)
})

test("every test is filed under a noun of its area, or under app, messages or releases", () => {
  const isFiled = (file) =>
    ["app", "messages", "releases"].includes(areaOf(file)) ||
    (areaOf(file) && [areaOf(file), ...readdirSync(`lib/${areaOf(file)}`)].includes(nounOf(file)))
  const stray = allTests().filter((file) => !isFiled(file))
  expect(stray).toEqual(["tests/architecture.test.ts"])
})

test("every test file is in exactly one suite, and npm test has all rules and no journey", () => {
  const filesOf = (...argv) => Object.values(testsAskedFor(argv)).flat()
  expect(
    Object.keys(SUITES)
      .flatMap((suite) => filesOf("--suite", suite))
      .sort(),
  ).toEqual(allTests().sort())
  expect(filesOf("--suite", "all").sort()).toEqual(
    [...filesOf(), ...filesOf("--suite", "db", "guards", "e2e", "scenarios", "extended", "areas", "sweeps")].sort(),
  )
  expect(testsAskedFor([])).toMatchObject({
    rules: allTests().filter((file) => projectOf(file) === "rules"),
    journeys: [],
  })
  expect(allTests()).toEqual(
    expect.arrayContaining(LISTED.flatMap(([, names]) => names.map((name) => `tests/${name}.test.ts`))),
  )
  expect(testsAskedFor(["--suite", "slow"]).refusal).toContain("e2e")
})

const ciRuns = [...readFileSync(".ci/run", "utf8").matchAll(/\bsuite npm test(?: -- ([\w -]+))?/g)].map(
  ([, words]) => words?.trim().split(" ") ?? [],
)
const inCi = ciRuns.flatMap((argv) => Object.values(testsAskedFor(argv)).flat())
const partlyInCi = ciRuns.flatMap(partlyAskedFor)

test.each([
  ["permissions", /store\/app\/|\/accounts\/|arrangement\/arrange\./],
  ["privacy", /\/privacy\/|itineraries\/delegate|page-policy|bookings\/rooms\./],
  ["upgrades", /\/releases\/|migrat|repair-times|backup/],
  ["who is notified", /publishing\/(publish|who-is-told)\.|late-change\/walk/],
  ["the five jobs from end to end", /whole-path|lone-organiser/],
])("CI runs every test of %s", (_, pattern) => {
  const files = allTests().filter((file) => pattern.test(file))
  expect(files.length).toBeGreaterThan(1)
  expect(files.filter((file) => !inCi.includes(file))).toEqual([])
})

test("a store test that CI leaves out says nothing of permissions, privacy or upgrades", () => {
  const guarded =
    /not_allowed|no_such_|outsider|stranger|eras(e|ure)|upgrad|migrat|\b40[134]\b|privacy|permission|passcode|withheld|confidential|restricted|releases\//i
  const tests = testsAskedFor(["--suite", "scenarios"]).store.flatMap((file) =>
    [...readFileSync(file, "utf8").matchAll(/^( *)(?:it|test)\b[\s\S]*?^\1\}?\)$/gm)].map(([text]) => ({ file, text })),
  )
  const leftOut = tests.filter(({ file, text }) => !partlyInCi.includes(file) || !text.includes(CI_TAG))
  expect(leftOut.length).toBeGreaterThan(500)
  expect(leftOut.filter(({ text }) => guarded.test(text)).map(({ text }) => text.slice(0, 100))).toEqual([])
})

test("the seeded week runs in CI, and a run of all scenarios has no filter", () => {
  expect(partlyInCi).toContain("tests/store/workflows/by-hand/week.test.ts")
  for (const suite of ["scenarios", "all"]) expect(partlyAskedFor(["--suite", "guards", suite])).toEqual([])
})

test("CI runs the store tests of every noun, and a journey for each job", () => {
  const nouns = (files, project) => new Set(files.filter((file) => projectOf(file) === project).map(nounOf))
  expect(nouns([...inCi, ...partlyInCi], "store")).toEqual(nouns(allTests(), "store"))
  expect([...nouns(inCi, "journeys")]).toEqual(
    expect.arrayContaining(["small-meetings", "seating", "holds", "notices", "tasks"]),
  )
})
