import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { officeDay } from "@/lib/core/directory/queries/today"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { mayKeepAccounts } from "../policy"
import type { expenseInput, oneExpenseInput } from "../schema/money"
import { withAccounts } from "./lock"

const audited = ({ day, fen }: { day: string; fen: number }) => ({ accountDay: day, accountYuan: fen / 100 })

/** Adds or changes what a vehicle has cost. Refusals: account_gone, no_such_vehicle, expense_ahead. */
export const saveExpense = (
  actor: Actor,
  { expenseId, litres, ...input }: z.output<typeof expenseInput>,
  now: Date,
): Promise<Outcome<null>> =>
  withAccounts<null>(actor, mayKeepAccounts, async (tx) => {
    const before = await tx.carExpense.findUnique({ where: { id: expenseId } })
    if (expenseId && !before) return refuse({ code: "account_gone" })
    const vehicle = await tx.vehicle.findUnique({ where: { id: input.vehicleId } })
    if (!vehicle) return refuse({ code: "no_such_vehicle" })
    if (input.day > (await officeDay(now, tx))) return refuse({ code: "expense_ahead", input: "day" })
    if (litres > 0 && input.kind !== "FUEL") return refuse({ code: "expense_litres", input: "litres" })
    const data = { ...input, millilitres: Math.round(litres * 1000) }
    const { id } = before
      ? await tx.carExpense.update({ where: { id: expenseId }, data })
      : await tx.carExpense.create({ data })
    const subject = { kind: "car_account", id, title: vehicle.name }
    await writeAudit(tx, actor, {
      action: "car_account.expense",
      subject,
      before: before && audited(before),
      after: { ...audited(data), _part: expenseId, _unlisted: Boolean(before) },
    })
    return accept(null)
  })

export const deleteExpense = (actor: Actor, { expenseId }: z.output<typeof oneExpenseInput>): Promise<Outcome<null>> =>
  withAccounts<null>(actor, mayKeepAccounts, async (tx) => {
    const before = await tx.carExpense.findUnique({ where: { id: expenseId }, include: { vehicle: true } })
    if (!before) return refuse({ code: "account_gone" })
    await tx.carExpense.delete({ where: { id: expenseId } })
    const subject = { kind: "car_account", id: expenseId, title: before.vehicle.name }
    await writeAudit(tx, actor, { action: "car_account.expense_delete", subject, before: audited(before) })
    return accept(null)
  })
