import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { messageOfData } from "@/lib/kernel/sentence"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

export const personalCopy: PersonalCopy = {
  Presence: async ({ ids, t, locale, stamp, joined }) => {
    const answers = await db().presence.findMany({
      where: { participationId: { in: ids } },
      orderBy: { saidAt: "asc" },
    })
    return answers.map((row) => {
      const answered = t("values.answered", {
        answer: messageOfData(wordsFor(locale, "notices"), `answers.${row.answer}`),
      })
      // The substitute's needs may concern their health, and are only in their own copy.
      const value = joined(
        answered,
        row.reason,
        row.substituteName,
        row.substitutePost,
        row.substitutePhone,
        row.substituteEmail,
      )
      return [t("sections.leave"), stamp(row.saidAt, row.participationId), value]
    })
  },
}
