import { type AuditRecord, writeAudit } from "@/lib/core/audit/store"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { OwnDays } from "@/lib/core/office/schema"
import type { StepRules } from "@/lib/core/undo-steps/schema/rows"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { stepKind } from "../queries/items"
import { itemStateOf } from "../rules/standing"
import type { Item, Party, Standing } from "../schema/item"

/** The ledger, locked for one write. */
export type Books = {
  readonly tx: Tx
  readonly party: Party
  readonly now: Date
  readonly zone: string
  readonly today: string
  readonly ownDays: OwnDays
  /** The first day for which no circular has gone out. What is entered counts from then on, so that no circular's figures change. */
  readonly openFrom: string
}

/** Writers of the ledger take turns. */
export async function openBooks(tx: Tx, party: Party, now: Date): Promise<Books> {
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('follow-up'))`
  const { zone, ownDays } = await officeSettingsOf(tx)
  const { _max } = await tx.followUpCircular.aggregate({ where: { issuedAt: { not: null } }, _max: { day: true } })
  return { tx, party, now, zone, today: dayOf(now, zone), ownDays, openFrom: _max.day ? dayAfter(_max.day, 1) : "" }
}

export const latest = (...days: readonly string[]): string => [...days].sort().at(-1) ?? ""

/** The audit log knows the holder of a link by name. */
export const actorOf = (party: Party): Actor => (party.kind === "link" ? { kind: "system", name: party.name } : party)

export const ITEM_STEPS: StepRules = {
  area: "follow-up",
  namedBy: ["follow_up"],
  spared: { FollowUpItem: ["remindedAt"], FollowUpStep: ["announced"] },
}

/** One change of the ledger: one transaction, and for a user one step of the office's history. */
export const inLedger = <O extends Outcome<unknown>>(party: Party, work: (tx: Tx) => Promise<O>): Promise<O> =>
  inTransaction(async (tx) => {
    await keepStep(tx, actorOf(party), ITEM_STEPS)
    return work(tx)
  })

export const auditItem = (
  { tx, party }: Books,
  action: string,
  { id, title }: Pick<Item, "id" | "title">,
  change: Pick<AuditRecord, "before" | "after"> = {},
): Promise<void> => writeAudit(tx, actorOf(party), { action, subject: { kind: "followUp", id, title }, ...change })

/** Writes into an item's row where it stands after all its steps. */
export async function settleItem({ tx, now }: Books, itemId: string): Promise<Standing> {
  const rows = await tx.followUpStep.findMany({ where: { itemId }, orderBy: { position: "asc" } })
  const standing = itemStateOf(rows.map((row) => ({ ...row, kind: stepKind.parse(row.kind) })))
  const closedById = standing.state === "closed" ? rows.findLast(({ kind }) => kind === "close")?.byUserId : null
  await tx.followUpItem.update({ where: { id: itemId }, data: { ...standing, closedById, changedAt: now } })
  return standing
}

type NewStep = Omit<Prisma.FollowUpStepCreateManyInput, "position" | "knownOn" | "at" | "byName">

/** Adds a step after the last, and returns its id. */
export async function appendStep(books: Books, step: NewStep): Promise<string> {
  const { tx, now, party, openFrom } = books
  const last = await tx.followUpStep.findFirstOrThrow({ where: { itemId: step.itemId }, orderBy: { position: "desc" } })
  const knownOn = latest(step.day, openFrom, last.knownOn)
  const data = { ...step, position: last.position + 1, knownOn, at: now, byName: party.name }
  const { id } = await tx.followUpStep.create({ data, select: { id: true } })
  await settleItem(books, step.itemId)
  return id
}
