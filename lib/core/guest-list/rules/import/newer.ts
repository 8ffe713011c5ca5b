import { takesFile } from "@/lib/core/imports/rules/by-hand"
import type { Change } from "@/lib/core/imports/schema/preview"
import { describeOrigin } from "@/lib/core/people/rules/import/changes"
import type { PlannedPerson } from "@/lib/core/people/rules/import/plan"
import type { Origin } from "@/lib/core/people/schema/origins"
import { fingerprint } from "@/lib/kernel/fingerprint"

/** For an answer that differs from the last file's, while no record says who changed it. */
export const UNKNOWN_ORIGIN: Origin = { source: "UNKNOWN", day: "" }

/**
 * Whether a file's value replaces an answer that somebody entered. It does only if the user has chosen so. Otherwise the row shows
 * the answer that stays under `heading`, and says why. `heading` "": the file has no column of its own for it.
 */
export function replacesEntered(
  { entry, write }: PlannedPerson,
  change: Change,
  origin: Origin,
  heading: string,
): boolean {
  const column = heading === "" ? -1 : entry.row.source.columns.findIndex((other) => other.heading === heading)
  const { label, from } = change
  const about = typeof label === "object" && "word" in label ? (label.word.split(".").at(-1) ?? "") : "question"
  const data = { ...describeOrigin(origin), about, heading, stored: typeof from === "string" ? from : "" }
  const part = fingerprint(`${about} ${heading}`)
  return takesFile(entry.row, part, write.values.name, change, { code: "answer_stays", data, column })
}
