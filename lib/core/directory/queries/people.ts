import { idsKeeping } from "@/lib/core/imports/queries/kept"
import { isNearName, wholeFirst } from "@/lib/core/names/rules/candidates"
import { isHan } from "@/lib/core/names/rules/han"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { normalisePhone } from "@/lib/core/names/rules/phone"
import { keyMatcher } from "@/lib/core/names/rules/search"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { knownSearchKey } from "@/lib/core/people/queries/search-keys"
import { maskedPhone } from "@/lib/core/people/rules/masked-phone"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { db } from "@/lib/platform/db"
import { mayOpenDirectory } from "../policy"
import { byName, personOrder } from "../rules/order"
import { pageOf } from "../rules/paging"
import type { DirectoryPerson } from "../schema/body"
import type { DirectoryView, Paged } from "../schema/inputs"
import { holdsOn, sittingBodies } from "./bodies"
import { officeDay } from "./today"

/** The names that a query in letters means, by initials or pinyin. Of Chinese names, only those whose first character can be read so are spelt. */
async function namesSpelt(query: string): Promise<string[]> {
  const firsts = await db().$queryRaw<{ first: string }[]>`SELECT DISTINCT left(name, 1) AS first FROM "Person"`
  const begins = keyMatcher(query.slice(0, 1))
  const possible = firsts.map(({ first }) => first).filter((first) => !isHan(first) || begins(knownSearchKey(first)))
  const names = await db().$queryRaw<
    { name: string }[]
  >`SELECT DISTINCT name FROM "Person" WHERE left(name, 1) = ANY(${possible})`
  const matches = keyMatcher(query)
  return names.map(({ name }) => name).filter((name) => matches(knownSearchKey(name)))
}

const IN_LETTERS = /^\p{sc=Latin}[\p{sc=Latin}\s'’-]*$/u
/** Longer queries are no names. */
const LONGEST_NAME = 20

const literally = (text: string): string => text.replace(/[\\%_]/g, "\\$&")

/** The names that differ from the query in one character. The database compares them, and returns only these. */
async function namesNear(query: string): Promise<string[]> {
  const signs = [...query].map(literally)
  if (signs.length < 2 || signs.length > LONGEST_NAME || IN_LETTERS.test(query)) return []
  const edited = (at: number, dropped: number, put: string): string =>
    [...signs.slice(0, at), put, ...signs.slice(at + dropped)].join("")
  const patterns = [...signs, ""].flatMap((_, at) => [edited(at, 1, "_"), edited(at, 0, "_"), edited(at, 1, "")])
  const names = await db().$queryRaw<
    { name: string }[]
  >`SELECT DISTINCT name FROM "Person" WHERE name LIKE ANY(${patterns})`
  return names.map(({ name }) => name).filter((name) => isNearName(name, query))
}

/** A filter for a part of a text. The signs that the database reads as patterns stand for themselves. */
const containing = (query: string): Prisma.StringFilter => ({
  contains: literally(query),
  // Folding the case of every row is slow, and changes nothing in Chinese.
  mode: /[a-z]/i.test(query) ? "insensitive" : "default",
})

async function foundByWhole(query: string): Promise<Prisma.PersonWhereInput> {
  const spelt = IN_LETTERS.test(query) ? await namesSpelt(query) : []
  const name = containing(splitAnnotation(query).name || query)
  return { OR: [{ name }, { name: { in: spelt } }, { unit: containing(query) }, { post: containing(query) }] }
}

/** A filter for the people whom a query, or each of its words, finds by a part of name, unit or post, or by pinyin. */
export async function foundByWords(query: string): Promise<Prisma.PersonWhereInput> {
  const whole = await foundByWhole(query)
  const words = query.split(/\s+/).filter(Boolean)
  if (words.length < 2 || IN_LETTERS.test(query)) return whole
  return { OR: [whole, { AND: await Promise.all(words.map(foundByWhole)) }] }
}

/** The same, or by the whole of one of their phone numbers, or by a kept column. An empty query finds all. */
export async function foundBy(query: string): Promise<Prisma.PersonWhereInput> {
  if (query === "") return {}
  const keeping = { id: { in: await idsKeeping(db(), "Person", query) } }
  const read = normalisePhone(query)
  const phone = { in: "phone" in read && read.phone !== "" ? [query, read.phone] : [query] }
  return { OR: [await foundByWords(query), { phone }, { otherPhones: { some: { phone } } }, keeping] }
}

const BY_NAME = [{ name: "asc" }, { id: "asc" }] satisfies Prisma.PersonOrderByWithRelationInput[]

/** `near`: the query does not find this person, but differs from the name in one character. */
export type FoundPerson = DirectoryPerson & { near?: true }

/** The first few of the `visible` people who are `found`, whole names first. Near names follow when none of them has the whole name. */
export async function findAmong(
  visible: Prisma.PersonWhereInput,
  found: Prisma.PersonWhereInput,
  query: string,
  most: number,
): Promise<FoundPerson[]> {
  const first = async (wanted: Prisma.PersonWhereInput): Promise<DirectoryPerson[]> => {
    const rows = await db().person.findMany({ where: { AND: [visible, wanted] }, orderBy: BY_NAME, take: most })
    return rows.map(({ id, name, unit, post }) => ({ personId: id, name, unit, post }))
  }
  const named = await first({ name: query })
  const others = await first({ AND: [found, { name: { not: query } }] })
  const people = [...named, ...wholeFirst(others, query, ({ name }) => knownSearchKey(name))]
  const names = named.length > 0 || people.length >= most ? [] : await namesNear(query)
  const id = { notIn: people.map(({ personId }) => personId) }
  const near = names.length > 0 ? await first({ name: { in: names }, id }) : []
  return [...people, ...near.map((person): FoundPerson => ({ ...person, near: true }))].slice(0, most)
}

/** The first few people whom the actor may see and a query finds, for picking. */
export async function findPersons(actor: Actor, query: string, most: number): Promise<FoundPerson[]> {
  if (query === "" || !mayOpenDirectory(actor)) return []
  return findAmong(await joinablePersons(db(), actor), await foundBy(query), query, most)
}

export type PersonLine = DirectoryPerson & { phone: string; bodies: string[] }

/** One page of the people whom the actor may see, by name. Null for those who have no directory. */
export async function peoplePage(
  actor: Actor,
  view: DirectoryView,
  now: Date,
  size?: number,
): Promise<Paged<PersonLine> | null> {
  if (!mayOpenDirectory(actor)) return null
  const today = await officeDay(now)
  const current = {
    ...holdsOn(today),
    body: { id: { in: (await sittingBodies(actor, today)).map(({ id }) => id) } },
  }
  const where = {
    AND: [
      await joinablePersons(db(), actor),
      await foundBy(view.q),
      view.unit ? { unit: view.unit } : {},
      view.body ? { memberships: { some: { ...current, bodyId: view.body } } } : {},
    ],
  }
  const select = { id: true, name: true, unit: true, post: true, phone: true }
  const all = await db().person.findMany({ where, select, orderBy: { id: "asc" } })
  const { skip, take, ...paging } = pageOf(all.length, view.page, size)
  const people = all.sort(personOrder(view.sort) ?? byName).slice(skip, skip + take)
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
