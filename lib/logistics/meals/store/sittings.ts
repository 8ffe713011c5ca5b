import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import type { Writing } from "@/lib/core/contracts/change"
import type { EventHead } from "@/lib/core/events/schema"
import { inEventAs } from "@/lib/core/events/store/lock"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import type { StepRules } from "@/lib/core/undo-steps/schema/rows"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { UserActor } from "@/lib/kernel/actor"
import { type Interval, interval, overlaps, toMinutes } from "@/lib/kernel/interval"
import { fenOf } from "@/lib/kernel/money"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { dayAfter } from "@/lib/kernel/when/days"
import { instantOf } from "@/lib/kernel/zoned"
import { mayPlanLogistics } from "@/lib/logistics/buses/policy"
import { isAroundEvent } from "@/lib/logistics/buses/rules/read-arrival"
import { withDifferencesTold } from "@/lib/session/itineraries/store/tell-differences"
import { schedulePart } from "../queries/arrangements"
import { type EventMeals, mealsOf } from "../queries/meals"
import { mealFittings } from "../rules/days"
import { storedWaves, wavesOf } from "../rules/waves"
import type { CountedSitting, Sitting } from "../schema"
import {
  type fitMealsInput,
  MOST_SITTINGS,
  type oneSittingInput,
  type planMealsInput,
  type saveSittingInput,
} from "../schema/inputs"
import { sittingSubject, writeSitting } from "./write"

/** Ten thousand yuan for one meal is a slip of the finger. */
const MOST_PRICE = 1_000_000

export const MEAL_STEPS: StepRules = { area: "meals", namedBy: ["meal"] }

/** A result with the names of those whom no message reaches. */
type WithCalls<T> = (T extends null ? unknown : T) & { readonly toCall: string[] }

/** Runs `work` on the meals of an event in one transaction, as one step of its history, and tells whose meals it changes. Refuses as `lockForDay`. */
export const inMeals = <T extends object | null>(
  actor: UserActor,
  eventId: string,
  now: Date,
  work: (writing: Writing, meals: EventMeals) => Promise<Outcome<T>>,
) =>
  inEventAs<WithCalls<T>>(actor, eventId, mayPlanLogistics, async (tx, event) => {
    await keepStep(tx, actor, MEAL_STEPS, eventId)
    const writing = { tx, actor, event, now }
    const done = await withDifferencesTold(writing, schedulePart, async () => work(writing, await mealsOf(event, tx)))
    return done.ok ? accept({ ...done.value.result, toCall: done.value.toCall } as WithCalls<T>) : done
  })

/** The same for one sitting. Refuses no_such_sitting. */
export const inSitting = <T extends object | null>(
  actor: UserActor,
  { eventId, sittingId }: z.output<typeof oneSittingInput>,
  now: Date,
  work: (writing: Writing, sitting: CountedSitting, meals: EventMeals) => Promise<Outcome<T>>,
) =>
  inMeals<T>(actor, eventId, now, async (writing, meals) => {
    const sitting = meals.sittings.find(({ id }) => id === sittingId)
    return sitting ? work(writing, sitting, meals) : refuse({ code: "no_such_sitting" })
  })

function priceOf(typed: string, input: string): Outcome<number> {
  const fen = typed === "" ? 0 : fenOf(typed)
  return fen === null || fen < 0 || fen >= MOST_PRICE ? refuse({ code: "meal_price_wrong", input }) : accept(fen)
}

/** `inputs`: the fields of the day and of the end, for a refusal. */
function hoursOf(
  event: EventHead,
  day: string,
  clocks: Record<"from" | "to", string>,
  inputs: Record<"day" | "to", string>,
): Outcome<Interval> {
  const from = instantOf(day, clocks.from, event.zone)
  const to = instantOf(day, clocks.to, event.zone)
  if (!from || !to) return refuse({ code: "meal_needs_time", input: day === "" ? inputs.day : inputs.to })
  const hours = interval(toMinutes(from), toMinutes(to))
  if (!hours) return refuse({ code: "ends_before_start", input: inputs.to })
  // Guests leave after breakfast on the day after.
  const isAround = isAroundEvent(hours.from, { ...event, endsOn: dayAfter(event.endsOn, 1) })
  return isAround ? accept(hours) : refuse({ code: "meal_outside_event", input: inputs.day })
}

/** Stores the waves of these sittings as they come out today. */
async function keepWaves({ tx, event }: Writing, ids: readonly string[]): Promise<void> {
  const { sittings, context } = await mealsOf(event, tx)
  for (const sitting of sittings.filter(({ id }) => ids.includes(id)))
    await tx.sitting.update({
      where: { id: sitting.id },
      data: { waves: storedWaves(wavesOf(sitting, context.participants)) },
    })
}

/**
 * Adds or changes a sitting. Its waves are made anew when their size or its audience changes. Refusals: changed_meanwhile,
 * no_such_meeting, meeting_has_sitting, meal_needs_meeting, meal_needs_time, ends_before_start, meal_outside_event, meal_price_wrong,
 * sitting_twice, too_many_records.
 */
export const saveSitting = (actor: UserActor, input: z.output<typeof saveSittingInput>, now: Date) =>
  inMeals<{ id: string }>(actor, input.eventId, now, async (writing, { sittings, context }) => {
    const before = sittings.find(({ id }) => id === input.sittingId)
    if (input.sittingId && (await isOutdated(writing.tx, { id: input.sittingId }, before?.revision, input.revision)))
      return refuse({ code: "changed_meanwhile" })
    const others = sittings.filter((other) => other !== before)
    if (others.length >= MOST_SITTINGS) return refuse({ code: "too_many_records", most: MOST_SITTINGS })
    const meeting = context.meetings.find(({ id }) => id === input.meetingId)
    if (input.meetingId && !meeting) return refuse({ code: "no_such_meeting", input: "meetingId" })
    if (meeting && others.some(({ meetingId }) => meetingId === meeting.id))
      return refuse({ code: "meeting_has_sitting", input: "meetingId" })
    if (input.audience === "meeting" && !meeting) return refuse({ code: "meal_needs_meeting", input: "meetingId" })
    const scheduled = meeting?.from != null && meeting.to !== null ? interval(meeting.from, meeting.to) : null
    const hours = scheduled ? accept(scheduled) : hoursOf(writing.event, input.day, input, { day: "day", to: "to" })
    if (!hours.ok) return hours
    const price = priceOf(input.price, "price")
    if (!price.ok) return price
    if (
      others.some((other) => other.name === input.name && other.place === input.place && overlaps(other, hours.value))
    )
      return refuse({ code: "sitting_twice", input: "name" })
    const keepsWaves =
      before?.waveSize === input.waveSize &&
      before.audience === input.audience &&
      `${before.categories}` === `${input.categories}`
    const id = await writeSitting(writing, input.sittingId, {
      ...pick(input, [
        "name",
        "place",
        "meetingId",
        "style",
        "audience",
        "categories",
        "extra",
        "extraPacked",
        "waveSize",
        "note",
      ]),
      ...hours.value,
      priceFen: price.value,
      waves: keepsWaves ? before.waves : [],
    })
    await keepWaves(writing, [id])
    return accept({ id })
  })

/**
 * Adds buffets for a span of days. A meal that a day has already is left out, and one that is in the schedule takes that meeting's time.
 * Refusals: meals_none_new, and those of a sitting's time and price.
 */
export const planMeals = (actor: UserActor, input: z.output<typeof planMealsInput>, now: Date) =>
  inMeals<{ count: number }>(actor, input.eventId, now, async (writing, { sittings, context }) => {
    if (input.lastDay < input.firstDay) return refuse({ code: "ends_before_start", input: "lastDay" })
    const linked = new Set(sittings.map(({ meetingId }) => meetingId))
    const inSchedule = scheduledOf(context.meetings).filter(({ kind }) => kindRules(kind).meal === "isMeal")
    const ids: string[] = []
    for (let day = input.firstDay; day <= input.lastDay; day = dayAfter(day, 1))
      for (const [at, meal] of input.meals.entries()) {
        if (!meal.wanted) continue
        const hours = hoursOf(writing.event, day, meal, {
          day: day === input.firstDay ? "firstDay" : "lastDay",
          to: `meals.${at}.to`,
        })
        if (!hours.ok) return hours
        const price = priceOf(meal.price, `meals.${at}.price`)
        if (!price.ok) return price
        if (
          sittings.some(
            (other) => other.name === meal.name && other.place === input.place && overlaps(other, hours.value),
          )
        )
          continue
        if (sittings.length + ids.length >= MOST_SITTINGS)
          return refuse({ code: "too_many_records", most: MOST_SITTINGS })
        const [meeting, second] = inSchedule.filter((other) => !linked.has(other.id) && overlaps(other, hours.value))
        const meetingId = meeting && !second ? meeting.id : null
        linked.add(meetingId)
        const plan = {
          ...pick(input, ["place", "waveSize", "categories"]),
          ...pick(meal, ["name", "audience"]),
          meetingId,
        }
        ids.push(await writeSitting(writing, null, { ...plan, ...hours.value, priceFen: price.value }))
      }
    if (ids.length === 0) return refuse({ code: "meals_none_new" })
    await keepWaves(writing, ids)
    return accept({ count: ids.length })
  })

/** Adds a sitting like each of these, and returns their ids. `count`: how many the event has. Refuses too_many_records. */
export async function copySittings(
  writing: Writing,
  models: readonly Sitting[],
  count: number,
): Promise<Outcome<string[]>> {
  if (count + models.length > MOST_SITTINGS) return refuse({ code: "too_many_records", most: MOST_SITTINGS })
  const ids: string[] = []
  for (const sitting of models) {
    const served = pick(sitting, ["name", "place", "from", "to", "style", "waveSize", "waves", "priceFen"])
    const diners = pick(sitting, ["audience", "categories", "extra", "extraPacked"])
    ids.push(await writeSitting(writing, null, { ...served, ...diners }))
  }
  await keepWaves(writing, ids)
  return accept(ids)
}

export async function deleteSitting({ tx, actor, event }: Writing, sitting: Sitting): Promise<void> {
  await tx.sitting.delete({ where: { id: sitting.id } })
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "meal.delete",
    subject: sittingSubject(sitting, event.zone),
  })
}

/** Adds the meals that the event's days lack, or removes those beyond them. Refusals: changed_meanwhile, too_many_records. */
export const fitMeals = (actor: UserActor, { eventId, kind, seen }: z.output<typeof fitMealsInput>, now: Date) =>
  inMeals<null>(actor, eventId, now, async (writing, { sittings, context }) => {
    const offer = mealFittings(sittings, context, toMinutes(now))[kind]
    if (offer.sittings.length === 0 || offer.seen !== seen) return refuse({ code: "changed_meanwhile" })
    if (kind === "spare") {
      for (const sitting of offer.sittings) await deleteSitting(writing, sitting)
      return accept(null)
    }
    const copied = await copySittings(writing, offer.sittings, sittings.length)
    return copied.ok ? accept(null) : copied
  })

/** Refuses sitting_served: the settlement of costs rests on that number. */
export const removeSitting = (actor: UserActor, input: z.output<typeof oneSittingInput>, now: Date) =>
  inSitting<null>(actor, input, now, async (writing, sitting) => {
    if (sitting.served !== null) return refuse({ code: "sitting_served" })
    await deleteSitting(writing, sitting)
    return accept(null)
  })
