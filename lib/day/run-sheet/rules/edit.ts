import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { itemOfVote } from "@/lib/day/votes/rules/agenda-item"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { FURTHER_VOTE, SCRIPT_FRAMES } from "../data/customs"
import type { CustomStep } from "../data/steps"
import type { AwardLine, RunContent, RunStep, SheetEdit } from "../schema"
import { awardLine, runStep } from "../schema"
import type { ScriptTemplate } from "../schema/choices"
import { isBarePollStep, isSaidElsewhere, templateForMeeting, usualSteps } from "./drafting"
import type { SheetContext } from "./fields"
import { agendaKeys, rostrumMark } from "./fields"

const made = (steps: readonly CustomStep[], item: string, makeId: () => string): RunStep[] =>
  steps.map((step) => runStep.parse({ ...step, item, id: makeId() }))

/** The steps of a meeting from a template and its agenda. */
export function draftSteps(template: ScriptTemplate, meeting: MeetingPlan, makeId: () => string): RunStep[] {
  const keys = agendaKeys(meeting)
  const frame = (part: "before" | "after") =>
    made(
      SCRIPT_FRAMES[template][part].filter((step) => !isSaidElsewhere(step, "", keys)),
      "",
      makeId,
    )
  return [
    ...frame("before"),
    ...keys.flatMap((item) => made(usualSteps(item, template, keys), item, makeId)),
    ...frame("after"),
  ]
}

/** Whether the steps go through the agenda: each item, no other, in its order. */
export const followsAgenda = (steps: readonly RunStep[], meeting: MeetingPlan): boolean =>
  isSame([...new Set(steps.flatMap(({ item, minutes }) => (item && minutes !== 0 ? item : [])))], agendaKeys(meeting))

/** Whether the chair calls a vote in a step, also in the office's own words. */
const takesVote = ({ script, minutes }: RunStep): boolean =>
  minutes !== 0 && /\{表决结果\}|举手|表决器|(?:付|进行)表决/.test(script)

/** The recorded votes that no step calls, each with the key of its item, or "" where the agenda has none for it. */
export function skippedVotes(
  steps: readonly RunStep[],
  { meeting, voting }: SheetContext,
): { title: string; item: string }[] {
  const keys = agendaKeys(meeting)
  const items = meeting.agenda.map(({ title }, at) => ({ title, key: keys[at] }))
  return (voting?.votes ?? [])
    .map((vote) => ({ title: vote.title, item: itemOfVote(vote, items)?.key ?? "" }))
    .filter(
      ({ title, item }) =>
        !steps.some((step) => takesVote(step) && (step.item === item || (step.title + step.script).includes(title))),
    )
}

/**
 * The steps in the order of the agenda, with new ones for new items. Nothing that was written is lost: a step of the office's
 * own moves with the item before it, and the steps of an item that has gone stay, with 0 minutes, which leaves them out. So
 * does a usual step, such as the anthem, that has become an item, and the single sentence in whose place a poll gets its steps.
 * An item gets a step for a vote that it skips.
 */
function afterAgenda(sheet: RunContent, context: SheetContext, makeId: () => string): RunStep[] {
  const { meeting, event } = context
  const keys = agendaKeys(meeting)
  const template = sheet.template ?? templateForMeeting(meeting, event.settings.attendance.body)
  const steps = sheet.steps.map((step) =>
    isSaidElsewhere(step, step.item, keys) || isBarePollStep(step) ? { ...step, minutes: 0 } : step,
  )
  const closing = steps.findIndex(({ title }) => /闭幕|散会/.test(title))
  const last = steps.findLastIndex(({ item }) => item !== "") + 1 || (closing < 0 ? steps.length : closing)
  let block = ""
  const kept = steps
    .slice(0, last)
    .map((step) =>
      step.item === "" || keys.includes(step.item)
        ? step
        : { ...step, item: "", minutes: 0, title: step.title.replace("{议题}", () => step.item).slice(0, 100) },
    )
  const blocks = groupedBy(kept, ({ item }) => {
    block = item || block
    return block
  })
  const ofItem = (key: string): RunStep[] => {
    const own = blocks.get(key) ?? []
    const all = own.some(({ item, minutes }) => item === key && minutes !== 0)
      ? own
      : [...made(usualSteps(key, template, keys), key, makeId), ...own]
    const skips = skippedVotes([...steps, ...all], context).some(({ item }) => item === key)
    return skips
      ? all.toSpliced(all.findLastIndex(({ item }) => item === key) + 1, 0, ...made([FURTHER_VOTE], key, makeId))
      : all
  }
  return [...(blocks.get("") ?? []), ...keys.flatMap(ofItem), ...steps.slice(last)]
}

/** Reads lines of recipient, award and presenter, typed or pasted from a spreadsheet. Refuses award_line_wrong with its number. */
function readAwards(text: string): Outcome<AwardLine[]> {
  const awards: AwardLine[] = []
  for (const [at, line] of text.split("\n").entries()) {
    if (line.trim() === "") continue
    const [recipient, award, presenter = "", ...more] = line
      .split(line.includes("\t") ? "\t" : /[,，]/)
      .map((cell) => cell.trim())
    const read = awardLine.safeParse({ recipient, award, presenter })
    if (!read.success || more.some(Boolean)) return refuse({ code: "award_line_wrong", line: at + 1 })
    awards.push(read.data)
  }
  return accept(awards)
}

/** What an edit changes of a sheet. Refusals: changed_meanwhile, award_line_wrong. */
export function sheetChange(
  sheet: RunContent,
  input: SheetEdit,
  context: SheetContext,
  makeId: () => string,
): Outcome<Partial<RunContent>> {
  if (input.edit === "people")
    return accept({ chairId: input.chairId, crew: input.crew.filter(({ personId, backupId }) => personId || backupId) })
  if (input.edit === "waiting") return accept({ waiting: input.waiting.filter(({ title }) => title !== "") })
  if (input.edit === "follow")
    return accept({ steps: afterAgenda(sheet, context, makeId), rostrumSeen: rostrumMark(context) })
  if (input.edit === "awards") {
    const awards = readAwards(input.lines)
    return awards.ok ? accept({ awards: awards.value }) : awards
  }
  const before = sheet.steps.find(({ id }) => id === input.stepId)
  const steps = sheet.steps.filter((step) => step !== before)
  const at = steps.findIndex(({ id }) => id === input.afterId) + 1
  if ((input.stepId && !before) || (input.afterId && at === 0)) return refuse({ code: "changed_meanwhile" })
  if (!input.remove)
    steps.splice(at, 0, {
      ...input.step,
      id: before?.id ?? makeId(),
      item: before?.item ?? "",
      leastMinutes: before?.leastMinutes,
      cues: input.step.cues.filter(({ text }) => text !== ""),
    })
  return accept({ steps })
}

/** Everybody whom a sheet names by id. */
export const peopleOfSheet = ({ chairId, steps, crew, waiting }: RunContent): string[] =>
  [
    chairId,
    ...steps.map(({ whoId }) => whoId),
    ...crew.map(({ backupId }) => backupId),
    ...[...steps.flatMap(({ cues }) => cues), ...crew, ...waiting].map(({ personId }) => personId),
  ].flatMap((id) => id ?? [])
