import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { leadLines } from "@/lib/session/tasks/queries/personal-copy"

export const personalCopy: PersonalCopy = {
  ContingencyPlan: async (context) => {
    const own = { in: context.ids }
    const plans = await db().contingencyPlan.findMany({
      where: { OR: [{ ownerId: own }, { backupId: own }] },
      orderBy: { id: "asc" },
    })
    return plans.flatMap((plan) => leadLines(context, wordsFor(context.locale, "incidents")("plans"), plan, plan.title))
  },
}
