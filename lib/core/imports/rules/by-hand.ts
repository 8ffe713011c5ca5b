import type { CellProblem } from "@/lib/kernel/sheets/import"
import type { Change, Shown } from "../schema/preview"
import { plainOptions } from "./doubts"
import type { ImportRow } from "./row"

/** The answer that has a file's values replace all that was entered by hand. */
export const FILE_COUNTS = { by_hand: "fromFile" } as const

/** Why a stored value would stay. `column`: the position of the file's column, if it is no field; -1 if there is none. */
type Reason = Pick<CellProblem, "code" | "data"> & { readonly column?: number }

/**
 * Whether the file's value replaces one that was entered by hand since the last import. It does not, unless the user says so for all such
 * values or for this one. `name` names the record.
 */
export function takesFile<Values>(
  row: ImportRow<Values>,
  part: string,
  name: string,
  { label, from, to }: Change,
  { code, data, column }: Reason = { code: "by_hand_stays" },
): boolean {
  const field = part as keyof Values & string
  const filled = (value: Shown): Shown => value || { word: "import.blank" }
  const options = plainOptions("byHand", "fromFile")
  const all = { key: "by_hand", code: "by_hand", options: [...options, ...plainOptions("oneByOne")], lasting: [] }
  let answer = row.ask(field, { ...all, assumed: "byHand" })
  if (answer === "oneByOne") {
    const { sheet, row: number, block } = row.line.place
    const doubt = { key: `by_hand:${sheet}:${number}:${block}:${part}`, code: "by_hand_value", options, lasting: [] }
    answer = row.ask(field, { ...doubt, data: { name, field: label, from: filled(from), to: filled(to) } })
  }
  if (answer === "byHand") {
    row.note(column === undefined ? field : null, code, "warning", data)
    if (column !== -1) row.show(field, [filled(from)], column)
  }
  return answer === "fromFile"
}
