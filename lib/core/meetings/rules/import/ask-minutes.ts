import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Doubt } from "@/lib/core/imports/schema/preview"
import { textOf } from "@/lib/kernel/sheets/sheet"
import type { ScheduleRow } from "./fields"

/** The length of a meeting without an end while the question about it is open. */
export const MINUTES_UNTIL_ANSWERED = 60

const WITHOUT_END: Doubt = {
  key: "without_end",
  code: "without_end",
  options: plainOptions("minutes30", "minutes60", "minutes90", "minutes120", "minutes180", "skip"),
  lasting: [],
}

/** Asks how long the meeting of a row lasts. Null: it is left out. */
export function askMinutes(row: ScheduleRow | undefined): number | null {
  const answer = row?.ask(row.hasColumn("from") ? "from" : "time", WITHOUT_END, textOf(row.values.title))
  return answer === undefined ? MINUTES_UNTIL_ANSWERED : Number(answer.replace("minutes", "")) || null
}
