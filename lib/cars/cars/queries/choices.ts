import { sittingOn } from "@/lib/core/directory/queries/bodies"
import { findPersons } from "@/lib/core/directory/queries/people"
import type { DirectoryPerson } from "@/lib/core/directory/schema/body"
import { maySeeEvent } from "@/lib/core/events/policy"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { worksBy } from "@/lib/core/office/rules/working-day"
import { joinablePersons, keptBodies } from "@/lib/core/people/queries/joinable"
import { leaderOrderOn } from "@/lib/core/rank/queries/leaders"
import type { Leader } from "@/lib/core/rank/schema"
import type { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId, THE_PROGRAM } from "@/lib/kernel/actor"
import { enumerated } from "@/lib/kernel/listed"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { escapeLike } from "@/lib/platform/like"
import { wordsFor } from "@/lib/platform/messages"
import { mayDispatch, mayMarkEssential, maySeeTrips } from "../policy"
import { formOfLine, type GivenRequest } from "../rules/form"
import { type LineDoubt, readLine } from "../rules/line"
import { postsIn } from "../rules/line-names"
import { RIDERS_HOME, type Rider } from "../schema/request"
import { homesOf } from "./homes"
import { placesShownTo } from "./reader"
import { carRuleOf } from "./rule"

type Named = { readonly id: string; readonly name: string }

/** The dispatcher may name everybody of the directory. Others name those whom they see there. */
const asNamer = async (actor: Actor, tx: Tx): Promise<Actor> =>
  mayDispatch(actor, await carRuleOf(tx)) ? THE_PROGRAM : actor

/** A filter for the persons whom the actor may name as riders. */
export const nameablePersons = async (tx: Tx, actor: Actor): Promise<Prisma.PersonWhereInput> =>
  joinablePersons(tx, await asNamer(actor, tx))

/** For the field in which riders and drivers are picked. */
export const findRiders = async (actor: Actor, query: string, most: number): Promise<DirectoryPerson[]> =>
  maySeeTrips(actor) ? findPersons(await asNamer(actor, db()), query, most) : []

const byName = new Intl.Collator("zh-CN", { numeric: true })

/** The places that the actor may choose, by name. */
export async function placesFor(tx: Tx, actor: Actor) {
  const where = placesShownTo(actor, await carRuleOf(tx))
  const places = await tx.place.findMany({ where, select: { id: true, name: true, otherNames: true, home: true } })
  return places.sort((a, b) => Number(a.home) - Number(b.home) || byName.compare(a.name, b.name))
}

export type RequestChoices = {
  readonly baseId: string | null
  readonly places: readonly Named[]
  readonly units: readonly Named[]
  readonly events: readonly Named[]
  readonly mayMarkEssential: boolean
}

/** As many events as the form offers as payers. */
const OFFERED = 40

/** What the form of a request offers. The caller has checked that the actor sees trips. */
export async function requestChoices(actor: Actor): Promise<RequestChoices> {
  const own = maySeeEvent(actor, null) ? {} : { members: { some: { userId: actorId(actor) } } }
  const events = await db().event.findMany({
    where: { ...own, archivedAt: null, kind: { notIn: ["office", "meeting"] } },
    orderBy: { startsOn: "desc" },
    select: { id: true, shortTitle: true },
    take: OFFERED,
  })
  const nameable = await db().person.groupBy({ by: ["unit"], where: await nameablePersons(db(), actor) })
  const known = mayDispatch(actor, await carRuleOf()) ? {} : { name: { in: nameable.map(({ unit }) => unit) } }
  const units = await db().unit.findMany({ where: known, select: { id: true, name: true } })
  return {
    baseId: (await carRuleOf()).baseId,
    places: (await placesFor(db(), actor)).map(({ id, name }) => ({ id, name })),
    units: units.sort((a, b) => byName.compare(a.name, b.name)),
    events: events.map(({ id, shortTitle }) => ({ id, name: shortTitle })),
    mayMarkEssential: mayMarkEssential(actor, await carRuleOf()),
  }
}

/** `candidates`: those among whom a doubt has to choose, the office's leaders first. */
export type LinePreview = {
  readonly form: GivenRequest
  readonly doubts: readonly LineDoubt[]
  readonly candidates: readonly (Rider & { readonly unit: string; readonly post: string })[]
}

const ESSENTIAL = /(?<![不非])(?:必须|务必|重点)保障/g

/** Those whom a line may mean. Their `post` also has their duties in bodies that the actor sees, and their title as a leader. */
async function peopleOfLine(actor: Actor, line: string, day: string, leaders: readonly Leader[]) {
  const named = await db().$queryRaw<{ id: string }[]>`
    SELECT id FROM "Person" WHERE length(name) > 1 AND strpos(${line}, name) > 0`
  const current: Prisma.BodyMemberWhereInput = {
    body: { ...sittingOn(day), AND: keptBodies(await asNamer(actor, db())) },
    fromDay: { lte: day },
    OR: [{ untilDay: null }, { untilDay: { gte: day } }],
  }
  const holders = postsIn(line).flatMap((post): Prisma.PersonWhereInput[] => [
    { post: { contains: escapeLike(post) }, death: null },
    { memberships: { some: { ...current, role: { contains: escapeLike(post) } } }, death: null },
  ])
  const ids = [...named.map(({ id }) => id), ...leaders.map(({ personId }) => personId)]
  const persons = await db().person.findMany({
    where: { OR: [{ id: { in: ids } }, ...holders], AND: await nameablePersons(db(), actor) },
    select: { id: true, name: true, unit: true, post: true, memberships: { where: current, select: { role: true } } },
    orderBy: [{ name: "asc" }, { id: "asc" }],
  })
  // Lines are Chinese in every language of the pages.
  const t = wordsFor("zh-CN", "rank")
  return persons.map(({ id, name, unit, post, memberships }) => {
    const title = leaders.find(({ personId }) => personId === id)?.title
    const duties = [...memberships.map(({ role }) => role), title && title !== "member" ? t(`titles.${title}`) : ""]
    const posts = [post, ...new Set(duties.filter((duty) => !post.includes(duty)))]
    return { personId: id, name, unit, post: enumerated(posts.filter(Boolean)) }
  })
}

/** What a typed line asks for. Saves nothing. */
export async function previewLine(actor: Actor, { line }: { line: string }, now: Date): Promise<Outcome<LinePreview>> {
  if (!maySeeTrips(actor)) return refuse({ code: "not_allowed" })
  const { zone, ownDays } = await officeSettingsOf()
  const today = dayOf(now, zone)
  const { leaders } = await leaderOrderOn(today)
  const people = await peopleOfLine(actor, line, today, leaders)
  const works = worksBy(ownDays)
  const { baseId } = await carRuleOf()
  const rest = line.replace(ESSENTIAL, " ")
  const read = readLine(rest, { now, zone, works, people, places: await placesFor(db(), actor), baseId })
  const [riderId] = [read.fromId, read.toId].includes(RIDERS_HOME) ? read.riderIds : []
  const lacksHome = riderId !== undefined && (await homesOf(db(), riderId)).length !== 1
  const open = people.filter(({ personId }) => read.doubts.some(({ among }) => among?.includes(personId)))
  const isLeader = ({ personId }: Rider): number => Number(leaders.some((leader) => leader.personId === personId))
  const form = formOfLine(
    read,
    people.map(({ personId, name }) => ({ personId, name })),
  )
  return accept({
    form: { ...form, day: form.day || today, essential: rest !== line },
    doubts: lacksHome ? [...read.doubts, { code: "noHome", words: "" }] : read.doubts,
    candidates: open.sort((a, b) => isLeader(b) - isLeader(a)),
  })
}
