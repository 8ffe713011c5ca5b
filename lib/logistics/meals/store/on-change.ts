import { z } from "zod"
import type { AnswerLine, Change, OnChange, Responder } from "@/lib/core/contracts/change"
import { kindsOf } from "@/lib/core/contracts/change-kinds"
import { wordsOf } from "@/lib/core/contracts/words"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { toMinutes } from "@/lib/kernel/interval"
import { accept } from "@/lib/kernel/outcome"
import { type EventMeals, mealsOf } from "../queries/meals"
import { keptFrom } from "../rules/clash"
import { differing, portionOf, servingsOf } from "../rules/orders"
import { sittingHours, sittingTitle } from "../rules/words"
import type { CountedSitting } from "../schema"
import { days } from "./on-change-days"
import { lastMeals } from "./on-change-last-day"
import { waves } from "./on-change-waves"
import { amendOrder, amendOrders } from "./orders"

const say = wordsOf("meals")

/** As records of changes store it: only add to it, with defaults. It holds no diet. */
const keptAmendments = z.array(z.object({ sittingId: z.string(), id: z.string(), packed: z.boolean().nullable() }))

type Touched = { readonly was: CountedSitting; readonly is: CountedSitting; readonly ids: readonly string[] }

const eats = ({ diners }: CountedSitting, id: string): boolean => servingsOf(diners).has(id)

/** A line for each person who eats more or fewer meals, and one for each sitting whose packed meals or time change. */
function linesOf(touched: readonly Touched[], { after, event: { zone } }: Change): AnswerLine[] {
  const people = [...new Set(touched.flatMap(({ ids }) => ids))].flatMap((id): AnswerLine[] => {
    const count = touched.reduce((sum, { was, is }) => sum + Number(eats(is, id)) - Number(eats(was, id)), 0)
    const values = { name: listedAs(after.participants, id)?.name ?? "", count: Math.abs(count) }
    return count === 0
      ? []
      : [{ key: `person ${id}`, words: say((t) => t(count > 0 ? "onChange.more" : "onChange.fewer", values)) }]
  })
  const sittings = touched.flatMap(({ was, is }): AnswerLine[] => {
    const isMoved = was.from !== is.from || was.to !== is.to
    if (!isMoved && Math.abs(was.planned.packed - is.planned.packed) <= Math.abs(was.planned.total - is.planned.total))
      return []
    const words = say((t, locale) =>
      t("onChange.sitting", {
        sitting: sittingTitle(is, zone, locale),
        hours: sittingHours(is, zone, locale),
        ...is.planned,
      }),
    )
    return [{ key: `sitting ${is.id}`, words }]
  })
  const count = touched.filter(({ is }) => is.ordered).length
  const kitchen = { key: "kitchen", tone: "warning", words: say((t) => t("onChange.kitchen", { count })) } as const
  return [...people, ...sittings, ...(count > 0 ? [kitchen] : [])]
}

/** A line for each sitting to which a moved meeting, or the bus to it or from it, now keeps people from coming on time. */
function clashLines(before: EventMeals, after: EventMeals, change: Change): AnswerLine[] {
  const kinds = kindsOf(change)
  if (!kinds.has("moved") && !kinds.has("lengthened") && !kinds.has("relocated")) return []
  return after.sittings.flatMap((is): AnswerLine[] => {
    const was = before.sittings.find(({ id }) => id === is.id)
    if (!was || is.from <= toMinutes(change.now)) return []
    const known = new Set(keptFrom(was, before.context))
    const count = keptFrom(is, after.context).filter((id) => !known.has(id)).length
    const { zone } = change.event
    const words = say((t, locale) =>
      t("onChange.clash", { sitting: sittingTitle(is, zone, locale), hours: sittingHours(is, zone, locale), count }),
    )
    return count > 0 ? [{ key: `clash ${is.id}`, tone: "warning", words }] : []
  })
}

/** The counts follow by themselves. What the kitchen was told is amended for those whom the change touches. */
const counts: Responder = {
  title: () => say((t) => t("title")),
  page: "meals",
  comparesAll: true,
  async answer(change, tx) {
    const { event, now } = change
    if ((await tx.sitting.count({ where: { eventId: event.id } })) === 0) return { lines: [] }
    const before = await mealsOf(event, tx, change.before)
    const after = await mealsOf(event, tx, change.after)
    const touched = after.sittings.flatMap((is): Touched[] => {
      const was = before.sittings.find(({ id }) => id === is.id)
      if (!was || is.from <= toMinutes(now)) return []
      const others = differing(was.diners, is.diners)
      return others.length > 0 || was.from !== is.from || was.to !== is.to ? [{ was, is, ids: others }] : []
    })
    // Whether a newcomer gets a bed is decided in the same change, and is stored by the time that this is applied.
    const forLodged = after.sittings.filter(({ audience, from }) => audience === "lodged" && from > toMinutes(now))
    const newcomers = change.after.participants.filter(({ id }) => !listedAs(change.before.participants, id))
    const withBed = newcomers
      .filter(({ id }) => forLodged.length > 0 && !forLodged.some((sitting) => eats(sitting, id)))
      .map(({ id, name }) => ({ key: `bed ${id}`, words: say((t) => t("onChange.withBed", { name })) }))
    const ids = new Set([...touched.flatMap((sitting) => sitting.ids), ...newcomers.map(({ id }) => id)])
    return {
      lines: [...linesOf(touched, change), ...clashLines(before, after, change), ...withBed],
      async apply(applying) {
        const moved = touched.filter(({ was, is }) => is.ordered && was.from !== is.from).map(({ is }) => is.id)
        await applying.tx.sitting.updateMany({ where: { id: { in: moved } }, data: { amended: true } })
        return accept(await amendOrders(applying, [...ids]))
      },
    }
  },
  async undo(undoing, kept) {
    const amendments = keptAmendments.parse(kept)
    if (amendments.length === 0) return accept({ lines: [] })
    const { sittings, diets, along } = await mealsOf(undoing.event, undoing.tx)
    let count = 0
    for (const sitting of sittings) {
      const wanted = amendments
        .filter(({ sittingId }) => sittingId === sitting.id)
        .map(
          ({ id, packed }) =>
            [id, packed === null ? undefined : { portion: portionOf(diets.get(id)), packed }] as const,
        )
      if ((await amendOrder(undoing, sitting, wanted, along)).length > 0) count += 1
    }
    const words = say((t) => t("onChange.kitchen", { count }))
    return accept({ lines: count > 0 ? [{ key: "kitchen", tone: "warning", words }] : [], kept })
  },
  async progress(kept, tx) {
    const ids = (keptAmendments.safeParse(kept).data ?? []).map(({ sittingId }) => sittingId)
    if (ids.length === 0) return []
    const open = await tx.sitting.count({ where: { id: { in: ids }, amended: true } })
    return [{ key: "kitchen", words: say((t) => t("onChange.tellKitchen")), done: open === 0 }]
  },
}

export const onChange = { counts, days, lastMeals, waves } satisfies OnChange
