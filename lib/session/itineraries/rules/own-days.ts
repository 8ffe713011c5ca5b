import { isSitting, phaseAt, type ShownPhase } from "@/lib/core/meeting-state/rules"
import { type MeetingStates, NO_STATE } from "@/lib/core/meeting-state/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import type { ItineraryEntry } from "../schema"

export type OwnDay = { day: string; entries: ItineraryEntry[] }
export type OwnDays = {
  /**
   * The current meeting (the one that began last, if one is inside another), else the next one; null when everything is
   * over.
   */
  current: { entry: ItineraryEntry; on: boolean } | null
  /** The assigned meetings that are neither cancelled nor over, earliest first. */
  ahead: ItineraryEntry[]
  /** The same for sessions that are open to all. */
  choices: ItineraryEntry[]
  days: OwnDay[]
}

/**
 * A person's days in the event's zone, with the current or next meeting. Lines kept only for calendars are left out.
 */
export function ownDays(
  entries: readonly ItineraryEntry[],
  zone: string,
  now: Date,
  stateOf: MeetingStates = () => NO_STATE,
): OwnDays {
  const phaseOf = (entry: ItineraryEntry): ShownPhase => phaseOfEntry(entry, stateOf, now)
  const shown = entries.filter((entry) => !entry.removed)
  const days: OwnDay[] = []
  for (const entry of [...shown].sort((a, b) => (a.startsAt < b.startsAt ? -1 : a.startsAt > b.startsAt ? 1 : 0))) {
    const day = dayOf(new Date(entry.startsAt), zone)
    const last = days.at(-1)
    if (last?.day === day) last.entries.push(entry)
    else days.push({ day, entries: [entry] })
  }
  const remaining = days
    .flatMap((day) => day.entries)
    .filter((entry) => !entry.cancelled && phaseOf(entry).phase !== "closed")
  const ahead = remaining.filter(({ open }) => !open)
  const choices = remaining.filter(({ open }) => open)
  const on = ahead.filter((entry) => isSitting(phaseOf(entry).phase))
  const entry = on.find(({ startsAt }) => startsAt === on.at(-1)?.startsAt) ?? ahead[0]
  return { current: entry ? { entry, on: on.length > 0 } : null, ahead, choices, days }
}

/** The phase of the meeting of a line, as every screen shows it. */
export const phaseOfEntry = (
  { meetingId, startsAt, endsAt }: ItineraryEntry,
  stateOf: MeetingStates,
  now: Date,
): ShownPhase =>
  phaseAt(stateOf(meetingId), { from: toMinutes(new Date(startsAt)), to: toMinutes(new Date(endsAt)) }, now.getTime())
