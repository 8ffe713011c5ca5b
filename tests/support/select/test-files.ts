import { nounIn } from "../architecture/areas"

export type Project = "rules" | "store" | "journeys"

export const isTest = (file: string): boolean => /^tests\/.*\.test\.tsx?$/.test(file)

export function projectOf(test: string): Project {
  const folder = test.split("/")[1]
  return folder === "store" || folder === "journeys" ? folder : "rules"
}

/** The area that a test is filed in: "day" for tests/store/day/duty/swap.test.ts. Empty for the test of the architecture. */
export const areaOf = (test: string): string => /^tests\/[^/]+\/([^/]+)\//.exec(test)?.[1] ?? ""

/** The noun that a test is filed under: "duty" for the same file. */
export const nounOf = (test: string): string => (areaOf(test) ? nounIn(test.split("/").slice(2)) : "")
