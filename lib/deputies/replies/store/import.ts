import { writeAudit } from "@/lib/core/audit/store"
import { learnUnitName } from "@/lib/core/directory/store/unit-names"
import { countPeriod } from "@/lib/core/office/rules/count-period"
import type { OwnDays } from "@/lib/core/office/schema"
import { DESK_ID } from "@/lib/deputies/suggestions/schema/settings"
import { type EnteredItem, enterItems, ledgerIntake } from "@/lib/deputies/suggestions/store/enter"
import { openBooks } from "@/lib/follow-up/follow-up/store/books"
import { unitNamed } from "@/lib/follow-up/follow-up/store/parts"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { handlingsWhere } from "../queries/handlings"
import { type LedgerFile, plannedLedger } from "../queries/import"
import type { LedgerPlan, NewItem } from "../rules/ledger/plan"
import type { LedgerPart } from "../rules/ledger/row"
import { followReply } from "./follow"
import { beginWrite, type HandlingWrite } from "./open"

export type LedgerImported = Record<"created" | "updated" | "unchanged" | "errors", number> & { year: number | null }
type Additions = LedgerPlan["additions"]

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
    const { year, kind, number, title, subject, signers } = item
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
    entered.push({ intakeId, kind, number, subject, signers, handedInAt, handedOverOn, units, text: { title } })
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

const dueIn = ({ due, handedOn }: LedgerPart, ownDays: OwnDays): string | undefined =>
  typeof due === "string" ? due : due && handedOn ? countPeriod(handedOn, due, ownDays).due : undefined

/** Writes the replies and ratings. A ledger gives no day of a rating, so it has that of its reply. */
async function enterReplies({ tx, actor }: HandlingWrite, additions: Additions, ownDays: OwnDays): Promise<void> {
  const parts = new Map(additions.map(({ assignmentId, part }) => [assignmentId, part]))
  const rows = []
  for (const { id, unitName, dueOn, followUpId, replies } of await handlingsWhere(tx, {
    id: { in: [...parts.keys()] },
  })) {
    const part = parts.get(id)
    if (!part?.answeredOn) continue
    const { answeredOn, rating, replyClass } = part
    const rated = rating ? { result: rating, ratedOn: answeredOn, ratingBy: actor.name } : {}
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

/**
 * Imports what the preview showed. Whatever is still owed becomes a follow-up item under the importing user. Refusals: as
 * `plannedLedger`, import_changed_meanwhile, nothing_to_import.
 */
export const importLedger = (actor: Actor, input: LedgerFile & { digest: string }, now: Date) =>
  inTransaction<Outcome<LedgerImported>>(async (tx) => {
    const write = await beginWrite(tx, actor, now)
    const planned = await plannedLedger(tx, actor, input, now)
    if (!planned.ok) return planned
    const { rows, creates, additions, digest, unknownUnits } = planned.value.plan
    if (digest !== input.digest) return refuse({ code: "import_changed_meanwhile" })
    if (creates.length + additions.length === 0) return refuse({ code: "nothing_to_import" })
    const { ownDays } = await openBooks(tx, actor, now)
    for (const { key, name: otherName } of unknownUnits) {
      const name = input.choices?.resolutions[key]
      // The answer holds for this file also where it cannot be kept for later ones.
      if (name) await learnUnitName(tx, actor, { name, otherName })
    }
    const made = await enterNew(write, creates)
    await enterReplies(write, [...made.parts, ...additions], ownDays)
    const dues = new Map(made.parts.map(({ assignmentId, part }) => [assignmentId, dueIn(part, ownDays)]))
    const touched = {
      assignments: { some: { id: { in: [...made.ids, ...additions.map(({ assignmentId }) => assignmentId)] } } },
    }
    const handlings = await handlingsWhere(tx, { endedOn: "", suggestion: touched })
    for (const handling of handlings) {
      const followed = await followReply({ ...write, handling }, dues.get(handling.id))
      if (!followed.ok) return followed
    }
    const count = (status: string): number => rows.filter((row) => row.status === status).length
    const done = {
      created: count("create"),
      updated: count("update"),
      unchanged: count("unchanged"),
      errors: count("error"),
    }
    const subject = { kind: "suggestion", id: DESK_ID, title: input.file.name }
    await writeAudit(tx, actor, { action: "replies.import", subject, after: done })
    return accept({ ...done, year: handlings[0]?.item.year ?? null })
  })
