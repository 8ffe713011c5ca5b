import type { ReminderSource } from "@/lib/core/contracts/reminders"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { transaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { AT_WORK } from "../schema/item"
import { openBooks } from "./books"
import { recountItems } from "./recount"
import { findDueOfItems, REMINDER_ROUNDS } from "./tell"

export const reminders: ReminderSource = {
  everyMinutes: 5,
  rounds: REMINDER_ROUNDS,
  // The office may have set days off one by one.
  prepare: (now) => transaction((tx) => recountItems(tx, THE_PROGRAM, now)),
  async due({ tx, now, waiting }) {
    const untold = await tx.followUpStep.groupBy({ by: ["itemId"], where: { announced: false } })
    const changed = waiting[0] ? [{ changedAt: { gte: waiting[0].since } }] : []
    const OR = [{ state: { in: [...AT_WORK] } }, { id: { in: untold.map(({ itemId }) => itemId) } }, ...changed]
    const due = await findDueOfItems(await openBooks(tx, THE_PROGRAM, now), { OR }, waiting)
    const subject = { kind: "reminder", id: "follow-up", title: wordsFor(officeLocale(), "followUp")("word") }
    return due ? [{ ...due, audit: { action: "reminder.send", subject } }] : []
  },
}
