import { groupedBy } from "@/lib/kernel/grouped"
import type { HandledItem, Handling, ReplyPromise } from "../schema/handling"
import { RATINGS, type Rating, REPLY_CLASSES, type ReplyClass } from "../schema/kinds"
import { samePromiseKey } from "./merged"
import {
  isDisputed,
  isOverdue,
  isOverduePromise,
  isRejected,
  isReplying,
  keptOn,
  promisesOf,
  ratingIn,
  standsInYear,
  stateOf,
} from "./state"

type Bar<Key> = { readonly key: Key; readonly count: number }
/** `alsoTo`: the merged items to which the unit has made the same promise. Each has a line, because each rates it. */
export type PromiseLine = {
  readonly handling: Handling
  readonly promise: ReplyPromise
  readonly alsoTo: readonly HandledItem[]
}
/** `due`: those that are answered, or past their deadline. */
type UnitFigures = Record<"handed" | "answered" | "due" | "inTime" | "overdue" | "satisfied" | "again", number>

/** The figures of a year's report. Items count once; replies count once for each unit that replies, by its latest. */
export type YearFigures = {
  readonly today: string
  readonly items: Record<"all" | "motions" | "answered" | "givenBack", number>
  /** `toRateAgain`: the deputy was dissatisfied, and has not rated the new reply. */
  readonly replies: UnitFigures & Record<"rated" | "toRate" | "toRateAgain", number>
  readonly bySubject: readonly Bar<string>[]
  readonly byUnit: readonly (UnitFigures & { readonly unit: string })[]
  /** The key null: no class was given, or no rating. */
  readonly byClass: readonly Bar<ReplyClass | null>[]
  readonly byRating: readonly Bar<Rating | null>[]
  readonly promises: Record<"all" | "brought" | "kept" | "open" | "disputed" | "overdue", number>
  readonly keyItems: readonly Handling[]
  readonly overdue: readonly Handling[]
}

const promiseKey = ({ handling, promise }: Omit<PromiseLine, "alsoTo">): string =>
  samePromiseKey(handling.item.mergeId, handling.unitId, promise.text)

/** The ledger of promises of a year: its own, and those brought forward. */
export function promisesInYear(handlings: readonly Handling[], year: number, today: string): PromiseLine[] {
  const lines = handlings
    .filter(isReplying)
    .flatMap((handling) => promisesOf(handling).map((promise) => ({ handling, promise })))
    .filter(({ handling, promise }) => standsInYear(promise, handling.item.year, year, today))
  const copies = groupedBy(lines, promiseKey)
  return lines.map((line) => {
    const items = (copies.get(promiseKey(line)) ?? []).map(({ handling }) => handling.item)
    return { ...line, alsoTo: items.filter(({ id }) => id !== line.handling.item.id) }
  })
}

const countOf = <T>(all: readonly T[], holds: (each: T) => unknown): number => all.filter(holds).length

const latestRating = ({ replies }: Handling): Rating | null => {
  const last = replies.at(-1)
  return last ? ratingIn(last) : null
}

const unitFigures = (handlings: readonly Handling[], today: string): UnitFigures => ({
  handed: handlings.length,
  answered: countOf(handlings, ({ replies }) => replies.length > 0),
  due: countOf(handlings, (handling) => handling.replies.length > 0 || isOverdue(handling, today)),
  inTime: countOf(handlings, ({ replies: [first] }) => first && first.answeredOn <= first.dueOn),
  overdue: countOf(handlings, (handling) => isOverdue(handling, today)),
  satisfied: countOf(handlings.map(latestRating), (rating) => rating !== null && rating !== "dissatisfied"),
  again: countOf(handlings, ({ replies }) => replies.some(isRejected)),
})

/** `all`: the parts of the year's items, and of earlier ones that have a promise. */
export function yearFigures(all: readonly Handling[], year: number, today: string): YearFigures {
  const ofYear = all.filter(({ item }) => item.year === year && !item.isWithdrawn)
  const replying = ofYear.filter(isReplying)
  const answered = replying.filter(({ replies }) => replies.length > 0)
  const items = [...groupedBy(replying, ({ item }) => item.id).values()]
  const givenBack = ofYear.filter(({ requests }) =>
    requests.some(({ kind, decision }) => kind === "giveBack" && decision === "granted"),
  )
  const promises = [...groupedBy(promisesInYear(all, year, today), promiseKey).values()]
  const kept = countOf(promises, (copies) => copies.every(({ promise }) => keptOn(promise)))
  const barsOf = <Key>(keys: readonly Key[], keyOf: (handling: Handling) => Key | null): Bar<Key | null>[] =>
    [...keys, null]
      .map((key) => ({ key, count: countOf(answered, (handling) => keyOf(handling) === key) }))
      .filter(({ count }) => count > 0)
  return {
    today,
    items: {
      all: items.length,
      motions: countOf(items, ([first]) => first?.item.kind === "motion"),
      answered: countOf(items, (parts) => parts.every(({ replies }) => replies.length > 0)),
      givenBack: new Set(givenBack.map(({ item }) => item.id)).size,
    },
    replies: {
      ...unitFigures(replying, today),
      rated: countOf(replying, latestRating),
      toRate: countOf(replying, (handling) => stateOf(handling) === "toRate"),
      toRateAgain: countOf(replying, (handling) => handling.replies.some(isRejected) && !latestRating(handling)),
    },
    bySubject: [...groupedBy(items, ([first]) => first?.item.subject ?? "")]
      .map(([key, some]) => ({ key, count: some.length }))
      .sort((a, b) => b.count - a.count),
    byUnit: [...groupedBy(replying, ({ unitName }) => unitName)]
      .map(([unit, some]) => ({ unit, ...unitFigures(some, today) }))
      .sort((a, b) => b.handed - a.handed),
    byClass: barsOf(REPLY_CLASSES, ({ replies }) => replies.at(-1)?.replyClass ?? null),
    byRating: barsOf(RATINGS, latestRating),
    promises: {
      all: promises.length,
      brought: countOf(promises, (copies) => copies.some(({ handling }) => handling.item.year < year)),
      kept,
      open: promises.length - kept,
      disputed: countOf(promises, (copies) => copies.some(({ promise }) => isDisputed(promise))),
      overdue: countOf(promises, (copies) => copies.some(({ promise }) => isOverduePromise(promise, today))),
    },
    keyItems: replying.filter(({ item }) => item.key),
    overdue: replying.filter((handling) => isOverdue(handling, today)),
  }
}
