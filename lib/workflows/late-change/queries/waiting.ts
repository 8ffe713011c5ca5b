import type { CurrentEvent, Waiting, WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { mayRunEvent } from "@/lib/core/events/policy"
import { eventIn, idsWhere } from "@/lib/core/events/queries/current"
import { eventSettings, isSmallMeeting, publishesDirectly } from "@/lib/core/events/schema"
import { barredAbsences } from "@/lib/core/presence/queries/bars"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { absentOf, type Presence } from "@/lib/core/presence/rules/at-meeting"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { PLAN_KEY, storedPlan } from "@/lib/session/itineraries/queries/stored-plan"
import { recordFormat } from "../schema/record"
import { requestsForDesk } from "./requests"
import { changesToReview, returnsToPublish } from "./to-review"

/** An absence that may no longer hold. `changeId`: the late change that has carried it out and still stands. */
type Lapsed = {
  id: string
  eventId: string
  who: string
  name: string
  stands: boolean
  changeId: string | null
  record: unknown
}

/** Absences that have ended or are no longer approved, that a later yes may override, or that were entered for want of a mandate. */
const lapsedIn = (eventIds: readonly string[]): Promise<Lapsed[]> => db().$queryRaw`
  SELECT absence.id, place."eventId", place.id AS who, person.name, change.id AS "changeId", change.record,
    absence.decision = 'APPROVED' AND absence."endedAt" IS NULL AS stands
  FROM "Presence" absence JOIN "Participation" place ON place.id = absence."participationId"
    JOIN "Person" person ON person.id = place."personId"
    LEFT JOIN "LateChange" change ON change."eventId" = place."eventId" AND change."undoneAt" IS NULL
      AND absence.id = COALESCE(change.record->>'presenceId', change.record->>'standingLeaveId')
  WHERE place."eventId" = ANY(${[...eventIds]}) AND absence."noticeId" IS NULL AND (absence.decision IN ('APPROVED', 'REFUSED') OR change.id IS NOT NULL) AND (
    absence.decision <> 'APPROVED' OR absence."endedAt" IS NOT NULL OR change.record->>'bar' IS NOT NULL OR EXISTS (
      SELECT FROM "Presence" WHERE "participationId" = place.id AND answer = 'ATTEND' AND "endedAt" IS NULL
        AND "saidAt" > absence."saidAt"))
  ORDER BY change.at, change.id, place.id`

const comesTo = (presence: Presence, who: string, meetingId: string, startsAt: string | null): boolean =>
  absentOf([who], presence, { meetingId, startsAt: startsAt === null ? null : new Date(startsAt) }).length === 0

/** The late changes for a lost mandate that has been restored. Their undo gives seats and roles back, and sends that for publication. */
async function changesToUndo(eventId: string, lapsed: readonly Lapsed[]): Promise<Lapsed[]> {
  const changes = lapsed.filter(({ changeId, stands, record }) => changeId && stands && recordFormat.open(record).bar)
  const barred = changes.length > 0 ? await barredAbsences({ eventIds: [eventId] }) : new Map()
  return changes.filter(({ id }) => !barred.has(id))
}

/** Those who come again, and have a seat neither in the published version nor in one that waits to be checked. */
async function seatsToReturn(
  { id: eventId, closedIds }: CurrentEvent,
  lapsed: readonly Lapsed[],
  presence: Presence,
  { now, locale }: WaitingInput,
): Promise<WaitingItem[]> {
  if (lapsed.length === 0) return []
  const version = await db().planVersion.findFirst({
    where: { eventId, status: { in: ["PROPOSED", "CHECKED", "PUBLISHED"] } },
    orderBy: { number: { sort: "desc", nulls: "first" } },
    select: { ...PLAN_KEY, event: { select: { kind: true, settings: true } } },
  })
  if (!version) return []
  const plan = await storedPlan(db(), version)
  const names = new Map(lapsed.map(({ who, name }) => [who, name]))
  const drafted = await db().seatAssignment.findMany({
    where: { participationId: { in: [...names.keys()] } },
    select: { participationId: true, plan: { select: { meetingId: true } } },
  })
  const coming = plan.meetings
    .filter(({ id, cancelled, startsAt }) => !cancelled && !closedIds.includes(id) && new Date(startsAt ?? 0) > now)
    .sort((a, b) => Date.parse(a.startsAt ?? "") - Date.parse(b.startsAt ?? ""))
  const t = wordsFor(locale, "lateChange.seatToReturn")
  const direct = String(publishesDirectly({ ...version.event, settings: eventSettings.parse(version.event.settings) }))
  return [...names].flatMap(([who, name]): WaitingItem[] => {
    const isOwn = ({ participationId }: { participationId: string }): boolean => participationId === who
    const isDrafted = (id: string): boolean => drafted.some((seat) => isOwn(seat) && seat.plan.meetingId === id)
    const unseated = coming.filter(({ id, startsAt, attend, chair, speak, away = [] }) => {
      const seats = plan.seating.find(({ meetingId }) => meetingId === id)?.seats
      if (!seats || seats.some(isOwn) || !comesTo(presence, who, id, startsAt)) return false
      return isDrafted(id) || (away.some(isOwn) && [...attend, ...chair, ...speak].includes(who))
    })
    const [first] = unseated
    if (!first) return []
    const undrafted = unseated.find(({ id }) => !isDrafted(id))
    // The review takes back what a late change has done to the seats.
    const isRestored =
      !isSmallMeeting(version.event) && lapsed.some((absence) => absence.who === who && absence.changeId)
    const toSeat = isRestored ? undefined : undrafted
    const next = toSeat ? "seat" : "publish"
    const publishing = isSmallMeeting(version.event)
      ? `/meetings/${first.id}`
      : `/events/${eventId}/publish${isRestored ? `?only=${who}` : ""}`
    const titles = unseated.map(({ title }) => title)
    return [
      {
        code: "seat_to_return",
        id: who,
        goesFirst: true,
        due: new Date(first.startsAt ?? 0),
        kind: t("kind"),
        sentence: t("sentence", { name }),
        detail: t(`details.${isRestored && undrafted ? "review" : next}`, { meetings: listed(titles, locale), direct }),
        href: toSeat ? `/events/${eventId}/seating/${toSeat.id}` : publishing,
        button: t(`buttons.${next}`, { direct }),
        marks: toSeat ? "seating" : "publish",
        eventId,
      },
    ]
  })
}

async function itemsOf(event: CurrentEvent, lapsed: readonly Lapsed[], input: WaitingInput): Promise<WaitingItem[]> {
  const eventId = event.id
  const presence = await presenceOf(eventId)
  const toUndo = await changesToUndo(eventId, lapsed)
  const t = wordsFor(input.locale, "lateChange.comesAfterAll")
  const undos = toUndo.map(
    ({ changeId, name }): WaitingItem => ({
      code: "comes_after_all",
      id: String(changeId),
      due: event.due,
      goesFirst: true,
      kind: t("kind"),
      sentence: t("sentence", { name }),
      detail: t("detail"),
      href: `/events/${eventId}/change/${changeId}`,
      button: t("open"),
      marks: "change",
      eventId,
    }),
  )
  const returns = await returnsToPublish(event, input)
  const listedIds = [...toUndo.map(({ who }) => who), ...returns.map(({ id }) => id)]
  const others = lapsed.filter(({ who }) => !listedIds.includes(who))
  return [...undos, ...returns, ...(await seatsToReturn(event, others, presence, input))]
}

/** Late changes until they are reviewed, and people who come after all until they have their seats again in a version. */
export const waiting: Waiting = async (input) => {
  const { actor, now, events } = input
  const eventIds = idsWhere(
    events,
    (event) => event.endsOn >= dayOf(now, event.zone) && mayRunEvent(actor, event.membership),
  )
  if (eventIds.length === 0) return []
  const byEvent = [...groupedBy(await lapsedIn(eventIds), ({ eventId }) => eventId)]
  const items = await Promise.all([
    ...eventIds.map((id) => changesToReview(eventIn(events, id), input)),
    ...byEvent.map(([id, lapsed]) => itemsOf(eventIn(events, id), lapsed, input)),
  ])
  return items.flat()
}

/** The lines of `requests`. The button of one that is approved at the desk leads there in place of being pressed. */
export const leadingToDesk =
  (requests: Waiting): Waiting =>
  async (input) => {
    const { actor, events, now } = input
    const items = await requests(input)
    const asking = new Set(items.map(({ eventId }) => eventId))
    const eventIds = idsWhere(events, ({ id, membership }) => asking.has(id) && mayRunEvent(actor, membership))
    const found = await Promise.all(eventIds.map((id) => requestsForDesk(id, eventIn(events, id).closedIds, now)))
    const desks = new Map(found.flatMap((ofEvent) => [...ofEvent]))
    return items.map((item) => (desks.has(item.id) ? { ...item, press: undefined, leadsTo: desks.get(item.id) } : item))
  }
