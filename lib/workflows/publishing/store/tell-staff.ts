import type { Writing } from "@/lib/core/contracts/change"
import { type HeardValue, STAFF_PART } from "@/lib/core/notices/schema/heard"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { recordHeard } from "@/lib/core/notices/store/heard"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { loadMovesSince, loadStaffMoves, type StaffMove } from "../queries/staff-news"
import { staffRound } from "../rules/staff-news"

type Sending = { readonly madeBy: readonly string[]; readonly urgentBy?: string }
/** A move that the participation `id` has to hear of. `heard`: the number of the version that they know. */
type OwedMove = { readonly id: string; readonly move: StaffMove; readonly heard: number }
/** The meeting `key` moved while the person was on leave. They know it as version `heard` has it. */
type MissedMove = {
  readonly id: bigint
  readonly participationId: string
  readonly key: string
  readonly heard: number
}

/** The `HeardFact` part that stores a `MissedMove`. */
const MISSED_PART = "staff on leave"

async function loadMissedMoves({ tx, event }: Writing): Promise<MissedMove[]> {
  return tx.$queryRaw`
    SELECT fact.id, "participationId", key, value::int AS heard
    FROM "HeardFact" fact JOIN "Participation" place ON place.id = "participationId"
    WHERE place."eventId" = ${event.id} AND part = ${MISSED_PART} ORDER BY fact.id`
}

/** Deletes and returns those of the `missed` moves whose person is no longer on leave from the meeting. */
async function takeOwedMoves(writing: Writing, plan: PlanSnapshot, missed: readonly MissedMove[]): Promise<OwedMove[]> {
  const movesSince = await loadMovesSince(
    { ...writing, plan },
    missed.map(({ heard }) => heard),
  )
  const owed = missed.flatMap(({ id: factId, participationId: id, key, heard }) => {
    const move = movesSince.get(heard)?.find(({ is, ids }) => is.id === key && ids.has(id))
    return move ? { factId, id, move, heard } : []
  })
  if (owed.length > 0)
    await writing.tx.heardFact.deleteMany({ where: { id: { in: owed.map(({ factId }) => factId) } } })
  return owed
}

async function tellMoves(
  { tx, event, now }: Writing,
  owed: readonly OwedMove[],
  sending: Sending & { readonly key: string },
): Promise<void> {
  if (owed.length === 0) return
  const byPerson = groupedBy(owed, ({ id }) => id)
  const owedTo = (id: string): readonly OwedMove[] => byPerson.get(id) ?? []
  const words = (locale: Locale, id: string): ToldWords => ({
    title: wordsFor(locale, "tasks")("staffNews.title"),
    body: "",
    lines: owedTo(id).map(({ move }) => move.word(locale)),
    until: owedTo(id).map(({ move: { was, is } }) =>
      Math.max(...[was, is].map(({ endsAt }) => toMinutes(new Date(endsAt ?? now)))),
    ),
  })
  const heard = (id: string): HeardValue[] =>
    owedTo(id).map((own) => ({ part: STAFF_PART, key: own.move.is.id, value: own.heard }))
  await tellPeople(tx, event, { to: [...byPerson.keys()], words, heard, ...sending }, now)
}

/**
 * Tells a congress's staff of the meetings that a version moves or cancels, and notes what those on leave miss. `last`: the version before it.
 * Callers check permissions.
 */
export async function tellStaff(
  writing: Writing,
  last: { readonly number: number; readonly snapshot: PlanSnapshot },
  plan: PlanSnapshot,
  { versionId, ...sending }: Sending & { readonly versionId: string },
): Promise<void> {
  const moves = (await loadStaffMoves({ ...writing, plan }, [last.snapshot])).flat()
  const missed = await loadMissedMoves(writing)
  const knowingLast = (ids: Iterable<string>, { is }: StaffMove): string[] =>
    [...ids].filter((id) => !missed.some(({ participationId, key }) => participationId === id && key === is.id))
  for (const move of moves) {
    const fact = { part: MISSED_PART, key: move.is.id, value: last.number }
    const notes = knowingLast(move.awayIds, move).map((id) => [id, [fact]] as const)
    if (notes.length > 0) await recordHeard(writing.tx, "", notes, writing.now)
  }
  const owed = [
    ...moves.flatMap((move) => knowingLast(move.ids, move).map((id) => ({ id, move, heard: last.number }))),
    ...(await takeOwedMoves(writing, plan, missed)),
  ]
  await tellMoves(writing, owed, { key: staffRound(versionId), ...sending })
}

/** Tells the staff whose leave has ended of the moves that they have missed. Callers check permissions. */
export async function tellReturnedStaff(writing: Writing): Promise<void> {
  const missed = await loadMissedMoves(writing)
  const published = missed.length > 0 && (await latestPublished(writing.tx, writing.event.id))
  if (!published) return
  const owed = await takeOwedMoves(writing, published.snapshot, missed)
  await tellMoves(writing, owed, { key: staffRound(newId()), madeBy: [] })
}
