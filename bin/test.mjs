// `npm test [-- <noun> … [--journeys] | --changed [REV] | --suite NAME …]`. The linter comes first, and the run stops
// when it fails. It ends with the line "N passed, N failed"; whatever could not be run counts as failed. Above it stand the times, the
// suites that were left out, the tests that were skipped, and what failed.
import { mkdirSync, rmSync } from "node:fs"
import { moduleLoader, root } from "./load.mjs"
import { browser } from "./test/browser.mjs"
import { beside, fail, finish, hasFailed, vitest } from "./test/steps.mjs"

const NEXT = "node_modules/next/dist/bin/next"

process.chdir(root)
mkdirSync("test-results", { recursive: true })
// What earlier runs have compiled (tests/support/crash-loader.mjs).
rmSync("test-results/scripts", { recursive: true, force: true })
const load = await moduleLoader({ fromSources: true })
const { describeLeftOut, partlyAskedFor, testsAskedFor } = await load("tests/support/select/asked")
const { isGenerated, isStale } = await load("lib/cli/build")

const argv = process.argv.slice(2)
const asked = testsAskedFor(argv)
if ("refusal" in asked) {
  process.stderr.write(`${asked.refusal}\n`)
  process.exit(2)
}
const isSuite = argv[0] === "--suite"
const hasSuite = (name) => isSuite && (argv.includes(name) || argv.includes("all"))
const isWhole = argv.length === 0 || hasSuite("quick")
// Types are checked for the whole source at once, which takes longer than the tests of a noun.
const checksTypes = isWhole || argv[0] === "--changed"

const installing = asked.journeys.length > 0 ? browser() : null
// The other suites follow `npm test`, which has checked the code.
const linting =
  isSuite && !isWhole
    ? []
    : [
        beside("biome check", ["node_modules/@biomejs/biome/bin/biome", "check", "."]),
        beside("dependencies", ["bin/dependencies.mjs"]),
      ]
if (!isGenerated()) await beside("generate", ["bin/generate.mjs"])()
for (const shown of linting) await shown()
if (hasFailed()) {
  await installing
  finish()
}

// Several checkers would each work out the same types, and the tests keep the other processors busy.
const TSC = ["node_modules/typescript/bin/tsc", "--noEmit", "--checkers", "1"]
const typed = checksTypes && (await beside("types of routes", [NEXT, "typegen"])()) ? beside("tsc", TSC) : null
const unused = hasSuite("db") ? beside("knip", ["node_modules/knip/bin/knip.js"]) : null
await vitest("rules", asked.rules)
// The build replaces the types of the routes.
await typed?.()
const built = installing && isStale() ? beside("next build", [NEXT, "build"], { NODE_ENV: "production" }) : () => true
const partly = partlyAskedFor(argv)
await vitest("store", partly.length > 0 ? [...asked.store, ...partly, "--tagsFilter=!long || ci"] : asked.store)
await unused?.()
if (installing) {
  const chromium = await installing
  if (!(await built())) fail("journeys: not run, the build failed")
  else if (!chromium)
    fail("journeys: there is no Chromium. Install it (apt-get install chromium) or set CHROMIUM_PATH.")
  else await vitest("journeys", asked.journeys, { CHROMIUM_PATH: chromium })
}
finish(describeLeftOut(Object.values(asked).flat()))
