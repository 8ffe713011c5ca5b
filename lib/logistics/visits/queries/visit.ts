import { requestsOfOrigin } from "@/lib/cars/cars/queries/requests"
import { OPEN_PLACES } from "@/lib/cars/cars/schema/fleet"
import { mayRunEvent, maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { columnsRead, readEventRows } from "@/lib/core/events/queries/rows"
import { type EventHead, isVisit } from "@/lib/core/events/schema"
import { coverAmong } from "@/lib/core/findings/rules/cover"
import { findAll } from "@/lib/core/findings/rules/find"
import type { Finding } from "@/lib/core/findings/schema"
import { severitiesOf } from "@/lib/core/office/queries/settings"
import { participantsOf } from "@/lib/core/people/queries/participants"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { costItemsOf, statementOf } from "@/lib/logistics/costs/queries/statements"
import { fareDifference } from "@/lib/logistics/costs/rules/sums"
import { costTables } from "@/lib/logistics/costs/tables"
import { bedsOf } from "@/lib/logistics/lodging/queries/lodging"
import { mealTables } from "@/lib/logistics/meals/tables"
import { db, type Tx } from "@/lib/platform/db"
import { type WaivedBy, waiversInForce } from "@/lib/schedule/conflicts/queries/waivers"
import { visitChecks } from "../checks"
import { visitFacts } from "../facts"
import { HELPER_ROLES, mayReadVisits } from "../policy"
import { RIDE_ORIGIN, type Visit } from "../schema"
import { visitTables } from "../tables"
import { calledDepartures } from "./roll-call"
import { installation } from "./surroundings"

const TABLES = { ...mealTables, ...costTables, ...visitTables }
const COLUMNS = columnsRead(TABLES, [visitFacts])

/** A visit as its checks read it. Null for any other event. Callers check permissions. */
export async function visitOf(event: EventHead, tx: Tx = db()): Promise<Visit | null> {
  if (!isVisit(event)) return null
  const rows = await readEventRows(TABLES, event.id, { columns: COLUMNS, tx })
  const context = { event, participants: await participantsOf(event.id, tx), lodging: await bedsOf(event.id, tx) }
  return visitFacts.of(rows, context, await installation(tx, context, rows)).visit
}

export type VisitFinding = Finding & { readonly waived: WaivedBy | null }

/** What the rules of visits find, with the severities that the office has chosen. Callers check permissions. */
export async function visitFindings(event: EventHead, visit: Visit, now: Date, tx: Tx = db()): Promise<VisitFinding[]> {
  const found = findAll([visitChecks], { event, visit, now: toMinutes(now) }, await severitiesOf(event, tx))
  const waiverOf = coverAmong([...(await waiversInForce(event.id, tx, now)).values()])
  return found.map((finding) => ({ ...finding, waived: waiverOf(finding) ?? null }))
}

/** What the forms of a visit offer. */
async function choicesFor(eventId: string) {
  const [places, rooms, hotels, users] = await Promise.all([
    db().place.findMany({ where: OPEN_PLACES, select: { name: true }, orderBy: { name: "asc" } }),
    db().room.findMany({ select: { name: true }, distinct: ["name"], orderBy: { name: "asc" } }),
    db().hotel.findMany({ select: { name: true }, distinct: ["name"], orderBy: { name: "asc" } }),
    db().user.findMany({
      where: { disabledAt: null, role: { in: [...HELPER_ROLES] } },
      select: { id: true, displayName: true, role: true, memberships: { where: { eventId }, select: { id: true } } },
      orderBy: { displayName: "asc" },
    }),
  ])
  return {
    carPlaces: places.map(({ name }) => name),
    placeNames: [...new Set([...rooms, ...places].map(({ name }) => name))],
    hotelNames: hotels.map(({ name }) => name),
    accounts: users.map(({ id, displayName: name, role, memberships }) => ({
      id,
      name,
      role,
      isMember: memberships.length > 0,
    })),
  }
}

/** The page of a visit. Null when there is none that the actor may see. */
export async function visitFor(actor: UserActor, eventId: string, now: Date) {
  const access = mayReadVisits(actor) ? await eventFor(actor, eventId) : null
  const visit = access && (await visitOf(access.event))
  if (!access || !visit) return null
  const { event, membership } = access
  const mayRun = mayRunEvent(actor, membership)
  const [findings, requests, items, settlement, decides, choices, bus] = await Promise.all([
    visitFindings(event, visit, now),
    requestsOfOrigin(db(), RIDE_ORIGIN, [eventId]),
    costItemsOf(eventId),
    statementOf(eventId, "settlement"),
    db().visitApproval.count({ where: { eventId, state: "asked", approverId: actor.id } }),
    choicesFor(eventId),
    db().bus.findFirst({ where: { eventId }, select: { leaderId: true } }),
  ])
  const seesPhones = maySeePersonalData(actor, membership)
  return {
    event,
    visit: seesPhones ? visit : { ...visit, contact: "" },
    findings,
    requests,
    items,
    settlement,
    faresDifferFen: settlement ? fareDifference(settlement.lines, visit.trips) : 0,
    choices,
    busLeaderId: bus?.leaderId ?? "",
    departures: bus?.leaderId ? await calledDepartures(event, visit, requests) : [],
    seesPhones,
    mayRun,
    mayEdit: mayRun && visit.state !== "settled" && visit.state !== "cancelled",
    mayDecide: decides > 0 && visit.state === "asked",
  }
}
export type VisitPageData = NonNullable<Awaited<ReturnType<typeof visitFor>>>

/** The scan of the letter. Callers check permissions. */
export const letterFileOf = (eventId: string) =>
  db().visitLetter.findUnique({ where: { eventId }, select: { file: true, fileName: true } })
