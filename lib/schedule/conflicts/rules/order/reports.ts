import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { isPlenary, kindRules } from "@/lib/core/meetings/schema/kinds"
import { Recent } from "@/lib/kernel/recent"

/** What the reports of every session are known by, however they are called in full. */
const USUAL = ["政府", "常委会", "法院", "检察院", "计划", "预算"]

const plain = (text: string): string =>
  text
    .replace(/[\s“”"《》]|工作|的/g, "")
    .replaceAll("常务委员会", "常委会")
    .replace(/两院|法检/g, "法院检察院")

/** The subjects of the reports that a title or an agenda item says are given. One that is voted on or only printed is not. */
function subjectsIn(words: string): string[] {
  return plain(words.replace(/听取[和并、]?审[议查]/g, "听取"))
    .split(/[，,；;。：:]/)
    .filter((clause) => clause.endsWith("报告") && !/表决|通过|决议|审议|审查|讨论|书面/.test(clause))
    .flatMap((clause) => {
      const subject = clause.replace(/^.*(?:听取|关于)|报告$/g, "")
      const usual = USUAL.filter((word) => subject.includes(word))
      return usual.length > 0 ? usual : subject.length >= 2 ? [subject] : []
    })
}

/** What a title or an agenda item says is debated, as plain text; "" when that is no report. A draft sent round for comments is none. */
const debatedIn = (words: string): string =>
  /征求意见|讨论稿/.test(words) ? "" : (/(?:审议|审查|讨论)(.*报告)/.exec(plain(words))?.[1] ?? "")

const read = new Recent<{ subjects: string[]; debated: string }>(2000)
const readingsOf = ({ title, agenda }: MeetingPlan) =>
  [title, ...agenda.map((item) => item.title)].map(
    (words) => read.get(words) ?? read.set(words, { subjects: subjectsIn(words), debated: debatedIn(words) }),
  )

export const isDebate = ({ kind }: MeetingPlan): boolean => kindRules(kind).order === "debates"

/** The plenary that first hears each report, by its subject. */
function hearings(scheduled: readonly MeetingPlan[]): Map<string, MeetingPlan> {
  const heardAt = new Map<string, MeetingPlan>()
  for (const plenary of scheduled.filter(isPlenary).sort((a, b) => (b.from ?? 0) - (a.from ?? 0)))
    for (const { subjects } of readingsOf(plenary)) for (const subject of subjects) heardAt.set(subject, plenary)
  return heardAt
}

/** Each of these plenaries that votes on reports, with those that first hear them. The report on credentials is not one of them. */
export function reportsVotedOn(plenaries: readonly MeetingPlan[]): { vote: MeetingPlan; plenary: MeetingPlan }[] {
  const heardAt = [...hearings(plenaries)]
  return plenaries.flatMap((vote) => {
    const items = vote.agenda
      .map(({ title }) => plain(title))
      .filter((text) => /(表决|通过)(?!.*资格).*报告/.test(text))
    const named = heardAt.filter(([subject]) => items.some((text) => text.includes(subject)))
    return [...new Set(named.map(([, plenary]) => plenary))].map((plenary) => ({ vote, plenary }))
  })
}

/**
 * Each of the `scheduled` debates with the plenaries that first hear the reports it names, in its own words or in those of its
 * heading among `all`.
 */
export function reportsDebated(scheduled: readonly MeetingPlan[], all: readonly MeetingPlan[]) {
  const heardAt = hearings(scheduled)
  if (heardAt.size === 0) return []
  const headings = new Map(
    all.filter((meeting) => isDebate(meeting) && meeting.from === null).map((meeting) => [meeting.id, meeting]),
  )
  return scheduled.filter(isDebate).flatMap((debate) => {
    const heading = headings.get(debate.parentId ?? "")
    const texts = [...readingsOf(debate), ...(heading ? readingsOf(heading) : [])].map(({ debated }) => debated)
    const named = [...heardAt].filter(([subject]) => texts.some((text) => text.includes(subject)))
    return [...new Set(named.map(([, plenary]) => plenary))].map((plenary) => ({ debate, plenary }))
  })
}
