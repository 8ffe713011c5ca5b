import { joinKept } from "@/lib/core/imports/rules/kept"
import { whichValue } from "@/lib/core/imports/rules/kinds/choice"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import { writtenIn } from "@/lib/core/imports/rules/row"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { ITEM_LIMITS } from "../../schema/inputs"
import type { Counting, ItemState, SourceKind } from "../../schema/item"
import { startNamed } from "./due"
import type { LedgerValues } from "./list"
import { doubtIn, mentionsStop, STATE_CHOICES, stateAbove, stateIn } from "./state"

export type Row = ImportRow<LedgerValues>

/** What a row of a ledger says of its item. `units`: the responsible one first. */
export type LedgerRow = {
  readonly title: string
  readonly units: readonly string[]
  readonly sourceKind: SourceKind
  readonly state: ItemState
  readonly handedOn: string
  /** Neither the file nor the user has named the day of the hand-over. */
  readonly lacksStart: boolean
  readonly firstDue: string
  readonly due: string
  readonly counting: Counting | null
  readonly doneOn: string | null
  readonly endedOn: string | null
}

const SOURCES: readonly (readonly [RegExp, SourceKind])[] = [
  [/审议意见|opinion/i, "opinion"],
  [/批示|指示|instruction/i, "instruction"],
  [/视察|调研|表态|走访|visit/i, "visit"],
  [/民生实事|project/i, "project"],
  [/答复承诺|promise/i, "promise"],
  [/建议|议案|suggestion/i, "suggestion"],
  [/计划|要点|plan/i, "plan"],
  [/会议|纪要|决定|decision/i, "decision"],
]
const sourceIn = (text = ""): SourceKind | undefined => SOURCES.find(([pattern]) => pattern.test(text))?.[1]

/** The kind of source that a column of kinds names. Undefined for an office's own words. */
export const kindNamed = (text = ""): SourceKind | undefined =>
  /^(?:其[他它]|other)/iu.test(text) ? "other" : sourceIn(text)

/** The unit that a cell calls the lead is responsible, and otherwise the first of its own column. */
function unitsOf(row: Row): string[] {
  const { helpers = [] } = row.values
  const lead = [...(row.values.unit ?? []), ...helpers].find(({ role }) => role === "leads")
  const own = (lead ? row.values.unit : row.need("unit")) ?? []
  const responsible = lead ?? own.find(({ role }) => role !== "helps") ?? own[0]
  if (!responsible) return []
  const names = [...new Set([responsible, ...own, ...helpers].map(({ name }) => name))]
  if (own.length !== 1 || own[0]?.name !== responsible.name) {
    row.show("unit", [responsible.name])
    row.show("helpers", names.slice(1))
  }
  if (!lead && own.filter(({ role }) => !role).length > 1)
    row.note("unit", "ledger_first_unit", "warning", { value: responsible.name })
  if (names.length > ITEM_LIMITS.helpers + 1)
    row.note("helpers", "ledger_too_many_units", "error", { most: ITEM_LIMITS.helpers })
  return names
}

/** The report or remark by which an item may have been given up. A plain 否 or 未办结 holds for such an item too. */
function stopNamed(row: Row): string | undefined {
  const { state, progress = "" } = row.values
  const written = writtenIn(row, "state")
  if (state && (state !== "accepted" || !(yesOrNo(written) === false || written.startsWith("未")))) return undefined
  if (!state && (stateIn(progress) ?? "accepted") !== "accepted") return undefined
  const remarks = row.kept.filter(({ heading }) => /备注|说明/u.test(heading)).map(({ text }) => text)
  return [progress, ...remarks].find(mentionsStop)
}

/** A row without a state of its own has that of its report, of its group, or of its days. */
function stateOf(row: Row): ItemState | undefined {
  const { state, progress = "", doneOn, endedOn } = row.values
  const asked = (text: string): ItemState | undefined => {
    const answer = row.ask("progress", whichValue(STATE_CHOICES, text.slice(-60)), text)
    const chosen = STATE_CHOICES.values.find((each) => each === answer)
    if (chosen) row.show("state", [{ word: `followUp.states.${chosen}` }])
    return chosen
  }
  const stop = doneOn || endedOn ? undefined : stopNamed(row)
  if (stop !== undefined) return asked(stop)
  if (state) return state
  const plain = progress === "" ? undefined : stateIn(progress)
  const above = stateAbove(row.above)
  const found = plain ?? above?.state ?? (doneOn || endedOn ? "closed" : undefined)
  const doubt = found && found !== "accepted" ? null : doubtIn(progress)
  if (doubt === "words") return asked(progress)
  if (doubt === "mention") row.note("progress", "ledger_end_mentioned", "warning")
  row.show("state", [{ word: `followUp.states.${found ?? "accepted"}` }])
  return found ?? "accepted"
}

/** What a row says, with the days that it leaves out filled in. Null when it is stopped. */
export function readLedgerRow(row: Row, today: string): LedgerRow | null {
  const { title, doneOn: finishedOn, endedOn: closedOn, kind, source } = row.values
  const units = unitsOf(row)
  const first = row.values.firstDue ?? row.values.due?.first ?? row.need("due")
  const state = stateOf(row)
  if (!title || !first || !state || row.isStopped) return null

  const last = row.values.due?.due ?? first.due
  const due = [first.due, last].sort()[1] ?? last
  const isDone = state === "done" || state === "closed"
  const doneOn = isDone ? (finishedOn ?? closedOn ?? (due < today ? due : today)) : null
  const latest = [today, first.due, doneOn ?? today, closedOn ?? today].sort()[0] ?? today
  const given =
    row.values.handedOn ??
    row.values.firstDue?.startsOn ??
    row.values.due?.startsOn ??
    startNamed(source ?? "", row.above, latest, (doubt) => row.ask("handedOn", doubt))
  const handedOn = given ?? latest
  if (given && !row.values.handedOn) row.show("handedOn", [{ day: given }])
  if (finishedOn && !isDone) row.note("doneOn", "ledger_not_done", "warning")
  const endedOn = state === "closed" ? (closedOn ?? doneOn) : state === "withdrawn" ? (closedOn ?? today) : null
  if (first.due < handedOn) row.note("due", "ledger_days_disordered", "error")
  if ((doneOn ?? handedOn) < handedOn || (endedOn ?? today) < (doneOn ?? handedOn))
    row.note("doneOn", "ledger_days_disordered", "error")
  if (kind && source && !kindNamed(kind)) row.kept = joinKept(row.kept, [{ heading: "类别原文", text: kind }])
  const sourceKind = kindNamed(kind) ?? sourceIn(source) ?? "other"
  const days = { handedOn, firstDue: first.due, due, counting: first.counting, doneOn, endedOn }
  return row.isStopped ? null : { title, units, sourceKind, state, lacksStart: !given, ...days }
}
