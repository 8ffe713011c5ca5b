import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { rotaFor } from "@/lib/session/shifts/queries/page"
import { holderIdsOf, loadShifts } from "@/lib/session/shifts/queries/rota"
import { isLive, listConflicts, openPlaces } from "@/lib/session/shifts/rules/conflicts"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"

/** What a visitor finds of a demo's rota. */
export async function summariseRota(organiser: UserActor, eventId: string) {
  const now = clock.now()
  const { shifts, isSent } = await loadShifts(eventId)
  const { facts } = await rotaFor(organiser, eventId, now)
  const postsOf = (some: typeof shifts) => new Set(some.map(({ post }) => post))
  const unconfirmed = shifts.flatMap(({ holders }) => holders.filter(({ confirmed }) => !confirmed))
  const waiting = await waitingFor(organiser, now)
  return {
    isSent,
    isAhead: shifts.every((shift) => isLive(shift, toMinutes(now))),
    sharedPosts: postsOf(shifts.filter(({ holders }) => holders.length > 1)),
    followingPosts: postsOf(shifts.filter(({ meeting }) => meeting)),
    people: holderIdsOf(shifts).length,
    unconfirmed: new Set(unconfirmed.map(({ id }) => id)).size,
    openPlaces: shifts.reduce((sum, shift) => sum + openPlaces(shift), 0),
    conflicts: listConflicts(facts, toMinutes(now)),
    problems: (await db().problem.findMany()).map(({ text }) => ({
      text,
      waits: waiting.some((item) => JSON.stringify(item).includes(text)),
    })),
  }
}
