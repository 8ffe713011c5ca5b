import type { Cover, CoverageColumn, CoverageInput, Covered } from "@/lib/core/contracts/coverage"
import { wordsOf } from "@/lib/core/contracts/words"
import { fromMinutes, overlaps, toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { accept, refuse } from "@/lib/kernel/outcome"
import { timeOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import type { MealPart } from "../facts"
import { mealsOf } from "../queries/meals"
import { countSittings, type MealContext } from "../rules/count"
import { missingSittings } from "../rules/days"
import { differing, sameServing, servingsOf } from "../rules/orders"
import { sittingTitle } from "../rules/words"
import type { CountedSitting, DinerFacts } from "../schema"
import { amendOrders } from "./orders"
import { writeChoices } from "./people"

const say = wordsOf("meals")

/** The sittings that were ordered without this person, or with something else for them. */
const missedBy = (id: string, sittings: readonly CountedSitting[]): CountedSitting[] =>
  sittings.filter(({ diners, ordered }) => {
    const serving = servingsOf(diners).get(id)
    return ordered && serving && !sameServing(serving, servingsOf(ordered).get(id))
  })

function read(
  { locale, now, day, event }: CoverageInput,
  facts: MealPart & Omit<MealContext, keyof DinerFacts>,
): Covered {
  const { meals, presence } = facts
  const t = wordsFor(locale, "meals")
  const isToCome = ({ from }: CountedSitting): boolean => from > toMinutes(now)
  const shown = meals.sittings.filter((sitting) => !day || overlaps(sitting, day))
  const coming = shown.filter(isToCome)
  const eatenBy = (id: string): CountedSitting[] => shown.filter(({ diners }) => servingsOf(diners).has(id))
  const needless = coming.flatMap(({ diners, ordered }) =>
    ordered ? differing(ordered, diners).filter((id) => presence.has(id) && !servingsOf(diners).has(id)) : [],
  )
  const missing = missingSittings(meals.sittings, facts.meetings, event, toMinutes(now)).filter(
    (sitting) => !day || overlaps(sitting, day),
  )
  const context = { ...facts, diets: meals.diets, along: meals.along }
  const dinersOf = (some: typeof missing): Set<string> =>
    new Set(countSittings(some, context).flatMap(({ diners }) => [...servingsOf(diners).keys()]))
  const unfed = dinersOf(missing.filter(({ isBare }) => isBare))
  const unplanned = dinersOf(missing)
  return {
    coverOf(id): Cover {
      if (unfed.has(id) || missedBy(id, coming).length > 0) return "hole"
      return unplanned.has(id) ? "waiting" : eatenBy(id).length > 0 ? "has" : "none"
    },
    textOf(id) {
      if (missedBy(id, coming).length > 0) return t("cover.hole")
      return unplanned.has(id) ? t("cover.unplanned") : t("cover.has", { count: eatenBy(id).length })
    },
    fillings(id) {
      const missed = missedBy(id, meals.sittings.filter(isToCome))
      const [first] = missed
      if (!first)
        return [{ key: "plan", words: say((words) => words("cover.plan")), href: `/events/${event.id}/meals` }]
      const values = (language: Locale) => ({
        count: missed.length,
        first:
          `${sittingTitle(first, event.zone, language)} ${timeOf(fromMinutes(first.from), event.zone)} ${first.place}`.trim(),
      })
      return [
        {
          key: "eats",
          words: say((words, language) => words("cover.adds", values(language))),
          because: say((words) => words("cover.because")),
          fen: missed.reduce(
            (sum, { ordered, priceFen }) => sum + (ordered && servingsOf(ordered).has(id) ? 0 : priceFen),
            0,
          ),
        },
        { key: "skips", words: say((words, language) => words("cover.skips", values(language))) },
      ]
    },
    ...(needless.length > 0 && {
      leftBehind: { ids: [...new Set(needless)], text: t("cover.left", { count: needless.length }) },
    }),
  }
}

/** Counts follow presence by themselves. A hole is a meal that the kitchen was told of without this person, or a day without meals. */
export const coverage: readonly CoverageColumn[] = [
  {
    key: "meals",
    order: 70,
    area: "logistics",
    page: "meals",
    label: (locale) => wordsFor(locale, "meals")("title"),
    read,
    async fill(writing, id, key) {
      const { sittings } = await mealsOf(writing.event, writing.tx)
      const missed = missedBy(id, sittings).filter(({ from }) => from > toMinutes(writing.now))
      if (missed.length === 0 || !["eats", "skips"].includes(key)) return refuse({ code: "changed_meanwhile" })
      if (key === "skips") await writeChoices(writing, missed, [id], key)
      return accept(await amendOrders(writing, [id]))
    },
    release: async (writing, ids) => accept(await amendOrders(writing, ids, { onlyAbsent: true })),
  },
]
