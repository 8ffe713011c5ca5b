import { eventFor } from "@/lib/core/events/queries/access"
import { loadHeard } from "@/lib/core/notices/queries/heard"
import { loadSignature } from "@/lib/core/notices/queries/mail-writer"
import type { HandMessage } from "@/lib/core/notices/schema/by-hand"
import type { HeardRow } from "@/lib/core/notices/schema/heard"
import { factId, INVITATION, PLAN_PART } from "@/lib/core/notices/schema/heard"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Tx } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { loadNews } from "@/lib/workflows/publishing/queries/news"
import { meetingKeyOf } from "@/lib/workflows/publishing/rules/plan-facts"
import { type Derived, lineKey, linesOf, subjectKey } from "../rules/lines"
import type { HandLine } from "../schema"

const startsByFact = (meetings: PlanSnapshot["meetings"], now: Date): Derived["starts"] =>
  new Map(
    meetings.flatMap(({ id, startsAt, endsAt }) =>
      startsAt && endsAt && new Date(endsAt) > now
        ? [[factId({ part: PLAN_PART, key: meetingKeyOf(id) }), new Date(startsAt)]]
        : [],
    ),
  )

/** The lines of these waiting messages, worded from the facts at `now`. `supposed` replaces what their readers heard. Callers check permissions. */
export async function loadLines(
  tx: Tx,
  waiting: readonly HandMessage[],
  now: Date,
  supposed?: Map<string, HeardRow[]>,
): Promise<HandLine[]> {
  const derived = new Map<string, Derived>()
  for (const messages of groupedBy(
    waiting.filter(({ words }) => words.isDerived),
    subjectKey,
  ).values()) {
    const event = (await eventFor(THE_PROGRAM, messages[0]?.eventId ?? "", tx))?.event
    if (!event) continue
    const heard = supposed ?? (await loadHeard(tx, messages))
    const news = await loadNews({ tx, event, now }, heard)
    const signature = await loadSignature(tx, event)
    const starts = startsByFact((await latestPublished(tx, event.id))?.snapshot.meetings ?? [], now)
    for (const [key, id] of new Map(messages.map((message) => [lineKey(message), message.participationId]))) {
      const own = news.get(id)
      if (own) derived.set(key, { news: own(officeLocale()), heard: heard.get(id) ?? [], signature, starts })
    }
  }
  return linesOf(waiting, derived)
}

/** The first notices of the readers of these messages, with today's facts, whatever they have heard. Callers check permissions. */
export function loadFirstNotices(tx: Tx, messages: readonly HandMessage[], now: Date): Promise<HandLine[]> {
  const unheard = messages.map(({ participationId, round }): [string, HeardRow[]] => [
    participationId,
    [{ part: PLAN_PART, key: INVITATION, value: 0, round, copiedFor: [] }],
  ])
  const derived = messages.map((message) => ({
    ...message,
    words: { ...message.words, isDerived: message.subject === "plan" },
  }))
  return loadLines(tx, derived, now, new Map(unheard))
}
