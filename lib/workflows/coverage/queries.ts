import type { CoverageColumn, Covered } from "@/lib/core/contracts/coverage"
import { mayEditArea, mayReadFindings } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { answersInUse } from "@/lib/core/office/queries/areas"
import { hasLeftList } from "@/lib/core/people/rules/entry-kind"
import { isHere, occasionsOfDay, occasionsOfEvent } from "@/lib/core/presence/rules/is-here"
import type { UserActor } from "@/lib/kernel/actor"
import type { Interval } from "@/lib/kernel/interval"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { textIn } from "@/lib/kernel/worded"
import { costOfOneMore } from "@/lib/logistics/costs/rules/sums"
import { db } from "@/lib/platform/db"
import { unannouncedIn } from "@/lib/session/itineraries/queries/unannounced"
import { areaLeadsOf } from "@/lib/session/tasks/queries/tasks"
import { COVERAGE } from "@/lib/workflows/nouns/answers/coverage"
import { snapshotForPage } from "@/lib/workflows/readiness/queries/stream"
import type { EventSnapshot } from "@/lib/workflows/readiness/rules/registry"
import { maySeeCells, rightFor } from "./policy"
import { coverTable, type GroupCover, holesOf, type PersonCover } from "./rules"
import type { CoverageView } from "./schema"

/** Of a group that is not opened, so many people with holes are named. */
const NAMED = 5

type When = { readonly now: Date; readonly locale: Locale }
export type ReadColumn = { readonly column: CoverageColumn; readonly covered: Covered }

/** The columns of all nouns, in their order. Callers check permissions. */
export async function readColumns(
  event: EventHead,
  snapshot: EventSnapshot,
  day: Interval | null,
  when: When,
): Promise<ReadColumn[]> {
  const columns = (await answersInUse(COVERAGE)).flat().sort((a, b) => a.order - b.order)
  const unannounced = (await unannouncedIn(db(), event, snapshot.meetings)) ?? new Set<string>()
  return Promise.all(
    columns.map(async (column) => ({
      column,
      covered: await column.read({ event, day, unannounced, ...when }, snapshot),
    })),
  )
}

/** One person's holes, each with its owner and the ways to fill it. */
async function holesWithFillings(
  { person, covers }: PersonCover,
  columns: readonly ReadColumn[],
  snapshot: EventSnapshot,
  locale: Locale,
) {
  const leads = await areaLeadsOf(snapshot.event.id)
  const open = columns.filter((_, at) => covers[at] === "hole")
  return Promise.all(
    open.map(async ({ column: { key, area, page, label }, covered }) => ({
      column: key,
      area,
      label: label(locale),
      page: `/events/${snapshot.event.id}/${page}`,
      owner: listedAs(snapshot.participants, leads.find((lead) => lead.area === area)?.ownerId ?? "")?.name ?? "",
      fillings: ((await covered.fillings?.(person.id)) ?? []).map(({ words, because, ...filling }) => ({
        ...filling,
        words: textIn(words, locale),
        because: because ? textIn(because, locale) : "",
      })),
    })),
  )
}

/** 保障总表. Those who are away for its day, or for the rest of the event, are not in it. Null when the actor may not read the event's findings. */
export async function coverageFor(actor: UserActor, eventId: string, view: CoverageView, when: When) {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadFindings(actor)) return null
  const { event, membership } = access
  const snapshot = await snapshotForPage(event)
  const days = eventDays(event)
  const day = days.find(({ iso }) => iso === view.day) ?? null
  const columns = await readColumns(event, snapshot, day, when)
  const since = days.some(({ to }) => to > toMinutes(when.now)) ? when.now : undefined
  const occasions = day ? occasionsOfDay(day, snapshot.meetings) : occasionsOfEvent(event, snapshot.meetings, since)
  const table = coverTable(
    snapshot.participants.filter(({ id }) => isHere(snapshot.presence, id, occasions)),
    columns.map(({ covered }) => covered),
  )
  const everybody = table.flatMap(({ people }) => people)
  const lacking = everybody.filter((covered) => holesOf(covered) > 0)
  const withWords = maySeeCells(actor, membership)
  const line = ({ person: { id, name }, covers }: PersonCover) => ({
    id,
    name,
    cells: covers.map((cover, at) => ({
      cover,
      text: withWords && cover !== "none" ? (columns[at]?.covered.textOf(id) ?? "") : "",
    })),
  })
  const groupLine = ({ key, people, counts }: GroupCover) => {
    const named = key === view.group ? people : people.filter((covered) => holesOf(covered) > 0).slice(0, NAMED)
    const { groupName = "", category = "DEPUTY" } = people[0]?.person ?? {}
    return { key, groupName, category, size: people.length, counts, people: named.map(line) }
  }
  const chosen = everybody.find(({ person }) => person.id === view.person) ?? lacking[0]
  const holes = chosen && withWords ? await holesWithFillings(chosen, columns, snapshot, when.locale) : []
  const firstFen = holes.reduce((sum, { fillings }) => sum + (fillings[0]?.fen ?? 0), 0)
  const may = ({ area }: Pick<CoverageColumn, "area">): boolean => mayEditArea(actor, membership, rightFor(area))
  const left = columns.flatMap(({ column, covered: { leftBehind } }) =>
    leftBehind?.ids.length ? { ...leftBehind, column } : [],
  )
  return {
    event,
    days: days.map(({ iso, from }) => ({ iso, from })),
    day: day?.iso ?? "",
    columns: columns.map(({ column: { key, page, label } }) => ({ key, page, label: label(when.locale) })),
    groups: table.map(groupLine),
    total: {
      people: everybody.length,
      lacking: lacking.length,
      holes: lacking.reduce((sum, covered) => sum + holesOf(covered), 0),
      waiting: everybody.filter(({ covers }) => covers.includes("waiting") && !covers.includes("hole")).length,
      away: snapshot.participants.filter(
        (person) => !hasLeftList(person) && !isHere(snapshot.presence, person.id, occasions),
      ).length,
    },
    chosen:
      chosen && withWords ? { person: chosen.person, holes: holes.map((hole) => ({ ...hole, may: may(hole) })) } : null,
    withinQuota: costOfOneMore(snapshot, firstFen)?.withinQuota ?? null,
    leftBehind: {
      names: [...new Set(left.flatMap(({ ids }) => ids))].flatMap(
        (id) => listedAs(snapshot.participants, id)?.name ?? [],
      ),
      texts: left.map(({ text }) => text),
      may: left.some(({ column }) => may(column)),
    },
  }
}
export type CoveragePageData = NonNullable<Awaited<ReturnType<typeof coverageFor>>>
