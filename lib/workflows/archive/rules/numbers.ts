import type { ArchiveNumber, ArchiveRules, Retention } from "../schema"

/** 档号 after DA/T 22-2015: 全宗号-门类·年度-保管期限-机构-件号. Parts that the office has not set are left out. */
export const archiveNumber = (rules: ArchiveRules, { year, period, serial }: ArchiveNumber): string =>
  [
    rules.fonds,
    [rules.category, year].join("·"),
    rules.codes[period],
    rules.department,
    String(serial).padStart(4, "0"),
  ]
    .filter((part) => part !== "")
    .join("-")

type Filed = { readonly key: string; readonly period: Retention }

/**
 * Gives the papers of one event their numbers. A paper keeps the number that it has in this year and period, because that may be
 * written on a box already. Others follow `last`, the highest number of each period in the whole office.
 */
export function numbered<Paper extends Filed>(
  papers: readonly Paper[],
  year: number,
  earlier: readonly (Filed & ArchiveNumber)[],
  last: ReadonlyMap<string, number>,
): (Paper & ArchiveNumber)[] {
  const highest = new Map(last)
  const known = new Map(earlier.map((item) => [item.key, item]))
  return papers.map((paper) => {
    const was = known.get(paper.key)
    if (was?.year === year && was.period === paper.period) return { ...paper, year, serial: was.serial }
    const serial = (highest.get(paper.period) ?? 0) + 1
    highest.set(paper.period, serial)
    return { ...paper, year, serial }
  })
}
