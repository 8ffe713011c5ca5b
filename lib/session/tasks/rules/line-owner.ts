import { beginsWithSurname } from "@/lib/core/names/rules/common-surnames"
import { unlistedId } from "../schema/choices"
import { type ChooseOwner, idsNamed, type LinePeople, type LinePerson } from "./line-names"

/** Reads the owner and title of a line against some people. */
export type PeopleReader = (line: string, people: readonly LinePerson[], choose: ChooseOwner) => LinePeople

const LATIN_NAME = /\p{Lu}[\p{L}'’-]+(?: (?:(?:van|von|de|der) )*\p{Lu}[\p{L}'’-]+){0,2}/u.source
const VERBS =
  "print|send|book|order|call|check|bring|buy|prepare|collect|confirm|write|draft|test|put|set|arrange|email|make|get|pick|update|review|take|find|invite|remind|pay|ask|tell"
const NO_NAME = new RegExp(
  `^(?:${VERBS}|please|remember|need|note|todo|urgent|reminder|go|talk|speak|reply|try|we|the|then|also|someone|everyone)\\b`,
  "i",
)
const ENGLISH_OPENING = new RegExp(
  `^\\s*(?:[Pp]lease )?(?:(?:[Aa]sk|[Tt]ell|[Gg]et) )?(${LATIN_NAME})(?::\\s*|,? (?:to|will|should|must|please) |,? (?=(?:${VERBS}) ))`,
  "u",
)
const CHINESE_OPENING = /^\s*[请由让]?\s*(\p{sc=Han}{2,4}?)(?:同志)?[于在]?(?:[\s：:，,]+|(?=负责))(?=\S)/u
const isChineseName = (word: string): boolean =>
  /^\p{sc=Han}{2,4}$/u.test(word) && beginsWithSurname(word) && !/(?:会|会议|式|厅|室)$/.test(word)

/** An owner who is written with @. `ids`: everybody of that name. */
type OwnerTag = { readonly name: string; readonly ids: readonly string[]; readonly line: string }

/** The first @ that names a person, and the line without it. A name that nobody has must look like one, and be no meeting. */
export function takeOwnerTag(
  line: string,
  people: readonly LinePerson[],
  isMeeting: (word: string) => boolean,
): OwnerTag | null {
  for (const { index, 1: text = "" } of line.matchAll(/(?<![\w.])@([^\s@#!,，:：][^@#!,，:：]*)/g)) {
    const words = text.split(/\s/)
    const [word = ""] = words
    const capitalised = (new RegExp(`^${LATIN_NAME}`, "u").exec(text)?.[0] ?? "").split(" ")
    const end = capitalised.findIndex((part) => NO_NAME.test(part) || /day$/.test(part))
    const written = isChineseName(word) ? word : capitalised.slice(0, end < 0 ? undefined : end).join(" ")
    const names = [4, 3, 2].map((count) => words.slice(0, count).join(" "))
    const known = [...names, written || word].find((name) => idsNamed(name, people).length > 0)
    const name = known ?? (isMeeting(word) ? "" : written)
    if (name)
      return {
        name,
        ids: idsNamed(name, people),
        line: `${line.slice(0, index)} ${line.slice(index + 1 + name.length)}`,
      }
  }
  return null
}

/** What opens a line in the place of an owner, and the rest of the line. */
function guessName(line: string): { name: string; rest: string } | null {
  const chinese = CHINESE_OPENING.exec(line)
  const [opening = "", name = ""] = chinese ?? ENGLISH_OPENING.exec(line) ?? []
  const isName = chinese ? isChineseName(name) : name !== "" && !NO_NAME.test(name)
  return isName ? { name, rest: line.slice(opening.length) } : null
}

/** The people of a line. A new name is taken at once only behind @, and is otherwise asked about. `unknown`: a tag that could not be used. */
export function readOwner(
  line: string,
  tag: OwnerTag | null,
  people: readonly LinePerson[],
  read: PeopleReader,
  choose: ChooseOwner,
): LinePeople & { unknown?: string } {
  const options: string[] = []
  read(line, people, (ids) => {
    options.push(...ids)
    return null
  })
  const isSure = !options.includes("")
  const ownedBy = (ownerId: string | null, text: string): LinePeople => ({ ...read(text, [], () => null), ownerId })
  if (tag?.ids.length) return ownedBy(choose(tag.ids), line)
  if (tag)
    return isSure ? { ...read(line, people, choose), unknown: tag.name } : ownedBy(unlistedId("new", tag.name), line)
  const guess = guessName(line)
  // 唐敏华 may be somebody else than 唐敏.
  const extendsName = (name: string): boolean =>
    line.includes(`${name} `) && !/[和与及跟同要把]$/.test(name) && idsNamed(name.slice(0, -1), people).length > 0
  if (!guess || idsNamed(guess.name, people).length > 0 || (isSure && !extendsName(guess.name)))
    return read(line, people, choose)
  const newId = unlistedId("new", guess.name)
  const ownerId = choose([newId, ...options])
  return ownerId === newId ? ownedBy(newId, guess.rest) : read(line, people, () => ownerId)
}
