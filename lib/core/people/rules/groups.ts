import { isAlphabetic } from "@/lib/core/names/rules/latin-names"
import type { GroupKind } from "../schema"

/** Normalises a group name, so that "城关镇 代表团" equals "城关镇代表团". */
export const groupKey = (name: string): string => name.normalize("NFKC").replace(/\s+/g, "")

/** A group's name as it is stored. Only names in an alphabet keep their spaces. */
export const tidyGroupName = (name: string): string =>
  isAlphabetic(name) ? name.normalize("NFKC").replace(/\s+/g, " ").trim() : groupKey(name)

/** 城关镇代表团 → 城关, 解放军和武警代表团 → 解放军, 城北街道代表团 → 城北. Work groups keep their name. */
export function shortNameOf(name: string, kind: GroupKind): string {
  const bare = tidyGroupName(name)
  if (kind === "WORKGROUP") return bare
  if (/解放军|武警|部队/.test(bare)) return "解放军"
  const place = bare.replace(/(?:代表)?(?:小组|团)$| delegation$/i, "")
  const short = place.replace(/(?:街道办事处|街道|镇|乡|县|市|区|苏木|农场|林场)$/, "")
  return [...short].length >= 2 ? short : place || bare
}

/** Short names that stay unique: 城关镇 and 城关乡 keep their last character. */
export function shortNamesOf(names: readonly string[], kind: GroupKind): string[] {
  const short = names.map((name) => shortNameOf(name, kind))
  return short.map((text, index) => {
    const alone = short.every((other, at) => at === index || other !== text)
    return alone ? text : tidyGroupName(names[index] ?? "").replace(/(?:代表)?(?:小组|团)$/, "")
  })
}

/** The edit distance of two texts (Levenshtein). */
export function distance(a: string, b: string): number {
  const left = [...a]
  const right = [...b]
  let row = right.map((_, index) => index + 1)
  left.forEach((char, i) => {
    let corner = i
    row = row.reduce<number[]>((next, above, j) => {
      const before = j === 0 ? i + 1 : (next[j - 1] ?? 0)
      next.push(Math.min(before + 1, above + 1, corner + (char === right[j] ? 0 : 1)))
      corner = above
      return next
    }, [])
  })
  return row.at(-1) ?? left.length
}

const numeralsOf = (name: string): string => name.replace(/[^\d一二三四五六七八九十]/gu, "")
const sorted = (text: string): string => [...text].sort().join("")

/**
 * Up to three names of which this one may be a slip: without the common ending (代表团, 组), one character differs, two are swapped, or
 * one name begins the other. 第一 and 第二 are no slip.
 */
export function closeNames(name: string, known: readonly string[], kind: GroupKind): string[] {
  const stemOf = (text: string): string => shortNameOf(text, kind).replace(/(?<=.)(?:工作|小)?组$/u, "")
  const wanted = stemOf(name)
  const isClose = (other: string): boolean => {
    const [own, others] = [wanted, other].map(numeralsOf)
    if (own && others && own !== others) return false
    if (wanted.length < 2 || other.length < 2) return wanted === other
    const begins = wanted.startsWith(other) || other.startsWith(wanted)
    return begins || distance(wanted, other) <= 1 || sorted(wanted) === sorted(other)
  }
  return known
    .filter((other) => isClose(stemOf(other)))
    .sort((a, b) => distance(name, a) - distance(name, b))
    .slice(0, 3)
}
