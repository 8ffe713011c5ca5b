import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import type { StepDone } from "../schema"
import type { SeatingRefusal } from "../schema/refusals"
import type { TableSettingsInput } from "../schema/table"
import { keepWhole } from "./keep"
import { openPlan } from "./open"
import { planData } from "./write"

/**
 * Saves the decisions about the tables of a plan: main table, hosts, tables for a diet, wishes. Moves nobody. Refusals:
 * no_such_event, not_allowed, no_such_plan.
 */
export const setTables = (actor: Actor, input: TableSettingsInput): Promise<Outcome<StepDone, SeatingRefusal>> =>
  inTransaction<Outcome<StepDone, SeatingRefusal>>(async (tx) => {
    const opened = await openPlan(tx, actor, input)
    if (!opened.ok) return opened
    const { plan, subject, event } = opened.value
    const data = planData({ ...plan, tables: input.tables }, plan.settings, plan)
    await tx.seatingPlan.update({ where: { id: plan.id }, data })
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "seating.tables",
      subject,
      before: { tables: plan.tables },
      after: { tables: input.tables },
    })
    const made = await keepWhole(tx, actor, opened.value, "seating.tables", [], data)
    return accept({ revision: plan.revision + 1, made })
  })
