import { z } from "zod"
import type { Told, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { loadUnawareOfSeats } from "@/lib/core/notices/queries/heard"
import { type HeardValue, INVITATION, PLAN_PART } from "@/lib/core/notices/schema/heard"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { isHere } from "@/lib/core/presence/rules/is-here"
import { ABOUT_RETURN } from "@/lib/core/presence/rules/remarks"
import { changeWords } from "@/lib/session/itineraries/rules/change-words"
import { diffItineraries } from "@/lib/session/itineraries/rules/diff"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import type { Change, ItineraryEntry, PlanSnapshot } from "@/lib/session/itineraries/schema"
import { awayOnlyIn, beforeLeavePart, findVersionAtReturn } from "../rules/leave"
import type { NotifiedVersion } from "../rules/missed-joining"
import { factKeyOf, isMeetingKey, isSeatChange, meetingKeyOf, type PlanBeliefs } from "../rules/plan-facts"
import { loadOwnVersions } from "./own-versions"

const say = wordsOf("changes")

/** The changes of a meeting that somebody has missed, each with the version that they know. `versions`: newest first. */
function findMissed(
  entry: ItineraryEntry,
  versions: readonly NotifiedVersion[],
  notes: readonly HeardValue[],
  keyOf: (change: Change) => string,
): { change: Change; heard: number }[] {
  const isOfMeeting = (item: object): boolean => "meetingId" in item && item.meetingId === entry.meetingId
  const lastTold =
    versions.find((version) => !version.entries.find(isOfMeeting)?.away || version.notified.some(isOfMeeting)) ??
    versions.at(-1)
  const firstMissed = lastTold && versions[versions.indexOf(lastTold) - 1]
  if (!lastTold || !firstMissed) return []
  const since = (number: number): Change[] =>
    diffItineraries(versions.find((version) => version.number <= number)?.entries.filter(isOfMeeting) ?? [], [entry])
  const meetingKey = meetingKeyOf(entry.meetingId)
  const atReturn = findVersionAtReturn(notes, entry.meetingId, lastTold.number)
  const isShared = (change: Change): boolean =>
    keyOf(change) === meetingKey || (atReturn !== undefined && keyOf(change) === INVITATION)
  const sharedSince = (number: number): Change[] => since(number).filter(isShared)
  const note = notes.find(({ part, key }) => part === beforeLeavePart(firstMissed.number) && key === meetingKey)
  const believed = atReturn ? [atReturn] : (z.number().array().optional().parse(note?.value) ?? [lastTold.number])
  const outdated = believed.find((number) => sharedSince(number).length > 0)
  // If this version restores what they know, comparing its change with that leaves nothing to tell.
  const shared = sharedSince(outdated ?? Infinity)
  const personal = since(lastTold.number).filter((change) => !isShared(change))
  return [
    ...shared.map((change) => ({ change, heard: outdated ?? believed[0] ?? lastTold.number })),
    ...personal.map((change) => ({ change, heard: lastTold.number })),
  ]
}

/** People on leave hear nothing of the meetings that they miss. These lines catch up with those who return. Callers check permissions. */
export async function loadMissedOnLeave(
  { tx, event, now }: Omit<Writing, "actor">,
  before: PlanSnapshot,
  after: PlanSnapshot,
): Promise<Told[]> {
  const returning = awayOnlyIn(before, after)
  if (returning.size === 0) return []
  const unaware = await loadUnawareOfSeats(tx, [...returning])
  const keyOf = (change: Change): string => factKeyOf(change, event, after)
  const lines: Told[] = []
  for (const [id, entries] of itinerariesOf(after, returning)) {
    const coming = entries.filter(({ away, endsAt }) => !away && new Date(endsAt) > now)
    const comingIds = new Set(coming.map(({ meetingId }) => meetingId))
    const { versions, notes } = await loadOwnVersions(tx, { eventId: event.id, participationId: id }, (version) =>
      version.entries.every(({ away, meetingId }) => !away || !comingIds.has(meetingId)),
    )
    for (const entry of coming) {
      for (const { change, heard } of findMissed(entry, versions, notes, keyOf)) {
        // A seat that they get is news of the version itself.
        if (isSeatChange(change) && (change.code !== "seat_withdrawn" || unaware.has(id))) continue
        const words = say((t, locale) => changeWords(change, t, event.zone, locale))
        lines.push({ id, words, part: PLAN_PART, about: keyOf(change), heard })
      }
    }
  }
  return lines
}

/**
 * People on leave may follow the group or their page. So of each meeting they may also know the version that stood when their leave
 * ended. Callers check permissions.
 */
export async function withVersionAtReturn(
  { tx, event }: Pick<Writing, "tx" | "event">,
  beliefs: PlanBeliefs,
): Promise<PlanBeliefs> {
  const ids = [...beliefs].filter(([, own]) => [...own.keys()].some(isMeetingKey)).map(([id]) => id)
  if (ids.length === 0) return beliefs
  const returns = await tx.$queryRaw<{ id: string; number: number }[]>`
    SELECT said."participationId" AS id, max(version.number) AS number
    FROM "Presence" said JOIN "PlanVersion" version ON version."eventId" = ${event.id} AND version."publishedAt" < said."endedAt"
    WHERE said."participationId" = ANY(${ids}) AND said.decision = 'APPROVED' GROUP BY 1`
  const widened = new Map(beliefs)
  for (const { id, number } of returns) {
    const own = Array.from(beliefs.get(id) ?? [], ([key, versions]) => {
      const isNewer = isMeetingKey(key) && versions.some((version) => version && version < number)
      return [key, isNewer ? [...new Set([...versions, number])] : versions] as const
    })
    widened.set(id, new Map(own))
  }
  return widened
}

/** The coming meetings at which a published plan excuses somebody who has since returned from leave. Callers check permissions. */
async function loadUnpublishedReturns(
  { tx, event, now }: Omit<Writing, "actor">,
  published: PlanSnapshot,
): Promise<{ id: string; meetingId: string }[]> {
  const missed = published.meetings.filter(
    ({ away, cancelled, endsAt }) => away?.length && !cancelled && endsAt && new Date(endsAt) > now,
  )
  if (missed.length === 0) return []
  // Leave that ends before it has begun has no time of return.
  const OR = [{ returnedAt: { not: null } }, { decision: "APPROVED" as const, endedAt: { not: null } }]
  const where = { participation: { eventId: event.id }, OR }
  const rows = await tx.presence.findMany({ where, select: { participationId: true } })
  if (rows.length === 0) return []
  const returned = new Set(rows.map(({ participationId }) => participationId))
  const presence = await presenceOf(event.id, tx)
  return missed.flatMap(({ id: meetingId, startsAt, away = [] }) =>
    away
      .map(({ participationId: id }) => ({ id, meetingId }))
      .filter(
        ({ id }) =>
          returned.has(id) && isHere(presence, id, { meetingId, startsAt: startsAt ? new Date(startsAt) : null }),
      ),
  )
}

/** Confirms the end of their leave to those whose return a version publishes, unless its `remarks` do. Callers check permissions. */
export async function loadReturnLines(
  reading: Omit<Writing, "actor">,
  before: PlanSnapshot,
  after: PlanSnapshot,
  remarks: readonly Told[],
): Promise<Told[]> {
  const returning = awayOnlyIn(before, after)
  for (const { id, about } of remarks) if (about === ABOUT_RETURN) returning.delete(id)
  if (returning.size === 0) return []
  const returned = new Set((await loadUnpublishedReturns(reading, before)).map(({ id }) => id))
  const words = wordsOf("presence")((t) => t("onChange.back.returned"))
  return [...returning].filter((id) => returned.has(id)).map((id) => ({ id, words, about: ABOUT_RETURN }))
}
