import type { Say } from "next-intl"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import type { PaperGap } from "@/lib/kernel/official/gaps"
import { type Sentence, sentenceText } from "@/lib/kernel/sentence"
import type { RunContent, ShownStep } from "../schema"
import { isBarePollStep, isElectionItem, isPollItem } from "./drafting"
import { followsAgenda, skippedVotes } from "./edit"
import { type SheetContext, shownSteps } from "./fields"
import { electionsAt, itemOfPoll, roundsAt } from "./voting-fields"

/** What keeps a script from being handed to the chair, and where it is mended. */
export type ScriptGap = Sentence & {
  readonly mendedAt: "agenda" | "follow" | "elections" | "polls" | "schedule" | "step"
  readonly stepId?: string
}

const AGENDA_FIELDS: readonly string[] = ["议程", "议程数"]
const SCHEDULE_FIELDS: readonly string[] = ["日期", "时间", "地点", "主持人", "下次会议"]
const gap = (key: string, mendedAt: ScriptGap["mendedAt"], values: Sentence["values"] = {}): ScriptGap => ({
  key: `gap.${key}`,
  mendedAt,
  values,
})

function electionGaps(context: SheetContext): ScriptGap[] {
  const rounds = roundsAt(context)
  const items = context.meeting.agenda
    .map(({ title }, at) => ({ title, at }))
    .filter(({ title }) => isElectionItem(title))
  return [
    ...(rounds.length > 0 && items.length === 0 ? [gap("electionNotOnAgenda", "agenda")] : []),
    ...items
      .filter(({ at }) => electionsAt({ ...context, at }).length === 0)
      .map(({ title }) => gap("noElection", "elections", { title })),
    ...rounds.filter(({ isDraft }) => isDraft).map(({ title }) => gap("electionDraft", "elections", { title })),
  ]
}

function pollGaps({ meeting, polls = [] }: SheetContext): ScriptGap[] {
  const places = polls.map((poll) => itemOfPoll(poll, meeting))
  return [
    ...meeting.agenda
      .filter(({ title }, at) => isPollItem(title) && !places.includes(at))
      .map(({ title }) => gap("noPoll", "polls", { title })),
    ...polls
      .filter(({ followsId }, nth) => followsId === null && places[nth] === -1)
      .map(({ title }) => gap("pollNotOnAgenda", "agenda", { title })),
    ...polls.filter(({ isDraft }) => isDraft).map(({ title }) => gap("pollDraft", "polls", { title })),
  ]
}

/** What stands in 【】 in a step: a field without a value, or a mark that somebody typed. */
function stepGaps({ id, title, script, open }: ShownStep): ScriptGap[] {
  const typed = [...`${title}${script}`.matchAll(/【([^【】]{1,40})】/g)].map(([, words = ""]) => words)
  const marks = [...new Set([...open, ...typed])].filter((field) => !AGENDA_FIELDS.includes(field))
  return [...groupedBy(marks, (field) => (SCHEDULE_FIELDS.includes(field) ? "schedule" : "step"))].map(
    ([mendedAt, list]) => ({ ...gap("open", mendedAt, { title, fields: { list } }), stepId: id }),
  )
}

/** The gaps of a script. Figures of the day are none: they are blanks until they are known. */
export function scriptGaps(sheet: RunContent, context: SheetContext): ScriptGap[] {
  const steps = shownSteps(sheet, context).filter(({ minutes }) => minutes > 0)
  const lacksAgenda = steps.some(({ open }) => open.some((field) => AGENDA_FIELDS.includes(field)))
  return [
    ...(lacksAgenda ? [gap("noAgenda", "agenda")] : []),
    ...(followsAgenda(sheet.steps, context.meeting) ? [] : [gap("behind", "follow")]),
    ...sheet.steps.filter(isBarePollStep).map(({ item }) => gap("pollUnscripted", "follow", { title: item })),
    ...skippedVotes(sheet.steps, context).map(({ title, item }) =>
      item ? gap("voteUnscripted", "follow", { title }) : gap("voteNotOnAgenda", "agenda", { title }),
    ),
    ...steps.flatMap(stepGaps),
    ...electionGaps(context),
    ...pollGaps(context),
  ]
}

/** A gap in words, with the page on which it is mended. */
export function asPaperGap(
  found: ScriptGap,
  { event, meeting }: SheetContext,
  t: Say<"runSheet">,
  locale: Locale,
): PaperGap {
  const { mendedAt } = found
  const isOfBallots = mendedAt === "elections" || mendedAt === "polls"
  const page = isOfBallots ? `attendance/${meeting.id}/${mendedAt}` : `run-sheets/${meeting.id}`
  return {
    sentence: sentenceText(t, found, { locale, zone: event.zone }),
    href: `/events/${event.id}/${mendedAt === "schedule" ? mendedAt : page}`,
  }
}
