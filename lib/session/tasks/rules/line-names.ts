import { folded } from "@/lib/core/names/rules/folded"
import { isTitle } from "@/lib/core/names/rules/latin-names"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { oncePer } from "@/lib/kernel/recent"

export type LinePerson = { readonly id: string; readonly name: string }
/** A name in a line, with everybody it can mean. */
type Mention = { readonly at: number; readonly end: number; readonly ids: string[]; readonly isFull: boolean }
export type LinePeople = { readonly title: string; readonly ownerId: string | null; readonly helperIds: string[] }
/** Returns the only or the chosen option, and null for "" or while the question is open. */
export type ChooseOwner = (options: readonly string[]) => string | null

const WORD = /[\p{L}\p{M}\d]+(?:['’@-][\p{L}\p{M}\d]+)*/gu
const MOST_WORDS = 6
/** First names that are everyday words too. */
const EVERYDAY =
  /^(?:mark|may|will|bill|grant|chase|pat|sue|rob|jack|frank|page|carry|pin|ping|art|rose|hope|april|june|august|an|do|so|to|in|can|max|wing|hang|sing|ring|tag|book|pay|run|man)$/i
const BEFORE_OBJECT = /^\s+(?:the|an?|all|each|every|our|up|out|off|down)\s/i
const OPENING = /^[\s,:]*(?:please\s+)?(?:(ask|tell|get)\s+)?(?:(?:dr|prof|mrs?|ms)\.? )?$/i
const ADDRESSED = /^\s*(?:[:,–—-]\s*(?:please\s)?|(?:to|will|should|must|please|needs to|has to)\s)/i
const JOIN = /^\s*(?:,|,? ?and|&|with)\s*$/i

const foldNames = oncePer((people: readonly LinePerson[]) =>
  people.map(({ id, name }) => {
    const parts = splitAnnotation(name).name.split(" ")
    const plain = parts.slice(parts.findIndex((word) => !isTitle(word)))
    return { id, full: folded(plain.join(" ")), first: folded(plain[0] ?? "") }
  }),
)

/** Full names and first names, as whole words. */
function mentionsIn(line: string, people: readonly LinePerson[]): Mention[] {
  const names = foldNames(people)
  const words = [...line.matchAll(WORD)].map(({ 0: word, index }) => ({ at: index, end: index + word.length }))
  const mentions: Mention[] = []
  for (const [index, { at, end: firstEnd }] of words.entries()) {
    if (at < (mentions.at(-1)?.end ?? 0)) continue
    for (const { end } of words.slice(index, index + MOST_WORDS).reverse()) {
      const key = folded(line.slice(at, end))
      const isFull = end > firstEnd
      const ids = names.filter(({ full, first }) => key === (isFull ? full : first)).map(({ id }) => id)
      if (ids.length === 0) continue
      mentions.push({ at, end, ids, isFull })
      break
    }
  }
  return mentions
}

/** Everybody whose full or first name is this text. */
export const idsNamed = (text: string, people: readonly LinePerson[]): string[] =>
  mentionsIn(text, people).find(({ end, at }) => at === 0 && end === text.length)?.ids ?? []

/** The full names in a line as they are written. Nothing in them is a date (Theresa May). */
export const fullNamesIn = (line: string, people: readonly LinePerson[]): string[] =>
  mentionsIn(line, people).flatMap(({ at, end, isFull }) => (isFull ? line.slice(at, end) : []))

const asTitle = (text: string): string =>
  text
    .replace(/\s+/g, " ")
    .replace(/^[ ,:;–—-]+|(?<![ ,:;.–—-])[ ,:;.–—-]+$/g, "")
    .replace(/^\p{Ll}(?!\p{Lu})/u, (letter) => letter.toUpperCase())

/**
 * The owner and title of an English line, which has a line break where its deadline stood. A name that opens the line, or stands apart at
 * its end, is the owner's. Any other name is asked about and stays in the title.
 */
export function readEnglishPeople(line: string, people: readonly LinePerson[], choose: ChooseOwner): LinePeople {
  const mentions = mentionsIn(line, people)
  const [first, ...others] = mentions
  const last = mentions.at(-1)
  const isApart = last && /[\n,;:–—-] *$/.test(line.slice(0, last.at)) && /^[\s.]*$/.test(line.slice(last.end))
  const opening = first && OPENING.exec(line.slice(0, first.at))
  if (first && opening) {
    let { end } = first
    const helperIds: string[] = []
    for (const next of others) {
      const isWord = EVERYDAY.test(line.slice(next.at, next.end)) && line.slice(end, next.at).trim() === ","
      if (isWord || next.ids.length > 1 || !JOIN.test(line.slice(end, next.at))) break
      helperIds.push(...next.ids)
      end = next.end
    }
    const rest = line.slice(end)
    // "Tom Baker" is not the Tom on the list.
    const isDoubtful = EVERYDAY.test(line.slice(first.at, end)) || BEFORE_OBJECT.test(rest) || /^ \p{Lu}/u.test(rest)
    const isSure = ADDRESSED.test(rest) || first.isFull || !isDoubtful
    if (opening[1] ? ADDRESSED.test(rest) : isSure || !isApart) {
      const ownerId = choose(isSure ? first.ids : [...first.ids, ""])
      const isName = isSure || (ownerId !== null && !BEFORE_OBJECT.test(rest))
      return {
        ownerId,
        helperIds: ownerId ? helperIds.filter((id) => id !== ownerId) : [],
        title: asTitle(isName ? rest.replace(ADDRESSED, "") : line),
      }
    }
  }
  if (last && isApart && !EVERYDAY.test(line.slice(last.at, last.end)))
    return { ownerId: choose(last.ids), helperIds: [], title: asTitle(line.slice(0, last.at)) }
  const named = mentions.filter(({ at, end }) => /\p{Lu}/u.test(line.charAt(at)) || !EVERYDAY.test(line.slice(at, end)))
  return { ownerId: choose([...named.flatMap(({ ids }) => ids), ""]), helperIds: [], title: asTitle(line) }
}
