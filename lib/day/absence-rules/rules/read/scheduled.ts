import { plainOptions } from "@/lib/core/imports/rules/doubts"
import { beginsTogether, isMeetingKind } from "@/lib/core/meetings/schema/kinds"
import type { Occasion } from "../../schema/record"
import { occasionOf } from "../from-registers"
import { occasionNamed } from "../meeting-names"
import type { RecordContext, RecordRow } from "./list"

const NONE = "noneScheduled"
const partOf = (time: string): string => (time < "12:00" ? "上午" : time < "18:00" ? "下午" : "晚上")

export type Sitting = { readonly meeting: string; readonly category: Occasion }

/**
 * The scheduled meeting that a file names only by its day and perhaps its `part` (上午). The only one is assumed, and among several the user
 * chooses. Null: there is none. Undefined: the row waits.
 */
export function scheduledSitting(
  row: RecordRow,
  day: string,
  part: string,
  scheduledOn: RecordContext["scheduledOn"],
): Sitting | null | undefined {
  const ofDay = (scheduledOn.get(day) ?? []).filter(({ kind }) => beginsTogether(kind))
  const meetings = ofDay.filter(({ time }) => part === "" || part === partOf(time))
  const titles = [...new Set(meetings.map(({ title }) => title))]
  if (titles.length === 0) return null
  const answer = row.ask("meeting", {
    key: `scheduled:${day}:${part}`,
    code: "scheduled_meeting",
    data: { day: { day }, part },
    options: [...titles.map((title) => ({ id: title, label: title })), ...plainOptions(NONE)],
    ...(titles.length === 1 && { assumed: titles[0] }),
  })
  const chosen = meetings.find(({ title }) => title === answer)
  if (!chosen) return answer === undefined ? undefined : null
  const { title, kind } = chosen
  // A record is known by its day and its name, so morning and afternoon must not share one.
  const isRepeated = ofDay.some((other) => other.title === title && !meetings.includes(other))
  const byTitle = isMeetingKind(kind) && kind !== "OTHER" ? undefined : occasionNamed(title)
  return { meeting: isRepeated ? `${title}（${part}）` : title, category: byTitle ?? occasionOf(kind) }
}
