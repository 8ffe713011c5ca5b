import type { Assembly } from "@/lib/core/events/rules/assembly"
import { keptWords } from "@/lib/core/imports/rules/kept-words"
import { choice } from "@/lib/core/imports/rules/kinds/choice"
import { keepWords, warnOfDoubtful, withoutMasked, withoutWords } from "@/lib/core/imports/rules/kinds/phone"
import { words } from "@/lib/core/imports/rules/kinds/text"
import type { Kind } from "@/lib/core/imports/schema/list"
import { isAlphabetic } from "@/lib/core/names/rules/latin-names"
import { isInChina } from "@/lib/kernel/office-profile"
import { partsOutsideBrackets } from "@/lib/kernel/outside-brackets"
import { type Category, type GroupRow, NAME_LIMIT } from "../../schema"
import { possibleCategories } from "../categories"
import { personPhone } from "../phone"
import { categoryIn } from "./category"
import type { Complain } from "./cells"
import { headingOf } from "./headings"
import { MARKS, namesIn } from "./several-names"
import { kindOfLatin, kindOfWord } from "./words"

/** `groups`: those that the list has already. `hasGroups`: it keeps any, so that a town above its people is their delegation. */
export type PeopleContext = {
  readonly groups: readonly GroupRow[]
  readonly hasGroups: boolean
  readonly assembly?: Assembly
  /** A unit without a name is a placeholder. */
  readonly holdsPlaces?: boolean
}

/** `heading`: of the column, or "" in a sheet without headings. */
type Named = { readonly text: string; readonly names: readonly string[]; readonly heading: string }

const NO_PERSON: readonly string[] = ["post", "unit", "phone", "sex", "away", "groupName"]

export const names: Kind<Named> = {
  holds: "a name, or several",
  read({ text, heading, fail }) {
    const all = namesIn(text)
    const isMixed = all.length > 1 && all.some((name) => NO_PERSON.includes(kindOfWord(name)))
    return isMixed ? fail("several_names") : { text, names: all, heading }
  },
  fits: (text) => !/^[\d\s.:/-]+$/.test(text),
}

/**
 * A value for each name of the row. A phone or a sex must stand once for each, because nobody can tell whose it is. What `isShared`
 * holds for all, unless it has a line for each.
 */
export function perName<Value>(
  kind: Kind<Value, PeopleContext>,
  isShared = false,
): Kind<readonly (Value | undefined)[], PeopleContext> {
  return {
    ...kind,
    read(at) {
      const count = (at.earlier.name as Named | undefined)?.names.length ?? 1
      const parts = count > 1 ? partsOutsideBrackets(at.text, isShared ? "\n" : `${MARKS} `) : []
      if (parts.length === count) return parts.map((text) => kind.read({ ...at, text, cell: text, show: () => {} }))
      if (count > 1 && !isShared) return at.fail("several_names")
      const value = kind.read(at)
      return value === undefined ? undefined : new Array<Value>(count).fill(value)
    },
    join: (first, second) =>
      first.map((value, at) => {
        const other = second[at]
        return value !== undefined && other !== undefined && kind.join ? kind.join(value, other) : (value ?? other)
      }),
  }
}

/** The kind of a reader of cells.ts. */
export const readBy = <Value>(holds: string, read: (text: string, complain: Complain) => Value): Kind<Value> => ({
  holds,
  read({ text, fail, warn }) {
    let hasComplained = false
    const value = read(text.replace(/\s+/g, " "), (_field, code, severity, data) => {
      hasComplained = true
      return severity === "error" ? fail(code, data) : warn(code, data)
    })
    return hasComplained && !value ? undefined : value
  },
})

const isTown = (text: string): boolean => /^\p{sc=Han}{2,10}(?:镇|乡|街道)$/u.test(text) && kindOfWord(text) === "unit"

/** 城关镇代表团（25人） names a group. A title that only ends so, as 某某大会主席团 does, and 各代表团 name none. */
function namesGroup(text: string, { groups, hasGroups }: PeopleContext): boolean {
  if (groups.some(({ name }) => name === text) || (hasGroups && isTown(text))) return true
  const heading = headingOf(text)
  return heading?.field === "groupName" && !/^[各全所]|届|会议|大会|(?:主席团|集团|党组)$/u.test(heading.value)
}

/** `isOfStaff`: its column is headed 工作组. */
export const group: Kind<{ readonly name: string; readonly isOfStaff: boolean }, PeopleContext> = {
  holds: "a delegation or work group",
  read(at) {
    const { text, heading, above } = at
    const place = heading === "" ? above.indexOf(text) : -1
    // A line 列席人员 ends the delegation of the title above it.
    const isEnded = above
      .slice(0, Math.max(0, place))
      .some((line) => headingOf(line)?.field === "category" && !line.endsWith("名单"))
    const name = isEnded ? "" : place < 0 ? words(NAME_LIMIT).read(at) : (headingOf(text)?.value ?? text)
    if (place >= 0) at.show(name ?? "")
    return name ? { name, isOfStaff: /工作组/u.test(heading) && !/代表团/u.test(heading) } : undefined
  },
  names: namesGroup,
}

/** A unit on a line of its own. A name that only ends as units do (刘文科) is none. */
export const namesUnit = (text: string, context: PeopleContext): boolean =>
  (kindOfWord(text) === "unit" || (kindOfWord(text) === "either" && /[局委办厅]$/u.test(text))) &&
  !isAlphabetic(text) &&
  !/[\s\d:：届]|会$|秘书处$|[(（]/u.test(text) &&
  !(context.hasGroups && namesGroup(text, context))

const EXPORTED_IN_ENGLISH: Readonly<Record<string, Category>> = { Attending: "DEPUTY", "Public observer": "AUDITOR" }
const SPEAKERS =
  /^(?:(?:guest |keynote |invited )?speakers?|keynote|presenters?|panell?ists?|moderators?|(?:主讲|演讲|发言)(?:人|嘉宾)|讲师)$/iu

function categoryMeant(text: string, assembly?: Assembly): Category | undefined {
  if (possibleCategories(assembly).includes("SPEAKER")) {
    if (SPEAKERS.test(text)) return "SPEAKER"
    if (/^参[加会]人员$/u.test(text)) return "DEPUTY"
  }
  return (Object.hasOwn(EXPORTED_IN_ENGLISH, text) ? EXPORTED_IN_ENGLISH[text] : categoryIn(text)) ?? undefined
}

const categoryChoice = (assembly?: Assembly): Kind<Category> =>
  choice({ values: possibleCategories(assembly), words: "people.category", label: "people.fields.category" }, (text) =>
    categoryMeant(text, assembly),
  )

export const category: Kind<Category, PeopleContext> = {
  holds: categoryChoice("congress").holds,
  read(at) {
    if (!/ticket|registration/i.test(at.heading)) return categoryChoice(at.context.assembly).read(at)
    // Organisers name their tickets freely, and any ticket makes an attendee.
    at.keep?.(at.heading, at.text)
    return categoryMeant(at.text, at.context.assembly) ? categoryChoice(at.context.assembly).read(at) : "DEPUTY"
  },
  // A "Deputy Director" or a "Press Officer" is a post.
  fits: (text) => (categoryMeant(text) !== undefined && kindOfLatin(text) !== "post") || SPEAKERS.test(text),
  // Nearly every title has the word 代表, and those who attend are what a list holds anyway.
  names: (text, context) =>
    headingOf(text)?.field === "category" ||
    ((categoryIn(text) ?? "DEPUTY") !== "DEPUTY" &&
      // A "Staff conference" or a "Guest list" has attendees.
      !(isAlphabetic(text) && /[\s_-]/.test(text)) &&
      !/[:：及和与、]/u.test(text) &&
      !namesUnit(text, context) &&
      (text.endsWith("工作组") || !namesGroup(text, context))),
}

export const listNumber: Kind<number> = {
  holds: "the running number",
  read({ text, heading, isTrial, fail }) {
    const number = Number(text.normalize("NFKC"))
    if (Number.isInteger(number) && number > 0 && number < 100_000) return number
    // A 编号 such as D-12 is worth keeping, and a 序号 never stops a row.
    return isTrial && heading.includes("编号") ? fail("unknown_value") : undefined
  },
}

/** An office number may be an extension (8012), or have one (87654321转801). */
function officeNumber(text: string): ReturnType<typeof personPhone> {
  if (/^\d{3,6}$/.test(text)) return { phone: text }
  const [, main, extension] = /^(.*\d)\s?(?:转|分机|x|ext\.?|#)\s?(\d{1,6})$/iu.exec(text) ?? []
  const read = personPhone(main ?? text)
  return extension && "phone" in read ? { phone: `${read.phone}${keptWords().extension}${extension}` } : read
}

export const officePhones: Kind<readonly string[]> = {
  holds: "telephone numbers or extensions",
  read(at) {
    const { text: written, warn } = at
    const text = withoutMasked(written.slice(0, 200).normalize("NFKC"))
    if (text === "") return void at.show()
    const whole = officeNumber(text)
    if ("phone" in whole) return warnOfDoubtful(at, [whole.phone])
    const parts = /[/、,;|\n]|\d{7}\s+\d{7}/u.test(text)
      ? text.split(isInChina() ? /[\s/、,;|]+/u : /[\n/、,;|]+/u).filter(Boolean)
      : [text]
    const several = parts.flatMap((part) => {
      const read = officeNumber(withoutWords(part))
      return "phone" in read && read.phone !== "" ? [{ part, phone: read.phone }] : []
    })
    if (parts.length > 0 && several.length === parts.length) {
      for (const { part, phone } of several) keepWords(at, part, phone)
      return warnOfDoubtful(
        at,
        several.map(({ phone }) => phone),
      )
    }
    warn(whole.problem, { value: written.slice(0, 40) })
    return undefined
  },
  join: (first, second) => [...first, ...second],
}
