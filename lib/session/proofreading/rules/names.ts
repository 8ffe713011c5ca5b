import { blanked, isComparable, looksAlike } from "@/lib/core/names/rules/look-alike"
import type { Participant } from "@/lib/core/people/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"

/** Words in a text that should be others. `at`: where they stand. `right` is "" when only people can say what belongs there. */
export type TextSlip = { readonly at: number; readonly wrong: string; readonly right: string }

/** Of everything that `compare` compares in a text, what is not as it should be. */
export const mistakes =
  <Ground>(compare: (context: Ground) => TextSlip[]) =>
  (context: Ground): TextSlip[] =>
    compare(context).filter(({ wrong, right }) => wrong !== right)

const nameIndex = oncePer((people: readonly Participant[]) => {
  const byName = groupedBy(people, ({ name }) => name)
  const names = [...byName.keys()].filter(isComparable)
  const nearly = groupedBy(
    names.flatMap((name) => [...name].map((_, at) => ({ name, key: blanked(name, at) }))),
    ({ key }) => key,
  )
  return { byName, nearly, starts: new Set(names.flatMap((name) => [name.charAt(0), `*${name.charAt(1)}`])) }
})

const TITLES = "主任|主席|书记|秘书长|[省市县区镇乡院局部团]长|检察长"
const TITLE_BEFORE = new RegExp(`副?(${TITLES})$`, "u")
const TITLE_AFTER = new RegExp(`^(?:同志|代表|委员|副?(?:${TITLES}))`, "u")

/** Every place where a listed name stands, exactly or with one character that looks or sounds like the right one. */
export function namesIn(text: string, people: readonly Participant[]): TextSlip[] {
  const { byName, nearly, starts } = nameIndex(people)
  const found: TextSlip[] = []
  const nearlyAt = (at: number, wrong: string): string | undefined => {
    // Two characters are too often an ordinary word: they count only beside a title.
    if (wrong.length === 2 && !TITLE_AFTER.test(text.slice(at + 2, at + 6))) return undefined
    return wrong
      .split("")
      .flatMap(
        (sign, place) =>
          nearly.get(blanked(wrong, place))?.filter(({ name }) => looksAlike(sign, name.charAt(place))) ?? [],
      )[0]?.name
  }
  for (let at = 0; at < text.length; at++) {
    if (!starts.has(text.charAt(at)) && !starts.has(`*${text.charAt(at + 1)}`)) continue
    for (const length of [4, 3, 2]) {
      const wrong = text.slice(at, at + length)
      // A listed name with the first character of 同志 is no longer name.
      const shorter = byName.has(wrong.slice(0, -1)) && TITLE_AFTER.test(text.slice(at + length - 1, at + length + 3))
      const right = byName.has(wrong) ? wrong : shorter ? undefined : nearlyAt(at, wrong)
      if (!right) continue
      found.push({ at, wrong, right })
      at += length - 1
      break
    }
  }
  return found
}

/** Misspelt names, and titles before a name that have a 副 too many or too few for the person's post. */
export function nameSlips(text: string, people: readonly Participant[]): { names: TextSlip[]; posts: TextSlip[] } {
  const found = namesIn(text, people)
  const posts = found.flatMap(({ at, right: name }): TextSlip[] => {
    const [wrong, title] = TITLE_BEFORE.exec(text.slice(Math.max(0, at - 4), at)) ?? []
    const ownPosts = (nameIndex(people).byName.get(name) ?? [])
      .map(({ post, duty, presidiumDuty }) => `${post} ${duty} ${presidiumDuty}`)
      .join(" ")
    const forms: string[] = (title && ownPosts.match(new RegExp(`副?${title}`, "g"))) || []
    // 执行主席 and 常务主席 are offices of the session, whatever somebody's post is.
    if (!wrong || !forms[0] || forms.includes(wrong) || /(执行|常务)主席$/.test(text.slice(Math.max(0, at - 4), at)))
      return []
    return [{ at: at - wrong.length, wrong, right: forms[0] }]
  })
  return { names: found.filter(({ wrong, right }) => wrong !== right), posts }
}
