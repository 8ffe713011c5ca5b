import type { Counts } from "@/lib/core/imports/schema/preview"
import { type ConfirmInput, confirmImport } from "@/lib/core/imports/store/confirm"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { workerIn } from "@/lib/session/tasks/store/worker"
import { plannedReplies, type ReceiptFile } from "../queries/import"
import { writeReplies } from "./replies"
import { RECEIPT_STEPS } from "./steps"

/** Imports the receipts that the office's preview showed. Refuses as `takeReplies`, `plannedReplies` and `confirmImport`. */
export const importReplies = (actor: Actor, input: ReceiptFile & ConfirmInput, now: Date): Promise<Outcome<Counts>> =>
  inTransaction<Outcome<Counts>>(async (tx) => {
    const { eventId } = input
    const worker = await workerIn(tx, actor, eventId)
    if (!worker.ok) return worker
    const planned = await plannedReplies(tx, actor, input)
    if (!planned.ok) return planned
    await keepStep(tx, actor, RECEIPT_STEPS, eventId)
    return confirmImport(tx, actor, planned.value, input, (lines) =>
      writeReplies(tx, actor, { eventId, lines, isFile: true }, now),
    )
  })
