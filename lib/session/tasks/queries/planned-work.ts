import { max } from "date-fns"
import type { CurrentEvent, Waiting, WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { eventIn, idsWhere } from "@/lib/core/events/queries/current"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { presenceOfPeople } from "@/lib/core/presence/queries/presence"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { dayOf, instantOf, midnightOf, shortDay } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayPlanTasks } from "../policy"
import { ATTENTION_REASONS, dueSoonLimit, findAttentionReason } from "../rules/attention"
import { loadIdleTasks } from "./idle"
import { STILL_TO_DO, taskRecords } from "./tasks"

/** A row names so many tasks, and counts the rest. */
export const NAMED = 3

const CODES = {
  ownerAway: "tasks_owner_away",
  overdue: "tasks_overdue",
  unownedSoon: "tasks_unowned",
  unconfirmed: "tasks_unconfirmed",
}

/** One row for each reason that these tasks give. Work that is all the reader's own is left to their own rows. */
async function loadRows(
  { now, locale, personId }: WaitingInput,
  { id: eventId, zone }: CurrentEvent,
  ids: readonly string[],
): Promise<WaitingItem[]> {
  const records = await taskRecords(eventId, db(), ids)
  const presenceOf = await presenceOfPeople([...new Set(records.flatMap(({ ownerId }) => ownerId ?? []))])
  const isOwnerAway = ({ ownerId, dueAt }: (typeof records)[number]): boolean =>
    ownerId !== null && absentOf([ownerId], presenceOf(ownerId).presence, max([now, dueAt ?? now])).length > 0
  const byReason = groupedBy(records, (task) =>
    isOwnerAway(task) ? "ownerAway" : findAttentionReason(task, now, zone),
  )
  byReason.delete(null)
  if (byReason.size === 0) return []
  const places = await db().participation.findMany({
    where: { id: { in: [...new Set([...byReason.values()].flat().flatMap(({ ownerId }) => ownerId ?? []))] } },
    select: { id: true, personId: true, person: { select: { name: true } } },
  })
  const owners = new Map(places.map((place) => [place.id, place]))
  const t = wordsFor(locale, "tasks")
  const tonight = instantOf(dayOf(now, zone), "23:59", zone) ?? now
  return (["ownerAway", ...ATTENTION_REASONS] as const)
    .map((reason) => ({ reason, tasks: byReason.get(reason) ?? [] }))
    .filter(({ tasks }) => tasks.some(({ ownerId }) => owners.get(ownerId ?? "")?.personId !== personId))
    .map(({ reason, tasks }) => {
      const named = tasks.slice(0, NAMED).map(({ title, ownerId, dueAt }) => {
        const facts = [owners.get(ownerId ?? "")?.person.name, dueAt && shortDay(new Date(dueAt), zone, locale)]
        const known = facts.filter(Boolean).join(" · ")
        return known ? t("waiting.named", { title, facts: known }) : title
      })
      const first = tasks[0]?.dueAt ? new Date(tasks[0].dueAt) : tonight
      return {
        code: CODES[reason],
        id: eventId,
        // A confirmation is late already, however far off the work is.
        due: reason === "unconfirmed" && first > tonight ? tonight : first,
        kind: t("waiting.kind"),
        sentence: t(`waiting.${reason}`, { count: tasks.length }),
        detail: t("waiting.some", { tasks: listed(named, locale), more: tasks.length - named.length }),
        href: `/events/${eventId}/tasks${reason === "ownerAway" ? "" : `?show=${reason}`}`,
        button: t(reason === "unownedSoon" || reason === "ownerAway" ? "waiting.assign" : "waiting.work"),
        marks: "tasks",
        eventId,
      }
    })
}

/** For whoever plans an event's tasks: its work whose owner is away, or that is overdue, due soon without an owner, or unconfirmed. */
export const plannedWork: Waiting = async (input) => {
  const { actor, now, zone, events } = input
  const eventIds = idsWhere(events, ({ id, membership }) => id !== OFFICE_ID && mayPlanTasks(actor, membership))
  if (eventIds.length === 0) return []
  // Wide enough for every event's zone. `findAttentionReason` decides.
  const zones = [...new Set([zone, ...[...events.values()].map((event) => event.zone)])]
  const latest = (limit: typeof midnightOf): Date => new Date(Math.max(...zones.map((each) => +limit(now, each))))
  const candidates = await db().task.findMany({
    where: {
      ...STILL_TO_DO,
      eventId: { in: eventIds },
      OR: [
        { dueAt: { lt: now } },
        { owner: { presence: { some: { decision: "APPROVED", noticeId: null, endedAt: null } } } },
        { ownerId: null, dueAt: { lte: latest(dueSoonLimit) } },
        { status: "OPEN", needsAccepting: true, assignedAt: { lt: latest(midnightOf) } },
      ],
    },
    select: { id: true, eventId: true },
    orderBy: { eventId: "asc" },
  })
  if (candidates.length === 0) return []
  const { moot, deferred } = await loadIdleTasks([...new Set(candidates.map(({ eventId }) => eventId))], now)
  const byEvent = groupedBy(
    candidates.filter(({ id }) => !moot.has(id)),
    ({ eventId }) => eventId,
  )
  const rows = [...byEvent]
    .map(([eventId, tasks]) => ({ event: eventIn(events, eventId), ids: tasks.map(({ id }) => id) }))
    .filter(({ ids }) => ids.some((id) => !deferred.has(id)))
    .map(({ event, ids }) => loadRows(input, event, ids))
  return (await Promise.all(rows)).flat()
}
