import type { Sentence } from "@/lib/kernel/sentence"
import type { RunContent } from "../schema"
import { isElectionItem } from "./drafting"
import { followsAgenda } from "./edit"
import { type SheetContext, shownSteps } from "./fields"
import { ballotsInOrder, roundsAt } from "./voting-fields"

/** What keeps a script from being handed to the chair, and where it is mended. */
export type ScriptGap = Sentence & {
  readonly mendedAt: "agenda" | "follow" | "elections" | "step"
  readonly stepId?: string
}

const AGENDA_FIELDS: readonly string[] = ["议程", "议程数"]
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
      .filter(({ at }) => ballotsInOrder({ ...context, at }).length === 0)
      .map(({ title }) => gap("noElection", "elections", { title })),
    ...rounds.filter(({ isDraft }) => isDraft).map(({ title }) => gap("electionDraft", "elections", { title })),
  ]
}

/** The gaps of a script. Figures of the day are none: they are blanks until they are known. */
export function scriptGaps(sheet: RunContent, context: SheetContext): ScriptGap[] {
  const steps = shownSteps(sheet, context).filter(({ minutes }) => minutes > 0)
  const lacksAgenda = steps.some(({ open }) => open.some((field) => AGENDA_FIELDS.includes(field)))
  const openFields = steps
    .map(({ id, title, open }) => ({ id, title, list: open.filter((field) => !AGENDA_FIELDS.includes(field)) }))
    .filter(({ list }) => list.length > 0)
    .map(({ id, title, list }) => ({ ...gap("open", "step", { title, fields: { list } }), stepId: id }))
  return [
    ...(lacksAgenda ? [gap("noAgenda", "agenda")] : []),
    ...(followsAgenda(sheet.steps, context.meeting) ? [] : [gap("behind", "follow")]),
    ...openFields,
    ...electionGaps(context),
  ]
}
