import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

export const personalCopy: PersonalCopy = {
  ShiftHolder: async ({ ids, locale, stamp }) => {
    const shifts = await db().dutyShift.findMany({
      where: { holders: { some: { participationId: { in: ids } } } },
      orderBy: { startsAt: "asc" },
    })
    return shifts.map(({ eventId, startsAt, endsAt, post, place }) => [
      wordsFor(locale, "shifts")("title"),
      `${stamp(startsAt, eventId)} – ${stamp(endsAt, eventId)}`,
      [post, place].filter(Boolean).join(" · "),
    ])
  },
  ShiftHelper: async ({ ids, locale }) => {
    const t = wordsFor(locale, "shifts")
    const helpers = await db().shiftHelper.findMany({ where: { participationId: { in: ids } } })
    return helpers.map(() => [t("title"), "", t("helpers.role")])
  },
}
