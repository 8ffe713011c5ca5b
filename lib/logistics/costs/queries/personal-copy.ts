import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { yuanText } from "@/lib/kernel/money"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

export const personalCopy: PersonalCopy = {
  SubsidyClaim: async ({ ids, locale }) => {
    const t = wordsFor(locale, "costs")
    const claims = await db().subsidyClaim.findMany({
      where: { participationId: { in: ids } },
      select: { participation: { select: { event: { select: { title: true } } } } },
      orderBy: { participationId: "asc" },
    })
    return claims.map(({ participation }) => [t("parts.subsidy"), participation.event.title, t("subsidies.claimed")])
  },
  CostLine: async ({ ids, locale, stamp }) => {
    const t = wordsFor(locale, "costs")
    const lines = await db().costLine.findMany({
      where: { participationId: { in: ids }, statement: { stage: "settlement" } },
      orderBy: [{ at: "asc" }, { number: "asc" }],
    })
    return lines.map(({ at, fen, participationId }) => [
      t("parts.subsidy"),
      stamp(at, participationId),
      t("yuan", { amount: yuanText(fen, locale) }),
    ])
  },
}
