import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import type { Locale } from "@/lib/kernel/locale"
import { messageOfData } from "@/lib/kernel/sentence"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

const word = (locale: Locale, key: string): string => messageOfData(wordsFor(locale, "attendance"), key)

export const personalCopy: PersonalCopy = {
  CheckInCard: async ({ ids, t }) => {
    const cards = await db().checkInCard.findMany({ where: { participationId: { in: ids } } })
    return cards.map(() => [t("sections.attendance"), "", t("values.card")])
  },
  PrintedBadge: async ({ ids, t }) => {
    const badges = await db().printedBadge.findMany({ where: { participationId: { in: ids } } })
    return badges.map(() => [t("sections.attendance"), "", t("values.badge")])
  },
  RegisterEntry: async ({ ids, t, locale, stamp, joined }) => {
    const entries = await db().registerEntry.findMany({
      where: { participationId: { in: ids } },
      orderBy: { at: "asc" },
    })
    return entries.map(({ participationId, at, kind, way, door }) => [
      t("sections.attendance"),
      stamp(at, participationId),
      joined(word(locale, `entry.${kind}`), word(locale, `way.${way}`), door),
    ])
  },
  MandateChange: async ({ ids, t, locale, stamp, joined }) => {
    const changes = await db().mandateChange.findMany({ where: { participationId: { in: ids } } })
    return changes.map(({ participationId, at, cause, basis }) => [
      t("sections.attendance"),
      stamp(at, participationId),
      joined(word(locale, `cause.${cause}`), basis),
    ])
  },
}
