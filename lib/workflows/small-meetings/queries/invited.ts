import { bodyFor, holdsOn, membersOn, sittingOn } from "@/lib/core/directory/queries/bodies"
import { isLedByOffice } from "@/lib/core/directory/rules/ranked-members"
import type { BodyHead, BodyMemberRow } from "@/lib/core/directory/schema/body"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { nearNameFinder } from "@/lib/core/names/rules/near-names"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { resolveUnit } from "@/lib/core/names/rules/unit-names"
import { joinablePersons, keptBodies, personsNamed, personsReachedAt } from "@/lib/core/people/queries/joinable"
import { ownPhoneFinder, personsNear } from "@/lib/core/people/queries/near-persons"
import { loadUnitNames } from "@/lib/core/people/queries/placeholders"
import { unitsByOtherName } from "@/lib/core/people/queries/unit-names"
import { nameOrder } from "@/lib/core/people/rules/name-order"
import { leaderOrderOn } from "@/lib/core/rank/queries/leaders"
import { inOrderOfRank } from "@/lib/core/rank/rules/order"
import { dutyOfLeader } from "@/lib/core/rank/rules/presiding"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { isRemarkUnread, settleName, settleUnit, settleUnrepresented } from "../rules/settle-name"
import { AS_NEW, type MeetingForm, MOST_PEOPLE, type WhoFields } from "../schema"
import type { Invited, Invitee, NameQuestion, PastedName } from "../schema/people"
import { ownerQuestions } from "./owner-questions"
import { invitedByParagraph } from "./paragraph"
import { readInviteesAside } from "./pasted-text"

const known = ({ id, name, unit, post }: Pick<Invitee, "name" | "unit" | "post"> & { id: string }): Invitee => ({
  key: id,
  personId: id,
  name,
  unit,
  post,
  phone: "",
  email: "",
  part: "DEPUTY",
})

type Member = Invitee & { inBody?: number | null }

/**
 * Members by rank; those without one follow in the body's order of names. Where nobody has a rank, the order of the body's list
 * stands for it.
 */
async function membersOf(actor: Actor, body: BodyHead, day: string, tx: Tx): Promise<Member[]> {
  const rows = await membersOn(actor, body.id, day, tx)
  const unranked = rows
    .filter(({ rank }) => rank === null)
    .map((row, index) => ({ ...row, groupId: null, groupPosition: 0, listNumber: index + 1 }))
  const ordered: BodyMemberRow[] = [
    ...rows.filter(({ rank }) => rank !== null),
    ...(unranked.length === rows.length ? unranked : nameOrder(unranked, body.settings.customs)),
  ]
  return ordered.map((row) => ({
    ...known({ ...row, id: row.personId }),
    part: row.category === "DEPUTY" ? "DEPUTY" : "OBSERVER",
    isMember: true,
    inBody: row.rank,
    duty: row.role,
  }))
}

/** Ranks by person, all from the one body or session that ranks most of them: ranks of two lists say nothing of each other. */
async function knownRanks(actor: Actor, personIds: string[], day: string, tx: Tx): Promise<Map<string, number | null>> {
  const ranked = { personId: { in: personIds }, rank: { not: null } }
  const members = await tx.bodyMember.findMany({
    where: { ...ranked, ...holdsOn(day), body: { ...keptBodies(actor), ...sittingOn(day) } },
    select: { bodyId: true, personId: true, rank: true },
    orderBy: { bodyId: "desc" },
  })
  const listed = await tx.participation.findMany({
    where: { ...ranked, event: { ...visibleEvents(actor), kind: "event", archivedAt: null } },
    select: { eventId: true, personId: true, rank: true },
    orderBy: { eventId: "desc" },
  })
  const lists = [
    ...groupedBy(members, (row) => row.bodyId).values(),
    ...groupedBy(listed, (row) => row.eventId).values(),
  ]
  const [longest = []] = lists.sort((a, b) => b.length - a.length)
  return new Map(longest.map(({ personId, rank }) => [personId, rank]))
}

/** An address that one person of the directory has stands for that person. */
async function withKnownNames(tx: Tx, actor: Actor, addresses: readonly PastedName[]): Promise<PastedName[]> {
  const persons = addresses.length > 0 ? await personsReachedAt(tx, actor, addresses, new Set()) : []
  return addresses.map((pasted) => {
    const [only, other] = persons.filter(({ email }) => email.toLowerCase() === pasted.email.toLowerCase())
    return only && !other ? { ...pasted, name: only.name, email: only.email } : pasted
  })
}

/** Repeats and people who are taken out again may bring a longer list within MOST_PEOPLE, but not one of twice that length. */
const MOST_PASTED = 2 * MOST_PEOPLE

/** `listed`: those who come anyway, and are therefore not what a near name means. Null if the text names too many. */
async function pastedPeople(actor: Actor, who: WhoFields, listed: readonly Invitee[], tx: Tx): Promise<Invited | null> {
  const paragraph = await invitedByParagraph(tx, actor, who.names)
  if (paragraph) return paragraph.people.length > MOST_PASTED ? null : paragraph
  const unitNames = who.names !== "" ? await loadUnitNames(tx, actor) : []
  const { names, addresses, unread } = await readInviteesAside(who.names, unitNames)
  if (names.length + addresses.length > MOST_PASTED) return null
  const listedIds = listed.map(({ key }) => key)
  // The body is the group that such words name.
  const units = await unitsByOtherName(tx)
  const knownUnits = [...new Set([...unitNames, ...listed.map(({ unit }) => unit)])]
  const ownPhoneOf = await ownPhoneFinder(tx, actor)
  const wanted = [...names, ...(await withKnownNames(tx, actor, addresses))]
    .filter(({ doubt }) => doubt !== "group" || who.bodyId === "")
    .map((pasted) => ({
      ...pasted,
      unit: units.get(pasted.unit) ?? resolveUnit(pasted.unit, knownUnits),
      phone: ownPhoneOf(pasted),
    }))
  const persons = await personsNamed(
    tx,
    actor,
    wanted.map(({ name }) => name),
  )
  const byName = groupedBy(persons, ({ name }) => nameKey(name))
  const unknown = wanted.map(({ name }) => name).filter((name) => !byName.has(nameKey(name)))
  const near = await personsNear(tx, actor, unknown)
  const nearTo = nearNameFinder(near.filter(({ id, name }) => !listedIds.includes(id) && !byName.has(nameKey(name))))
  const people: Invitee[] = []
  const questions: NameQuestion[] = []
  const callsFor = ({ calls }: PastedName): Pick<Invitee, "calls"> => (calls ? { calls } : {})
  for (const pasted of wanted) {
    // An unknown unit that reads like a person's name is that person if the directory has them.
    const isPerson = byName.has(nameKey(pasted.name)) && !unitNames.includes(pasted.name)
    const isPlace = pasted.placeholder && !pasted.doubt && !isPerson
    const settled = isPlace ? settleUnit(pasted.unit, knownUnits, who.answers) : null
    const asked = settled?.question
    if (asked && !questions.some(({ key }) => key === asked.key)) questions.push(asked)
    const present = pasted.calls
      ? listed.filter(({ name, key }) => name === (settled?.unit ?? pasted.name) && !who.without.includes(key))
      : []
    // A call for somebody who is on the list already, or for a unit's places there, adds nobody.
    if (
      pasted.placeholder ? present.length > 0 : present.length === 1 && !pasted.unit && !pasted.remark && !pasted.doubt
    ) {
      people.push(...present.map((person) => ({ ...person, ...callsFor(pasted) })))
      continue
    }
    if (isRemarkUnread(pasted, byName.get(nameKey(pasted.name)) ?? [])) unread.push(pasted.remark)
    if (settled) {
      const { doubt: _doubt, remark: _remark, ...place } = pasted
      if (settled.unit) people.push({ ...place, name: settled.unit, unit: settled.unit, personId: null })
      continue
    }
    const { meant, question } = settleName(
      pasted,
      byName.get(nameKey(pasted.name)) ?? [],
      who.answers[pasted.key],
      nearTo(pasted.name),
    )
    const { key, name, unit, post, phone, email, part } = pasted
    if (question) questions.push(question)
    if (meant === AS_NEW)
      people.push({ key, personId: null, name, unit, post, phone, email, part, ...callsFor(pasted) })
    else if (meant) people.push({ ...known(meant), phone, email, part, ...callsFor(pasted) })
  }
  const represented = wanted.flatMap(
    ({ name, unit }) => byName.get(nameKey(name))?.map((person) => person.unit || unit) ?? [unit],
  )
  const further = settleUnrepresented(
    who.names,
    unitNames,
    [...represented, ...people.map(({ unit }) => unit)],
    who.answers,
  )
  return { people: [...people, ...further.people], questions: [...questions, ...further.questions], unread }
}

const UNRANKED = Number.MAX_SAFE_INTEGER

/** In the order of rank, and leaders with their duty. A form has an order of its own only if it lists all members who come. */
async function inOrder(
  { people, pastedKeys }: { people: Member[]; pastedKeys: readonly string[] },
  who: WhoFields,
  body: BodyHead | null,
  day: string,
  tx: Tx,
): Promise<Invitee[]> {
  const { leaders } = await leaderOrderOn(day, tx)
  const leaderIds = leaders.map(({ personId }) => personId)
  const hasOwnOrder = who.asListed && people.every(({ key, isMember }) => !isMember || who.personIds.includes(key))
  const ownOrder = [...(who.lastOrder ?? []), ...who.personIds, ...people.map(({ key }) => key)]
  const isOwn = body !== null && isLedByOffice(body.kind)
  return inOrderOfRank(people, leaderIds, ({ key, personId, inBody, isMember }) => {
    const typedAt = body && who.asListed ? pastedKeys.indexOf(key) : -1
    if (typedAt >= 0 && who.pastedFirst) return { personId, own: typedAt - pastedKeys.length }
    // A pasted leader who is no member stays where they were typed.
    if (typedAt >= 0 && !isMember && !hasOwnOrder) return { personId: null }
    return { personId, inBody, own: hasOwnOrder ? ownOrder.indexOf(key) : null }
  }).map(({ inBody: _, ...person }) => {
    const leader = leaders.find(({ personId }) => personId === person.personId)
    return { ...person, duty: person.duty || dutyOfLeader(leader, isOwn && person.isMember === true) }
  })
}

/**
 * Everybody whom the form names on an ISO day, once each and in the order of rank, those who attend before those who observe.
 * `alsoIds`: persons who may be named although the actor could not pick them, because they are on the list already.
 */
export async function invitedBy(
  actor: UserActor,
  who: WhoFields & Pick<MeetingForm, "owners">,
  { day, alsoIds = [] }: { day: string; alsoIds?: readonly string[] },
  tx: Tx,
): Promise<Outcome<Invited>> {
  const body = who.bodyId === "" ? null : await bodyFor(actor, who.bodyId, tx)
  if (who.bodyId !== "" && !body) return refuse({ code: "no_such_body" })
  const members = body ? await membersOf(actor, body, day, tx) : []
  const allowed = {
    OR: [{ id: { in: [...alsoIds] } }, { AND: [await joinablePersons(tx, actor), { id: { not: "" } }] }],
  }
  const rows = await tx.person.findMany({ where: { id: { in: who.personIds }, AND: allowed } })
  const picked = rows.map(known).sort((a, b) => who.personIds.indexOf(a.key) - who.personIds.indexOf(b.key))
  const pasted = await pastedPeople(actor, who, [...members, ...picked], tx)
  if (!pasted) return refuse({ code: "meeting_too_large", most: MOST_PEOPLE })
  const places = (who.places ?? []).map(
    ({ askedFor: post, phone, email, ...place }): Invitee => ({
      ...place,
      personId: null,
      name: place.unit,
      post,
      phone: "",
      email: "",
      placeholder: { name: "", phone, email },
    }),
  )
  const others = [...picked, ...places, ...pasted.people]
  const ranks = who.asListed
    ? new Map<string, number>(who.lastOrder?.map((key, index) => [key, index]))
    : await knownRanks(
        actor,
        others.flatMap(({ personId }) => personId ?? []),
        day,
        tx,
      )
  others.sort((a, b) => (ranks.get(a.key) ?? UNRANKED) - (ranks.get(b.key) ?? UNRANKED))
  const named = [...groupedBy<Member, string>([...members, ...others], ({ key }) => key).values()]
    .flatMap((mentions): Member[] => {
      const [first] = mentions
      if (!first || who.without.includes(first.key)) return []
      const calls = mentions.flatMap((mention) => mention.calls ?? [])
      const given = (field: "phone" | "email"): string => mentions.find((mention) => mention[field])?.[field] ?? ""
      const person = { ...first, phone: given("phone"), email: given("email") }
      return [calls.length > 0 ? { ...person, calls, part: "OBSERVER" } : person]
    })
    .map((person) => ({ ...person, part: who.parts[person.key] ?? person.part }))
  const listed = await inOrder({ people: named, pastedKeys: pasted.people.map(({ key }) => key) }, who, body, day, tx)
  if (listed.length + pasted.questions.filter(({ answer }) => answer === "").length > MOST_PEOPLE)
    return refuse({ code: "meeting_too_large", most: MOST_PEOPLE })
  const people = [...listed.filter(({ part }) => part === "DEPUTY"), ...listed.filter(({ part }) => part !== "DEPUTY")]
  const ofOwners = await ownerQuestions(tx, actor, who, [...alsoIds, ...people.map(({ key }) => key)])
  return accept({ ...pasted, people, questions: [...pasted.questions, ...ofOwners] })
}
