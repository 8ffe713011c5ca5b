import { plainOptions } from "@/lib/core/imports/rules/doubts"
import { joinKept } from "@/lib/core/imports/rules/kept"
import { mainPhone } from "@/lib/core/imports/rules/kinds/phone"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import { KEPT_LIMITS, type KeptColumns } from "@/lib/core/imports/schema/kept"
import type { ValuesOf } from "@/lib/core/imports/schema/list"
import { KEYS } from "@/lib/core/imports/schema/preview"
import { enumerated } from "@/lib/kernel/listed"
import { textOf } from "@/lib/kernel/sheets/sheet"
import { LONGEST_HEALTH, TEXT_FIELDS, TEXT_LIMITS, TRANSPORT_TICKS, type VeteranDetails } from "../../schema/veteran"
import { deathIn, OF_RELATIVE } from "./death"
import { healthLine, OF_HEALTH, type RollColumns, retirementIn, saysSpouse } from "./list"

export type Row = ImportRow<ValuesOf<RollColumns>>

/** What a row says of a veteran beside who they are. A blank cell says nothing. `health`: its lines. */
type ReadDetails = Readonly<{ details: Partial<VeteranDetails>; kept: KeptColumns; health: readonly string[] }>

/** A birthday that is no date, such as one of the lunar calendar, as it is written. */
function unreadBirth({ problems, source, line }: Row): KeptColumns {
  if (!problems.some(({ code }) => code === "birth_unread")) return []
  const at = source.columns.findIndex(({ use }) => use === "bornOn")
  return [
    {
      heading: `${source.columns[at]?.heading}（原文）`,
      text: textOf(line.cells[at]).trim().slice(0, KEPT_LIMITS.text),
    },
  ]
}

/** `annotation`: what stands in brackets behind the name. */
export function readDetails(row: Row, annotation: string): ReadDetails {
  const { standing = "", bornOn, familyPhone, died, remark = "", phone: numbers = [] } = row.values
  const details: Partial<VeteranDetails> = bornOn ? { bornOn } : {}
  for (const field of TEXT_FIELDS) {
    const text = [row.values[field], field === "household" && familyPhone].filter(Boolean).join(" ")
    if (text.length > TEXT_LIMITS[field]) row.note(field, "too_long", "error", { limit: TEXT_LIMITS[field] })
    if (text !== "") details[field] = text
  }
  for (const field of TRANSPORT_TICKS) if (row.values[field] !== undefined) details[field] = row.values[field]
  if (row.values.doorMinutes !== undefined) details.doorMinutes = Math.ceil(row.values.doorMinutes)
  const isVeteran = /^(?:老干部|veteran)$/iu.test(standing)
  // On a sheet of surviving spouses, 离休 is said of the late veteran.
  const isSpouse =
    [standing, annotation, ...(standing && !isVeteran ? row.above : [])].some(saysSpouse) || /遗[属孀]$/u.test(remark)
  if (isSpouse || standing !== "") details.standing = isSpouse ? "spouse" : "veteran"
  const retirement = retirementIn(standing) ?? retirementIn(annotation) ?? row.values.retirement
  if (retirement) details.retirement = retirement

  const isPlain = isVeteran || saysSpouse(standing) || /^(?:离休|退休|离退休)?(?:干部|人员)?$/u.test(standing)
  const further = [
    ...unreadBirth(row),
    { heading: "原类别", text: isPlain ? "" : standing },
    { heading: "其他电话", text: enumerated(numbers.filter((number) => number !== mainPhone(numbers))) },
    { heading: "老干部去世于", text: (isSpouse && died) || "" },
  ].filter(({ text }) => text !== "")
  const ofHealth = row.kept.filter(({ heading }) => OF_HEALTH.test(heading))
  const health = [
    ...(row.values.health?.split("\n") ?? []),
    ...ofHealth.map(({ heading, text }) => healthLine(heading, text)),
  ]
  if (health.join("\n").length > LONGEST_HEALTH) row.note("health", "too_long", "error", { limit: LONGEST_HEALTH })
  return {
    details,
    health,
    kept: joinKept(
      row.kept.filter((column) => !ofHealth.includes(column)),
      further,
    ),
  }
}

/** Whether a row says that its person has died. `stored`: the texts that the roll has of them, which say nothing new. */
export function saysDead(row: Row, { details }: ReadDetails, stored: readonly string[]): boolean {
  const { alive, died = "", standing = "", remark = "", health = "" } = row.values
  // In a row of a surviving spouse, the day of death is the veteran's.
  if (alive === false || (details.standing !== "spouse" && (/\d/.test(died) || deathIn(died)))) return true
  const others = row.kept.filter(({ heading }) => !OF_RELATIVE.test(heading)).map(({ text }) => text)
  const texts = [standing, remark, ...health.split("\n"), ...others].filter((text) => !stored.includes(text))
  if (texts.some((text) => deathIn(text) === "own")) return true
  const unclear = texts.find((text) => deathIn(text) === "perhaps")
  if (unclear === undefined) return false
  const data = { name: row.values.name ?? "" }
  const doubt = {
    key: `death:${KEYS.row(row.line.place)}`,
    code: "own_death",
    data,
    options: plainOptions("yes", "no"),
    lasting: [],
  }
  return row.ask("remark", doubt, unclear) === "yes"
}
