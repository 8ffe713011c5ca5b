import { shiftDate } from "./shift-date.mjs"

/** When every test file begins, whatever the machine's date: a Tuesday, 10:00 in Beijing, six weeks before the sample session. */
export const TEST_NOW = "2026-12-01T02:00:00Z"

function shift(milliseconds: number): void {
  shiftDate(milliseconds)
  // For the scripts that the test starts (crash-loader.mjs).
  process.env.HUIWU_TEST_DATE_SHIFT = String(milliseconds)
}

/** Sets the date of this process. It runs on from there. */
export function setClock(instant: string): void {
  shift(0)
  shift(Date.parse(instant) - Date.now())
}

/**
 * For a file that compares times with a clock that cannot be set: PostgreSQL's `now()`, or the age of a file. Call it at the top.
 * The times that it compares must be counted from the present.
 */
export const useMachineClock = (): void => shift(0)
