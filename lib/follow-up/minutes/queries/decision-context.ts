import type { EventAccess } from "@/lib/core/events/queries/access"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { hasOwnUnits, searchableUnits } from "@/lib/core/people/queries/unit-names"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import type { DecisionContext } from "../rules/read-decision"
import type { meetingInPlan } from "./meeting"

type InPlan = NonNullable<Awaited<ReturnType<typeof meetingInPlan>>>
type Place = Pick<EventAccess, "event"> & Pick<InPlan, "day" | "ground">

/** So many units are proposed. Any other can be typed. */
const UNITS = 500

/** What the sentences of decisions are read with: the units that have a row, those of the event, and `more`. */
export async function decisionContext(
  { day, event, ground }: Place,
  tx: Tx,
  more: readonly { unit: string }[],
): Promise<DecisionContext> {
  const rows = await tx.unit.findMany({ select: { name: true }, orderBy: { name: "asc" }, take: UNITS })
  const listed = hasOwnUnits(event) ? ground.plan.participants : []
  const others = [...more, ...listed]
  const names = [...rows.map(({ name }) => name), ...others.map(({ unit }) => unit)]
  return { saidOn: day, ownDays: (await officeSettingsOf(tx)).ownDays, units: await searchableUnits(names, tx) }
}

/** The same with the largest units of the people whom the actor sees. Most of them have no row. */
export async function decisionContextFor(
  actor: Actor,
  place: Place,
  tx: Tx,
  more: readonly { unit: string }[],
): Promise<DecisionContext> {
  const where = { unit: { not: "" }, AND: await joinablePersons(tx, actor) }
  const units = await tx.person.groupBy({ by: ["unit"], where, orderBy: { _count: { unit: "desc" } }, take: UNITS })
  return decisionContext(place, tx, [...more, ...units])
}
