import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { Answer, EventState, Told, Writing } from "@/lib/core/contracts/change"
import { loadUntold } from "@/lib/core/notices/queries/untold"
import { possibleBeliefs } from "@/lib/core/notices/rules/heard"
import { storedArrangement } from "@/lib/core/notices/schema/arrangement"
import { INVITATION } from "@/lib/core/notices/schema/heard"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { awayFrom } from "@/lib/core/presence/rules/at-meeting"
import { toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import {
  linesOfDifferences,
  type PublishedReading,
  withComparisons,
} from "@/lib/session/itineraries/queries/arrangements"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { type Arrangements, type Difference, differencesOf } from "@/lib/session/itineraries/rules/arrangements"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { arrangedInUse } from "../queries/first-lines"
import { occasionForLeave } from "../rules/leave"
import { type KeptPlace, keepAnswers, takeKept } from "./kept-answers"

/** Somebody whose leave begins or ends with the write. */
type Absentee = { readonly id: string; readonly isLeaving: boolean }

type Watched = {
  /** The answers that will be applied. Without them, all nouns are compared for all people. */
  readonly answers?: readonly (Pick<Answer, "affectedIds"> & { readonly by: string })[]
  readonly absentee?: Absentee
  /** The event before the write, if that is not as stored. */
  readonly state?: EventState
}

/** A write within a watched write is covered by the outer comparison. */
const watching = new WeakSet<Tx>()

/** Working out rides and meals is much cheaper for a few people. */
function limitedTo(plan: PlanSnapshot, ids: ReadonlySet<string>): PlanSnapshot {
  const among = (list: readonly string[]): string[] => list.filter((id) => ids.has(id))
  const meetings = plan.meetings.map((meeting) => ({
    ...meeting,
    attend: among(meeting.attend),
    chair: among(meeting.chair),
    speak: among(meeting.speak),
    serve: among(meeting.serve),
  }))
  return { ...plan, meetings, people: plan.people.filter(({ id }) => ids.has(id)) }
}

type OwnArrangements = {
  readonly noun: string
  readonly before: readonly Arrangement[]
  readonly after: readonly Arrangement[]
}

/** Rides and meals that leave takes away are set aside untold. On return the person hears only how they differ from those. */
async function compareForAbsentee(
  writing: Writing,
  { tx, event, plan, state, now }: PublishedReading,
  { id, isLeaving }: Absentee,
  { noun, before, after }: OwnArrangements,
): Promise<Difference[]> {
  const place: KeptPlace = { area: "absence", key: `${noun} ${id}` }
  const [stored] = await takeKept(writing, [place])
  const setAside = storedArrangement
    .array()
    .parse(stored?.answers[0]?.kept ?? [])
    .filter(({ at, until = at }) => until > toMinutes(now))
  const heard = new Map([...setAside, ...before].map((arrangement) => [arrangement.key, arrangement]))
  const differences = differencesOf(new Map([[id, [...heard.values()]]]), new Map([[id, after]])).get(id) ?? []
  const lost = differences.filter(({ news, isRole }) => news === "lost" && !isRole)
  if (lost.length === 0 && !isLeaving) return differences
  const presence = state?.presence ?? (await presenceOf(event.id, tx))
  const isMissed = (item: Arrangement): boolean => Boolean(awayFrom(presence, id, occasionForLeave(item, plan)))
  const missed = lost.filter((item) => isLeaving || isMissed(item))
  const untoldRows = (await loadUntold(tx, [id], now)).get(id) ?? []
  const untold = new Set(untoldRows.map(({ key }) => key))
  // They still count on what was cancelled before they heard of it.
  const cancelled = [...possibleBeliefs(untoldRows.filter(({ part }) => part === noun))]
    .filter(([key]) => !heard.has(key))
    .flatMap(([, values]) => storedArrangement.array().parse(values.filter(Boolean).slice(-1)))
    .filter(isMissed)
  // A first notice that is told during the leave has none of them.
  const known = untold.has(INVITATION)
    ? []
    : [...missed.filter(({ key }) => !untold.has(key)).map(({ was }) => was), ...cancelled]
  if (known.length > 0) await keepAnswers(writing, place, { id, name: "" }, { [noun]: known })
  return differences.filter((difference) => !missed.includes(difference))
}

/**
 * Reads beds, buses and meals before a write. Call the result after it, with the event if that is not as stored: it gives a line for
 * each difference. People whom the published plan does not list hear everything with their first notice.
 */
export async function watchArrangements(
  writing: Writing,
  { answers, absentee, state }: Watched = {},
): Promise<(after?: EventState) => Promise<Told[]>> {
  const { tx, event, now } = writing
  const affecting = answers?.filter(({ affectedIds }) => affectedIds?.length)
  const isNeeded = !watching.has(tx) && (absentee !== undefined || affecting?.length !== 0)
  const published = isNeeded ? (await latestPublished(tx, event.id))?.snapshot : undefined
  if (!published) return async () => []
  const nouns = (await arrangedInUse(tx)).filter(
    ({ noun, followsMeetings }) =>
      !affecting || (absentee && followsMeetings) || affecting.some(({ by }) => by.startsWith(`${noun}.`)),
  )
  const ids = affecting?.flatMap(({ affectedIds = [] }) => affectedIds)
  const plan = ids ? limitedTo(published, new Set(absentee ? [...ids, absentee.id] : ids)) : published
  const ofListed = (all: Arrangements): Arrangements => new Map(plan.people.map(({ id }) => [id, all.get(id) ?? []]))
  const earlier = new Map<string, Arrangements>()
  for (const { noun, read } of nouns) earlier.set(noun, ofListed(await read({ tx, event, now, plan, state })))
  watching.add(tx)
  return async (stateAfter) => {
    watching.delete(tx)
    const reading = { tx, event, now, plan, state: stateAfter }
    const lines: Told[][] = []
    for (const arranged of nouns) {
      const { noun } = arranged
      const before: Arrangements = earlier.get(noun) ?? new Map()
      const after = ofListed(await arranged.read(reading))
      const differences = differencesOf(before, after, true)
      if (absentee && arranged.followsMeetings) {
        const own = { noun, before: before.get(absentee.id) ?? [], after: after.get(absentee.id) ?? [] }
        differences.set(absentee.id, await compareForAbsentee(writing, reading, absentee, own))
      }
      lines.push(linesOfDifferences(noun, event.zone, withComparisons(arranged, differences)))
    }
    return lines.flat()
  }
}
