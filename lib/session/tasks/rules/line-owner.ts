import { unlistedId } from "../schema/choices"
import { type ChooseOwner, idsNamed, type LinePeople, type LinePerson } from "./line-names"
import { findSimilarIds, guessName, isChineseName, LATIN_NAME, NO_NAME } from "./line-new-name"

/** Reads the owner and title of a line against some people. */
export type PeopleReader = (line: string, people: readonly LinePerson[], choose: ChooseOwner) => LinePeople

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

/** The people of a line. A new name is taken at once behind @, or if it is clear and like no known name. `unknown`: a tag that could not be used. */
export function readOwner(
  line: string,
  tag: OwnerTag | null,
  people: readonly LinePerson[],
  read: PeopleReader,
  choose: ChooseOwner,
  isNewDeclined: boolean,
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
    return isSure
      ? { ...read(line, people, choose), unknown: tag.name }
      : ownedBy(isNewDeclined ? null : unlistedId("new", tag.name), line)
  const guess = guessName(line)
  // 唐敏华 may be somebody else than 唐敏.
  const extendsName = (name: string): boolean =>
    line.includes(`${name} `) && !/[和与及跟同要把]$/.test(name) && idsNamed(name.slice(0, -1), people).length > 0
  if (!guess || isNewDeclined || idsNamed(guess.name, people).length > 0 || (isSure && !extendsName(guess.name)))
    return read(line, people, choose)
  const newId = unlistedId("new", guess.name)
  const similar = findSimilarIds(guess.name, people)
  const ownerId = guess.isClear && !isSure && similar.length === 0 ? newId : choose([newId, ...similar, ...options])
  const isGuessed = ownerId === newId || similar.some((id) => id === ownerId && !isSure)
  return isGuessed ? ownedBy(ownerId, guess.rest) : read(line, people, () => ownerId)
}
