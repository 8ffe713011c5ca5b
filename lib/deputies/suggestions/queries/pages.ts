import { sittingBodies } from "@/lib/core/directory/queries/bodies"
import { keeperChoices } from "@/lib/core/directory/queries/body-pages"
import { officeDay } from "@/lib/core/directory/queries/today"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { idsKeeping } from "@/lib/core/imports/queries/kept"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { searchableNames } from "@/lib/core/people/queries/search-keys"
import { searchableUnits } from "@/lib/core/people/queries/unit-names"
import type { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { dayOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { mayRunDesk } from "../policy"
import { deputyLabel } from "../rules/names"
import { coSignersOf, fallsShort, leadOf } from "../rules/signers"
import { handlingYearOf } from "../rules/year"
import type { DeskView } from "../schema/inputs"
import type { Intake } from "../schema/intake"
import type { Progress, Signer } from "../schema/item"
import { deputiesOf, motionCounts } from "./deputies"
import { atDesk, deskSupervisors, deskUserIds, suggestionSettingsOf, unitsWithLiaison } from "./desk"
import { AT_DESK, titleHas } from "./filters"
import { earlierTexts, intakeOf, keptOfItems, NEWEST_INTAKES, readItems } from "./items"
import { sessionEndedOn } from "./session-end"

/** A session's items fit on one page, so that one press hands all of them over. */
const PAGE = 200

const allIntakes = async (): Promise<Intake[]> =>
  (await db().suggestionIntake.findMany({ orderBy: NEWEST_INTAKES })).map(intakeOf)

/** The one that is asked for, or else the newest that is no ledger. */
const chosenIntake = (intakes: readonly Intake[], id: string): Intake | undefined =>
  intakes.find((intake) => intake.id === id) ?? intakes.find(({ kind }) => kind !== "ledger") ?? intakes[0]

/** The names of the units that the desk can choose: those that the directory keeps, and those of the people whom the actor sees. */
export async function unitNames(tx: Tx, actor: Actor): Promise<string[]> {
  const kept = await tx.unit.findMany({ select: { name: true }, orderBy: { id: "asc" } })
  const where = { unit: { not: "" }, AND: await joinablePersons(tx, actor) }
  const typed = await tx.person.groupBy({ by: ["unit"], where, orderBy: { unit: "asc" } })
  return [...new Set([...kept.map(({ name }) => name), ...typed.map(({ unit }) => unit)])]
}

/** What the forms of the desk offer. */
async function deskChoices(actor: Actor, now: Date) {
  const { zone } = await officeSettingsOf()
  const { subjects } = await suggestionSettingsOf()
  return {
    zone,
    today: dayOf(now, zone),
    subjects,
    units: await searchableUnits(await unitNames(db(), actor)),
    withLiaison: await unitsWithLiaison(),
    supervisors: await deskSupervisors(),
    userId: actorId(actor),
  }
}
export type DeskChoices = Awaited<ReturnType<typeof deskChoices>>

/** The sessions and bodies from which an intake can take its deputies. `value` is the `source` of the form. */
export async function intakeSources(actor: Actor): Promise<{ value: string; name: string; year: number | null }[]> {
  if (!mayRunDesk(actor)) return []
  const events = await db().event.findMany({
    where: { AND: [visibleEvents(actor), { kind: "event", archivedAt: null }] },
    orderBy: { startsOn: "desc" },
    take: 40,
  })
  const today = await officeDay(clock.now())
  const bodies = (await sittingBodies(actor, today)).filter(({ kind }) => kind !== "staff")
  return [
    ...events.map(({ id, title, startsOn }) => ({
      value: `event:${id}`,
      name: title,
      year: handlingYearOf(startsOn),
    })),
    ...bodies.map(({ id, name, term }) => ({ value: `body:${id}`, name: `${name} ${term}`.trim(), year: null })),
  ]
}

/** By item, how far the handling of an intake's items is. The replies know that. */
export type ProgressOf = (intakeId: string) => Promise<ReadonlyMap<string, Progress>>

/** The list of one intake. Null for those who do not work at the desk; without `list` while there is no intake. */
export async function deskPage(actor: Actor, view: DeskView, now: Date, progressOf?: ProgressOf) {
  if (!(await atDesk(actor))) return null
  const intakes = await allIntakes()
  const intake = chosenIntake(intakes, view.intake)
  const choices = await deskChoices(actor, now)
  if (!intake) return { intakes, choices, list: null }
  const ofIntake = { intakeId: intake.id, ...AT_DESK }
  const groups = await db().suggestion.groupBy({ by: ["state"], where: ofIntake, _count: true })
  const { q, state } = view
  const found: Prisma.SuggestionWhereInput[] = [
    titleHas(q),
    { number: q },
    { subject: q },
    { signers: { some: { name: q } } },
    { id: { in: q ? await idsKeeping(db(), "Suggestion", q) : [] } },
  ]
  const progress = await progressOf?.(intake.id)
  const closed = [...(progress ?? [])].flatMap(([id, { isClosed }]) => (isClosed ? id : []))
  const inTab = state === "closed" ? { id: { in: closed } } : { state, id: { notIn: closed } }
  const where = { AND: [ofIntake, state ? inTab : {}, q ? { OR: found } : {}] }
  const total = await db().suggestion.count({ where })
  const pages = Math.max(1, Math.ceil(total / PAGE))
  const page = Math.min(view.page, pages)
  const rows = await readItems(db(), where, { skip: (page - 1) * PAGE, take: PAGE })
  const motions = await readItems(db(), {
    intakeId: intake.id,
    kind: "motion",
    state: { in: ["handedIn", "accepted", "handedOver"] },
  })
  const mains = await db().suggestion.findMany({
    where: { id: { in: rows.map(({ mergedIntoId }) => mergedIntoId).filter((id) => id !== null) } },
    select: { id: true, number: true },
  })
  const list = {
    intake,
    rows,
    total,
    page,
    pages,
    motions,
    progress,
    closed: closed.length,
    endedOn: await sessionEndedOn(intake, choices.today),
    byState: new Map(groups.map((group) => [group.state, group._count])),
    counts: await motionCounts(db(), [...motions, ...rows], now),
    numbers: new Map(mains.map(({ id, number }) => [id, number])),
  }
  return { intakes, choices, list }
}
export type DeskList = NonNullable<NonNullable<Awaited<ReturnType<typeof deskPage>>>["list"]>

/** What an intake has to hand over: each accepted item, with those that are merged into it. Null as for `deskPage`, or without an intake. */
export async function handOverList(actor: Actor, intakeId: string, now: Date) {
  const intake = (await atDesk(actor)) ? chosenIntake(await allIntakes(), intakeId) : undefined
  if (!intake) return null
  // A motion on the agenda is settled by the session itself.
  const items = await readItems(db(), { intakeId: intake.id, state: "accepted", proposal: { not: "agenda" } })
  const counts = await motionCounts(db(), items, now)
  const lawful = items.filter(({ id }) => {
    const count = counts.get(id)
    return !count || !fallsShort(count)
  })
  const rows = lawful
    .filter(({ mergedIntoId }) => !lawful.some(({ id }) => id === mergedIntoId))
    .map((item) => ({ item, merged: lawful.filter(({ mergedIntoId }) => mergedIntoId === item.id) }))
  return { intake, rows, choices: await deskChoices(actor, now) }
}

/** One item at the desk; null when there is none, or the actor may not see it. */
export async function deskItem(actor: Actor, itemId: string, now: Date) {
  const [item] = (await atDesk(actor)) ? await readItems(db(), { id: itemId, ...AT_DESK }) : []
  if (!item) return null
  const mainId = item.mergedIntoId ?? item.id
  return {
    item,
    choices: await deskChoices(actor, now),
    count: (await motionCounts(db(), [item], now)).get(item.id),
    kept: (await keptOfItems(db(), { id: item.id })).get(item.id) ?? [],
    earlier: await earlierTexts(db(), item),
    mergedWith: await readItems(db(), { id: { not: item.id }, OR: [{ id: mainId }, { mergedIntoId: mainId }] }),
  }
}
export type DeskItem = NonNullable<Awaited<ReturnType<typeof deskItem>>>

/** What the form for staff begins with. Without `itemId` it is for a new item of `intakeId`. */
export async function deskForm(actor: Actor, { itemId, intakeId }: { itemId?: string; intakeId?: string }, now: Date) {
  if (!(await atDesk(actor))) return null
  const [item] = itemId ? await readItems(db(), { id: itemId, ...AT_DESK }) : []
  const intake = itemId ? item?.intake : chosenIntake(await allIntakes(), intakeId ?? "")
  if (!intake) return null
  const deputies = (await deputiesOf(db(), intake, now)) ?? []
  const labelOf = ({ personId, name }: Signer): string => {
    const deputy = deputies.find((listed) => listed.personId === personId)
    return deputy ? deputyLabel(deputy, deputies) : name
  }
  const lead = item && leadOf(item)
  const onPaper = item ? coSignersOf(item).filter((signer) => signer.onPaper && signer.answer === "signed") : []
  return {
    item,
    intake,
    lead: lead ? labelOf(lead) : "",
    signers: onPaper.map(labelOf),
    deputies: searchableNames(
      deputies.filter(({ inOffice }) => inOffice).map((deputy) => deputyLabel(deputy, deputies)),
    ),
    longestText: (await suggestionSettingsOf()).longestText,
    zone: (await officeSettingsOf()).zone,
  }
}

/** The office's rules, and who could work at the desk. Null for those who do not. */
export async function deskSettings(actor: Actor) {
  if (!(await atDesk(actor))) return null
  const userIds = await deskUserIds()
  const staff = (await keeperChoices(actor, null)).map(({ id, name }) => ({ id, name, ticked: userIds.includes(id) }))
  return { settings: await suggestionSettingsOf(), staff }
}
