import { eventFor } from "@/lib/core/events/queries/access"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { knownSearchKey } from "@/lib/core/people/queries/search-keys"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { UserActor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { officeLocale } from "@/lib/kernel/office-profile"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayPlanTasks } from "../policy"
import type { OwnerChoice } from "../schema"
import { unlistedId } from "../schema/choices"
import { staffChoices } from "./staff"

/** A filter for the accounts that can be given a task. */
export const WORKING_ACCOUNTS = { disabledAt: null, role: { not: "DOOR" } } satisfies Prisma.UserWhereInput

/** Everybody to whom the user can give a task: staff, other participants, colleagues, then the directory. Null without the right to plan tasks. */
export async function loadOwnerChoices(actor: UserActor, eventId: string): Promise<OwnerChoice[] | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayPlanTasks(actor, access.membership)) return null
  const [places, users, persons] = await Promise.all([
    db().participation.findMany({ where: { eventId, listedUntil: null }, select: { id: true, personId: true } }),
    db().user.findMany({
      where: WORKING_ACCOUNTS,
      select: { id: true, displayName: true, personId: true },
      orderBy: { id: "asc" },
    }),
    db().person.findMany({
      where: { AND: await joinablePersons(db(), actor), death: null, participations: { none: { eventId } } },
      select: { id: true, name: true, unit: true, post: true },
      orderBy: { id: "asc" },
    }),
  ])
  const { staff, leaders } = await staffChoices(
    eventId,
    places.map(({ id }) => id),
  )
  const listed = new Map([...staff, ...leaders].map((choice) => [choice.id, choice]))
  const post = wordsFor(officeLocale(), "tasks")("colleague")
  const choiceIds = new Map<string | null, string>([
    ...places.map(({ personId, id }) => [personId, id] as const),
    ...persons.map(({ id }) => [id, unlistedId("person", id)] as const),
  ])
  const directory = persons.map((person) => ({
    ...person,
    id: unlistedId("person", person.id),
    searchKey: knownSearchKey(person.name),
  }))
  const byName = groupedBy([...listed.values(), ...directory], ({ name }) => nameKey(name))
  const usersByName = groupedBy(users, ({ displayName }) => nameKey(displayName))
  const linked = new Set(users.map(({ personId }) => choiceIds.get(personId)))
  const accounts = users
    .filter(({ personId }) => !choiceIds.has(personId))
    .map(({ id, displayName: name, personId }): OwnerChoice => {
      const [namesake, another] = byName.get(nameKey(name)) ?? []
      const isPair = !another && usersByName.get(nameKey(name))?.length === 1
      return {
        id: unlistedId("user", id),
        name,
        unit: "",
        post,
        searchKey: knownSearchKey(name),
        namesakeId: namesake && isPair && !linked.has(namesake.id) ? namesake.id : undefined,
        outsideAccount: personId !== null,
      }
    })
  const namesakeIds = new Set(accounts.map(({ namesakeId }) => namesakeId))
  const selfId =
    choiceIds.get(users.find(({ id }) => id === actor.id)?.personId ?? null) ?? unlistedId("user", actor.id)
  return [...listed.values(), ...accounts, ...directory].map((choice) => ({
    ...choice,
    ...(choice.id === selfId && { isSelf: true }),
    ...(namesakeIds.has(choice.id) && { outsideAccount: true }),
  }))
}
