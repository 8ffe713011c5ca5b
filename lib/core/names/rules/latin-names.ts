import { officeProfile } from "@/lib/kernel/office-profile"
import { folded } from "./folded"

const TITLE =
  /^(?:mr|mrs|ms|miss|mx|dr|prof|professor|sir|dame|lord|lady|baroness|the|rt|hon|revd?|reverend|fr|rabbi|cllr|councillor|senator|judge|capt|col|herr|frau|mme)\.?$/i
/** These are no sure sign of a title inside a name, because some are also names. */
const FURTHER_TITLE =
  /^(?:master|madame?|baron|earl|count|countess|viscount|viscountess|duke|duchess|prince|princess|hrh|he|his|her|honour|excellency|right|very|most|honourable|canon|bishop|father|sister|imam|sheikh|doctor|lt|maj|major|gen|brig|cdr|sgt|captain|colonel|admiral|先生|女士|小姐|夫人|博士|教授)$/i
/** Degrees and honours count only in their usual capitals, because Ma and Obe are surnames. */
const SUFFIX =
  /^(?:[JS]n?r|II|III|IV|Esq|PhD|DPhil|MD|MBA|[BM]Sc|[OMCKD]BE|[KQ]C|MP|MEP|JP|FRS|FR?SA|CPA|LL[BMD]|RN|MPH|EdD)$/
const PARTICLE =
  /^(?:van|von|v[ao]n?der|de[nrl]?|dell[ae]|d[aiu]|d[ao]s?|l[aeo]s?|te[nr]|zu[mr]?|a[fl]|el|bin|bint|ibn|st\.?|mac|ó|ní|'t)$/i
/** Countries whose lists have Pieter van der Berg under B. Elsewhere he is under V. */
const SKIPS_PARTICLES: readonly string[] = ["NL", "DE", "AT", "ES", "PT", "BR", "SE", "FI", "DK", "NO"]

export const skipsParticles = (): boolean => SKIPS_PARTICLES.includes(officeProfile().country)
export const isTitle = (word: string): boolean => TITLE.test(word)
/** True for a whole form of address, such as "The Rt Hon", "Lt Col" or 女士, and false for "Professor of Law". */
export const isHonorific = (text: string): boolean =>
  text.split(/[\s.]+/).every((word, at) => (word === "" && at > 0) || isTitle(word) || FURTHER_TITLE.test(word))
export const isSuffix = (word: string): boolean => SUFFIX.test(word.replaceAll(".", ""))
export const isParticle = (word: string): boolean => PARTICLE.test(word)

/** True for a name in an alphabet, without any Chinese character. */
export const isAlphabetic = (name: string): boolean => !/\p{sc=Han}/u.test(name) && /\p{L}/u.test(name)

function splitName(name: string): { surname: string[]; given: string[] } {
  const [first = [], second = []] = name
    .replace(/(?!^)\([^()]*\)/g, " ")
    .split(",")
    .map((part) => part.split(/[\s·]+/).filter((word) => word !== "" && !isSuffix(word)))
  if (second.length > 0) return { surname: first, given: second.filter((word) => !isTitle(word)) }
  const words = first.slice(first.findIndex((word) => !isTitle(word)))
  let start = words.length - 1
  // A first word in capitals is a given name, as in Van Morrison.
  while (isParticle(words[start - 1] ?? "") && (start > 1 || /^\p{Ll}/u.test(words[0] ?? ""))) start -= 1
  return { surname: words.slice(start), given: words.slice(0, start) }
}

/**
 * What a name in an alphabet is sorted by: "Dr Seán O'Brien Jr" gives "OBRIEN SEAN". The surname is the last word with its
 * particles, or whatever stands before a comma. The database has the same rule as `filing_name`, for the directory's indexes.
 */
export function filingName(name: string): string {
  const { surname, given } = splitName(name)
  const main = skipsParticles() ? surname.findIndex((word) => !isParticle(word)) : 0
  const words = [surname.slice(main).join(""), ...given, ...surname.slice(0, main)]
  return (words.map(folded).join(" ").trim() || name).toUpperCase()
}
