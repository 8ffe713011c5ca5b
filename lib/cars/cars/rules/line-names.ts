import { isCompoundSurname } from "@/lib/core/names/rules/common-surnames"
import { NAME_MARK } from "@/lib/kernel/when/time-words"
import { RIDERS_HOME } from "../schema/request"
import { BEGINS_PURPOSE } from "./line-purpose"

type KnownPerson = { readonly personId: string; readonly name: string; readonly post?: string }
export type KnownNames = {
  readonly baseId: string | null
  readonly people: readonly KnownPerson[]
  readonly places: readonly { readonly id: string; readonly name: string; readonly otherNames: readonly string[] }[]
}

type Found = { readonly words: string; readonly at: number; readonly end: number }
/** `ids`: everybody who may be meant. `titled`: it ends in a post or in 同志. */
export type FoundPerson = Found & { readonly ids: readonly string[]; readonly titled: boolean }
/** `lead`: the word before it, such as 从 or 去. */
export type FoundStop = Found & { readonly placeId: string; readonly lead: string }

/** The line, in which what has been understood is marked out, so that every place in it stays where it is. */
export class Rest {
  constructor(public text: string) {}

  mark(at: number, end: number): void {
    this.text = this.text.slice(0, at) + NAME_MARK.repeat(end - at) + this.text.slice(end)
  }

  take(pattern: RegExp): RegExpExecArray | null {
    const found = pattern.exec(this.text)
    if (found) this.mark(found.index, found.index + found[0].length)
    return found
  }
}

const POSTS = /副?(?:主任|秘书长|书记|主席|主委|委员|调研员|巡视员|[省市县区镇乡厅局处科股部院组]长|检察长)/g
const TITLE = new RegExp(`^(?:${POSTS.source}|同志)`)
const BEFORE_PLACE = /(?:返(?=回))?(从|由|自|前往|赶到|到达|抵达|去|到|至|赴|往|回)? ?$/
/** Whoever is named after this is called on, and does not ride. */
const CALLING_ON = new RegExp(`(?:看望|探望|慰问|走访|拜访)[^ ,;。、${NAME_MARK}]*$|(?:看|会?见|找)$`)
const HOME = new RegExp(
  `(从|由|自|前往|去|到|至|往|回|在)(?:${NAME_MARK}*|[他她])的?(家门口|家里|家中|家|住处)(?=$|[ ,;。、${NAME_MARK}接去到]|出发)`,
  "g",
)

/** The posts by which a line may address somebody. */
export const postsIn = (line: string): string[] => [...new Set(line.match(POSTS))]

/** A 副主任 is also addressed as 主任, and a 主任科员 is not. */
const holds = ({ post = "" }: KnownPerson, title: string): boolean => new RegExp(`${title}(?!科员|医师)`).test(post)

/** What stands before a post in place of the whole name: the surname, or a given name of two characters. */
function shortNames(name: string): string[] {
  const cut = isCompoundSurname(name.slice(0, 2)) ? 2 : 1
  return [name.slice(0, cut), ...(name.length > cut + 1 ? [name.slice(cut)] : [])]
}

const idsOf = (people: readonly KnownPerson[]): string[] => people.map(({ personId }) => personId)

/** Marks out those who are addressed by their post: 赵主任, 国华主任. */
function addressedIn(rest: Rest, people: readonly KnownPerson[]): FoundPerson[] {
  return [...rest.text.matchAll(POSTS)].flatMap(({ 0: title, index }) => {
    const before = rest.text.slice(0, index)
    const holders = people.filter((person) => holds(person, title))
    const [short] = holders
      .flatMap(({ name }) => shortNames(name))
      .filter((part) => before.endsWith(part))
      .sort((a, b) => b.length - a.length)
    if (!short || CALLING_ON.test(before.slice(0, -short.length))) return []
    const ids = idsOf(holders.filter(({ name }) => shortNames(name).includes(short)))
    const found = { words: short + title, at: index - short.length, end: index + title.length, ids, titled: true }
    rest.mark(found.at, found.end)
    return found
  })
}

const SHORT_PLACE = new RegExp(`(从|前往|赶到|到达|抵达|去|到|赴|在|返?回)([^ ,;。、${NAME_MARK}]{2,})`, "y")
/** What the office calls its base, whatever its name is. */
const OWN_OFFICE = /^(?:机关|单位)$/
const ENDS_PLACE = new RegExp(`^(?:$|[ ,;。、${NAME_MARK}接送去到带\\d]|出发|返?回)`)

/** The one place that has these words in its name, if they are its end (党校) or lack only its kind (青石). 县委 is not 县委党校. */
function placeCalled(words: string, places: KnownNames["places"]): string | undefined {
  const [place, other] = places.filter(({ name, otherNames }) =>
    [name, ...otherNames].some((full) => full.includes(words) && !full.endsWith("家")),
  )
  const isShort = (full: string): boolean => full.endsWith(words) || full.replace(/(?:[镇乡村]|街道)$/, "") === words
  return place && !other && [place.name, ...place.otherNames].some(isShort) ? place.id : undefined
}

/** Marks out the places that are named by a short form. */
function shortenedIn(rest: Rest, { places, baseId }: Omit<KnownNames, "people">): FoundStop[] {
  const stops: FoundStop[] = []
  for (let at = 0; at < rest.text.length; at++) {
    SHORT_PLACE.lastIndex = at
    const [, lead = "", run = ""] = SHORT_PLACE.exec(rest.text) ?? []
    for (let length = run.length; length > 1; length--) {
      const words = run.slice(0, length)
      const end = at + lead.length + length
      const after = rest.text.slice(end)
      const base = OWN_OFFICE.test(words) ? baseId : null
      const placeId = (ENDS_PLACE.test(after) || BEGINS_PURPOSE.test(after)) && (placeCalled(words, places) ?? base)
      if (!placeId) continue
      stops.push({ words, placeId, at, end, lead: lead.replace("返", "") })
      rest.mark(at, end)
      break
    }
  }
  return stops
}

/** Marks people and places out: whole names first, the longest before the others, then posts, the rider's home, and short forms. */
export function namesIn(
  rest: Rest,
  { people, places, baseId }: KnownNames,
): { persons: FoundPerson[]; stops: FoundStop[] } {
  const names = new Set(people.map(({ name }) => name))
  const known = [
    ...[...names].map((name) => ({ name, placeId: "" })),
    ...places
      .flatMap(({ id, name, otherNames }) => [name, ...otherNames].map((other) => ({ name: other, placeId: id })))
      // 高远家 also names the rider, and reads alike for those who do not see homes.
      .filter(({ name }) => !(name.endsWith("家") && names.has(name.slice(0, -1)))),
  ].sort((a, b) => b.name.length - a.name.length)
  const persons: FoundPerson[] = []
  const stops: FoundStop[] = []
  for (const { name, placeId } of known) {
    const written = name.normalize("NFKC")
    for (let at = rest.text.indexOf(written); at >= 0 && written !== ""; at = rest.text.indexOf(written, at + 1)) {
      const end = at + written.length
      if (placeId) {
        const [before = "", lead = ""] = BEFORE_PLACE.exec(rest.text.slice(0, at)) ?? []
        stops.push({ words: name, placeId, at: at - before.length, end, lead })
        rest.mark(at - before.length, end)
      } else if (!CALLING_ON.test(rest.text.slice(0, at))) {
        const [title = ""] = TITLE.exec(rest.text.slice(end)) ?? []
        const bearers = people.filter((person) => person.name === name)
        const holders = bearers.filter((person) => holds(person, title))
        const ids = idsOf(holders.length > 0 ? holders : bearers)
        persons.push({ words: name + title, at, end: end + title.length, ids, titled: title !== "" })
        rest.mark(at, end + title.length)
      }
    }
  }
  persons.push(...addressedIn(rest, people))
  for (const { 0: whole, 1: lead = "", 2: words = "", index: at } of [...rest.text.matchAll(HOME)]) {
    stops.push({ words, placeId: RIDERS_HOME, at, end: at + whole.length, lead })
    rest.mark(at, at + whole.length)
  }
  stops.push(...shortenedIn(rest, { places, baseId }))
  const inOrder = (a: Found, b: Found): number => a.at - b.at
  return { persons: persons.sort(inOrder), stops: stops.sort(inOrder) }
}
