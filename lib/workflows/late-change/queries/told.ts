import { routedPeople } from "@/lib/core/channels/queries"
import { hasOpenChannel } from "@/lib/core/channels/rules"
import { db, type Tx } from "@/lib/platform/db"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { frozenPlan, latestPublished } from "@/lib/session/itineraries/queries/versions"
import { diffSnapshots } from "@/lib/session/itineraries/rules/diff"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { toldByLateChanges } from "@/lib/workflows/publishing/queries/late-told"
import { withLateChanges } from "@/lib/workflows/publishing/rules/limited"
import { recordOf, touchedBy } from "../rules/record"
import { several } from "../rules/several"
import { NEWCOMER } from "../rules/suppose"
import type { WhatHappened } from "../schema"
import type { ToldLine } from "../schema/lines"
import { recordFormat } from "../schema/record"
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
 * The ids of those whom the version with this change will tell, found as publishing finds them: everybody whose schedule differs,
 * and whom an answer names. Changes that wait to be checked go along. Nobody is told before the first version.
 */
async function toldIds(happened: WhatHappened, worked: WorkedOut): Promise<Set<string>> {
  const eventId = worked.read.event.id
  const published = await latestPublished(db(), eventId)
  if (!published) return new Set()
  const { lateChangeIds = [] } =
    (await db().planVersion.findFirst({
      where: { eventId, status: { in: ["PROPOSED", "CHECKED"] } },
      select: { lateChangeIds: true },
    })) ?? {}
  const waiting = await db().lateChange.findMany({ where: { id: { in: lateChangeIds } }, select: { record: true } })
  const newcomerId = worked.after.participants.find(({ id }) => id === NEWCOMER)?.id ?? null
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
  const touched = touchedBy([own, ...waiting.map(({ record }) => recordFormat.open(record))])
  const old = {
    ...published.snapshot,
    meetings: published.snapshot.meetings.filter(({ id }) => touched.meetingIds.has(id)),
  }
  return new Set([
    ...diffSnapshots(old, withLateChanges(old, await supposedDraft(worked, touched.meetingIds), touched)).keys(),
    ...[...worked.beforeSeats, ...worked.afterSeats].flatMap(({ told = [] }) => told.map(({ id }) => id)),
    ...(await toldByLateChanges(db(), lateChangeIds)).keys(),
  ])
}

/** Who will hear of a change, and how. Callers check permissions. */
export async function toldLine(happened: WhatHappened, worked: WorkedOut): Promise<ToldLine> {
  const ids = await toldIds(happened, worked)
  const routed = await routedPeople(db(), worked.read.event.id, [...ids])
  const mailsNewcomer = ids.has(NEWCOMER) && routed.open.has("mail")
  const hasAddress = "email" in happened && happened.email !== ""
  return {
    ...several(worked.after.participants.filter(({ id }) => ids.has(id))),
    mailed:
      routed.people.filter(({ route }) => hasOpenChannel(routed.open, route)).length +
      Number(mailsNewcomer && hasAddress),
    mailsNewcomer: mailsNewcomer && !hasAddress,
  }
}

/** The ids of those whom a proposed version will tell. Nobody, once it is published. Callers check permissions. */
export async function toldByVersion(tx: Tx, eventId: string, versionId: string): Promise<string[]> {
  const version = await tx.planVersion.findFirst({
    where: { id: versionId, status: "PROPOSED" },
    select: { lateChangeIds: true },
  })
  const plan = version && (await frozenPlan(tx, eventId, versionId))
  const published = plan && (await latestPublished(tx, eventId))
  if (!version || !plan || !published) return []
  const remarks = await toldByLateChanges(tx, version.lateChangeIds)
  return [...new Set([...diffSnapshots(published.snapshot, plan).keys(), ...remarks.keys()])]
}
