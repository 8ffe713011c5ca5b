import type { Say } from "next-intl"
import type { SuggestionSettings } from "@/lib/deputies/suggestions/schema/settings"
import { clauses, listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import type { HandledItem, Handling, HandlingRequest, Rated, Reply, ReplyPromise } from "../schema/handling"
import { REPLY_CLASSES, type ReplyClass } from "../schema/kinds"
import type { OtherPromise } from "./merged"
import { isDisputed, isOverduePromise, keptOn, stateOf, warningsOf } from "./state"

/** The noun's messages in one language, with the classes that the office uses. */
export type ReplyWords = {
  readonly t: Say<"replies">
  readonly locale: Locale
  readonly classes: SuggestionSettings["classes"]
}

export const classesOf = (classes: SuggestionSettings["classes"]): ReplyClass[] =>
  REPLY_CLASSES.filter((letter) => classes.includes(letter))

/** A类（已经解决）. The last class of an office is always the one for reference. */
export function classText(letter: ReplyClass, { t, classes }: ReplyWords): string {
  const meanings = { A: "solved", B: "planned", C: classes === "ABCD" ? "later" : "reference", D: "reference" } as const
  return t("class.named", { letter, meaning: t(`class.${meanings[letter]}`) })
}

/** 第12号 for a bare figure; any other number stays as it is written. */
export const numberText = (number: string, t: Say<"replies">): string =>
  /^\d+$/.test(number) ? t("numbered", { number }) : number

/** The number in a list of both kinds. Motions are numbered apart, so theirs says so: 议案第1号. */
export const listedNumber = ({ kind, number }: Pick<HandledItem, "kind" | "number">, t: Say<"replies">): string =>
  kind === "motion" && /^\d+$/.test(number) ? t("motionNumbered", { number }) : number

export const itemText = ({ number, title }: Pick<HandledItem, "number" | "title">, t: Say<"replies">): string =>
  `${numberText(number, t)} ${title}`.trim()

/** The rating with its reason; "" while there is none. */
export function ratingText({ attitude, result, ratingReason }: Rated, { t, locale }: ReplyWords): string {
  if (result === null) return ""
  const parts = attitude
    ? [
        t("rating.ofAttitude", { rating: t(`ratings.${attitude}`) }),
        t("rating.ofResult", { rating: t(`ratings.${result}`) }),
      ]
    : [t(`ratings.${result}`)]
  return clauses([...parts, ratingReason], locale)
}

export const replyTitle = ({ round }: Pick<Reply, "round">, isOpinion: boolean, t: Say<"replies">): string =>
  isOpinion ? t("reply.opinion") : t("reply.nth", { round })

/** The state of a part with its warnings, where there is no room for badges. */
export const stateText = (handling: Handling, today: string, { t, locale }: ReplyWords): string =>
  clauses([t(`states.${stateOf(handling)}`), ...warningsOf(handling, today).map((warning) => t(warning))], locale)

export function promiseStateText(promise: ReplyPromise, today: string, { t, locale }: ReplyWords): string {
  if (promise.isReplaced) return t("promise.replaced")
  if (keptOn(promise)) return t(promise.reports.at(-1)?.result ? "promise.kept" : "promise.keptUnrated")
  const state = t(isOverduePromise(promise, today) ? "promise.overdue" : "promise.open")
  return clauses([state, isDisputed(promise) ? t("promise.disputed") : ""], locale)
}

/** The mark of a promise that merged items share; "" for any other. */
export const sharedPromiseText = (alsoTo: readonly HandledItem[], { t, locale }: ReplyWords): string =>
  alsoTo.length === 0
    ? ""
    : t("merged.promise", {
        items: listed(
          alsoTo.map((item) => numberText(listedNumber(item, t), t)),
          locale,
        ),
      })

/** The box by which a report is used for another promise too. */
export type ReportTick = { readonly name: string; readonly label: string; readonly isTicked: boolean }

export const reportTicks = (others: readonly OtherPromise[], t: Say<"replies">): ReportTick[] =>
  others.map(({ handling, promise, isLikely }) => ({
    name: `alsoFor.${promise.id}`,
    label: t("merged.alsoFor", { item: numberText(listedNumber(handling.item, t), t), promise: promise.text }),
    isTicked: isLikely,
  }))

/** When a promise is due, with the day first named and the year into which it was carried. */
export const promiseDueText = ({ dueOn, promisedBy, carriedTo }: ReplyPromise, { t, locale }: ReplyWords): string =>
  clauses(
    [
      dueOn,
      dueOn === promisedBy ? "" : t("promise.firstDay", { day: promisedBy }),
      carriedTo ? t("promise.carriedTo", { year: String(carriedTo) }) : "",
    ],
    locale,
  )

/** A request in lines: what was asked, why, and what became of it. */
export const requestLines = (request: HandlingRequest, t: Say<"replies">): string[] =>
  [
    `${request.askedOn} ${t(`request.${request.kind}`)} · ${t(`request.${request.decision}`)}`,
    request.reason,
    request.proposedUnit && t("request.proposes", { unit: request.proposedUnit }),
    request.remark && t("request.remarked", { remark: request.remark }),
  ].filter((line) => line !== "")

/** Says that a request or a scan is that of these merged parts too; "" without any. */
export const mergedText = (
  what: "request" | "scan",
  sharing: readonly Handling[],
  { t, locale }: Pick<ReplyWords, "t" | "locale">,
): string =>
  sharing.length === 0
    ? ""
    : t(`merged.${what}`, {
        items: listed(
          sharing.map(({ item }) => numberText(listedNumber(item, t), t)),
          locale,
        ),
      })
