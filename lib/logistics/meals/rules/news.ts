import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { DAY } from "@/lib/kernel/day-minutes"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import { isSame } from "@/lib/kernel/same"
import type { Sentence } from "@/lib/kernel/sentence"
import { dayOf } from "@/lib/kernel/zoned"
import type { Difference } from "@/lib/session/itineraries/rules/arrangements"
import {
  clockText,
  type GroupNews,
  type GroupSentences,
  holdersOf,
  isOnSameDay,
  wordSharedTopics,
} from "@/lib/session/itineraries/rules/group-news"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

type Servings = readonly (readonly [Arrangement, readonly string[]])[]

const isPacked = ({ sentence }: Arrangement): boolean => sentence.values.packed === "true"
const keepsKnownTime = ({ was, sentence }: Difference): boolean =>
  was !== undefined && !was.isUncertain && isSame(was.sentence.values.time, sentence.values.time)
const dinersOf = (servings: Servings): string =>
  servings
    .flatMap(([, ids]) => ids)
    .sort()
    .join()

/** Who eats when and where at a sitting, if it were `minutes` later. */
const routineOf = (servings: Servings, minutes: number): string =>
  servings
    .flatMap(([{ at, sentence }, ids]) =>
      ids.map((id) => `${id} ${at + minutes} ${sentence.values.place} ${sentence.values.packed}`),
    )
    .sort()
    .join()

/** The time of each delegation, and one for everybody else. Null if those without a delegation have several. */
function timesOf(servings: Servings, plan: PlanSnapshot): Sentence["values"] | null {
  const groupOf = new Map(plan.people.map(({ id, groupShortName, groupName }) => [id, groupShortName || groupName]))
  const waves = [...groupedBy(servings, ([{ at }]) => at)]
    .sort(([a], [b]) => a - b)
    .map(([at, own]) => ({
      time: clockText(at, plan),
      groups: new Set(own.flatMap(([, ids]) => ids.map((id) => groupOf.get(id) ?? ""))),
    }))
  const unnamed = waves.filter(({ groups }) => groups.has(""))
  const rest = waves.length === 1 ? waves[0] : unnamed[0]
  if (waves.length === 0 || unnamed.length > 1) return null
  const list = waves.filter((wave) => wave !== rest).map(({ groups, time }) => `${[...groups].join("/")} ${time}`)
  return { time: rest?.time ?? "none", waves: { list }, inWaves: String(list.length > 0) }
}

/** The meals of one day that are served as usual, or cancelled, share a sentence. */
function joinMeals(key: string, sentences: GroupSentences, { event }: PlanSnapshot): GroupSentences {
  const alike = [...sentences]
    .filter(([, own]) => own.key === key && own.values.wasPlace === "none")
    .sort(([a], [b]) => a.at - b.at)
  for (const meals of groupedBy(alike, ([{ at }]) => dayOf(fromMinutes(at), event.zone)).values()) {
    const list = [...new Set(meals.map(([, { values }]) => String(values.sitting)))]
    const joined = { key, values: { ...meals[0]?.[1].values, sitting: { list } } }
    for (const [meal] of meals) sentences.set(meal, joined)
  }
  return sentences
}

/** One sentence for each sitting that is added, moved or cancelled. */
export function mealsForGroup(news: GroupNews): GroupSentences {
  const { plan } = news
  const all = [...holdersOf(news.present)]
  const sittings = groupedBy(all, ([{ key }]) => key)
  const topicOf = (meal: Difference): string | null =>
    meal.was && isPacked(meal.was) !== isPacked(meal) ? null : `${meal.key} ${meal.news} ${isPacked(meal)}`
  const sentences = wordSharedTopics(news, topicOf, (first, shared): Sentence | undefined => {
    const servings = sittings.get(first.key) ?? []
    const { sitting = "", place = "", packed = "", audience = "some" } = first.sentence.values
    const was = first.was ?? first
    const hasNamesake = all.some(
      ([other]) => other.key !== was.key && other.sentence.values.sitting === sitting && isOnSameDay(other, was, plan),
    )
    const named = {
      sitting,
      wasDay: { shortDay: was.at },
      wasPlace: (hasNamesake && was.sentence.values.place) || "none",
    }
    if (first.news === "lost") return servings.length === 0 ? { key: "mail.groupCancelled", values: named } : undefined
    const alike = servings.filter(([meal]) => isPacked(meal) === isPacked(first))
    const times = timesOf(alike, plan)
    if (!times || (isPacked(first) && alike.length < servings.length)) return undefined
    const values = {
      ...named,
      ...times,
      day: { shortDay: alike[0]?.[0].at ?? first.at },
      place: place || "none",
      packed,
    }
    if (place && shared.every(keepsKnownTime)) return { key: "mail.groupElsewhere", values }
    if (first.news === "changed") return { key: "mail.groupMoved", values }
    const routine = routineOf(servings, 0)
    const isUsual = [...sittings.values()].some(
      (other) => other[0]?.[0].sentence.values.sitting === sitting && routineOf(other, DAY) === routine,
    )
    if (isUsual) return { key: "mail.groupUsual", values }
    // Readers must know whether an added meal is for them.
    const diners = dinersOf(servings)
    const model = [...sittings.values()].find(
      (other) => (other[0]?.[0].at ?? Infinity) < first.at && other !== servings && dinersOf(other) === diners,
    )?.[0]?.[0]
    if (audience !== "everybody" && audience !== "lodged" && !model) return undefined
    const like = { likeDay: { shortDay: model?.at ?? first.at }, like: model?.sentence.values.sitting ?? "" }
    return { key: "mail.groupAdded", values: { ...values, ...like, audience } }
  })
  return joinMeals("mail.groupCancelled", joinMeals("mail.groupUsual", sentences, plan), plan)
}
