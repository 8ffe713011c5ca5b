import { type LawTopic, lawTopicOf } from "../data/law"
import type { Line } from "../schema"

/** Ends the proposed title of a topic whose subject is open. */
export const TO_BE_CHOSEN = /（议题待选定）$| \(subjects? to be chosen\)$/

/** A title without what offices write in different ways. */
const bare = (title: string): string =>
  title
    .replace(TO_BE_CHOSEN, "")
    .replace(/^(?:书面)?(?:听取[和并、]?审议|听取|审议)/, "")
    .replace(/关于|[的《》“”。\s]/g, "")

/** Marks a paper that prepares a report or follows from it. */
const BESIDE = /调研|视察|审议意见|研究处理|初审|(?<!备案)审查(?:结果)?报告|(?:计划|预算)草案/

/** Whether an agenda has all that the law asks for. That needs the body which has to hear it, and a subject that the office has not narrowed. */
function meetsLaw(law: LawTopic, { title, bodyId }: Line, items: readonly string[]): boolean {
  const isNarrowed = "open" in law && !TO_BE_CHOSEN.test(title) && title !== law.open
  const own = items.filter((item) => !BESIDE.test(item))
  return bodyId !== "" && !isNarrowed && law.parts.every((part) => own.some((item) => part.test(item)))
}

/** What an agenda has of a topic. `alike`: the items that may be it. `isPlain`: one has its title, or they are plainly the law's report. */
export function topicIn(line: Line, agenda: readonly string[]): { alike: string[]; isPlain: boolean } {
  const law = lawTopicOf(line.origin)
  const title = bare(line.title) || line.title
  const alike = agenda.filter((item) => bare(item).includes(title) || item === title || law?.words.test(item))
  const items = alike.map((item) => bare(item) || item)
  return { alike, isPlain: items.includes(title) || (law !== undefined && meetsLaw(law, line, items)) }
}
