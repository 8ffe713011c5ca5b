import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { EventHead } from "@/lib/core/events/schema"
import { CATEGORIES } from "@/lib/core/people/schema/fields"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { NIGHT_ENDS } from "../rules/arrival"
import { DAYS_AROUND, isNearEvent } from "../rules/needs"
import { nightCount } from "../rules/nights"
import type { Reach } from "../rules/past-nights"
import { followInSameRooms } from "../rules/same-rooms"
import { changedLodgers } from "../rules/situation"
import { type EnteredNeed, MOST_NIGHTS, type Nights } from "../schema"
import type { endGroupNeedInput, groupNeedInput, saveNeedInput, singleRuleInput } from "../schema/inputs"
import { auditLodging, inLodging, type LodgingWriting, type OpenLodging, openLodging } from "./open"
import { writeSexes, writeStays } from "./write"

/** Refusals: stay_ends_first, stay_far_from_event. */
export function checkNights(nights: Nights, event: EventHead): Outcome<Nights> {
  if (nights.leavesOn <= nights.arrivesOn) return refuse({ code: "stay_ends_first", input: "leavesOn" })
  return isNearEvent(nights, event) && nightCount(nights) <= MOST_NIGHTS
    ? accept(nights)
    : refuse({ code: "stay_far_from_event", days: DAYS_AROUND, input: "arrivesOn" })
}

/** A need without `keptColumns` keeps those that are stored. */
export async function writeNeeds({ tx }: LodgingWriting, needs: readonly EnteredNeed[]): Promise<void> {
  if (needs.length === 0) return
  const where = { participationId: { in: needs.map((need) => need.participationId) } }
  const kept = new Map((await tx.bedNeed.findMany({ where })).map((need) => [need.participationId, need.keptColumns]))
  await tx.bedNeed.deleteMany({ where })
  await tx.bedNeed.createMany({
    data: needs.map((need) => ({ ...need, keptColumns: need.keptColumns ?? kept.get(need.participationId) ?? [] })),
  })
}

/** Lets the beds follow the needs that have changed since `before`, as far as nobody has to change rooms. With `days`, also on nights that have passed. */
export async function followNeeds(before: OpenLodging, reach: Reach = "tonight"): Promise<Outcome<null>> {
  const open = await openLodging(before)
  const changes = followInSameRooms(
    changedLodgers(before.situation, open.situation),
    open.situation,
    open.lodging.stays,
    reach,
  )
  const written = await writeStays(open, changes, reach)
  return written.ok ? accept(null) : written
}

function nightsAsked(
  { arrivesOn, arrivesAt, leavesOn }: z.output<typeof saveNeedInput>,
  event: EventHead,
): Outcome<Nights> {
  if (arrivesOn === "" || leavesOn === "")
    return refuse({ code: "bad_input", fields: [arrivesOn === "" ? "arrivesOn" : "leavesOn"] })
  const isEarly = arrivesAt !== "" && Number(arrivesAt.slice(0, 2)) < NIGHT_ENDS
  return checkNights({ arrivesOn: isEarly ? dayAfter(arrivesOn, -1) : arrivesOn, leavesOn }, event)
}

/** Enters what one person needs. Refusals: no_such_person, and those of `checkNights`. */
export const saveNeed = (actor: Actor, input: z.output<typeof saveNeedInput>, now: Date) =>
  inLodging<null>(actor, input.eventId, now, async (open) => {
    const { participationId, how } = input
    const person = open.lodging.participants.find(({ id }) => id === participationId)
    if (!person) return refuse({ code: "no_such_person" })
    const nights = how === "bed" ? nightsAsked(input, open.event) : accept({ arrivesOn: null, leavesOn: null })
    if (!nights.ok) return nights
    const single = input.single === "" ? null : input.single === "yes"
    if (how === "usual") await open.tx.bedNeed.deleteMany({ where: { participationId } })
    else await writeNeeds(open, [{ participationId, ...nights.value, single, stepFree: input.stepFree }])
    if (input.sex !== "") await writeSexes(open, [[participationId, input.sex]])
    const old = open.situation.lodgers.get(participationId)?.need
    await writeAudit(open.tx, actor, {
      eventId: input.eventId,
      action: "lodging.need",
      subject: { kind: "participation", id: participationId, title: person.name },
      before: old && { startsOn: old.arrivesOn, endsOn: old.leavesOn },
      after: { startsOn: nights.value.arrivesOn, endsOn: nights.value.leavesOn, _unlisted: true },
    })
    return followNeeds(open, how === "bed" ? "days" : "tonight")
  })

/** A delegation by its id, or a category by its code. */
async function groupNamed({ tx, event }: LodgingWriting, group: string) {
  const category = CATEGORIES.find((code) => code === group)
  if (category) return { where: { eventId: event.id, category }, shown: { category } }
  const found = await tx.group.findFirst({ where: { id: group, eventId: event.id } })
  return found && { where: { eventId: event.id, groupId: found.id }, shown: { groupName: found.name } }
}

/** Enters the nights of whole delegations or categories. Refusals: no_such_group, and those of `checkNights`. */
export const saveGroupNeed = (
  actor: Actor,
  { eventId, groups, ...asked }: z.output<typeof groupNeedInput>,
  now: Date,
) =>
  inLodging<null>(actor, eventId, now, async (open) => {
    const nights = checkNights(asked, open.event)
    if (!nights.ok) return nights
    for (const key of groups) {
      const group = await groupNamed(open, key)
      if (!group) return refuse({ code: "no_such_group" })
      await open.tx.groupBedNeed.deleteMany({ where: group.where })
      await open.tx.groupBedNeed.create({ data: { ...group.where, ...nights.value } })
      const after = { ...group.shown, startsOn: asked.arrivesOn, endsOn: asked.leavesOn, _part: key, _unlisted: true }
      await auditLodging(open, "lodging.group_need", open.event.title, { after })
    }
    return followNeeds(open)
  })

export const endGroupNeed = (actor: Actor, input: z.output<typeof endGroupNeedInput>, now: Date) =>
  inLodging<null>(actor, input.eventId, now, async (open) => {
    const group = await groupNamed(open, input.group)
    if (!group) return refuse({ code: "no_such_group" })
    const { count } = await open.tx.groupBedNeed.deleteMany({ where: group.where })
    if (count > 0) await auditLodging(open, "lodging.end_group_need", open.event.title, { before: group.shown })
    return followNeeds(open)
  })

export const saveSingleRule = (
  actor: Actor,
  { eventId, upToRank, titles }: z.output<typeof singleRuleInput>,
  now: Date,
) =>
  inLodging<null>(actor, eventId, now, async (open) => {
    const data = {
      upToRank,
      titles: [...new Set(titles.flatMap((title) => title.split(/[，,；;\s]/u)))].filter(Boolean),
    }
    await open.tx.singleRoomRule.upsert({ where: { eventId }, create: { eventId, ...data }, update: data })
    const old = open.lodging.wishes.rule
    await auditLodging(open, "lodging.single_rule", open.event.title, {
      before: { rank: old.upToRank, post: [...old.titles] },
      after: { rank: upToRank, post: data.titles },
    })
    return followNeeds(open)
  })
