import { TEST_NOW } from "./clock"
import { shiftDate } from "./shift-date.mjs"

// Once in a process, not for each file: Prisma's ids never go back in time, so after a step back they would sort behind newer ids of ours.
if (!("dateShift" in globalThis)) {
  const shift = Date.parse(TEST_NOW) - Date.now()
  shiftDate(shift)
  // For the scripts that tests start (crash-loader.mjs).
  process.env.HUIWU_TEST_DATE_SHIFT = String(shift)
}
