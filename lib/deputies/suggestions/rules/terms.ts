import { fingerprint } from "@/lib/kernel/fingerprint"
import { type ItemText, TEXT_PARTS } from "../schema/item"

/** So many terms of an item are kept: those of its title, and then those that its text repeats most. */
const MOST_TERMS = 72

/** Words that stand in nearly every item, and say nothing of its matter. */
const FORMULAS =
  /关于|建议|议案|进一步|加强|加快|加大|推进|力度|要求|请求|尽快|切实|解决|问题|工作|目前|近年来|我县|我市|我区|全县|全市|全区|有关|相关|部门|群众|[一二三四五]是|[的了和与及等在对是]/g

/** Pairs of neighbouring Chinese characters, and the words of other scripts. */
export function piecesOf(text: string): string[] {
  const plain = text.normalize("NFKC").toLowerCase().replace(FORMULAS, " ")
  const pieces: string[] = []
  for (const [run, han] of plain.matchAll(/(\p{Script=Han}+)|[\p{Script=Latin}\d]{3,}/gu)) {
    if (!han) pieces.push(run)
    let before = ""
    for (const character of han ?? "") {
      if (before) pieces.push(before + character)
      before = character
    }
  }
  return pieces
}

const numbered = (pieces: Iterable<string>): number[] => [
  ...new Set(Array.from(pieces, (piece) => Number.parseInt(fingerprint(piece).slice(-6), 36) | 0)),
]

/**
 * The terms by which an item is found, as numbers, so that the database compares them alike in every locale. They are stored:
 * a change of this rule needs them made again.
 */
export function searchTerms(text: ItemText): { terms: number[]; titleTerms: number[] } {
  const inTitle = piecesOf(text.title)
  const counts = new Map<string, number>()
  for (const piece of TEXT_PARTS.flatMap((part) => piecesOf(text[part])))
    counts.set(piece, (counts.get(piece) ?? 0) + 1)
  const inText = [...counts].sort(([, a], [, b]) => b - a).map(([piece]) => piece)
  const pieces = [...new Set([...inTitle, ...inText])].slice(0, MOST_TERMS)
  return { terms: numbered(pieces), titleTerms: numbered(inTitle.slice(0, MOST_TERMS)) }
}
