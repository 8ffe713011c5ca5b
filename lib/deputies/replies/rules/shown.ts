import { clauses, listed } from "@/lib/kernel/listed"
import type { Handling, PromiseReport, Rated, Reply, ReplyPromise } from "../schema/handling"
import { letterDay } from "./corrected"
import { isHard, isLateOpinion, isSecondRound, owesReply } from "./state"
import { classText, promiseDueText, promiseStateText, type ReplyWords, ratingText } from "./words"

/** Labels with their values, as the desk, the unit and the deputy all read them. What is empty is left out. */
export type Facts = (readonly [label: string, value: string])[]

const filled = (facts: Facts): Facts => facts.filter(([, value]) => value !== "")

function ratingFact(rated: Rated, words: ReplyWords): Facts[number] {
  const { t } = words
  const given = t(rated.ratingBy ? "rating.enteredOn" : "rating.givenOn", { day: rated.ratedOn })
  return [t("rating.title"), rated.result ? `${ratingText(rated, words)}\n${given}` : t("rating.none")]
}

/** `ofUnitOnly` leaves out what is the same for all parts of the item. */
export function handlingFacts(handling: Handling, { t, locale }: ReplyWords, { ofUnitOnly = false } = {}): Facts {
  const { item, part, unitName, handedAs, handedOn, endedOn, dueOn } = handling
  const [first, ...others] = (ofUnitOnly ? [] : item.signers).map(({ name }) => name)
  const unit = [
    unitName,
    part === "alone" ? "" : t(`parts.${part}`),
    handedAs === unitName ? "" : t("handedAs", { unit: handedAs }),
  ]
  const isAgain = isSecondRound(handling)
  const due = clauses([dueOn, !isAgain && isHard(handling) ? t("hard") : ""], locale)
  return filled([
    [t("fields.firstSigner"), first ?? ""],
    [t("fields.coSigners"), listed(others, locale)],
    [t("unit"), clauses(unit, locale)],
    [t("key.leader"), ofUnitOnly ? "" : (item.key?.name ?? "")],
    [t("fields.handedOn"), handedOn],
    [t("endedOn"), endedOn],
    [t("reply.opinion"), isLateOpinion(handling) ? t("reply.afterLead") : ""],
    [t(isAgain ? "dueAgain" : "due"), owesReply(handling) ? due : ""],
  ])
}

export function replyFacts(reply: Reply, isOpinion: boolean, words: ReplyWords): Facts {
  const { t } = words
  const { answeredOn, dueOn, replyClass } = reply
  return filled([
    [t("fields.answeredOn"), answeredOn > dueOn ? t("reply.late", { day: answeredOn, due: dueOn }) : answeredOn],
    [t("reply.correctedOn"), letterDay(reply) === answeredOn ? "" : letterDay(reply)],
    [t("fields.replyClass"), replyClass ? classText(replyClass, words) : ""],
    [t(isOpinion ? "reply.opinion" : "reply.text"), reply.text || t("reply.fromLedger")],
    [t("reply.number"), reply.number],
    [t("reply.signedBy"), reply.signedBy],
    [t("reply.contact"), reply.contact],
    ...(isOpinion ? [] : [ratingFact(reply, words)]),
  ])
}

export const promiseFacts = (promise: ReplyPromise, today: string, words: ReplyWords): Facts => [
  [words.t("promise.text"), promise.text],
  [words.t("promise.due"), promiseDueText(promise, words)],
  [words.t("state"), promiseStateText(promise, today, words)],
]

export const reportFacts = (report: PromiseReport, words: ReplyWords): Facts => [
  [
    words.t("promise.reportedOn"),
    `${report.reportedOn} · ${words.t(`promise.progresses.${report.isKept ? "kept" : "underWay"}`)}`,
  ],
  [words.t("promise.report"), report.text],
  ratingFact(report, words),
]
