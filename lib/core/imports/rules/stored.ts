import { folded } from "@/lib/core/names/rules/folded"
import type { KeptColumns } from "../schema/kept"
import type { ImportRow } from "./row"

const QUOTED = 60

/** Warns that a cell differs from what is stored, which stays. The message gets `field`, and `stored` or the word "none". */
export function noteStored<Values>(
  row: ImportRow<Values>,
  field: keyof Values & string,
  code: string,
  stored: string | null | undefined,
): void {
  if (row.problems.some((problem) => problem.field === field && problem.code === code)) return
  const quoted = stored && stored.length > QUOTED ? `${stored.slice(0, QUOTED)}…` : stored
  row.note(field, code, "warning", { field, stored: quoted || "none" })
}

const numberIn = (text: string): string | undefined => /[\d一二三四五六七八九十]+/u.exec(folded(text))?.[0]

/** Whether all signs of the first text stand in the second, in their order: 县住建局 of 县住房和城乡建设局, but not 一团 of 十一团. */
function isShortFor(short: string, whole: string): boolean {
  if (numberIn(short) && numberIn(short) !== numberIn(whole)) return false
  const signs = [...folded(short)]
  let found = 0
  for (const sign of folded(whole)) if (sign === signs[found]) found += 1
  return found > 0 && found === signs.length
}

/** Warns of a delegation or unit that only helps to find a person, and is not theirs. */
export function noteBelonging(
  row: ImportRow<{ group?: string; unit?: string }>,
  field: "group" | "unit",
  ...stored: readonly string[]
): void {
  const written = row.values[field]
  if (written && stored.some(Boolean) && !stored.some((name) => isShortFor(written, name) || isShortFor(name, written)))
    noteStored(row, field, "person_stays", stored.find(Boolean))
}

const IDENTIFYING = { group: "代表团", unit: "单位", sex: "性别", number: "编号" } as const
type Identifying = keyof typeof IDENTIFYING

/**
 * The fields that only help to find a person, where they say what is not `known` of them. 原文 is added to each heading, because an export
 * has the person's own value under the plain one.
 */
export function keptOfPerson(
  row: ImportRow<Partial<Record<Identifying, string>>>,
  known: Partial<Record<Identifying, readonly string[]>>,
): KeptColumns {
  return (Object.keys(known) as Identifying[]).flatMap((field) => {
    const text = row.values[field]
    // Behind a unit may stand a post, and behind a delegation only words such as 代表团.
    const agrees = (own: string): boolean =>
      isShortFor(text ?? "", own) || (field === "group" && isShortFor(own, text ?? ""))
    if (!text || known[field]?.some(agrees)) return []
    const [column, other] = row.source.columns.filter(({ use }) => use === field)
    const plain = column && !other && /^\p{sc=Han}{1,20}$/u.test(column.heading) ? column.heading : IDENTIFYING[field]
    const kept = { heading: `${plain}原文`, text }
    if (!row.problems.some((problem) => problem.field === field && problem.code === "part_kept"))
      row.note(field, "part_kept", "note", kept)
    return kept
  })
}
