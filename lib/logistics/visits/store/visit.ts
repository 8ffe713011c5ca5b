import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import { decideDays } from "@/lib/core/events/rules/days"
import { eventSettings } from "@/lib/core/events/schema"
import { admit } from "@/lib/core/events/store/admit"
import { deleteEvent } from "@/lib/core/events/store/remove"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { UserActor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { watchTasks } from "@/lib/session/tasks/store/tell"
import { HELPER_ROLES, mayCreateVisits } from "../policy"
import type { VisitKind } from "../schema"
import type {
  cancelVisitInput,
  createVisitInput,
  shareVisitInput,
  updateVisitInput,
  VisitFields,
  visitInput,
} from "../schema/inputs"
import { followDays } from "./days"
import { releaseAll } from "./logistics"
import { inVisit } from "./open"

/** The same form that arrives again within this time was sent twice (milliseconds). */
const SENT_TWICE = 60_000

function eventColumns(kind: VisitKind, { title: given, unit, startsOn, endsOn: last }: VisitFields) {
  const title = given || wordsFor(officeLocale(), "visits")(`titleOf.${kind}`, { unit })
  const endsOn = last || startsOn
  const days = decideDays(startsOn, endsOn)
  if (days.ok) return accept({ title, shortTitle: [...title].slice(0, 40).join(""), startsOn, endsOn })
  return days.refusal.code === "event_too_long"
    ? refuse({ code: "visit_too_long", most: days.refusal.maximum, input: "endsOn" })
    : refuse({ code: "visit_ends_before_start", input: "endsOn" })
}

/** Makes a visit, which its maker and the administrators see. Refusals: not_allowed, visit_too_long, visit_ends_before_start. */
export const createVisit = (actor: UserActor, input: z.output<typeof createVisitInput>, now: Date) =>
  inTransaction<Outcome<{ eventId: string }>>(async (tx) => {
    if (!mayCreateVisits(actor)) return refuse({ code: "not_allowed" })
    const { kind, unit, purpose, contact } = input
    const columns = eventColumns(kind, input)
    if (!columns.ok) return columns
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended(${`create visit ${actor.id}`}, 0))`
    const lately = { createdAt: { gt: new Date(now.getTime() - SENT_TWICE) }, members: { some: { userId: actor.id } } }
    const twin = await tx.visit.findFirst({ where: { kind, unit, purpose, event: { ...columns.value, ...lately } } })
    if (twin) return accept({ eventId: twin.eventId })
    const { zone } = await officeSettingsOf(tx)
    const { id: eventId, title } = await tx.event.create({
      data: { ...columns.value, zone, kind: "visit", settings: eventSettings.parse({ meals: [] }), createdAt: now },
    })
    await tx.visit.create({ data: { eventId, kind, unit, purpose, contact, handlerName: actor.name } })
    const subject = { kind: "visit", id: eventId, title }
    await writeAudit(tx, actor, { eventId, action: "visit.create", subject, after: { ...columns.value, unit } })
    await admit(tx, actor, eventId, [actor.id])
    return accept({ eventId })
  })

/** Corrects who comes, why and when. Refusals: changed_meanwhile, and those of `createVisit` and `followDays`. */
export const updateVisit = (actor: UserActor, input: z.output<typeof updateVisitInput>, now: Date) =>
  inVisit(actor, input.eventId, now, async (open) => {
    const { tx, event, visit, audit } = open
    if (await isOutdated(tx, { kind: "visit", id: event.id }, visit.revision, input.revision))
      return refuse({ code: "changed_meanwhile" })
    const { eventId, unit, purpose, contact, handlerName } = input
    const usual = wordsFor(officeLocale(), "visits")(`titleOf.${visit.kind}`, { unit: visit.unit })
    // A title that was made of the unit's name follows it.
    const columns = eventColumns(visit.kind, { ...input, title: input.title === usual ? "" : input.title })
    if (!columns.ok) return columns
    const tasks = await watchTasks(open)
    await tx.event.update({ where: { id: eventId }, data: columns.value })
    await tx.visit.update({
      where: { eventId },
      data: { unit, purpose, contact, handlerName, revision: { increment: 1 } },
    })
    const followed = await followDays(open, columns.value, input.shift)
    if (!followed.ok) return followed
    await tasks.tell()
    const { title, shortTitle, startsOn, endsOn } = event
    await audit("visit.update", {
      before: { title, shortTitle, startsOn, endsOn, unit: visit.unit, visitPurpose: visit.purpose },
      after: { ...columns.value, unit, visitPurpose: purpose },
    })
    return accept(null)
  })

/** Calls a visit off, which frees its hosts, cars and rooms; or takes that back, which holds only the hosts again. */
export const cancelVisit = (actor: UserActor, { eventId, cancelled }: z.output<typeof cancelVisitInput>, now: Date) =>
  inVisit(
    actor,
    eventId,
    now,
    async (open) => {
      if ((open.visit.state === "cancelled") === cancelled) return accept(null)
      await open.tx.visit.update({ where: { eventId }, data: { cancelledAt: cancelled ? now : null } })
      await open.audit(cancelled ? "visit.cancel" : "visit.restore")
      return cancelled ? releaseAll(open) : accept(null)
    },
    { evenCancelled: true },
  )

/** Deletes a cancelled visit with its guests. Refuses visit_not_cancelled. */
export const deleteVisit = (actor: UserActor, { eventId }: z.output<typeof visitInput>, now: Date) =>
  inVisit(
    actor,
    eventId,
    now,
    async ({ visit }) =>
      visit.state === "cancelled" ? deleteEvent(actor, eventId) : refuse({ code: "visit_not_cancelled" }),
    { evenCancelled: true },
  )

/** Lets a colleague see the visit and work on it. Refuses no_such_account. */
export const shareVisit = (actor: UserActor, { eventId, userId }: z.output<typeof shareVisitInput>, now: Date) =>
  inVisit(actor, eventId, now, async ({ tx }) => {
    const known = await tx.user.count({ where: { id: userId, disabledAt: null, role: { in: [...HELPER_ROLES] } } })
    return known > 0 ? accept(await admit(tx, actor, eventId, [userId])) : refuse({ code: "no_such_account" })
  })
