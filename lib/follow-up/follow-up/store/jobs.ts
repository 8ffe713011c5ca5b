import type { Job } from "@/lib/core/contracts/noun"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { AT_WORK } from "../schema/item"
import { openBooks } from "./books"
import { recountItems } from "./recount"
import { remindOfItems } from "./tell"

/** Follows the days off that the office has set one by one, and sends what is due. Safe on several servers. */
export const chaseItems = (now: Date) =>
  inTransaction(async (tx) => {
    await recountItems(tx, THE_PROGRAM, now)
    const untold = await tx.followUpStep.groupBy({ by: ["itemId"], where: { announced: false } })
    const where = { OR: [{ state: { in: [...AT_WORK] } }, { id: { in: untold.map(({ itemId }) => itemId) } }] }
    return accept(await remindOfItems(await openBooks(tx, THE_PROGRAM, now), where))
  })

export const jobs: readonly Job[] = [{ name: "follow_up_reminders", everySeconds: 300, run: chaseItems }]
