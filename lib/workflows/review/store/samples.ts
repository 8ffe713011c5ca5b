import { eventFor } from "@/lib/core/events/queries/access"
import { IS_UNWORDED } from "@/lib/core/notices/queries/unworded"
import type { MessageKeys } from "@/lib/core/notices/store/written-keys"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Tx } from "@/lib/platform/db"
import { rewordNow } from "@/lib/workflows/publishing/store/reword"
import { loadMessages } from "../queries/messages"
import type { Messages } from "../schema"

/** Of a large round, a preview words so many messages. First notices differ only in their schedules, so a few are enough. */
const SAMPLES = { changes: 12, first: 3 } as const

type Unworded = {
  readonly id: string
  readonly eventId: string
  readonly name: string
  /** The channels and the language. */
  readonly route: string
  /** A hash of what changes for the reader. Null for a first notice, in which everybody reads their own schedule. */
  readonly news: string | null
}

/**
 * Words some of the messages with these keys that have no words yet: one for each group that gets the same news, largest first, or
 * those for people with `name` in theirs. Returns for how many people each stands, by participation id.
 */
async function wordSamples(tx: Tx, keys: readonly string[], name: string, now: Date): Promise<Map<string, number>> {
  const all = await tx.$queryRaw<Unworded[]>`
    SELECT r."participationId" AS id, payload->>'eventId' AS "eventId", payload->>'name' AS name, array_prepend(channel, fallback)::text || (payload->'content'->>'locale') AS route,
      CASE WHEN r.changes->0->>'code' <> 'person_added' THEN md5(r.changes::text) END AS news
    FROM "OutboxMessage" m JOIN "NoticeRecipient" r ON r."noticeId" = split_part(round, ':', 2) AND r."participationId" = payload->>'pageOf'
    WHERE "dedupeKey" = ANY(${keys}) AND ${IS_UNWORDED} ORDER BY m.number`
  const wanted = all.filter((reader) => reader.name.toLowerCase().includes(name.toLowerCase()))
  const groups = [...groupedBy(wanted, ({ id, route, news }) => (news ?? id) + route).values()]
  const largest = groups.sort((a, b) => b.length - a.length)
  // Each channel has its own text and price.
  const ofEachRoute = [...groupedBy(largest, ([first]) => first?.route).values()].flatMap((own) => own.slice(0, 1))
  const changes = largest.filter(([first]) => first?.news).slice(0, SAMPLES.changes)
  const firsts = largest.filter(([first]) => !first?.news).slice(0, SAMPLES.first)
  const chosen = [...new Set([...ofEachRoute, ...changes, ...firsts])]
  const readers = chosen.flatMap((own) => own.slice(0, 1).map((first) => ({ ...first, count: own.length })))
  for (const [eventId, own] of groupedBy(readers, (reader) => reader.eventId)) {
    const access = await eventFor(THE_PROGRAM, eventId, tx)
    const ids = own.map(({ id }) => id)
    if (access) await rewordNow({ tx, event: access.event, now }, ids)
  }
  return new Map(readers.map(({ id, count }) => [id, count]))
}

/** The messages that a trial has written, as their readers would get them. The caller has locked their events, and rolls back. */
export async function previewMessages(tx: Tx, keys: MessageKeys, name: string, now: Date): Promise<Messages> {
  return loadMessages(tx, keys, { name, samples: await wordSamples(tx, keys.outbox, name, now) }, now)
}
