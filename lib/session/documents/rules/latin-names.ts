import type { Assembly } from "@/lib/core/events/rules/assembly"
import { filingName } from "@/lib/core/names/rules/latin-names"
import { ems, isSetAsLatin } from "./fit"

/** Whether a list of these people goes by the alphabet and not by strokes. */
export const areMostlyLatin = (people: readonly { name: string }[], assembly?: Assembly): boolean =>
  people.filter(({ name }) => isSetAsLatin(name, assembly)).length > people.length / 2

/** The letter under which a name stands in an index: L for Łuczak. */
export const indexLetter = (name: string): string => filingName(name).charAt(0)

/** In ems. A wider word may be hyphenated. */
const WIDEST_WORD = 6.5

/** Hyphenates after the vowel nearest to the middle that a consonant follows. */
function hyphenate(word: string): string {
  if (ems(word) <= WIDEST_WORD) return word
  const middle = Math.floor(word.length / 2)
  const breaks = [...word.matchAll(/[aeiouy][lmnr]?(?=[^aeiouy].{2})/giu)].map((match) => match.index + match[0].length)
  const [at = middle] = breaks.sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle))
  return `${word.slice(0, at)}-\n${word.slice(at)}`
}

/** A name as written, and with its long words broken into lines. No letter is left out, because "G. Healy" could be anybody. */
export const narrowerForms = (name: string): string[] => [...new Set([name, name.replace(/\p{L}+/gu, hyphenate)])]
