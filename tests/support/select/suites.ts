import { projectOf } from "./test-files"

/** Every test file is in one suite. `command` runs it. */
export const SUITES = {
  quick: { command: "npm test", holds: "all rules and the main store tests" },
  db: { command: "npm run test:db", holds: "the other store tests" },
  e2e: { command: "npm run test:e2e", holds: "journeys in a browser" },
  areas: { command: "npm run drill -- areas", holds: "stores and journeys of the optional areas" },
  sweeps: { command: "npm run drill -- sweeps", holds: "exhaustive sweeps" },
  compatibility: {
    command: "npm run drill -- compatibility",
    holds: "other Node.js versions, an old browser, the bundle",
  },
  days: { command: "npm run drill -- days", holds: "the demo on awkward days" },
} as const
export type Suite = keyof typeof SUITES

/** What `npm run test:all` and CI run. */
export const CI_SUITES: readonly Suite[] = ["quick", "db", "e2e"]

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
    "areas",
    [
      "journeys/cars/car-accounts/register",
      "journeys/cars/cars/breakdown",
      "journeys/cars/cars/dispatch",
      "journeys/day/duty/duty",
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
      "journeys/releases/read-back",
      "store/app/actions",
      "store/workflows/late-change/walk",
      "store/workflows/privacy/every-text",
      "store/workflows/privacy/readers",
      "store/workflows/privacy/who-sees-what",
      "store/session/documents/sweep",
      "store/core/people/faults-import",
      "store/workflows/publishing/faults-publish",
      "store/workflows/publishing/who-is-told",
      "store/cli/repair-times",
    ],
  ],
  [
    "compatibility",
    ["journeys/app/old-browser", "journeys/cli/bundle", "journeys/cli/nodes", "journeys/follow-up/minutes/old-browser"],
  ],
  ["days", ["store/cli/demo-days"]],
]

/** The store tests of optional areas. Those of logistics run in CI, because notices and late changes depend on them. */
const OF_AREAS =
  /^tests\/store\/(cars|veterans|follow-up|deputies|integration|day\/(duty|incidents)|workflows\/(archive|year))\//

const USUAL = { rules: "quick", store: "db", journeys: "e2e" } as const

export const suiteOf = (file: string): Suite =>
  LISTED.find(([, names]) => names.some((name) => file === `tests/${name}.test.ts`))?.[0] ??
  (OF_AREAS.test(file) ? "areas" : USUAL[projectOf(file)])
