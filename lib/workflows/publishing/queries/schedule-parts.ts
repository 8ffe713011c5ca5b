import type { Told } from "@/lib/core/contracts/change"
import { areasOff } from "@/lib/core/office/queries/areas"
import { isNounOff } from "@/lib/core/office/schema/areas"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import type { Tx } from "@/lib/platform/db"
import {
  linesOfDifferences,
  type ReadablePart,
  type SchedulePart,
  type ScheduleReading,
} from "@/lib/session/itineraries/queries/arrangements"
import { differencesOf } from "@/lib/session/itineraries/rules/arrangements"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { SCHEDULE_PARTS } from "@/lib/workflows/nouns/answers/schedule-parts"

/** The parts of people's schedules, without those of the areas that are switched off. */
export async function loadPartsInUse(tx: Tx): Promise<SchedulePart[]> {
  const off = await areasOff(tx)
  return Object.values(SCHEDULE_PARTS).filter(({ noun }) => !isNounOff(noun, off))
}

export const isReadable = (part: SchedulePart): part is ReadablePart => !("compare" in part)

/** What follows from a version's other entries for people who stay on the list, such as a right to vote. Callers check permissions. */
export async function loadListLines(
  reading: ScheduleReading,
  before: PlanSnapshot,
  after: PlanSnapshot,
): Promise<Told[]> {
  const parts = (await loadPartsInUse(reading.tx)).filter(isReadable).filter(({ followsList }) => followsList)
  const lines: Told[][] = []
  for (const { noun, read } of parts) {
    const differences = differencesOf(await read({ ...reading, plan: before }), await read({ ...reading, plan: after }))
    lines.push(linesOfDifferences(noun, reading.event.zone, differences))
  }
  const listedIn = ({ people }: PlanSnapshot): Set<string> => new Set(stillListed(people).map(({ id }) => id))
  const were = listedIn(before)
  const are = listedIn(after)
  return lines.flat().filter(({ id }) => were.has(id) && are.has(id))
}
