import { mayRunEvent, RUNS_EVENT } from "@/lib/core/events/policy"
import { visibleEvents } from "@/lib/core/events/queries/list"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { db } from "@/lib/platform/db"
import { filingYear } from "../rules/numbers"
import { archivePageData } from "./page-data"

/** A filter for the events whose archives the actor may see. */
export function eventsRunBy(actor: UserActor): Prisma.EventWhereInput {
  if (mayRunEvent(actor, { areas: [] })) return visibleEvents(actor)
  const holds = { members: { some: { userId: actor.id, areas: { has: RUNS_EVENT } } } }
  return mayRunEvent(actor, { areas: [RUNS_EVENT] }) ? holds : { id: "" }
}

/** Events that have papers to be kept for good: published sessions, and the published meetings of a body. */
export const TO_BE_KEPT = {
  OR: [{ kind: "event" }, { kind: "meeting", bodyId: { not: null } }],
  versions: { some: { status: "PUBLISHED" } },
  meetings: { some: { cancelledAt: null } },
} satisfies Prisma.EventWhereInput

/** Those of them that are over and have no archive, or only one made before their end. Callers check permissions. */
export async function unarchivedEvents(today: string): Promise<{ id: string; title: string }[]> {
  const events = await db().event.findMany({
    where: { ...TO_BE_KEPT, endsOn: { lt: today } },
    select: { id: true, title: true, endsOn: true, archive: { select: { madeAt: true } } },
    orderBy: { endsOn: "asc" },
  })
  return events.filter(({ endsOn, archive }) => !archive?.madeAt || archive.madeAt.toISOString() < endsOn)
}

type ArchiveRow = Record<"id" | "title" | "startsOn" | "endsOn", string> & {
  state: "filed" | "behind" | "notFiled"
  missing: number | null
  items: number
}

/** The events of one year that are archived or ought to be, latest first, and the years that have any. By default the latest year. */
export async function archivesOfYear(
  actor: UserActor,
  today: string,
  when: { now: Date; locale: Locale },
  asked?: number,
) {
  const filed = { archive: { madeAt: { not: null } } }
  const due = { endsOn: { lte: today }, OR: [{ kind: "event" }, TO_BE_KEPT] }
  const events = await db().event.findMany({
    where: { AND: [eventsRunBy(actor), { OR: [filed, due] }] },
    select: {
      id: true,
      title: true,
      startsOn: true,
      endsOn: true,
      archive: { select: { madeAt: true } },
    },
    orderBy: [{ startsOn: "desc" }, { id: "desc" }],
  })
  const years = [...new Set(events.map(({ endsOn }) => filingYear(endsOn)))]
  const year = asked ?? years[0]
  const shown = events.filter(({ endsOn }) => filingYear(endsOn) === year)
  const rows: ArchiveRow[] = []
  // Each asks all nouns for their papers, so one after the other.
  for (const { archive, ...event } of shown) {
    const page = archive?.madeAt ? await archivePageData(actor, event.id, when) : null
    const state = page ? (page.isBehind ? "behind" : "filed") : "notFiled"
    rows.push({ ...event, state, missing: page?.missingCount ?? null, items: page?.items.length ?? 0 })
  }
  return { years, year, rows }
}
