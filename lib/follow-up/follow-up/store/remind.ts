import type { OfficeReading, ReminderSource } from "@/lib/core/contracts/reminders"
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
  async due({ tx, now, waiting }: OfficeReading) {
    const untold = await tx.followUpStep.groupBy({ by: ["itemId"], where: { announced: false } })
    const times = waiting.map(({ since }) => String(since.getTime()))
    const named = await tx.$queryRaw<{ itemId: string }[]>`
      SELECT id AS "itemId" FROM "FollowUpItem", jsonb_path_query("remindedAt", '$.*') marked WHERE marked::text = ANY(${times})`
    const OR = [{ state: { in: [...AT_WORK] } }, { id: { in: [...untold, ...named].map(({ itemId }) => itemId) } }]
    const due = await findDueOfItems(await openBooks(tx, THE_PROGRAM, now), { OR }, waiting)
    const subject = { kind: "reminder", id: "follow-up", title: wordsFor(officeLocale(), "followUp")("word") }
    return due ? [{ ...due, audit: { action: "reminder.send", subject } }] : []
  },
}
