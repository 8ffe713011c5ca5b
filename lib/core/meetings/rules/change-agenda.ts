import { fromMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { minuteOfDay, type Zone } from "@/lib/kernel/zoned"
import type { AgendaItem, CallRefusal, ItemCall, MeetingPlan, ScopeItem } from "../schema"
import { resolveCall, rewriteCalls, splitAttending } from "./call-text"
import { callsIn, checkCall, followAgenda, mergeCalls, pickCall, pickItem, withCalls } from "./item-calls"
import { namedIds } from "./link-people"
import { parseScope, type ScopeRoster } from "./scope"

/** An item that does not say who its people are keeps those it had, and its reporters while the speaker is the same. */
export function withKnownPeople(items: readonly AgendaItem[], known: readonly AgendaItem[]): AgendaItem[] {
  const numbers = known.map((_, at) => followAgenda({ agendaItems: [at + 1] }, known, items)?.agendaItems[0])
  return items.map((item, at) => {
    const old = known[numbers.indexOf(at + 1)]
    const reporterIds = old?.speaker === item.speaker ? old.reporterIds : []
    return pickItem({ reporterIds, attendeeIds: old?.attendeeIds, ...item })
  })
}

/** A meeting with another agenda. Calls follow their items, and whoever an item names as attending is called for it. A reporter without an item is no longer a speaker. */
export function changeAgenda(
  meeting: MeetingPlan,
  items: MeetingPlan["agenda"],
  roster: ScopeRoster,
  zone: Zone,
): Outcome<Pick<MeetingPlan, "agenda" | "scopes" | "scopeText">, CallRefusal> {
  const read = items.map((item, at) => {
    const title = splitAttending(item.title, at + 1)
    const speaker = splitAttending(item.speaker, at + 1)
    const isStored = meeting.agenda.some((old) => old.title === item.title && old.speaker === item.speaker)
    if (isStored || title.line === "") return { item, called: [] }
    return { item: { ...item, title: title.line, speaker: speaker.line }, called: [...title.called, ...speaker.called] }
  })
  const agenda = withKnownPeople(
    read.map(({ item }) => item),
    meeting.agenda,
  )
  const follow = (call: ItemCall): ItemCall | undefined => followAgenda(call, meeting.agenda, agenda)
  const reporting = namedIds({ agenda })
  const replaced = namedIds({ agenda: meeting.agenda }).filter((id) => !reporting.includes(id))
  const staying = meeting.scopes.filter(
    (item) => item.role !== "SPEAK" || !replaced.includes(item.participationId ?? ""),
  )
  let scopes: ScopeItem[] = []
  for (const { agendaItems, arrivalMinutes, ...item } of staying) {
    const call = pickCall({ agendaItems, arrivalMinutes })
    const moved = call && follow(call)
    if (call && !moved) {
      const name = roster.participants.find(({ id }) => id === item.participationId)?.name ?? ""
      return refuse({ code: "call_item_removed", name })
    }
    scopes.push({ ...item, ...moved })
  }
  const { from, to } = meeting
  const start = from === null ? null : minuteOfDay(fromMinutes(from), zone)
  for (const { name, call: typed } of read.flatMap(({ called }) => called))
    for (const { participationId: id } of parseScope(name, roster).items) {
      if (id === null || (typed.clock !== null && start === null)) return refuse({ code: "call_unread", name })
      const call = mergeCalls(callsIn(scopes).get(id), resolveCall(typed, start))
      const fault = checkCall(call, name, agenda.length, (to ?? Infinity) - (from ?? 0))
      if (fault) return refuse(fault)
      scopes = withCalls(scopes, new Map([[id, call]]))
    }
  return accept({ agenda, scopes, scopeText: rewriteCalls(meeting.scopeText, follow) })
}
