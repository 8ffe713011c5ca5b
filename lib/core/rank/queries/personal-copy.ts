import type { CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

export const personalCopy: PersonalCopy = {
  async LeaderRank({ personId, locale }) {
    const t = wordsFor(locale, "rank")
    const rows = await db().leaderRank.findMany({ where: { personId }, orderBy: { id: "asc" } })
    return rows.map(({ position }): CopyLine => [t("title"), t("position"), String(position ?? t("leftOut"))])
  },
}
