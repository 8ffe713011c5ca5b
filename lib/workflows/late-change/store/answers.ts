import { z } from "zod"
import type { AnswerLine, Writing } from "@/lib/core/contracts/change"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { RESPONDERS } from "@/lib/workflows/publishing/queries/responders"
import { callLines } from "@/lib/workflows/publishing/store/carry-out"
import { type KeptPlace, keepAnswers } from "@/lib/workflows/publishing/store/kept-answers"
import type { GivenAnswer } from "../queries/answers"
import { LAST_DAY } from "../queries/last-day"
import { PROBLEMS } from "../rules/problems"
import { cardsToMove } from "../rules/touched"
import type { AnswerPart } from "../schema/lines"
import type { Answered, ChangeRecord } from "../schema/record"
import { recordFormat } from "../schema/record"
import { type Cause, writeCovers } from "./covers"

/** What a record keeps of an answer: the lines that were acted on, without their choices. */
export const storedAnswer = (lines: readonly AnswerLine[], kept: unknown) => ({
  lines: lines
    .filter(({ ticked }) => ticked !== false)
    .map(({ key, words, tone }) => ({ key, words, ...(tone && { tone }) })),
  kept: z.json().parse(JSON.parse(JSON.stringify(kept ?? null))),
})

/** The problems and the new last day as they were shown, for the record. Nothing is left open there, for nobody has to settle it on the change's page. */
export const storedOwnParts = (shown: readonly AnswerPart[]): Answered["answers"] =>
  shown
    .filter(({ by }) => by === PROBLEMS || by === LAST_DAY.by)
    .map(({ by, title, lines }) => ({
      by,
      title,
      ...storedAnswer(
        lines.map((line) => ({ ...line, tone: by === PROBLEMS ? "warning" : line.tone })),
        null,
      ),
    }))

/** Lets each noun do what it has answered. */
export async function applyAnswers(
  writing: Writing,
  given: readonly GivenAnswer[],
  cause: Cause,
): Promise<Outcome<Answered>> {
  const done: Answered = { answers: [], told: [] }
  for (const { by, title, lines, told = [], apply } of given) {
    const applied = apply ? await apply(writing) : accept(null)
    if (!applied.ok) return applied
    const calls = callLines(RESPONDERS.get(by)?.toCall?.(applied.value) ?? [])
    const kept = await writeCovers(writing, by, applied.value, cause)
    done.answers.push({ by, title, ...storedAnswer([...lines, ...calls], kept) })
    done.told.push(...told)
  }
  return accept(done)
}

/** Lets each noun take back what it has done, the last one first. */
export async function undoAnswers(writing: Writing, record: ChangeRecord): Promise<Outcome<Answered>> {
  const { subject, details, seats } = record
  const renaming =
    details && details.name !== subject.name ? { from: subject, to: { ...subject, name: details.name } } : null
  const standing = { id: record.standingLeaveId ?? "", decision: "APPROVED", endedAt: null } as const
  const leaveStands = (await writing.tx.presence.count({ where: standing })) > 0
  const approved = { ...standing, id: record.presenceId ?? "" }
  const reopens = record.wasRequest && (await writing.tx.presence.count({ where: approved })) > 0
  const cards = cardsToMove(seats).map((line) => ({
    ...line,
    moves: line.moves.map((move) => ({ ...move, from: move.to, to: move.from })),
  }))
  const undoing = { ...writing, subject, renaming, leaveStands, reopens, cards }
  const done: Answered = { answers: [], told: [] }
  for (const { by, title, kept } of record.answers.filter(({ atOnce }) => !atOnce).reverse()) {
    const undone = await RESPONDERS.get(by)?.undo?.(undoing, kept)
    if (!undone) continue
    if (!undone.ok) return undone
    done.answers.unshift({ by, title, ...storedAnswer(undone.value.lines, undone.value.kept) })
    done.told.unshift(...(undone.value.told ?? []))
  }
  return accept(done)
}

/** Moves what comes back with a person from the record of the late change that entered their leave to `place`. */
export async function releaseReturningAnswers(writing: Writing, presenceId: string, place: KeptPlace): Promise<void> {
  const { tx, event } = writing
  const where = { eventId: event.id, undoneAt: null, record: { path: ["presenceId"], equals: presenceId } }
  const change = await tx.lateChange.findFirst({ where })
  const record = change && recordFormat.open(change.record)
  if (!change || record?.what !== "leave") return
  const returning = record.answers.filter(({ by, atOnce }) => !atOnce && RESPONDERS.get(by)?.returnsWithPerson)
  await keepAnswers(writing, place, record.subject, Object.fromEntries(returning.map(({ by, kept }) => [by, kept])))
  const answers = record.answers.map((answer) => (returning.includes(answer) ? { ...answer, kept: null } : answer))
  await tx.lateChange.update({
    where: { id: change.id },
    data: { record: recordFormat.freeze({ ...record, answers }) },
  })
}
