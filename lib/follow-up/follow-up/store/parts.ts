import { unitMeant } from "@/lib/core/people/queries/unit-names"
import { actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { CAN_SUPERVISE } from "../queries/items"
import { hasPartIn } from "../rules/doers"
import type { ItemDetails, Move } from "../schema/inputs"
import type { Item } from "../schema/item"
import { actorOf, type Books } from "./books"

/** The id of the unit that a name stands for. A new one is entered in the directory, where it can be given a link. */
export async function unitNamed({ tx, party }: Books, typed: string): Promise<string> {
  const name = await unitMeant(tx, typed)
  return (await tx.unit.upsert({ where: { name }, create: { name, enteredById: actorId(actorOf(party)) }, update: {} }))
    .id
}

/** Refusals: no_such_person, item_person_dead. */
async function livingPerson({ tx }: Books, id: string): Promise<Outcome<{ name: string; unit: string }>> {
  const person = await tx.person.findUnique({ where: { id }, include: { death: true } })
  if (!person) return refuse({ code: "no_such_person" })
  return person.death ? refuse({ code: "item_person_dead", name: person.name }) : accept(person)
}

type Responsible = Pick<Item, "unitId" | "ownerId" | "ownerName" | "owner">

/** The unit and the person who answer for an item. Refusals: item_unit_needed, and as `livingPerson`. */
export async function responsibleOf(
  books: Books,
  { unit, ownerId, ownerName }: Pick<Move, "unit" | "ownerId" | "ownerName">,
): Promise<Outcome<Responsible>> {
  const owner = ownerId === null ? accept({ name: ownerName, unit: "" }) : await livingPerson(books, ownerId)
  if (!owner.ok) return owner
  const name = unit || owner.value.unit
  if (name === "") return refuse({ code: "item_unit_needed", input: "unit" })
  const unitId = await unitNamed(books, name)
  return accept({ unitId, ownerId, ownerName: ownerId ? "" : ownerName, owner: owner.value.name })
}

/** A supervisor has no part in the work. Refusals: item_no_supervisor, item_supervisor_does. */
export async function checkSupervisor(
  { tx }: Books,
  item: Pick<Item, "supervisorId" | "ownerId" | "owner" | "helpers">,
  isNew: boolean,
): Promise<Outcome<null>> {
  const user = await tx.user.findFirst({ where: { id: item.supervisorId, ...(isNew ? CAN_SUPERVISE : {}) } })
  if (!user) return refuse({ code: "item_no_supervisor", input: "supervisorId" })
  const name = user.displayName
  return hasPartIn({ personId: user.personId, name }, item)
    ? refuse({ code: "item_supervisor_does", name })
    : accept(null)
}

/** Gives an item these helpers from a day on. Those it has keep their opinions, and earlier ledgers keep those who go. */
export async function writeHelpers(
  books: Books,
  item: Pick<Item, "id" | "unitId" | "ownerId" | "helpers">,
  helpers: ItemDetails["helpers"],
  fromOn: string,
): Promise<Outcome<null>> {
  const keyOf = ({ unitId, personId }: { unitId: string | null; personId: string | null }) => unitId ?? personId
  const wanted = new Map<string | null, { unitId: string | null; personId: string | null; due: string | null }>()
  for (const { unit, personId, due } of helpers) {
    const isNew = personId !== null && !item.helpers.some((helper) => helper.personId === personId)
    const person = isNew ? await livingPerson(books, personId) : null
    if (person && !person.ok) return person
    const helper = { unitId: personId === null && unit ? await unitNamed(books, unit) : null, personId, due }
    if (![null, item.unitId, item.ownerId].includes(keyOf(helper))) wanted.set(keyOf(helper), helper)
  }
  const stays = item.helpers.filter((helper) => wanted.get(keyOf(helper))?.due === helper.due)
  const going = item.helpers.filter((helper) => !stays.includes(helper)).map(({ id }) => id)
  const coming = [...wanted].filter(([key]) => !stays.some((helper) => keyOf(helper) === key))
  if (going.length > 0)
    await books.tx.followUpHelper.updateMany({ where: { id: { in: going } }, data: { untilOn: fromOn } })
  await books.tx.followUpHelper.createMany({
    data: coming.map(([key, helper]) => {
      const answeredOn = item.helpers.find((before) => keyOf(before) === key)?.answeredOn
      return { ...helper, itemId: item.id, fromOn, answeredOn }
    }),
  })
  return accept(null)
}

/** Gives an item these check points from a day on. Refuses item_check_point_outside. */
export async function writeCheckPoints(
  { tx }: Books,
  item: Pick<Item, "id" | "handedOn" | "due" | "checkPoints">,
  points: ItemDetails["checkPoints"],
  fromOn: string,
): Promise<Outcome<null>> {
  const outside = points.find(({ day }) => day < item.handedOn || day > item.due)
  if (outside)
    return refuse({ code: "item_check_point_outside", input: "checkPoints", day: outside.day, due: item.due })
  const markOf = (all: typeof item.checkPoints): string => JSON.stringify(all.map(({ day, text }) => day + text).sort())
  if (markOf(points) === markOf(item.checkPoints)) return accept(null)
  await tx.followUpCheckPoint.updateMany({ where: { itemId: item.id, untilOn: null }, data: { untilOn: fromOn } })
  await tx.followUpCheckPoint.createMany({ data: points.map((point) => ({ ...point, itemId: item.id, fromOn })) })
  return accept(null)
}
