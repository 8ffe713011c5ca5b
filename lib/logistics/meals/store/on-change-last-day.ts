import { z } from "zod"
import type { AnswerLine, Responder } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { CATEGORIES } from "@/lib/core/people/schema/fields"
import { overlaps, toMinutes } from "@/lib/kernel/interval"
import { accept } from "@/lib/kernel/outcome"
import { mealsOf } from "../queries/meals"
import { sittingsOfLastDay } from "../rules/days"
import { sittingHours, sittingTitle } from "../rules/words"
import { AUDIENCES, MEAL_CHOICES, MEAL_STYLES, type Sitting } from "../schema"
import { copySittings, deleteSitting } from "./sittings"
import { writeSitting } from "./write"

const say = wordsOf("meals")

/** A deleted sitting without its kitchen order, which holds diets. */
const lostSitting = z.object({
  id: z.string(),
  name: z.string(),
  place: z.string(),
  from: z.number(),
  to: z.number(),
  style: z.enum(MEAL_STYLES),
  audience: z.enum(AUDIENCES),
  categories: z.array(z.enum(CATEGORIES)),
  extra: z.number(),
  extraPacked: z.number(),
  waveSize: z.number(),
  waves: z.array(z.string()),
  priceFen: z.number(),
  note: z.string(),
  choices: z.array(z.tuple([z.string(), z.enum(MEAL_CHOICES)])),
})
/** As records of changes store it: only add to it, with defaults. */
const keptSittings = z.object({ addedIds: z.array(z.string()), lost: z.array(lostSitting) })

/** Added days get the meals of the days before them, and the meals of lost days are cancelled. */
export const lastMeals: Responder = {
  title: () => say((t) => t("title")),
  page: "meals",
  async answer({ event, lastDay = event.endsOn, before, after, now, chosen }, tx) {
    if ((await tx.sitting.count({ where: { eventId: event.id } })) === 0) return { lines: [] }
    const was = { ...before, sittings: (await mealsOf(event, tx, before)).sittings }
    const is = { ...after, sittings: (await mealsOf(event, tx, after)).sittings }
    const { added, lost } = sittingsOfLastDay(event, lastDay, was, is, toMinutes(now))
    const keyOf = ({ id, from }: Sitting): string => `meal ${id} ${from}`
    const isTicked = (sitting: Sitting): boolean => chosen(keyOf(sitting)) !== ""
    const lines = [...added, ...lost].map(
      (sitting): AnswerLine => ({
        key: keyOf(sitting),
        ticked: isTicked(sitting),
        words: say((t, locale) =>
          t(added.includes(sitting) ? "onChange.added" : "onChange.lost", {
            sitting: sittingTitle(sitting, event.zone, locale),
            details: `${sittingHours(sitting, event.zone, locale)} ${sitting.place}`.trim(),
          }),
        ),
      }),
    )
    const deleted = lost.filter(isTicked)
    const count = deleted.filter(({ ordered }) => ordered).length
    if (count > 0) lines.push({ key: "ordered", tone: "warning", words: say((t) => t("onChange.kitchen", { count })) })
    return {
      lines,
      affectedIds: after.participants.map(({ id }) => id),
      async apply(applying) {
        for (const sitting of deleted) await deleteSitting(applying, sitting)
        const copied = await copySittings(applying, added.filter(isTicked), is.sittings.length)
        const rows = deleted.map((sitting) => ({ ...sitting, choices: [...sitting.choices] }))
        return copied.ok ? accept(keptSittings.parse({ addedIds: copied.value, lost: rows })) : copied
      },
    }
  },
  async undo(undoing, kept) {
    const { addedIds, lost } = keptSittings.parse(kept)
    if (addedIds.length + lost.length === 0) return accept({ lines: [] })
    const { tx, event, now } = undoing
    const { sittings, context } = await mealsOf(event, tx)
    for (const sitting of sittings)
      if (addedIds.includes(sitting.id) && sitting.served === null && sitting.from > toMinutes(now))
        await deleteSitting(undoing, sitting)
    const listedIds = new Set(context.participants.map(({ id }) => id))
    for (const { choices, ...plan } of lost) {
      const isPlannedAgain = sittings.some(
        (other) => other.name === plan.name && other.place === plan.place && overlaps(other, plan),
      )
      if (isPlannedAgain || plan.from <= toMinutes(now)) continue
      const sittingId = await writeSitting(undoing, null, plan)
      await tx.mealChoice.createMany({
        data: choices
          .filter(([id]) => listedIds.has(id))
          .map(([participationId, choice]) => ({ sittingId, participationId, choice })),
      })
    }
    return accept({ lines: [{ key: "back", tone: "warning", words: say((t) => t("onChange.mealsBack")) }] })
  },
}
