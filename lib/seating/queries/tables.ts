import { mayEditArea, maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventTraits, hasGuestList } from "@/lib/core/events/rules/assembly"
import { listedPeople } from "@/lib/core/people/queries/participants"
import { isDeputyHead, isHead } from "@/lib/core/people/rules/heads"
import { needsFrom } from "@/lib/core/people/rules/needs"
import type { Participant } from "@/lib/core/people/schema"
import { canEditVenues } from "@/lib/core/venues/queries/access"
import { listNamedLayouts } from "@/lib/core/venues/queries/named-layouts"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { isRoundHall } from "@/lib/core/venues/rules/round-hall"
import { layoutOfPlan } from "@/lib/core/venues/rules/stored"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { attendingOf } from "../rules/attending"
import { judgeConstraints } from "../rules/constraints/judge"
import { companyOf, peopleIn } from "../rules/constraints/who-where"
import { isDinnerLayout } from "../rules/dinner-layout"
import { partyLinks } from "../rules/parties"
import { engineInput, type StoredPlan } from "../rules/situation"
import { tableFindings } from "../rules/tables/findings"
import { buildTables } from "../rules/tables/problem"
import { tableWishes } from "../rules/tables/wishes"
import type { SeatHallInput } from "../schema"
import type { FloorData, GuestMarks } from "../schema/floor-page"
import { constraintsDigest } from "./constraints-digest"
import { type SeatingPage, seatingPlanFor } from "./plan"
import { seatingSituations } from "./situation"

export type TablesPage = SeatingPage & { floor: FloorData | null }

/** Diets by participation id. Null for readers who may not see needs. */
type Diets = ReadonlyMap<string, string> | null

function marksOf(person: Participant, diets: Diets): GuestMarks {
  const { id, tableName, wheelchair } = person
  const diet = diets?.get(id)
  return {
    id,
    ...partyLinks(person),
    ...(tableName && { table: tableName }),
    ...(diet && { diet }),
    ...(diets && wheelchair && { wheelchair }),
  }
}

function banquetOf(
  input: SeatHallInput,
  plan: StoredPlan,
  present: readonly Participant[],
  diets: Diets,
): FloorData["banquet"] {
  const { geometry } = input
  const company = companyOf(input)
  const people = present.map((person) => ({
    id: person.id,
    name: person.name,
    category: person.category,
    groupId: person.groupId,
    ...partyLinks(person),
    rank: person.rank,
    leads: isHead(person) || isDeputyHead(person),
    diet: needsFrom(diets?.get(person.id) ?? "").diet,
  }))
  // Nobody sits on a stage at a banquet, so the presidium is included.
  const wishes = tableWishes(plan.constraints, geometry, (who) => peopleIn(who, company, true).map(({ id }) => id))
  const tables = { geometry, people, wishes, settings: plan.tables, seats: plan.seats, knowsDiets: diets !== null }
  return { people, knowsDiets: tables.knowsDiets, findings: tableFindings(tables, buildTables(tables)) }
}

/** The floor plan of one meeting; `floor` is null without a plan. Null when the event or meeting does not exist or the actor may not see it. */
export async function tablesPageFor(actor: Actor, eventId: string, meetingId: string): Promise<TablesPage | null> {
  const access = await eventFor(actor, eventId)
  const page = await seatingPlanFor(actor, eventId, meetingId)
  if (!access || !page) return null
  const [situation] = page.plan ? await seatingSituations(eventId, meetingId) : []
  if (!situation?.plan || !situation.hall) return { ...page, floor: null }
  const { plan, hall, attendIds } = situation
  const diets: Diets = maySeePersonalData(actor, access.membership)
    ? new Map((await listedPeople(eventId, db(), attendIds)).map(({ id, diet }) => [id, diet]))
    : null
  const attending = attendingOf(attendIds)
  const present = situation.participants.filter((person) => attending.has(person.id))
  const input = engineInput(situation, hall.geometry, access.event.settings, plan.settings)
  const verdicts = judgeConstraints({ ...input, ...plan }, plan.constraints)
  const { roomId } = await db().hall.findUniqueOrThrow({ where: { id: plan.hallId }, select: { roomId: true } })
  const isBanquet = eventTraits(access.event).followsCongressRules && isRoundHall(hall.geometry)
  return {
    ...page,
    floor: {
      settings: plan.tables,
      guests: present.map((person) => marksOf(person, diets)),
      maySetPartners: hasGuestList(access.event) && mayEditArea(actor, access.membership, "people"),
      rules: page.mayEdit
        ? {
            list: plan.constraints,
            seen: constraintsDigest(plan.constraints),
            brokenIds: verdicts.filter(({ holds }) => !holds).map(({ constraintId }) => constraintId),
          }
        : null,
      layouts: { named: await listNamedLayouts(actor, roomId), maySave: await canEditVenues(actor) },
      banquet: isBanquet ? banquetOf(input, plan, present, diets) : null,
    },
  }
}

/** True when a meeting is seated on its floor plan alone, without the seat map. A congress always has both. */
export async function isSeatedOnFloorPlan(actor: Actor, eventId: string, meetingId: string): Promise<boolean> {
  const access = await eventFor(actor, eventId)
  if (!access || eventTraits(access.event).followsCongressRules) return false
  const plan = await db().seatingPlan.findFirst({ where: { meetingId, eventId }, select: { layout: true, hall: true } })
  return plan !== null && isDinnerLayout(hallGeometry(layoutOfPlan(plan)))
}
