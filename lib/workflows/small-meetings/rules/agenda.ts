import { splitAttending } from "@/lib/core/meetings/rules/call-text"
import { isOfficeOnly } from "@/lib/core/meetings/rules/calling"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { withRemark } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { withoutNumber } from "@/lib/kernel/official/typed-list"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { LONGEST_AGENDA_ITEM, MOST_AGENDA_ITEMS } from "../schema"

type Item = { readonly title: string; readonly speaker: string }

const LABELLED = /[（(，,；;\s](?:(?:报告|汇报|说明|发言|传达)人|[Ss]peaker)[：:]([^（()）]{1,100})[)）]?[。；;]?$/u
/** A bracket without a label counts only after something that is delivered: 任命事项（副县长） names no speaker. */
const BRACKETED = /(?<=(?:报告|汇报|说明|讲话|发言|致辞)》?\s?)[（(]([^（()）]{1,40})[)）][。；;]?$/u

const SPEAKER_LABEL = { "zh-CN": "报告人：", en: "Speaker: " } as const

/** An item as the form shows it. */
export const agendaLine = ({ title, speaker }: Item): string =>
  withRemark(title, speaker && SPEAKER_LABEL[officeLocale()] + speaker, officeLocale())

/** The lines of a typed agenda, and who is called for each. A line with nothing but 列席：… belongs to the item above it. */
export function readAgendaLines(text: string): ReturnType<typeof splitAttending>[] {
  const lines: ReturnType<typeof splitAttending>[] = []
  for (const written of text
    .split(/\r\n?|\n/)
    .map(withoutNumber)
    .filter(Boolean)) {
    const read = splitAttending(written, lines.length + 1)
    const above = lines.at(-1)
    if (read.line !== "") lines.push(read)
    else if (above) above.called.push(...splitAttending(written, lines.length).called)
    else lines.push({ line: written, called: [] })
  }
  return lines
}

/** Items that stay keep their minutes. */
export const withKnownMinutes = (
  items: readonly Item[],
  known: MeetingPlan["agenda"],
): MeetingPlan["agenda"][number][] =>
  items.map(({ title, speaker }, index) => {
    const inPlace = known.length === items.length ? known[index] : undefined
    const { minutes = null } = known.find((item) => item.title === title) ?? inPlace ?? {}
    return { title, minutes, speaker }
  })

function itemOfLine(line: string, names: readonly string[]): Item {
  const bracket = BRACKETED.exec(line)
  const written = bracket?.[1]?.trim() ?? ""
  const isSomebody = isOfficeOnly(written) || names.some((name) => written.endsWith(name))
  const found = LABELLED.exec(line) ?? (isSomebody ? bracket : null)
  const title = found && line.slice(0, found.index).trim()
  return title ? { title, speaker: found?.[1]?.trim() ?? "" } : { title: line, speaker: "" }
}

/**
 * The items of a typed agenda, one in each line, without their numbers and with the speaker at a line's end. `names`: who is invited.
 * The line of a `known` item is not read anew.
 */
export function agendaItems(text: string, names: readonly string[], known: readonly Item[]): Outcome<Item[]> {
  const items = readAgendaLines(text).map(
    ({ line }) => known.find((item) => agendaLine(item) === line) ?? itemOfLine(line, names),
  )
  const fits = items.length <= MOST_AGENDA_ITEMS && items.every(({ title }) => title.length <= LONGEST_AGENDA_ITEM)
  return fits
    ? accept(items)
    : refuse({ code: "agenda_too_long", items: MOST_AGENDA_ITEMS, length: LONGEST_AGENDA_ITEM })
}
