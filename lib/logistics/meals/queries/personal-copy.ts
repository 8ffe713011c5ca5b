import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { messageOfData } from "@/lib/kernel/sentence"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

export const personalCopy: PersonalCopy = {
  MealChoice: async ({ ids, locale, stamp }) => {
    const t = wordsFor(locale, "meals")
    const choices = await db().mealChoice.findMany({
      where: { participationId: { in: ids } },
      select: { choice: true, sitting: { select: { name: true, startsAt: true, eventId: true } } },
      orderBy: { sitting: { startsAt: "asc" } },
    })
    return choices.map(({ choice, sitting }) => [
      t("title"),
      `${stamp(sitting.startsAt, sitting.eventId)} ${sitting.name}`,
      messageOfData(t, `choices.${choice}`),
    ])
  },
}
