import type { Say } from "next-intl"
import { phrases } from "@/lib/kernel/listed"
import type { ReportBlock } from "../schema/report"
import { assemblyOn, categoryWords, type Paper, placeWords, timeWords } from "./paper"
import { reportTable } from "./report"

const LISTED = ["DEPUTY", "OBSERVER", "INVITED", "AUDITOR"] as const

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

/** 议程: the items of each meeting that has any, by time. */
export const agendaBlocks = (paper: Paper): ReportBlock[] =>
  paper.plan.meetings
    .filter(({ cancelled, agenda }) => !cancelled && agenda.length > 0)
    .sort((a, b) => (a.startsAt ?? "").localeCompare(b.startsAt ?? ""))
    .flatMap((meeting): ReportBlock[] => [
      { kind: "heading", text: meeting.title },
      { kind: "text", text: phrases([timeWords(paper, meeting), placeWords(paper, meeting.roomId)], paper.locale) },
      ...meeting.agenda.map(({ title, speaker }, at) => ({
        kind: "text" as const,
        text: `${at + 1}. ${phrases([title, speaker], paper.locale)}`,
      })),
    ])
