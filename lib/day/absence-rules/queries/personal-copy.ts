import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { keptTexts } from "@/lib/core/imports/rules/kept"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import type { Locale } from "@/lib/kernel/locale"
import { messageOfData } from "@/lib/kernel/sentence"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

const word = (locale: Locale, key: string): string => messageOfData(wordsFor(locale, "absenceRules"), key)

export const personalCopy: PersonalCopy = {
  EnteredAttendance: async ({ personId, t, locale, joined }) => {
    const entered = await db().enteredAttendance.findMany({ where: { personId }, orderBy: { date: "asc" } })
    return entered.map(({ date, meeting, standing, reason, unused, keptColumns: kept }) => [
      t("sections.attendance"),
      date,
      joined(meeting, word(locale, `standing.${standing}`), reason, ...unused, ...keptTexts(keptColumns.parse(kept))),
    ])
  },
  AbsenceDecision: async ({ personId, t, locale, joined }) => {
    const decisions = await db().absenceDecision.findMany({ where: { personId }, orderBy: { at: "asc" } })
    return decisions.map(({ decidedOn, outcome, statement }) => [
      t("sections.attendance"),
      decidedOn,
      joined(word(locale, `outcome.${outcome}`), statement),
    ])
  },
}
