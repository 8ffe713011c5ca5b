import { normaliseHeader } from "@/lib/kernel/sheets/sheet"
import { SCHEDULE_COLUMNS } from "./fields"

const PARTS = ["time", "room", "scope", "chair", "speaker", "moderator", "title", "note", "description"] as const
export type MeetingPart = (typeof PARTS)[number]

const headingsOf = (column: { headings: string; fallback?: string }): string[] =>
  [column.headings, column.fallback ?? []].flat().flatMap((words) => words.split("|"))

/** A word of two parts, such as 内容, is the later one's. */
const PART_OF = new Map(
  PARTS.flatMap((part) => headingsOf(SCHEDULE_COLUMNS[part]).map((word) => [normaliseHeader(word), part] as const)),
).set("时段", "time")

const LABELLED = /^([^:：\d]{2,12}?)\s*[:：]\s*(\S.*)$/su

/** 地点：礼堂, 时　间：9:00 → the part of a meeting that the label names, and its text. Null for any other line. */
export function labelOf(line: string): { part: MeetingPart; text: string } | null {
  const [, label = "", text = ""] = LABELLED.exec(line) ?? []
  const part = PART_OF.get(normaliseHeader(label))
  return part ? { part, text } : null
}

const WORDS = [...PART_OF.keys()].filter((word) => /^\p{Script=Han}{2,6}$/u.test(word)).join("|")
/** Behind a space or a mark any heading is a label. In the middle of a text only these are: 会议 may end a title. */
const LABEL = new RegExp(
  `(?:[\\s,，。](?:${WORDS})|(?<!开始|结束|报到)(?:时\\s?间|地\\s?点)|主持人|参[加会]人员)\\s?[:：]`,
  "gu",
)
const IN_BRACKETS = new RegExp(`[（(]((?:${WORDS})\\s?[:：][^()（）]*)[)）]`, "gu")

/** 调度会 时间：8:30 地点：礼堂 → a line for the title and for each label. */
export function cutAtLabels(line: string): string[] {
  const text = line.replace(IN_BRACKETS, " $1 ")
  // 会议地点： at the start is one label.
  const from = labelOf(text) ? text.search(/[:：]/u) : 0
  const cuts = [0, ...[...text.matchAll(LABEL)].map(({ index }) => index).filter((index) => index > from)]
  return cuts
    .map((cut, at) =>
      text
        .slice(cut, cuts[at + 1])
        .replace(/^[\s,，。]+|[\s,，。]$/gu, "")
        .trim(),
    )
    .filter((part) => part !== "")
}
