import type { Assembly } from "@/lib/core/events/rules/assembly"
import { meetingAnchors } from "@/lib/core/meetings/rules/time-anchors"
import { isMeetingKind, kindFromWords } from "@/lib/core/meetings/schema/kinds"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Sentence } from "@/lib/kernel/sentence"
import { phraseOf } from "@/lib/kernel/when/find"
import { minutesMeant } from "@/lib/kernel/when/meaning"
import { yesOrNo } from "@/lib/kernel/yes-no"
import type { TaskKind, TaskRecord } from "../schema"
import { areaOfWord } from "./area-words"
import { circleAmong } from "./dependencies"
import { usualProof } from "./task"
import { leadOfPhrase, stageOf, titleWithSpan } from "./written-deadline"

/** The columns of a template, as an office keeps it in a workbook (docs/reference/tasks.md). */
export const TEMPLATE_COLUMNS = ["编号", "适用", "板块", "任务", "标准", "期限", "前置", "凭据", "优先级"] as const

const TEMPLATE_WORDS = {
  "zh-CN": { columns: TEMPLATE_COLUMNS, event: "活动", meeting: "会议" },
  en: {
    columns: ["Number", "Applies to", "Area", "Task", "Standard", "Deadline", "After", "Proof", "Priority"],
    event: "Event",
    meeting: "Each meeting",
  },
} as const

/** The headings and scopes of a template in the office's language. Both languages are read. */
export const templateWords = (): { columns: readonly string[]; event: string; meeting: string } =>
  TEMPLATE_WORDS[officeLocale()]

export type TemplateItem = Pick<
  TaskRecord,
  | "id"
  | "kind"
  | "area"
  | "title"
  | "standard"
  | "stage"
  | "leadDays"
  | "leadMinutes"
  | "proof"
  | "priority"
  | "afterIds"
> & {
  /** "event": once. "meeting": for each meeting. Else for each meeting of this kind. */
  readonly scopes: readonly string[]
  /** The deadline as it is written. The lead time is empty when it cannot hold these words (会前一天下午5点). */
  readonly due: string
}

const PROOFS: Readonly<Record<string, TaskRecord["proof"]>> = {
  文字: "words",
  勾选: "tick",
  数字: "number",
  照片: "photo",
  text: "words",
  words: "words",
  tick: "tick",
  number: "number",
  photo: "photo",
}
const PRIORITIES: Readonly<Record<string, number>> = {
  紧急: 1,
  "": 2,
  一般: 2,
  可缓: 3,
  urgent: 1,
  high: 1,
  normal: 2,
  low: 3,
  1: 1,
  2: 2,
  3: 3,
}
const KEY_TITLES: Readonly<Record<string, TaskKind>> = {
  会议通知: "NOTICE",
  材料分发: "MATERIALS",
  桌牌摆放: "NAME_CARDS",
  "meeting notice": "NOTICE",
  papers: "MATERIALS",
  "name cards": "NAME_CARDS",
}
const wordIn = <T>(words: Readonly<Record<string, T>>, word: string): T | undefined =>
  Object.hasOwn(words, word.toLowerCase()) ? words[word.toLowerCase()] : undefined

const ONCE = /^(?:(?:整个|本次)(?:活动|会议|大会)|活动|大会|全程|一次|(?:the )?(?:whole )?event|once)$/i
const EACH = /^(?:每一?[次个场]|各[次个场]?|所有|全部|历次|each |every |all )的?/i

/** What a row is for: 活动, 每次会议, 全体会议、主席团会议. Words that are no usual kind are taken for one of the office's own. */
const scopesOf = (cell: string): string[] =>
  cell
    .split(/[\n、,，;；/／|+＋]|(?<=[会议餐到动])(?:\s*(?:以及|[和及与或])\s*|\s+)/)
    .map((words) => words.trim())
    .filter(Boolean)
    .map((words) => {
      const kind = words.replace(EACH, "")
      if (ONCE.test(words)) return "event"
      if (/^(?:会议|meetings?|sessions?)?$/i.test(kind)) return "meeting"
      return isMeetingKind(kindFromWords(kind)) ? kindFromWords(kind) : words
    })

/** A deadline that is counted from a meeting and has one reading. Null for any other words: a date would not fit the next event. */
export function leadOfCell(due: string): Pick<TemplateItem, "stage" | "leadDays" | "leadMinutes"> | null {
  const phrase = phraseOf(due, { anchors: meetingAnchors([]) })
  if (phrase?.from.origin?.kind !== "anchor" || (phrase.to && !phrase.from.time) || phrase.bound === "earliest")
    return null
  const { time } = phrase.from
  if (time?.clock && minutesMeant(time).length !== 1) return null
  const lead = leadOfPhrase({ ...phrase, to: null })
  return lead === undefined ? { stage: stageOf(phrase), leadDays: null, leadMinutes: null } : lead
}

/** Columns headed 是否紧急 or 是否留痕 are answered with yes or no. */
const byAnswer = <T>(word: string, yes: T, no: T): T | undefined => {
  const answer = yesOrNo(word, "needed")
  return answer === null ? undefined : answer ? yes : no
}

/** An item, or the heading of the cell that cannot be read. */
export function itemOf(row: readonly string[], assembly?: Assembly): TemplateItem | (typeof TEMPLATE_COLUMNS)[number] {
  const [
    id = "",
    applies = "",
    areaWord = "",
    title = "",
    standard = "",
    due = "",
    after = "",
    proofWord = "",
    priorityWord = "",
  ] = row
  const area = areaOfWord(areaWord)
  const proof =
    wordIn(PROOFS, proofWord || usualProof(assembly)) ?? byAnswer<TaskRecord["proof"]>(proofWord, "words", "tick")
  const priority = wordIn(PRIORITIES, priorityWord) ?? byAnswer(priorityWord, 1, 2)
  const afterIds = after.split(/[\s,，、]+/).filter(Boolean)
  if (id === "") return "编号"
  const scopes = scopesOf(applies)
  if (scopes.length === 0) return "适用"
  if (!area) return "板块"
  const words = due.trim()
  const phrase = phraseOf(words, { anchors: meetingAnchors([]) })
  const fullTitle = phrase ? titleWithSpan(title, { phrase, words }) : title
  if (title === "" || fullTitle.length > 200) return "任务"
  if (standard.length > 1000) return "标准"
  const lead = leadOfCell(due)
  if (!lead) return "期限"
  if (afterIds.length > 50) return "前置"
  if (!proof) return "凭据"
  if (!priority) return "优先级"
  return {
    id,
    scopes,
    due,
    kind: wordIn(KEY_TITLES, title) ?? "OTHER",
    area,
    title: fullTitle,
    standard,
    proof,
    priority,
    ...lead,
    afterIds,
  }
}

/** The items of a template. Rows that cannot be read, unknown predecessors and circles are named in `notes`; the rest is kept. */
export function templateItems(
  rows: readonly (readonly string[])[],
  assembly?: Assembly,
): { items: TemplateItem[]; notes: Sentence[] } {
  const notes: Sentence[] = []
  const items = new Map<string, TemplateItem>()
  for (const row of rows) {
    const item = itemOf(row, assembly)
    if (typeof item !== "string" && !items.has(item.id)) items.set(item.id, item)
    else
      notes.push({
        key: "template.unreadable",
        values: {
          row: `${row[0]} ${row[3]?.slice(0, 30)}`.trim(),
          column: templateWords().columns[typeof item === "string" ? TEMPLATE_COLUMNS.indexOf(item) : 0] ?? "",
        },
      })
  }
  const all = [...items.values()]
  for (const item of all) {
    const unknown = item.afterIds.filter((id) => !items.has(id))
    if (unknown.length > 0)
      notes.push({ key: "template.unknownBefore", values: { title: item.title, names: { list: unknown } } })
  }
  const ownKinds = [...new Set(all.flatMap(({ scopes }) => scopes))].filter(
    (scope) => scope !== "event" && scope !== "meeting" && !isMeetingKind(scope),
  )
  if (ownKinds.length > 0) notes.push({ key: "template.ownKinds", values: { names: { list: ownKinds } } })
  for (let circle = circleAmong(all); circle.length > 0; circle = circleAmong(all)) {
    notes.push({ key: "template.circle", values: { names: { list: circle.map(({ title }) => title) } } })
    const inside = new Set(circle.map(({ id }) => id))
    for (const item of circle) item.afterIds = item.afterIds.filter((id) => !inside.has(id))
  }
  return { items: all, notes }
}

export const MOST_ITEMS = 500
