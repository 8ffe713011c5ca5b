import { createHash } from "node:crypto"
import { plainOptions } from "@/lib/core/imports/rules/doubts"
import { isWanted } from "@/lib/core/imports/rules/row"
import { nearNameFinder } from "@/lib/core/names/rules/near-names"
import type { ChainNames } from "./entry"
import type { Naming } from "./given-names"
import type { ChainImportRow } from "./list"
import type { ChainNotice } from "./notice"
import { type Replacement, readReplacement } from "./replacement"

/** The same for the same entry in a later paste. Answers are remembered, and so their keys hold no name. */
export const keyOf = (what: string, { noticeId }: ChainNotice, row: ChainImportRow, more = ""): string =>
  `${what}:${createHash("sha256").update(`${noticeId}\n${row.values.entry}\n${more}`).digest("hex").slice(0, 20)}`

/** Asks which unit gives a name. Undefined: the row waits, or is settled. */
export function askUnit(row: ChainImportRow, units: readonly string[], notice: ChainNotice): string | undefined {
  const answer = row.ask("entry", {
    key: keyOf("unit", notice, row),
    code: "chain_unit",
    data: { value: row.values.entry ?? "" },
    options: [...units.map((unit) => ({ id: unit, label: unit })), ...plainOptions("chainNobody")],
  })
  if (answer !== "chainNobody") return answer
  row.note(null, "row_by_user", "note")
  return row.settle("skipped")
}

/** True if a line was imported before, and so shows nothing new. It is left out unless the user wants it read. */
export function leavesOutImported(row: ChainImportRow, notice: ChainNotice): boolean {
  if (!notice.wasImported?.(row) || isWanted(row)) return false
  row.leaveOut("chain_imported", "note")
  return true
}

/** Asks which of the `names` of one line takes the unit's only place. False: the row of `name` waits, or is settled. */
export function takesOnlyPlace(
  row: ChainImportRow,
  name: string,
  names: readonly string[],
  unit: string,
  { noticeId }: ChainNotice,
): boolean {
  const answer = row.ask("entry", {
    key: `place:${noticeId}:${row.number}`,
    code: "chain_place",
    data: { value: unit },
    options: [...names.map((label) => ({ id: label, label })), ...plainOptions("chainNobody")],
    lasting: [],
  })
  if (answer !== undefined && answer !== name) {
    row.note(null, "row_by_user", "note")
    row.settle("skipped")
  }
  return answer === name
}

/** The full name that a unit gives. Asks if its directory has only a similar one. Undefined: the row waits, or is settled. */
export function askName(
  row: ChainImportRow,
  { name, surname }: Pick<Naming, "name" | "surname">,
  unit: string,
  notice: ChainNotice,
): string | undefined {
  const staff = (notice.directory ?? []).filter((person) => person.unit === unit)
  if (staff.some((person) => person.name === name)) return name
  const offered = surname ? staff.filter((person) => person.name.startsWith(surname)) : nearNameFinder(staff)(name)
  if (offered.length === 0) return surname ? row.note(null, "chain_unreadable", "error") : name
  const answer = row.ask("entry", {
    key: keyOf("name", notice, row),
    code: "chain_person",
    data: { value: row.values.entry ?? "" },
    options: [
      ...offered.map((person) => ({ id: person.id, label: `${person.name} ${unit} ${person.post}`.trim() })),
      ...plainOptions(surname ? "chainNobody" : "chainAsWritten"),
    ],
  })
  if (answer === "chainAsWritten") return name
  if (answer !== "chainNobody") return offered.find(({ id }) => id === answer)?.name
  row.note(null, "row_by_user", "note")
  return row.settle("skipped")
}

/**
 * The unit under which the directory has a reported person. Asks if it has nobody of the reporting unit, but somebody of this name
 * who is not on the list. Undefined: the row waits.
 */
export function askPersonUnit(
  row: ChainImportRow,
  name: string,
  unit: string,
  notice: ChainNotice,
): string | undefined {
  const unlisted = (notice.directory ?? []).filter(
    (person) => !notice.people.some((listed) => listed.name === person.name && listed.belongs.includes(person.unit)),
  )
  const offered = unlisted.filter((person) => person.name === name && person.unit !== "")
  if (offered.length === 0 || unlisted.some((person) => person.unit === unit)) return unit
  const answer = row.ask("entry", {
    key: keyOf("namesake", notice, row),
    code: "chain_person",
    data: { value: row.values.entry ?? "" },
    options: [
      ...offered.map((person) => ({ id: person.id, label: `${name} ${person.unit} ${person.post}`.trim() })),
      ...plainOptions("chainAsWritten"),
    ],
  })
  return answer === "chainAsWritten" ? unit : offered.find(({ id }) => id === answer)?.unit
}

/** The replacement that a row means, after asking if it is in doubt. Null: none. Undefined: the row waits. */
export function askReplacement(
  row: ChainImportRow,
  known: ChainNames,
  notice: ChainNotice,
): Replacement | null | undefined {
  const value = row.values.entry ?? ""
  const replacement = readReplacement(value, known)
  if (!replacement || replacement.reading === "sure") return replacement
  const answer = row.ask("entry", {
    key: keyOf("replacement", notice, row),
    code: "chain_replacement",
    data: { value, name: replacement.absent.name, other: replacement.coming.name },
    options: plainOptions("yes", "no"),
  })
  return answer === undefined ? undefined : answer === "yes" ? replacement : null
}
