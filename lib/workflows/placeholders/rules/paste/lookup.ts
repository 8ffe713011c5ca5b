import { nearNameFinder } from "@/lib/core/names/rules/near-names"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { isSpelledWithin, matchUnit } from "@/lib/core/names/rules/unit-names"
import { groupedBy } from "@/lib/kernel/grouped"
import type { NamedPerson } from "../../schema/changes"
import type { KnownPerson, KnownUnit, OfficeKnowledge } from "../../schema/paste"

/** Only a single unit can be sure. */
type UnitMatch = { readonly units: readonly [string, ...string[]]; readonly isSure: boolean }

export type Lookup = OfficeKnowledge & {
  readonly findUnit: (text: string) => UnitMatch | null
  readonly findGroup: (text: string) => readonly string[] | null
  readonly findPeople: (name: string) => readonly KnownPerson[]
  readonly findNear: (name: string) => readonly KnownPerson[]
  readonly unitNamed: (name: string) => KnownUnit | undefined
}

const LONGEST_UNIT = 60

/** 白沙镇人民政府 is 白沙镇, and 经开区管委会 is 经开区. */
const unitKey = (name: string): string =>
  name
    .normalize("NFKC")
    .toLowerCase()
    .replace(/^the /u, "")
    .replace(/(?<=..[乡镇])(?:人民)?政府$|(?<=街道)办(?:事处)?$|(?<=..区)管(?:理)?委(?:员)?会$/u, "")

const groupKey = (name: string): string => unitKey(name).replace(/^各|[()、\s]/gu, "")

export const asNamed = ({ id, name, post }: KnownPerson): NamedPerson => ({ personId: id, name, post })

/** At the office of 临江区, 区财政局 and 临江区财政局 are one unit. So are a university's 教务处 with and without its name. */
function ownForms(unit: string, officeName: string): string[] {
  const [, place = "", level = ""] = /^(.{1,20})([省市县区州旗]|大学|学院|集团)/u.exec(officeName) ?? []
  if (place === "") return []
  if (unit.startsWith(place + level)) return [unit.slice(place.length + (level.length > 1 ? level.length : 0))]
  return unit.startsWith(level) ? [place + unit] : []
}

export function lookupIn(known: OfficeKnowledge): Lookup {
  const spellings = known.units.flatMap(({ name, otherNames }) =>
    [name, ...otherNames, ...ownForms(name, known.officeName ?? "")].map((text) => ({ text, name })),
  )
  const byKey = groupedBy(spellings, ({ text }) => unitKey(text))
  const byName = new Map(known.units.map((unit) => [unit.name, unit]))
  const names = [...byName.keys()]
  const towns = groupedBy(names, (name) => name.replace(/(?<=..)(?:镇|乡|街道)$/u, ""))
  const signs = new Set(names.join(""))
  const people = groupedBy(known.people, ({ name }) => nameKey(name))
  const matches = new Map<string, UnitMatch | null>()

  function match(text: string): UnitMatch | null {
    if (byName.has(text)) return { units: [text], isSure: true }
    const spelled = [...new Set(byKey.get(unitKey(text))?.map(({ name }) => name))]
    // 龙泉 may be 龙泉镇, unless somebody is called so.
    const town = towns.get(text)?.[0]
    if (town && spelled.length === 0 && !people.has(nameKey(text))) return { units: [town], isSure: false }
    const mayBeShort = /^\p{sc=Han}{3,}$/u.test(text) && signs.has(text.charAt(text.length - 1))
    const { sure, possible } =
      spelled.length > 0 || !mayBeShort ? { sure: spelled, possible: [] } : matchUnit(text, names)
    // A short name is not sure while it also spells another unit: 区文明办 for 区精神文明建设委员会办公室.
    const endsAlike = (unit: string): boolean => unit.replace(/(?<=委)员会$|(?<=办)公室$/u, "").at(-1) === text.at(-1)
    const rivals =
      spelled.length > 0 || sure.length === 0
        ? []
        : names.filter((unit) => isSpelledWithin(text, unit) && endsAlike(unit))
    const [first, ...others] = new Set(sure.length > 0 ? [...sure, ...rivals] : possible)
    return first ? { units: [first, ...others], isSure: sure.length === 1 && others.length === 0 } : null
  }

  return {
    ...known,
    findUnit(text) {
      if (!matches.has(text)) matches.set(text, text.length < 2 || text.length > LONGEST_UNIT ? null : match(text))
      return matches.get(text) ?? null
    },
    findGroup: (text) => known.groups.find(({ name }) => groupKey(name) === groupKey(text))?.units ?? null,
    // `nameKey` drops a remark in brackets, which a reader must not lose.
    findPeople: (name) => (/[(（]/u.test(name) ? [] : (people.get(nameKey(name)) ?? [])),
    findNear: nearNameFinder(known.people),
    unitNamed: (name) => byName.get(name),
  }
}
