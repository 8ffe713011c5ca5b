import { readFileSync } from "node:fs"
import { projectOf } from "./test-files"

/** Every test file is in one suite. `command` runs it. */
export const SUITES = {
  quick: { command: "npm test", holds: "all rules and the main store tests" },
  db: { command: "npm run test:db", holds: "the other store tests" },
  guards: { command: "npm test -- --suite guards", holds: "sweeps of permissions, privacy and notices" },
  e2e: { command: "npm run test:e2e", holds: "the main journeys in a browser" },
  scenarios: { command: "npm test -- --suite scenarios", holds: "long store scenarios" },
  extended: { command: "npm test -- --suite extended", holds: "further journeys" },
  areas: { command: "npm test -- --suite areas", holds: "journeys of the optional areas" },
  sweeps: { command: "npm test -- --suite sweeps", holds: "every page and document, and interrupted writes" },
  compatibility: {
    command: "npm run drill -- compatibility",
    holds: "other Node.js versions, an old browser, the bundle",
  },
  days: { command: "npm run drill -- days", holds: "the demo on awkward days" },
} as const
export type Suite = keyof typeof SUITES

/** What `npm run test:all` runs. `.ci/run` runs the first four. */
export const ALL_SUITES: readonly Suite[] = ["quick", "db", "guards", "e2e", "scenarios", "extended", "areas", "sweeps"]

/** The files that are not in the usual suite of their project, without "tests/" and ".test.ts". */
export const LISTED: readonly (readonly [Suite, readonly string[]])[] = [
  [
    "quick",
    [
      "store/app/five-jobs",
      "store/core/holds/take",
      "store/core/meetings/booking",
      "store/platform/connection",
      "store/schedule/conflicts/refusing",
      "store/seating/seating",
      "store/session/tasks/tasks",
      "store/workflows/publishing/publish",
    ],
  ],
  [
    "guards",
    [
      "store/app/actions",
      "store/workflows/late-change/walk",
      "store/workflows/privacy/every-text",
      "store/workflows/privacy/readers",
      "store/workflows/privacy/who-sees-what",
      "store/workflows/publishing/who-is-told",
    ],
  ],
  [
    "extended",
    [
      "journeys/app/bad-input",
      "journeys/app/early-presses",
      "journeys/app/form-guards",
      "journeys/app/keyboard",
      "journeys/app/link-forms",
      "journeys/app/pickers",
      "journeys/app/shared-pieces",
      "journeys/app/two-clerks",
      "journeys/cli/launch",
      "journeys/core/channels/channels",
      "journeys/core/directory/committee",
      "journeys/core/meetings/board",
      "journeys/core/meetings/calendar",
      "journeys/core/meetings/programme",
      "journeys/core/people/guest-list",
      "journeys/core/people/import-again",
      "journeys/core/venues/hall-editor",
      "journeys/day/attendance/door-camera",
      "journeys/day/attendance/the-day",
      "journeys/platform/server-troubles",
      "journeys/platform/two-servers",
      "journeys/schedule/conflicts/finder",
      "journeys/schedule/conflicts/rules-and-waivers",
      "journeys/seating/floor-plan",
      "journeys/seating/late-change",
      "journeys/seating/requirements",
      "journeys/seating/seating-editor",
      "journeys/seating/seating-orders",
      "journeys/seating/shared-hall",
      "journeys/session/documents/paper",
      "journeys/session/shifts/rota",
      "journeys/session/tasks/preparation",
      "journeys/session/unit-receipts/receipts",
      "journeys/workflows/late-change/late-change-desk",
      "journeys/workflows/mailings/words",
      "journeys/workflows/personal-page/conference",
      "journeys/workflows/personal-page/helpers-and-sponsors",
      "journeys/workflows/publishing/releases",
      "journeys/workflows/search/search",
      "journeys/workflows/small-meetings/joining",
      "journeys/workflows/small-meetings/series",
      "journeys/workflows/start/first-hour",
      "journeys/workflows/start/from-files",
      "journeys/workflows/today/today",
      "journeys/workflows/undo/office",
      "journeys/workflows/undo/undo",
      "journeys/workflows/unit-table/units",
    ],
  ],
  [
    "areas",
    [
      "journeys/cars/car-accounts/register",
      "journeys/cars/cars/breakdown",
      "journeys/cars/cars/dispatch",
      "journeys/day/duty/duty",
      "journeys/day/materials/attachments",
      "journeys/day/materials/materials",
      "journeys/day/run-sheet/run-sheet",
      "journeys/day/votes/election",
      "journeys/deputies/polls/projects-and-record",
      "journeys/deputies/replies/handling",
      "journeys/deputies/suggestions/phone-to-units",
      "journeys/follow-up/follow-up/import",
      "journeys/follow-up/follow-up/ledger",
      "journeys/follow-up/minutes/record-and-issue",
      "journeys/integration/neighbours/joint-meeting",
      "journeys/logistics/buses/buses-and-meals",
      "journeys/logistics/lodging/lodging",
      "journeys/logistics/visits/visits",
      "journeys/veterans/check-up",
      "journeys/workflows/coverage/late-name",
      "journeys/workflows/year/year",
    ],
  ],
  [
    "sweeps",
    [
      "journeys/app/english-demo",
      "journeys/app/every-page",
      "journeys/app/manual",
      "store/session/documents/sweep",
      "store/core/people/faults-import",
      "store/workflows/publishing/faults-publish",
    ],
  ],
  [
    "compatibility",
    ["journeys/app/old-browser", "journeys/cli/bundle", "journeys/cli/nodes", "journeys/follow-up/minutes/old-browser"],
  ],
  ["days", ["store/cli/demo-days"]],
]

const USUAL = { rules: "quick", store: "db", journeys: "e2e" } as const

const isLong = (file: string): boolean => readFileSync(file, "utf8").startsWith("// @module-tag long\n")

export const suiteOf = (file: string): Suite =>
  LISTED.find(([, names]) => names.some((name) => file === `tests/${name}.test.ts`))?.[0] ??
  (isLong(file) ? "scenarios" : USUAL[projectOf(file)])

/** The option by which a test of a long scenario runs with the suite `guards` too. */
export const CI_TAG = 'tags: "ci"'
