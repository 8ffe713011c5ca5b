import type { Say } from "next-intl"
import type { ReportBlock } from "../schema/report"
import { assemblyOn, categoryWords, type Paper } from "./paper"
import { reportTable } from "./report"

const LISTED = ["DEPUTY", "SPEAKER", "OBSERVER", "INVITED", "AUDITOR"] as const

/** Those who stand on the list that is kept for good. Staff and press do not. */
export const listedForGood = (people: Paper["plan"]["people"]) =>
  people.filter(({ category }) => LISTED.some((listed) => listed === category))

/** 名单: one table for each category, by delegation and in the order of the list. It has no phones. */
export function nameListBlocks(paper: Paper, t: Say<"archive">): ReportBlock[] {
  const people = listedForGood(paper.plan.people).sort(
    (a, b) => a.groupPosition - b.groupPosition || a.listNumber - b.listNumber,
  )
  const byGroup = assemblyOn(paper).assembly === "congress"
  return LISTED.map((category) =>
    reportTable(
      categoryWords(paper, category),
      [
        [t("columns.position"), 3],
        [t("list.name"), 8],
        [t(byGroup ? "list.group" : "list.duty"), 9],
        [t("list.unit"), 16],
        [t("list.post"), 14],
      ],
      people
        .filter((person) => person.category === category)
        .map(({ name, groupName, duty, unit, post }, at) => [at + 1, name, byGroup ? groupName : duty, unit, post]),
    ),
  ).filter(({ rows }) => rows.length > 0)
}
