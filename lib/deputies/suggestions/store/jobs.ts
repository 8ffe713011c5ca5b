import { writeAudit } from "@/lib/core/audit/store"
import type { Job } from "@/lib/core/contracts/noun"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { db, inTransaction } from "@/lib/platform/db"
import { motionCounts } from "../queries/deputies"
import { readItems } from "../queries/items"
import { fallsShort } from "../rules/signers"
import { countWords } from "../rules/words"
import { itemSubject } from "./desk"
import { tellSigners } from "./tell"

/** Milliseconds after a deadline in which a request that arrived in time may still be written. */
const SETTLING = 60_000

/** Records the count of each motion once its deadline has passed, and tells the first signers of those that fall short. */
export async function recountMotions(now: Date): Promise<void> {
  const due = await db().$queryRaw<{ id: string }[]>`
    SELECT id FROM "SuggestionIntake"
    WHERE "motionDeadline" < ${new Date(now.getTime() - SETTLING)} AND "countedFor" IS DISTINCT FROM "motionDeadline"`
  for (const { id } of due)
    await inTransaction(async (tx) => {
      const taken = await tx.$executeRaw`
        UPDATE "SuggestionIntake" SET "countedFor" = "motionDeadline"
        WHERE id = ${id} AND "motionDeadline" < ${now} AND "countedFor" IS DISTINCT FROM "motionDeadline"`
      if (taken === 0) return accept(null)
      const motions = await readItems(tx, { intakeId: id, kind: "motion", state: { in: ["handedIn", "accepted"] } })
      const counts = await motionCounts(tx, motions, now)
      for (const item of motions) {
        const count = counts.get(item.id)
        if (!count) continue
        const after = { people: count.valid }
        await writeAudit(tx, THE_PROGRAM, { action: "suggestion.recount", subject: itemSubject(item), after })
        if (fallsShort(count))
          await tellSigners({ tx, now }, item, item.signers.slice(0, 1), (words) =>
            words.t("mail.short", { count: countWords(count, words) }),
          )
      }
      return accept(null)
    })
}

export const jobs: readonly Job[] = [{ name: "motion_recount", everySeconds: 60, run: recountMotions }]
