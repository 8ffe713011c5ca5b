import { readFileSync } from "node:fs"
import { defineConfig } from "vitest/config"
import { BaseSequencer, type TestSpecification } from "vitest/node"

// A zone nobody expects: whatever depends on the machine's zone fails here.
process.env.TZ = "Asia/Kathmandu"
// Neither tests nor the commands and servers that they start read a developer's .env.
process.env.HUIWU_ENV_FILE = "off"

const alias = { "@": import.meta.dirname }
/** The framework's modules that need a running request. A file that replaced them itself would have to load the whole product anew. */
const framework = {
  "next/headers": `${import.meta.dirname}/tests/support/framework/headers.ts`,
  "next/cache": `${import.meta.dirname}/tests/support/framework/cache.ts`,
  "next-intl/server": `${import.meta.dirname}/tests/support/framework/intl.ts`,
}
/** A machine may be busy with something else: only what hangs is ended (milliseconds). */
const patient = { testTimeout: 600_000, hookTimeout: 600_000 }

const shared = {
  env: { TZ: "Asia/Kathmandu" },
  setupFiles: ["tests/support/thrifty.mjs", "tests/support/quiet.ts"],
  ...patient,
  execArgv: [
    // Most of what tests allocate dies young, and is collected less often in a larger space.
    "--max-semi-space-size=64",
    // No processor is idle, so helper threads only add work.
    "--single-threaded-gc",
    // A worker runs hundreds of files, and would compile the same functions again and again.
    "--no-flush-bytecode",
    // The loaded product alone fills the usual heap, which is then collected in full every few seconds.
    "--initial-old-space-size=1500",
  ],
  // Sources are translated once for all runs, until they change.
  experimental: { fsModuleCache: true },
}

/** A test that asserts nothing fails: a loop over an empty list must not pass for a proof. Journeys assert by waiting for what is seen. */
const asserting = { expect: { requireAssertions: true } }

/** Journeys set the clocks of their server and their pages instead (tests/support/product.ts). */
const withClock = [...shared.setupFiles, "tests/support/clock-setup.ts"]

/** The files that take longest: those that reset the modules, and then the others. */
const FIRST = [
  "rules/releases/programs",
  "rules/core/imports/disguises",
  "rules/logistics/lodging/allocate",
  "store/workflows/privacy/readers",
  "store/workflows/privacy/who-sees-what",
  "store/releases/stored",
  "store/session/documents/sweep",
  "store/workflows/late-change/walk",
  "store/workflows/by-hand/week",
  "store/core/people/faults-import",
  "store/workflows/publishing/faults-publish",
  "store/app/actions",
  "store/app/routes",
  "store/cli/demo",
  "store/cli/repair-times",
  "store/platform/faults",
  "journeys/app/every-page",
  "journeys/releases/read-back",
  "journeys/session/tasks/preparation",
  "journeys/workflows/late-change/late-change-desk",
  "journeys/day/attendance/the-day",
]

/** A file that resets the modules makes its worker load them all anew, which costs least while few are loaded. */
function placeOf({ moduleId }: TestSpecification): number {
  const found = FIRST.findIndex((name) => moduleId.endsWith(`/tests/${name}.test.ts`))
  if (found >= 0) return found
  return readFileSync(moduleId, "utf8").includes("vi.resetModules()") ? -1 : FIRST.length
}

/** Starts the long files first, so that at the end of a run no processor waits for one of them. Otherwise vitest's own order. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files)
    const group = (file: TestSpecification) => file.project.config.sequence.groupOrder
    return sorted
      .map((file) => ({ file, place: placeOf(file) }))
      .sort((a, b) => group(a.file) - group(b.file) || a.place - b.place)
      .map(({ file }) => file)
  }
}

export default defineConfig({
  resolve: { alias },
  test: {
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        // The same as for the stores, so that both use one cache of translated sources.
        resolve: { alias: { ...alias, ...framework } },
        test: {
          ...shared,
          ...asserting,
          name: "rules",
          include: ["tests/rules/**/*.test.{ts,tsx}", "tests/architecture.test.ts"],
          setupFiles: withClock,
          sequence: { groupOrder: 0 },
          // Plain values leave nothing behind: what one file imported serves the next.
          isolate: false,
          maxWorkers: "100%",
        },
      },
      {
        resolve: { alias: { ...alias, ...framework } },
        test: {
          ...shared,
          ...asserting,
          name: "store",
          include: ["tests/store/**/*.test.ts"],
          tags: [
            { name: "long", description: "A file of the suite `scenarios`" },
            { name: "ci", description: "A test of such a file that the suite `guards` runs too" },
          ],
          globalSetup: ["tests/support/store-server.ts"],
          setupFiles: [...withClock, "tests/support/store-setup.ts"],
          sequence: { groupOrder: 1 },
          isolate: false,
          maxWorkers: 3,
        },
      },
      {
        resolve: { alias },
        test: {
          ...shared,
          name: "journeys",
          include: ["tests/journeys/**/*.test.ts"],
          globalSetup: ["tests/support/journey-server.ts"],
          // A poll waits for the server as long as a locator does.
          expect: { poll: { timeout: 60_000 } },
          sequence: { groupOrder: 2 },
          // A worker keeps its web server and its browser for the next file.
          isolate: false,
          maxWorkers: 2,
        },
      },
    ],
  },
})
