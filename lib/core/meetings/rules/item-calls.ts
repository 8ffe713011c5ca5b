import { DAY } from "@/lib/kernel/day-minutes"
import type { Interval } from "@/lib/kernel/interval"
import type { AgendaItem, CallRefusal, ItemCall, MeetingPlan, ScopeItem } from "../schema"

const EARLY_MINUTES = 10
const ROUNDING = 5
/** How long before the meeting a typed time may be. */
const LONGEST_WAIT = 60

type Titles = readonly { readonly title: string }[]
type TimedAgenda = Interval & { readonly agenda: readonly { readonly minutes: number | null }[] }

export const sortedNumbers = (numbers: readonly number[]): number[] => [...new Set(numbers)].sort((a, b) => a - b)

/** The call of a scope item or a stored row, without unused fields. */
export function pickCall(item?: {
  agendaItems?: readonly number[] | null
  arrivalMinutes?: number | null
}): ItemCall | undefined {
  if (!item?.agendaItems?.length) return undefined
  const { arrivalMinutes } = item
  return { agendaItems: [...item.agendaItems], ...(typeof arrivalMinutes === "number" && { arrivalMinutes }) }
}

/** An agenda item without the other columns of its row, and without empty lists. */
export const pickItem = ({ title, minutes, speaker, reporterIds, attendeeIds }: AgendaItem): AgendaItem => ({
  title,
  minutes,
  speaker,
  ...(reporterIds?.length ? { reporterIds } : {}),
  ...(attendeeIds?.length ? { attendeeIds } : {}),
})

/** The items of both calls. A typed time belongs to the first item. */
export function mergeCalls(old: ItemCall | undefined, added: ItemCall): ItemCall {
  const agendaItems = sortedNumbers([...(old?.agendaItems ?? []), ...added.agendaItems])
  const timed = [added, old].find(
    (call) => call?.agendaItems[0] === agendaItems[0] && call?.arrivalMinutes !== undefined,
  )
  return { ...timed, agendaItems }
}

/** Calls by participation id. A call narrows an invitation as part of a group, but whoever chairs or serves stays throughout. */
export function callsIn(scopes: readonly ScopeItem[]): Map<string, ItemCall> {
  const calls = new Map<string, ItemCall>()
  for (const item of scopes) {
    const call = pickCall(item)
    if (call && item.participationId) calls.set(item.participationId, call)
  }
  for (const { role, participationId } of scopes)
    if (participationId && (role === "CHAIR" || role === "SERVE")) calls.delete(participationId)
  return calls
}

/** The scope with these calls, by participation id. */
export const withCalls = (scopes: readonly ScopeItem[], calls: ReadonlyMap<string, ItemCall>): ScopeItem[] => [
  ...scopes.filter(
    ({ role, ref, participationId }) => role !== "ATTEND" || ref !== "" || !calls.has(participationId ?? ""),
  ),
  ...Array.from(calls, ([participationId, call]): ScopeItem => {
    const optional = scopes.some((item) => item.participationId === participationId && item.optional)
    return { role: "ATTEND", kind: "PERSON", ref: "", participationId, ...(optional && { optional }), ...call }
  }),
]

/** `fixed`: the minutes that the items state. `open`: how many state none. Each of those gets an even `share` of the rest. */
export function divideAgendaTime({ from, to, agenda }: TimedAgenda): { fixed: number; open: number; share: number } {
  const fixed = agenda.reduce((sum, { minutes }) => sum + (minutes ?? 0), 0)
  const open = agenda.filter(({ minutes }) => minutes === null).length
  return { fixed, open, share: Math.max(ROUNDING, (to - from - fixed) / Math.max(1, open)) }
}

/** When the first `count` items are over. An overlong agenda is scaled to fit. */
export function timeAfterItems({ from, to, agenda }: TimedAgenda, count: number): number {
  const { fixed, open, share } = divideAgendaTime({ from, to, agenda })
  const scale = Math.min(1, (to - from) / Math.max(1, fixed + open * share))
  return from + Math.round(scale * agenda.slice(0, count).reduce((sum, { minutes }) => sum + (minutes ?? share), 0))
}

/** When somebody has to be there. */
export function callWindow({ from, to, agenda }: TimedAgenda, { agendaItems, arrivalMinutes }: ItemCall): Interval {
  const last = Math.max(...agendaItems)
  if (last > agenda.length) return { from, to }
  const after = (count: number): number => timeAfterItems({ from, to, agenda }, count)
  const start = after(Math.min(...agendaItems) - 1)
  const arrival =
    arrivalMinutes === undefined || from + arrivalMinutes >= to
      ? Math.max(from, Math.floor((start - EARLY_MINUTES) / ROUNDING) * ROUNDING)
      : from + arrivalMinutes
  const end = after(last) + Math.max(0, arrival - start)
  return { from: arrival, to: Math.min(to, Math.ceil(end / ROUNDING) * ROUNDING) }
}

/** The windows of those who are called for items, by participation id. */
export function callWindows({ from, to, agenda, scopes }: MeetingPlan): Map<string, Interval> {
  if (from === null || to === null) return new Map()
  return new Map(Array.from(callsIn(scopes), ([id, call]) => [id, callWindow({ from, to, agenda }, call)]))
}

/** Minutes from the start to a typed time, both in minutes of the day. In an afternoon meeting, 3:20 is 15:20. */
export function minutesAfterStart(clock: number, start: number): number {
  const period = clock < DAY / 2 ? DAY / 2 : DAY
  return ((clock - start + LONGEST_WAIT + DAY) % period) - LONGEST_WAIT
}

/**
 * A call after the agenda has changed; undefined when all its items are gone. An item is known by its title, or by its place if
 * it was reworded. A typed time lapses when its item moves.
 */
export function followAgenda(call: ItemCall, before: Titles, after: Titles): ItemCall | undefined {
  const numbers = call.agendaItems.flatMap((number) => {
    const title = before[number - 1]?.title
    const inPlace = after[number - 1]?.title
    if (title === undefined || title === inPlace) return number
    const at = after.findIndex((item) => item.title === title)
    if (at >= 0) return at + 1
    return inPlace === undefined || before.some((item) => item.title === inPlace) ? [] : number
  })
  const agendaItems = sortedNumbers(numbers)
  return pickCall(agendaItems[0] === call.agendaItems[0] ? { ...call, agendaItems } : { agendaItems })
}

/** Why a call does not fit a meeting with `itemCount` items and this length in minutes. */
export function checkCall(call: ItemCall, name: string, itemCount: number, length: number): CallRefusal | null {
  const number = call.agendaItems.find((item) => item < 1 || item > itemCount)
  if (number !== undefined) return { code: "call_item_missing", name, number }
  return call.arrivalMinutes !== undefined && call.arrivalMinutes >= length ? { code: "call_time_outside", name } : null
}
