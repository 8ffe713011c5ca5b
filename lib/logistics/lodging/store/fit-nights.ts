import type { z } from "zod"
import { writeAudits } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { misfitsIn } from "../queries/page-data"
import { fittingOf, type Misfit } from "../rules/misfits"
import type { Nights } from "../schema"
import type { fitNightsInput } from "../schema/inputs"
import { followNeeds, writeNeeds } from "./needs"
import { auditLodging, inLodging, type OpenLodging, openLodging } from "./open"

const isSameNights = (a: Nights, b: Nights): boolean => a.arrivesOn === b.arrivesOn && a.leavesOn === b.leavesOn

/** Changes what holds for a delegation or category where all who have its nights get the same new ones, so that it holds for late names too. */
async function fitGroups(open: OpenLodging, misfits: readonly Misfit[]): Promise<void> {
  const { tx, event, lodging, situation } = open
  const { groups } = lodging.wishes
  const fitted = new Map(misfits.map(({ lodger, nights }) => [lodger.person.id, nights]))
  const members = groupedBy(
    [...situation.lodgers.values()].filter(({ need }) => need?.source === "group"),
    ({ person }) =>
      groups.find(({ groupId }) => groupId !== null && groupId === person.groupId) ??
      groups.find(({ category }) => category === person.category),
  )
  for (const group of groups) {
    const whole = (members.get(group) ?? []).filter(({ need }) => need && isSameNights(need, group))
    const nights = fitted.get(whole[0]?.person.id ?? "")
    if (!nights || !whole.every(({ person }) => isSame(fitted.get(person.id), nights))) continue
    const { groupId, category } = group
    await tx.groupBedNeed.updateMany({ where: { eventId: event.id, groupId, category }, data: nights })
    const shown = category ? { category } : { groupName: whole[0]?.person.groupName ?? "" }
    await auditLodging(open, "lodging.group_need", event.title, {
      before: { ...shown, startsOn: group.arrivesOn, endsOn: group.leavesOn },
      after: { ...shown, startsOn: nights.arrivesOn, endsOn: nights.leavesOn },
    })
  }
}

/** Enters the nights that fit for each of these people, and lets their beds follow where nobody has to change rooms. */
export async function writeFitted(open: OpenLodging, misfits: readonly Misfit[]): Promise<Outcome<null>> {
  await fitGroups(open, misfits)
  const { situation, lodging } = await openLodging(open)
  const rest = misfits.filter(({ lodger, nights }) => {
    const wanted = situation.lodgers.get(lodger.person.id)?.wanted
    return !wanted || !isSameNights(wanted, nights)
  })
  const singles = new Map(lodging.wishes.entered.map(({ participationId, single }) => [participationId, single]))
  await writeNeeds(
    open,
    rest.map(({ lodger: { person, need }, nights }) => ({
      ...nights,
      participationId: person.id,
      single: singles.get(person.id) ?? null,
      stepFree: !person.wheelchair && (need?.stepFree ?? false),
    })),
  )
  await writeAudits(
    open.tx,
    open.actor,
    rest.map(({ lodger: { person, need }, nights }) => ({
      eventId: open.event.id,
      action: "lodging.need",
      subject: { kind: "participation", id: person.id, title: person.name },
      before: need && { startsOn: need.arrivesOn, endsOn: need.leavesOn },
      after: { startsOn: nights.arrivesOn, endsOn: nights.leavesOn },
    })),
  )
  return followNeeds(open)
}

/** Fits the nights of all who have one kind of misfit. Refuses changed_meanwhile. */
export const fitNights = (actor: Actor, { eventId, kind, seen }: z.output<typeof fitNightsInput>, now: Date) =>
  inLodging<null>(actor, eventId, now, async (open) => {
    const misfits = (await misfitsIn(open, now, open.tx))[kind]
    if (misfits.length === 0 || fittingOf(misfits).seen !== seen) return refuse({ code: "changed_meanwhile" })
    return writeFitted(open, misfits)
  })
