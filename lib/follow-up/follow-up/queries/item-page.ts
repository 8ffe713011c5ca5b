import { visibleEvents } from "@/lib/core/events/queries/list"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { searchableUnits } from "@/lib/core/people/queries/unit-names"
import type { Actor } from "@/lib/kernel/actor"
import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { mayKeepFollowUp, mayReadFollowUp } from "../policy"
import { isDeletable, isDueCorrectable, isRemovable, mayChangeItem, mayCorrectStep } from "../rules/corrections"
import { isDoer } from "../rules/doers"
import { linesOf } from "../rules/figures"
import { lampOf } from "../rules/lamp"
import { follows, mayStrikeOut, movesFor } from "../rules/moves"
import type { Party } from "../schema/item"
import { itemFor, itemsWhere, supervisorsFor } from "./items"

/** An item with all that the party may do with it. Null as for `itemFor`. */
export async function itemPage(party: Party, id: string, now: Date) {
  const found = await itemFor(party, id)
  if (!found) return null
  const { item, who } = found
  const { zone, ownDays, selfApproval } = await officeSettingsOf()
  const today = dayOf(now, zone)
  const isFollower = follows(party, who, item)
  const correctable = item.steps.filter((step) => mayCorrectStep(party, who, item, step))
  return {
    item: { ...item, lamp: lampOf(item, today, ownDays) },
    today,
    ownDays,
    moves: movesFor(party, who, item, selfApproval),
    isSupervisor: who.userId === item.supervisorId,
    isDoer: isDoer(who, item),
    mayChange: mayChangeItem(party, who, item),
    mayPassOn: isFollower && item.state !== "closed",
    mayCorrectDue: isFollower && isDueCorrectable(item, today),
    mayDelete: mayStrikeOut(party, who, item, selfApproval) && isDeletable(item),
    correctable: correctable.map((step) => step.id),
    removable: correctable.filter((step) => isRemovable(item, step, today)).map((step) => step.id),
  }
}

/** `itemPage` in the office. It also says whether the unit has a link to answer by, and somebody to whom messages can be written. */
export async function officeItemPage(actor: Actor, id: string, now: Date) {
  const page = await itemPage(actor, id, now)
  if (!page) return null
  const { unitId, ownerId } = page.item
  const links = { where: { revokedAt: null }, select: { id: true } }
  const unit = await db().unit.findUniqueOrThrow({ where: { id: unitId }, include: { links } })
  const units = page.moves.includes("handOver") ? await searchableUnits(await unitNamesFor(actor)) : []
  return { ...page, units, hasLink: unit.links.length > 0, hasHearer: Boolean(ownerId ?? unit.liaisonId) }
}
export type OfficeItemPage = NonNullable<Awaited<ReturnType<typeof officeItemPage>>>

/** So many units of people, and so many past meetings, are proposed. */
const PROPOSED = 1000
const MEETINGS = 40

/** The names to propose for a unit: those that have had items, and those of the people whom the actor sees. */
export async function unitNamesFor(actor: Actor, tx: Tx = db()): Promise<string[]> {
  if (!mayKeepFollowUp(actor)) return []
  const known = await tx.unit.findMany({
    where: { OR: [{ enteredById: { not: "" } }, { followUpItems: { some: {} } }] },
    select: { name: true },
  })
  const where = { unit: { not: "" }, AND: await joinablePersons(tx, actor) }
  const typed = await tx.person.groupBy({ by: ["unit"], where, orderBy: { _count: { unit: "desc" } }, take: PROPOSED })
  return [...new Set([...known.map(({ name }) => name), ...typed.map(({ unit }) => unit)])]
}

/** What the form of an item offers. */
export async function itemChoices(actor: Actor, now: Date) {
  const { zone, ownDays } = await officeSettingsOf()
  const meetings = await db().meeting.findMany({
    where: { event: visibleEvents(actor), cancelledAt: null, startsAt: { lte: now } },
    select: { id: true, title: true, startsAt: true },
    orderBy: { startsAt: "desc" },
    take: MEETINGS,
  })
  return {
    today: dayOf(now, zone),
    ownDays,
    supervisors: await supervisorsFor(actor),
    units: await searchableUnits(await unitNamesFor(actor)),
    meetings: meetings.map(({ id, title, startsAt }) => ({ id, title, day: dayOf(startsAt ?? now, zone) })),
  }
}
export type ItemChoices = Awaited<ReturnType<typeof itemChoices>>

/** The items that came of a visit or a meeting. */
export async function linesOfSource(actor: Actor, sourceId: string, now: Date) {
  const { zone, ownDays } = await officeSettingsOf()
  const today = dayOf(now, zone)
  return { today, lines: mayReadFollowUp(actor) ? linesOf(await itemsWhere(db(), { sourceId }), today, ownDays) : [] }
}
