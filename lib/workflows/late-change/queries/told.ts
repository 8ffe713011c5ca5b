import { routedPeople } from "@/lib/core/channels/queries"
import { hasOpenChannel } from "@/lib/core/channels/rules"
import type { Writing } from "@/lib/core/contracts/change"
import { actorId } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { frozenPlan, latestPublished } from "@/lib/session/itineraries/queries/versions"
import { diffSnapshots } from "@/lib/session/itineraries/rules/diff"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import {
  loadChangesToTell,
  loadToldIds,
  movedWithMeetings,
  stepOf,
  withoutMakers,
} from "@/lib/workflows/publishing/queries/addressees"
import { concernedByDays } from "@/lib/workflows/publishing/queries/event-days"
import { expectedLines, withTold } from "@/lib/workflows/publishing/queries/late-told"
import { loadUnpublishedReturns } from "@/lib/workflows/publishing/queries/missed-on-leave"
import { withLateChanges } from "@/lib/workflows/publishing/rules/limited"
import { recordOf, touchedBy } from "../rules/record"
import { several } from "../rules/several"
import { NEWCOMER } from "../rules/suppose"
import type { WhatHappened } from "../schema"
import type { ToldLine } from "../schema/lines"
import { unpublishedRecords } from "./unpublished"
import type { WorkedOut } from "./work-out"

/** The draft of these meetings as the change would leave it. */
async function supposedDraft(
  { read, after, lines }: WorkedOut,
  meetingIds: ReadonlySet<string>,
): Promise<PlanSnapshot> {
  const meetings = after.meetings.filter(({ id }) => meetingIds.has(id))
  const roster = async () => ({ ...(await read.roster()), participants: [...after.participants] })
  const draft = await draftPlan(db(), read.event, { ...read, meetings, roster }, after.presence)
  const seating = draft.seating.map((plan) => {
    const cards = lines.seats.find(({ meetingId }) => meetingId === plan.meetingId)?.cards ?? []
    const moved = new Set(cards.map(({ participationId }) => participationId))
    const staying = plan.seats.filter(({ participationId }) => !moved.has(participationId))
    return {
      ...plan,
      seats: [...staying, ...cards.flatMap(({ participationId, to }) => (to ? { ...to, participationId } : []))],
    }
  })
  return { ...draft, seating }
}

/**
 * The ids of those whom this change will tell, found as publishing finds them: everybody whose schedule differs,
 * and whom an answer names. Changes that go along count as published. Before the first version, only a request is answered.
 */
async function toldIds(happened: WhatHappened, worked: WorkedOut, makerId: string): Promise<Set<string>> {
  const eventId = worked.read.event.id
  const published = await latestPublished(db(), eventId)
  if (!published) return new Set(worked.request ? [worked.subject.id] : [])
  const newcomerId = worked.substitute?.id ?? worked.after.participants.find(({ id }) => id === NEWCOMER)?.id ?? null
  const own = recordOf(happened, worked, {
    presenceId: null,
    ranks: [],
    details: null,
    group: null,
    hadBlockers: [],
    planMarks: {},
    answers: [],
    told: [],
    newcomerId,
  })
  const others = (await unpublishedRecords(db(), eventId)).map(({ record }) => record)
  const { event } = worked.read
  const reading = { tx: db(), event, now: clock.now() }
  const returns = await loadUnpublishedReturns(reading, published.snapshot)
  const base =
    others.length + returns.length > 0
      ? withLateChanges(published.snapshot, await draftPlan(db(), event, worked.read), touchedBy(others, returns))
      : published.snapshot
  const touched = touchedBy([own])
  const old = { ...base, meetings: base.meetings.filter(({ id }) => touched.meetingIds.has(id)) }
  const draft = await supposedDraft(worked, touched.meetingIds)
  const after = withLateChanges(old, draft, touched)
  const moved =
    touched.movedIds.size > 0 ? await movedWithMeetings(reading, base, withLateChanges(base, draft, touched)) : []
  const answered = [...worked.beforeSeats, ...worked.afterSeats].flatMap(expectedLines)
  const changes = withTold(diffSnapshots(old, after), [...answered, ...moved])
  const news = await loadChangesToTell(reading, { before: old, after, changes })
  const ids = [...news.keys(), ...(worked.days ? concernedByDays(base, base, reading.now) : [])]
  return withoutMakers(reading, ids, [makerId])
}

/** What the returns from leave that the next version takes along change for people, and who is told of it. */
async function loadReturnEffects(
  { read }: WorkedOut,
  makerId: string,
): Promise<{ ids: string[]; reseatedIds?: string[] }> {
  const reading = { tx: db(), event: read.event, now: clock.now() }
  const before = (await latestPublished(db(), read.event.id))?.snapshot
  const returns = before ? await loadUnpublishedReturns(reading, before) : []
  if (!before || returns.length === 0) return { ids: [] }
  const after = withLateChanges(before, await draftPlan(db(), read.event, read), touchedBy([], returns))
  const step = await stepOf(reading, { before, after, changeIds: [] })
  const reseated = [...step.changes].filter(([, own]) => own.some(({ code }) => code === "seat_changed"))
  return { ids: [...(await loadToldIds(reading, step, [makerId]))], reseatedIds: reseated.map(([id]) => id) }
}

/** Who will hear of a change, and how. Callers check permissions. */
export async function toldLine(happened: WhatHappened, worked: WorkedOut, makerId: string): Promise<ToldLine> {
  const returns = await loadReturnEffects(worked, makerId)
  const ids = new Set([...(await toldIds(happened, worked, makerId)), ...returns.ids])
  const routed = await routedPeople(db(), worked.read.event.id, [...ids])
  const living = new Set(routed.people.map(({ id }) => id))
  const mailsNewcomer = ids.has(NEWCOMER) && routed.open.has("mail")
  const hasAddress = worked.substitute?.hasEmail ?? ("email" in happened && happened.email !== "")
  return {
    ...several(worked.after.participants.filter(({ id }) => living.has(id) || (id === NEWCOMER && ids.has(id)))),
    mailed:
      routed.people.filter(({ route }) => hasOpenChannel(routed.open, route)).length +
      Number(mailsNewcomer && hasAddress),
    mailsNewcomer: mailsNewcomer && !hasAddress,
    reseatedIds: returns.reseatedIds,
  }
}

/** The ids of those whom a proposed version will tell. Nobody, once it is published. Callers check permissions. */
export async function toldByVersion(reading: Writing, versionId: string): Promise<string[]> {
  const { tx } = reading
  const eventId = reading.event.id
  const version = await tx.planVersion.findFirst({
    where: { id: versionId, status: "PROPOSED" },
    select: { lateChangeIds: true, authorId: true },
  })
  const plan = version && (await frozenPlan(tx, eventId, versionId))
  const published = plan && (await latestPublished(tx, eventId))
  if (!version || !plan || !published) return []
  const step = await stepOf(reading, { before: published.snapshot, after: plan, changeIds: version.lateChangeIds })
  return [...(await loadToldIds(reading, step, [version.authorId, actorId(reading.actor)]))]
}
