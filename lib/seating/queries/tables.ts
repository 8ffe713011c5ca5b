import { maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { listedPeople } from "@/lib/core/people/queries/participants"
import { isDeputyHead, isHead } from "@/lib/core/people/rules/heads"
import { needsFrom } from "@/lib/core/people/rules/needs"
import { storedHall } from "@/lib/core/venues/rules/stored"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { attendingOf } from "../rules/attending"
import { companyOf, peopleIn } from "../rules/constraints/who-where"
import { engineInput } from "../rules/situation"
import { tableWishes } from "../rules/tables/wishes"
import type { TablePerson, TableSettings, TableWish } from "../schema/table"
import { type SeatingPage, seatingPlanFor } from "./plan"
import { seatingSituations } from "./situation"

/** The data of the page of tables, in addition to the plan. */
export type TablesPage = SeatingPage & {
  tables: {
    settings: TableSettings
    /** The participants. */
    people: TablePerson[]
    wishes: TableWish[]
    /** False: the actor may not see needs, so `people` contains no diets. */
    knowsDiets: boolean
  } | null
}

/**
 * The tables of one meeting; `tables` is null without a plan. Null when the event or meeting does not exist or the
 * actor may not see it.
 */
export async function tablesPageFor(actor: Actor, eventId: string, meetingId: string): Promise<TablesPage | null> {
  const access = await eventFor(actor, eventId)
  const page = await seatingPlanFor(actor, eventId, meetingId)
  if (!access || !page) return null
  const [situation] = page.plan ? await seatingSituations(eventId, meetingId) : []
  if (!situation?.plan || !situation.hall) return { ...page, tables: null }
  const { plan, hall, attendIds } = situation
  const knowsDiets = maySeePersonalData(actor, access.membership)
  const listed = knowsDiets ? await listedPeople(eventId, db(), attendIds) : []
  const dietOf = new Map(listed.map((person) => [person.id, needsFrom(person.diet).diet] as const))
  const attending = attendingOf(attendIds)
  const present = situation.participants.filter((person) => attending.has(person.id))
  const company = companyOf(engineInput(situation, hall.geometry, access.event.settings, plan.settings))
  return {
    ...page,
    tables: {
      settings: plan.tables,
      people: present.map((person) => ({
        id: person.id,
        name: person.name,
        category: person.category,
        groupId: person.groupId,
        guestOfId: person.guestOfId,
        rank: person.rank,
        leads: isHead(person) || isDeputyHead(person),
        diet: dietOf.get(person.id) ?? "",
      })),
      // Nobody sits on a stage at a banquet, so the presidium is included.
      wishes: tableWishes(plan.constraints, hall.geometry, (who) => peopleIn(who, company, true).map(({ id }) => id)),
      knowsDiets,
    },
  }
}

/** True when the meeting's hall (of its plan, or of its room) has tables. */
export async function meetingHasTables(actor: Actor, eventId: string, meetingId: string): Promise<boolean> {
  if (!(await eventFor(actor, eventId))) return false
  const meeting = await db().meeting.findFirst({
    where: { id: meetingId, eventId },
    select: { room: { select: { hall: true } }, seatingPlan: { select: { hall: true } } },
  })
  const hall = meeting?.seatingPlan?.hall ?? meeting?.room?.hall
  return hall ? storedHall(hall.description).sections.some((section) => section.layout?.kind === "round") : false
}
