import type { Writing } from "@/lib/core/contracts/change"
import { type HeardValue, STAFF_PART } from "@/lib/core/notices/schema/heard"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { loadStaffMoves, type StaffMove } from "../queries/staff-news"
import { staffRound } from "../rules/staff-news"

type Version = { readonly versionId: string; readonly madeBy: readonly string[]; readonly urgentBy?: string }

/** Tells the staff of the meetings that a version moves or cancels. `last`: the version before it. Callers check permissions. */
export async function tellStaff(
  { tx, event, now }: Writing,
  last: { readonly number: number; readonly snapshot: PlanSnapshot },
  plan: PlanSnapshot,
  { versionId, ...sending }: Version,
): Promise<void> {
  const moves = (await loadStaffMoves({ tx, event, plan, now }, [last.snapshot])).flat()
  const to = [...new Set(moves.flatMap(({ ids }) => [...ids]))]
  if (to.length === 0) return
  const movesFor = (id: string): StaffMove[] => moves.filter(({ ids }) => ids.has(id))
  const words = (locale: Locale, id: string): ToldWords => ({
    title: wordsFor(locale, "tasks")("staffNews.title"),
    body: "",
    lines: movesFor(id).map(({ word }) => word(locale)),
    until: movesFor(id).map(({ was, is }) =>
      Math.max(...[was, is].map(({ endsAt }) => toMinutes(new Date(endsAt ?? now)))),
    ),
  })
  const heard = (id: string): HeardValue[] =>
    movesFor(id).map(({ is }) => ({ part: STAFF_PART, key: is.id, value: last.number }))
  await tellPeople(tx, event, { key: staffRound(versionId), to, words, heard, ...sending }, now)
}
