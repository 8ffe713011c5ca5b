const PLACE = /[省市县区州旗盟]/u
/** The 市 of 城市管理局 names no place. */
const NO_PLACE = "城市管理"

/** What a unit is called without all or part of its place: 清溪县财政局 is 县财政局 and 财政局. */
export function shortFormsOf(name: string): string[] {
  const signs = [...name]
  const isPlace = (sign: string, at: number): boolean =>
    PLACE.test(sign) && signs.slice(at - 1, at + 3).join("") !== NO_PLACE
  const starts = signs.flatMap((sign, at) => (isPlace(sign, at) && signs.length - at > 2 ? [at, at + 1] : []))
  return [...new Set(starts)].filter((at) => at > 0).map((at) => signs.slice(at).join(""))
}

/** A name without its place and what it has in brackets. */
export function coreOf(name: string): { place: string; core: string } {
  const bare = name.replace(/[（(].*$/u, "")
  const core = shortFormsOf(bare).at(-1) ?? bare.replace(/^[省市县区州旗盟](?=..)/u, "")
  const own = core.replace(/^[省市县区州旗盟](?=..)/u, "")
  return { place: bare.slice(0, bare.length - own.length), core: own }
}

const numeralsOf = (name: string): string => name.replace(/[^\d一二三四五六七八九十]/gu, "")

/** 住建局 is short for 住房和城乡建设局, but 第一中学 is not for 第十一中学. */
function isShortFor(short: string, long: string): boolean {
  if (numeralsOf(short) !== numeralsOf(long)) return false
  let at = 0
  for (const sign of long) if (sign === short[at]) at += 1
  return at === short.length && (short === long || (short.length > 2 && short.at(-1) === long.at(-1)))
}

/** Whether a name may be that of the unit, or a short one for it: 住建局 for 县住房和城乡建设局, and 发改委 for 发展和改革委员会. */
export function mayStandFor(name: string, unit: string): boolean {
  const own = coreOf(name)
  const other = coreOf(unit)
  const isSamePlace = other.place.endsWith(own.place) || own.place.endsWith(other.place)
  const forms = [other.core, other.core.replace(/(?<=委)员会$|(?<=办)公室$/u, "")]
  return isSamePlace && own.core.charAt(0) === other.core.charAt(0) && forms.some((form) => isShortFor(own.core, form))
}

/** 农业局 is short for 县农业农村局: its characters stand there in the same order. */
export function isSpelledWithin(word: string, unit: string): boolean {
  const signs = [...word]
  let found = 0
  for (const sign of unit) if (sign === signs[found]) found++
  return signs.length > 2 && found === signs.length
}

/** A name and its short form begin alike, so most units are ruled out without being taken apart. */
function unitsNear(word: string, units: readonly string[]): string[] {
  const first = coreOf(word).core.charAt(0)
  return units.filter((unit) => unit.includes(first))
}

/** The units that a word may mean. The 市 of 市监局 looks like a place, so a looser reading follows the strict one. */
export function unitsMeant(word: string, units: readonly string[]): string[] {
  if (units.includes(word)) return [word]
  const strict = unitsNear(word, units).filter((unit) => mayStandFor(word, unit))
  if (strict.length > 0 || /[\d一二三四五六七八九十]/u.test(word)) return strict
  return units.filter((unit) => unit.at(-1) === word.at(-1) && isSpelledWithin(word, unit))
}

/** Towns are not abbreviated, and 公安局交通管理局 is a part of 公安局, not its full name. */
const NEVER_ABBREVIATED = /(?:[镇乡村]|街道|社区)$|(?:[局厅院委]|政府|人大|政协)(?!员会$|办公室$)./u

function isSurelyShortFor(name: string, unit: string): boolean {
  const own = coreOf(name)
  const other = coreOf(unit)
  return (
    mayStandFor(name, unit) &&
    !/[（(]/u.test(name) &&
    other.place.endsWith(own.place) &&
    (own.core === other.core || !NEVER_ABBREVIATED.test(other.core))
  )
}

/** The directory's units that a typed name may mean. Only a single `sure` one may be taken without asking. */
export function matchUnit(typed: string, units: readonly string[]): { sure: string[]; possible: string[] } {
  if (units.includes(typed)) return { sure: [typed], possible: [typed] }
  if (!/\p{sc=Han}/u.test(typed)) return { sure: [], possible: [] }
  const longer = unitsMeant(typed, units)
  return {
    sure: longer.filter((unit) => isSurelyShortFor(typed, unit)),
    possible: longer.length > 0 ? longer : unitsNear(typed, units).filter((unit) => isSurelyShortFor(unit, typed)),
  }
}

/** The directory's name for a typed unit. A name that is in doubt stays as it is. */
export function resolveUnit(typed: string, units: readonly string[]): string {
  const [only, other] = matchUnit(typed, units).sure
  return only && !other ? only : typed
}
