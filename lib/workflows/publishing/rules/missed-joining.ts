import type { Translator } from "next-intl"
import { z } from "zod"
import { type HeardValue, INVITATION } from "@/lib/core/notices/schema/heard"
import { groupedBy } from "@/lib/kernel/grouped"
import { hasSameJoinDetails } from "@/lib/kernel/joining/details"
import type { Locale } from "@/lib/kernel/locale"
import { changeWords, startsOf } from "@/lib/session/itineraries/rules/change-words"
import { diffItineraries } from "@/lib/session/itineraries/rules/diff"
import { joinLines, joinText } from "@/lib/session/itineraries/rules/online"
import type { Change, ItineraryEntry } from "@/lib/session/itineraries/schema"
import { beforeLeavePart, findVersionAtReturn } from "./leave"
import { isPersonalChange, meetingKeyOf } from "./plan-facts"

/** One person's part of a published version. `notified`: the changes that its notice gave them. */
export type NotifiedVersion = {
  readonly number: number
  readonly entries: readonly ItineraryEntry[]
  readonly notified: readonly Change[]
}

/** A meeting whose joining details are not those that somebody knows, with all that has changed about it. */
export type MissedJoining = { readonly entry: ItineraryEntry; readonly changes: readonly Change[] }

/** No plan excuses anybody from an open session, so only the notice shows whether they heard of it. */
export function hasToldJoining({ entries, notified }: NotifiedVersion, meetingId: string): boolean {
  const entry = entries.find((line) => line.meetingId === meetingId)
  const givesDetails = (change: Change): boolean =>
    change.code === "person_added" ||
    ((change.code === "link_changed" || change.code === "meeting_added") && change.meetingId === meetingId)
  return entry !== undefined && !entry.away && (!entry.open || notified.some(givesDetails))
}

/** The numbers of the versions whose joining details somebody may hold. */
function findKnownVersions(
  meetingId: string,
  versions: readonly NotifiedVersion[],
  notes: readonly HeardValue[],
): number[] {
  const lastTold = (versions.find((version) => hasToldJoining(version, meetingId)) ?? versions.at(-1))?.number ?? 0
  const atReturn = findVersionAtReturn(notes, meetingId, lastTold)
  if (atReturn) return [atReturn]
  const keys = [meetingKeyOf(meetingId), INVITATION]
  const note = notes.find(({ part, key }) => part === beforeLeavePart(lastTold + 1) && keys.includes(key))
  const believed = z.number().nullable().array().optional().parse(note?.value) ?? []
  const known = believed.filter((number): number is number => Boolean(number))
  return known.length > 0 ? known : [lastTold]
}

/** What somebody who comes to `entry` after all has missed of it. Null if they know its joining details. `versions`: newest first. */
export function findMissedJoining(
  entry: ItineraryEntry,
  versions: readonly NotifiedVersion[],
  notes: readonly HeardValue[],
): MissedJoining | null {
  const known = findKnownVersions(entry.meetingId, versions, notes).map(
    (number) =>
      versions
        .find((version) => version.number <= number)
        ?.entries.filter((line) => line.meetingId === entry.meetingId) ?? [],
  )
  if (known.every(([line]) => hasSameJoinDetails(line, entry))) return null
  const changes = known.flatMap((lines) => diffItineraries(lines, [entry]))
  return { entry, changes: changes.filter((change) => !isPersonalChange(change)) }
}

/** The changes, each with its day. Meetings that are joined in the same way share the lines that say how. */
export function missedJoiningLines(
  missed: readonly MissedJoining[],
  t: Translator<"changes">,
  zone: string,
  locale: Locale,
): string[] {
  return [...groupedBy(missed, ({ entry }) => joinText(entry, t)).values()].flatMap((alike) => [
    ...new Set(
      alike.flatMap(({ entry, changes }) =>
        changes.map((change) => changeWords(change, t, zone, locale, startsOf([entry]))),
      ),
    ),
    ...joinLines(alike[0]?.entry ?? {}, t),
  ])
}
