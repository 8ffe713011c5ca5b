import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { keyMatcher } from "@/lib/core/names/rules/search"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { joinablePersons, keptBodies } from "@/lib/core/people/queries/joinable"
import { knownSearchKey } from "@/lib/core/people/queries/search-keys"
import { maskedPhone } from "@/lib/core/people/rules/masked-phone"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { db } from "@/lib/platform/db"
import { mayOpenDirectory } from "../policy"
import { pageOf } from "../rules/paging"
import type { DirectoryPerson } from "../schema/body"
import type { DirectoryView, Paged } from "../schema/inputs"
import { holdsOn } from "./bodies"
import { officeDay } from "./today"

/** The names that a query in letters means, by initials or pinyin. Only names whose first character can be read so are spelt. */
async function namesSpelt(query: string): Promise<string[]> {
  const firsts = await db().$queryRaw<{ first: string }[]>`SELECT DISTINCT left(name, 1) AS first FROM "Person"`
  const begins = keyMatcher(query.slice(0, 1))
  const possible = firsts.map(({ first }) => first).filter((first) => begins(knownSearchKey(first)))
  const names = await db().$queryRaw<
    { name: string }[]
  >`SELECT DISTINCT name FROM "Person" WHERE left(name, 1) = ANY(${possible})`
  const matches = keyMatcher(query)
  return names.map(({ name }) => name).filter((name) => matches(knownSearchKey(name)))
}

/** A filter for a part of a text. The signs that the database reads as patterns stand for themselves. */
const containing = (query: string): Prisma.StringFilter => ({
  contains: query.replace(/[\\%_]/g, "\\$&"),
  // Folding the case of every row is slow, and changes nothing in Chinese.
  mode: /[a-z]/i.test(query) ? "insensitive" : "default",
})

/** A filter for the people whom a query finds: by a part of name, unit or post, by pinyin, or by the whole phone number. */
export async function foundBy(query: string): Promise<Prisma.PersonWhereInput> {
  if (query === "") return {}
  const spelt = /^[a-z][a-z\s']*$/i.test(query) ? await namesSpelt(query) : []
  const name = containing(splitAnnotation(query).name || query)
  return {
    OR: [{ name }, { name: { in: spelt } }, { unit: containing(query) }, { post: containing(query) }, { phone: query }],
  }
}

const BY_NAME = [{ name: "asc" }, { id: "asc" }] satisfies Prisma.PersonOrderByWithRelationInput[]

const sortedBy = (sort: DirectoryView["sort"]): Prisma.PersonOrderByWithRelationInput[] =>
  sort ? [{ [sort.replace("-", "")]: sort.startsWith("-") ? "desc" : "asc" }] : []

/** The first few people whom the actor may see and a query finds, for picking. Whole names come first. */
export async function findPersons(actor: Actor, query: string, most: number): Promise<DirectoryPerson[]> {
  if (query === "" || !mayOpenDirectory(actor)) return []
  const visible = await joinablePersons(db(), actor)
  const first = (found: Prisma.PersonWhereInput) =>
    db().person.findMany({ where: { AND: [visible, found] }, orderBy: BY_NAME, take: most })
  const rows = [
    ...(await first({ name: query })),
    ...(await first({ ...(await foundBy(query)), name: { not: query } })),
  ]
  return rows.slice(0, most).map(({ id, name, unit, post }) => ({ personId: id, name, unit, post }))
}

export type PersonLine = DirectoryPerson & { phone: string; bodies: string[] }

/** One page of the people whom the actor may see, by name. Null for those who have no directory. */
export async function peoplePage(actor: Actor, view: DirectoryView, now: Date): Promise<Paged<PersonLine> | null> {
  if (!mayOpenDirectory(actor)) return null
  const current = { ...holdsOn(await officeDay(now)), body: { ...keptBodies(actor), archivedAt: null } }
  const where = {
    AND: [
      await joinablePersons(db(), actor),
      await foundBy(view.q),
      view.unit ? { unit: view.unit } : {},
      view.body ? { memberships: { some: { ...current, bodyId: view.body } } } : {},
    ],
  }
  const { skip, take, ...paging } = pageOf(await db().person.count({ where }), view.page)
  const people = await db().person.findMany({ where, orderBy: [...sortedBy(view.sort), ...BY_NAME], skip, take })
  const memberships = await db().bodyMember.findMany({
    where: { ...current, personId: { in: people.map(({ id }) => id) } },
    select: { personId: true, body: { select: { name: true } } },
    orderBy: { bodyId: "asc" },
  })
  const byPerson = groupedBy(memberships, ({ personId }) => personId)
  const { maskPhones } = await officeSettingsOf()
  const rows = people.map(({ id, name, unit, post, phone }) => ({
    personId: id,
    name,
    unit,
    post,
    phone: maskPhones ? maskedPhone(phone) : phone,
    bodies: (byPerson.get(id) ?? []).map(({ body }) => body.name),
  }))
  return { ...paging, rows }
}
