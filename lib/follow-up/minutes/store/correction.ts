import { createNotice } from "@/lib/core/notices/store/create"
import { type Reworded, rewordItems } from "@/lib/follow-up/follow-up/store/reword"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { type LetterContent, letterContent } from "@/lib/session/letters/schema"
import type { LetterPaper } from "@/lib/session/letters/schema/paper"
import { decisionContextFor } from "../queries/decision-context"
import { itemsOfDecisions } from "../queries/decision-items"
import { relistedBy } from "../rules/correction"
import { saysDecision } from "../rules/paper"
import { decisionFor, readDecision } from "../rules/read-decision"
import { itemWords } from "./decisions"
import type { InMinutes } from "./open"

/** Refuses a correction that changes nothing (minutes_unchanged) or gives no reason (minutes_reason_needed). */
export function checkCorrection({ differences }: InMinutes, reason = ""): Outcome<null> {
  if (differences.length === 0) return refuse({ code: "minutes_unchanged" })
  return reason === "" ? refuse({ code: "minutes_reason_needed", input: "reason" }) : accept(null)
}

/** Keeps who corrects and why with the paper to be, which has the number of the issued one. Returns the id of its letter. */
export async function noteCorrection({ tx, row, event }: InMinutes, content: LetterContent): Promise<string> {
  const data = { content, number: row.corrects?.number, authorIds: row.authorIds }
  const { id } = row.letter
    ? await tx.letter.update({ where: { id: row.letter.id }, data, select: { id: true } })
    : await tx.letter.create({ data: { ...data, eventId: event.id }, select: { id: true } })
  return id
}

/** Keeps with the issued paper what stood typed when it was opened for a correction. */
export async function noteOpening({ tx, row, typedMark }: InMinutes): Promise<void> {
  if (!row.letter) return
  const content = { ...letterContent.parse(row.letter.content), typedMark }
  await tx.letter.update({ where: { id: row.letter.id }, data: { content }, select: { id: true } })
}

/** The items of the decisions that read differently now, or are gone. One that is gone loses its item. */
async function rewordedDecisions(pageData: InMinutes, actor: Actor, issued: LetterPaper): Promise<Reworded[]> {
  const { tx, row, written } = pageData
  const decisions = written.items.flatMap((item) => item.decisions)
  const where = { part: { minutesId: row.id }, itemId: { not: null }, id: { notIn: decisions.map(({ id }) => id) } }
  const gone = await itemsOfDecisions(tx, await tx.minutesDecision.findMany({ where }))
  await tx.minutesDecision.updateMany({ where, data: { itemId: null } })
  const changed = await itemsOfDecisions(
    tx,
    decisions.filter((decision) => !saysDecision(issued, decision)),
  )
  const helping = changed.flatMap(({ item }) => item.helpers.map(({ name }) => ({ unit: name })))
  const context = await decisionContextFor(actor, pageData, tx, [...decisions, ...helping])
  return [
    ...changed.map(({ item, decision: { text, due } }) => ({
      itemId: item.id,
      words: itemWords(decisionFor(item.unit, text, context)),
      due,
      helpers: {
        were: readDecision(item.demand || item.title, context).helpers,
        are: readDecision(text, context).helpers,
      },
    })),
    ...gone.map(({ item }) => ({ itemId: item.id, words: null })),
  ]
}

type Sending = {
  readonly issued: LetterPaper
  readonly paper: LetterPaper
  readonly readers: readonly string[]
  /** Cuts a text to what a message holds. */
  readonly inMessage: (text: string) => string
}

/**
 * Carries a signed correction into the follow-up, and sends its differences to all readers. Whoever is still to be told the minutes
 * by hand gets their whole text as corrected. Returns the id of its notice.
 */
export async function sendCorrection(
  pageData: InMinutes,
  actor: Actor,
  { issued, paper, readers, inMessage }: Sending,
  now: Date,
): Promise<string> {
  const { tx, row, event, meeting, speakers, differences, correction } = pageData
  await rewordItems(tx, actor, await rewordedDecisions(pageData, actor, issued), correction?.reason ?? "", now)
  const earlier = await tx.noticeRecipient.findMany({ where: { noticeId: row.corrects?.noticeId ?? "" } })
  const to = [...readers, ...earlier.map((copy) => copy.participationId), ...relistedBy(issued, paper, speakers)]
  const title = `${paper.title.join("")}（${paper.number}）更正`
  const lines = differences.flatMap(({ was, is }) => [
    was && `${is ? "原文" : "删除"}：${was}`,
    is && `${was ? "更正为" : "增加"}：${is}`,
  ])
  const body = inMessage([pageData.written.corrects, ...lines].filter(Boolean).join("\n"))
  const draft = {
    event,
    kind: "EXPLICIT",
    versionId: null,
    meetingId: meeting.id,
    asksAbout: "MEETING",
    words: () => ({ title, body }),
    wantsAnswer: false,
    answerBy: null,
    letterId: row.letter?.id,
    now,
  } as const
  const whole = inMessage(paper.body.map(({ text }) => text).join("\n"))
  const copies = [...new Set(to)].map((participationId) => ({
    participationId,
    fullText: whole,
    changes: [],
    lines: () => [],
    short: () => ({ kind: "notice" as const, gist: title }),
  }))
  return (await createNotice(tx, actor, draft, copies)).noticeId
}
