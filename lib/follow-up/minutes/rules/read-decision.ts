import type { Candidate } from "@/lib/core/names/rules/candidates"
import { readPeriod } from "@/lib/core/office/rules/count-period"
import { type DueContext, readDue } from "@/lib/follow-up/follow-up/rules/deadline"
import { timesIn } from "@/lib/kernel/when/find"
import { abbreviationsIn, namesUnit, spokenFormsOf } from "./unit-forms"

/** `saidOn`: the day of the meeting. `units`: those of the directory. */
export type DecisionContext = Pick<DueContext, "saidOn" | "ownDays"> & { readonly units: readonly Candidate[] }

/** What the sentence of a decision says. With several units or deadlines it does not say which is meant. */
export type DecisionReading = {
  readonly units: readonly string[]
  /** 协办 */
  readonly helpers: readonly string[]
  /** The `units`, when each has the task by itself (分别) and by the same day. Each of them gets an item. */
  readonly each: readonly string[]
  /** What reads like a unit that helps or has the task by itself, and is not in the directory. */
  readonly unknown: readonly string[]
  readonly dues: readonly { readonly words: string; readonly due: string }[]
}

const ASKED = /(?:请|由|责成|要求|责令)[，：]?$/
/** Before a unit that only receives or helps. */
const BESIDE = /(?:向|报|送|给|会同|会商|商|配合|协助|协调|征求|联合)$/
const JOINED = /^[、和与及]$/
const LEADS = /^(?:负责)?牵头/
const PLACE = /(?:[省市县区州旗盟镇乡]|人大|政协)$/

type Mention = { readonly name: string; readonly at: number; readonly end: number }

/** Where units are named, in their order. A longer name hides the shorter ones within it, and 市交通局 is not the 县交通局. */
function mentionsIn(text: string, units: readonly Candidate[]): Mention[] {
  const written = (name: string, otherNames: readonly string[] = []): string[] => [
    ...spokenFormsOf(name),
    ...otherNames,
  ]
  const taken = new Set(units.flatMap(({ name, otherNames }) => written(name, otherNames)))
  const found = units.flatMap(({ name, otherNames }) =>
    [...written(name, otherNames), ...abbreviationsIn(text, name).filter((form) => !taken.has(form))]
      .filter((form) => form.length > 1 && text.includes(form))
      .map((form) => ({ name, form, at: text.indexOf(form), end: text.indexOf(form) + form.length }))
      .filter(({ form, at }) => form === name || !PLACE.test(text.slice(0, at))),
  )
  const hides = (other: (typeof found)[number], own: (typeof found)[number]): boolean =>
    other.at <= own.at &&
    other.end >= own.end &&
    (other.form.length > own.form.length || (other.form === other.name && own.form !== own.name))
  return found.filter((own) => !found.some((other) => hides(other, own))).sort((a, b) => a.at - b.at)
}

/** The unit that leads, or else those that are asked, or else all that do not only receive or help. */
function unitsIn(text: string, units: readonly Candidate[]): string[] {
  const mentions = mentionsIn(text, units)
  /** What stands before a unit, or before the list that it is part of. */
  const before = ({ at }: Mention): string => {
    const listed = mentions.find(({ end }) => end < at && JOINED.test(text.slice(end, at)))
    return listed ? before(listed) : text.slice(0, at)
  }
  const meant = [
    mentions.filter(({ end }) => LEADS.test(text.slice(end))),
    mentions.filter((mention) => ASKED.test(before(mention))),
    mentions.filter((mention) => !BESIDE.test(before(mention))),
  ].find(({ length }) => length > 0)
  return [...new Set(meant?.map(({ name }) => name))]
}

const HELPS = /^(?:等(?:单位|部门)?)?(?:积极|密切|予以|做好|负责)?(?:配合|协助|协办)/

/** The units that help (配合), or with which another acts (会同), also as one of a list. */
function helpersIn(text: string, units: readonly Candidate[]): string[] {
  const mentions = mentionsIn(text, units)
  const isJoined = (first: Mention, second: Mention): boolean => JOINED.test(text.slice(first.end, second.at))
  const helps = (own: Mention): boolean =>
    HELPS.test(text.slice(own.end)) || mentions.some((next) => isJoined(own, next) && helps(next))
  const isAlong = (own: Mention): boolean =>
    text.slice(0, own.at).endsWith("会同") || mentions.some((last) => isJoined(last, own) && isAlong(last))
  return [...new Set(mentions.filter((own) => helps(own) || isAlong(own)).map(({ name }) => name))]
}

const APART = /^(?:等(?:单位|部门)?)?([要应须]?)(?:分别|各自)/
/** 3月底、6月底前, of which only one is read as a limit. */
const SEVERAL_DAYS = /[月底旬日前内][、和及][于在]?[\d一二三四五六七八九十年]/
/** The shortest words that end as the name of a unit does. */
const NAME =
  "[^，。；：、,;和与及对就在于\\s]{2,20}?(?:局|委员会|委|办公室|办事处|办|院|厅|中心|公司|集团|街道|政府|镇|乡|部|大队|支队)"
const NAMES = `${NAME}(?:[、和与及]${NAME})*`
const LISTS = [
  new RegExp(`会同(${NAMES})`, "g"),
  new RegExp(`(?:^|[，。；：]|请|由|责成|要求)(${NAMES})(?=${HELPS.source.slice(1)}|${APART.source.slice(1)})`, "g"),
]
const NO_NAME = /^(?:各|有关|相关|其他)/

/** The names in lists of helpers, or before 分别, in which no unit of the directory is found. */
function unknownIn(text: string, units: readonly Candidate[]): string[] {
  const known = "已知局"
  const masked = mentionsIn(text, units).reduce(
    (rest, { at, end }) => rest.replaceAll(text.slice(at, end), known),
    text,
  )
  const names = LISTS.flatMap((list) => [...masked.matchAll(list)]).flatMap(([, list = ""]) => list.split(/[、和与及]/))
  return [...new Set(names.map((name) => name.replace(/^(?:请|由|责成|会议要求)/, "")))].filter(
    (name) => !name.includes(known) && !NO_NAME.test(name),
  )
}

const LEAD_IN = /^(?:请|务必|必须|须|需要?|应当?|要|争取|力争|确保)?(?:赶?在|于)?/

/** The limits that the sentence sets (月底前, 两周内), or else the days for which it plans something. */
function duesIn(text: string, context: DecisionContext): DecisionReading["dues"] {
  const dues = timesIn(text).flatMap(({ words: written, phrase, standing }) => {
    const words = written.replace(LEAD_IN, "")
    const read = phrase && standing !== "mention" ? readDue(words, context) : null
    const isLimit = phrase?.bound === "latest" || readPeriod(words) !== null
    const counts = isLimit || (standing === "sure" && !/^[今本当]/.test(words))
    return counts && read?.ok && read.value.due >= context.saidOn ? { words, due: read.value.due, isLimit } : []
  })
  const limits = dues.filter(({ isLimit }) => isLimit)
  return (limits.length > 0 ? limits : dues).map(({ words, due }) => ({ words, due }))
}

/** Reads unit and deadline from a decision. They are only proposed: nothing is stored until somebody confirms it. */
export function readDecision(text: string, context: DecisionContext): DecisionReading {
  const units = unitsIn(text, context.units)
  const helpers = helpersIn(text, context.units)
  const dues = duesIn(text, context)
  const isApart = mentionsIn(text, context.units).some(
    ({ name, end }) => units.includes(name) && APART.test(text.slice(end)),
  )
  const each = isApart && units.length > 1 && dues.length < 2 && !SEVERAL_DAYS.test(text) ? units : []
  return { units, helpers, each, unknown: unknownIn(text, context.units), dues }
}

/** A decision as it reads for one of the units that have it 分别: without the others. Any other stays as it is. */
export function decisionFor(unit: string, text: string, context: DecisionContext): string {
  const mentions = mentionsIn(text, context.units)
  const listUpTo = (own: Mention): Mention[] => {
    const before = mentions.find(({ end }) => JOINED.test(text.slice(end, own.at)))
    return [...(before ? listUpTo(before) : []), own]
  }
  const last = mentions.find(({ end }) => APART.test(text.slice(end)))
  const list = last ? listUpTo(last) : []
  const own = list.find(({ name }) => name === unit) ?? list.find(({ name }) => namesUnit(unit, name))
  if (!last || !own || readDecision(text, context).each.length === 0) return text
  return text.slice(0, list[0]?.at) + text.slice(own.at, own.end) + text.slice(last.end).replace(APART, "$1")
}

type Stored = Readonly<Record<"unit" | "due", string>>

/** What is stored of a decision although its sentence names another one. */
export const contradictionsOf = ({ units, dues }: DecisionReading, { unit, due }: Stored): (keyof Stored)[] => [
  ...(unit !== "" && units.length > 0 && !units.includes(unit) ? (["unit"] as const) : []),
  ...(due !== "" && dues.length > 0 && dues.every((read) => read.due !== due) ? (["due"] as const) : []),
]

export const contradicts = (reading: DecisionReading, stored: Stored): boolean =>
  contradictionsOf(reading, stored).length > 0
