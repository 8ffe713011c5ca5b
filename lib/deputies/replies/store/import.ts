import { learnUnitName } from "@/lib/core/directory/store/unit-names"
import type { Counts } from "@/lib/core/imports/schema/preview"
import { type ConfirmInput, confirmImport } from "@/lib/core/imports/store/confirm"
import type { OwnDays } from "@/lib/core/office/schema"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import { type EnteredItem, enterItems, ledgerIntake } from "@/lib/deputies/suggestions/store/enter"
import { openBooks } from "@/lib/follow-up/follow-up/store/books"
import { unitNamed } from "@/lib/follow-up/follow-up/store/parts"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { handlingsWhere } from "../queries/handlings"
import { plannedLedger } from "../queries/import"
import { dueIn } from "../rules/ledger/known"
import { isRatedBadly, type LedgerWrites, type NewItem } from "../rules/ledger/plan"
import type { LedgerPart } from "../rules/ledger/read"
import { followReply } from "./follow"
import { beginWrite, type HandlingWrite } from "./open"
import { LEDGER_STEPS } from "./steps"

type Additions = LedgerWrites["additions"]

const handedParts = ({ parts }: NewItem): LedgerPart[] => parts.filter(({ handedOn }) => handedOn !== null)

/** Writes the new items with their units, and returns what the ledger says of each replying unit. */
async function enterNew(
  { tx, actor, now, words }: HandlingWrite,
  items: readonly NewItem[],
): Promise<{ parts: Additions; ids: string[] }> {
  const books = await openBooks(tx, actor, now)
  const unitIds = new Map<string, string>()
  const intakes = new Map<number, string>()
  const entered: EnteredItem[] = []
  for (const item of items) {
    const { year, kind, number, title, subject, grounds, signers, keptColumns } = item
    const parts = handedParts(item)
    const assisting = parts.length > 0 ? item.assisting : []
    const part = parts.length > 1 ? "separately" : assisting.length > 0 ? "lead" : "alone"
    const named = [
      ...parts.map(({ unit }) => [unit, part] as const),
      ...assisting.map((unit) => [unit, "assisting"] as const),
    ]
    for (const [name] of named) if (!unitIds.has(name)) unitIds.set(name, await unitNamed(books, name))
    const intakeId =
      intakes.get(year) ?? (await ledgerIntake(tx, { title: words.t("import.intake", { year: String(year) }), year }))
    intakes.set(year, intakeId)
    const handedOverOn = parts[0]?.handedOn ?? ""
    const units = named.map(([unitName, role]) => ({ unitName, unitId: unitIds.get(unitName) ?? null, part: role }))
    const handedInAt = handedOverOn ? new Date(`${handedOverOn}T00:00:00Z`) : now
    entered.push({
      intakeId,
      kind,
      number,
      subject,
      signers,
      handedInAt,
      handedOverOn,
      units,
      text: { title, grounds },
      keptColumns,
    })
  }
  const written = await enterItems(tx, actor.name, entered)
  const parts = items.flatMap((item, index) =>
    handedParts(item).map((part, at) => {
      const assignmentId = written[index]?.assignmentIds[at]
      if (!assignmentId) throw new Error(`Item ${item.number} lacks an assignment.`)
      return { assignmentId, part, isLater: part.handedOn !== entered[index]?.handedOverOn }
    }),
  )
  for (const { assignmentId: id, part } of parts.filter(({ isLater }) => isLater))
    await tx.suggestionAssignment.update({ where: { id }, data: { handedOn: part.handedOn ?? undefined } })
  await tx.handlingRequest.createMany({
    data: parts
      .filter(({ part }) => part.hard)
      .map(({ assignmentId, part }) => {
        const day = part.handedOn ?? ""
        const reason = words.t("reply.fromLedger")
        return { id: newId(), assignmentId, kind: "hard", reason, askedOn: day, decidedOn: day, decision: "granted" }
      }),
  })
  return { parts, ids: written.flatMap(({ assignmentIds }) => assignmentIds) }
}

/** Writes the replies and ratings. A ledger gives no day of a rating, so it has that of its reply. */
async function enterReplies({ tx, actor }: HandlingWrite, additions: Additions, ownDays: OwnDays): Promise<void> {
  const parts = new Map(additions.map(({ assignmentId, part }) => [assignmentId, part]))
  const rows = []
  for (const { id, unitName, dueOn, followUpId, replies } of await handlingsWhere(tx, {
    id: { in: [...parts.keys()] },
  })) {
    const part = parts.get(id)
    if (!part?.answeredOn) continue
    const { answeredOn, attitude, rating, replyClass } = part
    const rated = rating ? { attitude: attitude ?? "", result: rating, ratedOn: answeredOn, ratingBy: actor.name } : {}
    const due = (followUpId ? undefined : dueIn(part, ownDays)) ?? dueOn
    if (replies[0]) await tx.suggestionReply.update({ where: { id: replies[0].id }, data: rated })
    else
      rows.push({
        ...rated,
        id: newId(),
        assignmentId: id,
        round: 1,
        unitName,
        answeredOn,
        dueOn: due,
        replyClass: replyClass ?? "",
      })
  }
  await tx.suggestionReply.createMany({ data: rows })
}

const idsOf = (additions: Additions): string[] => additions.map(({ assignmentId }) => assignmentId)

/** Brings follow-up to where all parts of the items of these assignments stand. Refuses as `followReply`. */
async function followItems(
  write: HandlingWrite,
  ids: string[],
  dues: ReadonlyMap<string, string | undefined>,
): Promise<Outcome<unknown>> {
  const suggestion = { assignments: { some: { id: { in: ids } } } }
  for (const handling of await handlingsWhere(write.tx, { endedOn: "", suggestion })) {
    const followed = await followReply({ ...write, handling }, dues.get(handling.id))
    if (!followed.ok) return followed
  }
  return accept(null)
}

/** Whatever is still owed becomes a follow-up item under the importing user. Refuses as `followReply`. */
async function saveLedger(
  write: HandlingWrite,
  { creates, additions, kept, otherNames }: LedgerWrites,
): Promise<Outcome<unknown>> {
  const { tx, actor, now } = write
  const { ownDays } = await openBooks(tx, actor, now)
  // An answer holds for this file also where the directory cannot keep it.
  for (const named of otherNames) await learnUnitName(tx, actor, named)
  for (const { id, ...data } of kept) await tx.suggestion.update({ where: { id }, data, select: { id: true } })
  const made = await enterNew(write, creates)
  // A reply ends the first period before its 不满意 begins the second, as it does on the page.
  const unrated = additions
    .filter(({ part }) => isRatedBadly(part))
    .map(({ assignmentId, part }) => ({ assignmentId, part: { ...part, attitude: null, rating: null } }))
  await enterReplies(write, unrated, ownDays)
  const answered = await followItems(write, idsOf(unrated), new Map())
  if (!answered.ok) return answered
  await enterReplies(write, [...made.parts, ...additions], ownDays)
  const dues = new Map(made.parts.map(({ assignmentId, part }) => [assignmentId, dueIn(part, ownDays)]))
  return followItems(write, [...made.ids, ...idsOf(additions)], dues)
}

/** Imports what the preview showed. Refuses as `plannedLedger`, `confirmImport` and `followReply`. */
export const importLedger = (actor: Actor, input: ConfirmInput, now: Date): Promise<Outcome<Counts>> =>
  inTransaction<Outcome<Counts>>(async (tx) => {
    const write = await beginWrite(tx, actor, now)
    const planned = await plannedLedger(tx, actor, input, now)
    if (!planned.ok) return planned
    await keepStep(tx, actor, LEDGER_STEPS)
    return confirmImport(tx, actor, planned.value, input, (writes) => saveLedger(write, writes))
  })
