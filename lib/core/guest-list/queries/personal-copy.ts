import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { listed } from "@/lib/kernel/listed"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { valuesOf } from "../rules/answers"
import { dayText, valuesText } from "../rules/words"
import { loadAttendees } from "./attendees"
import { loadQuestions } from "./questions"

export const personalCopy: PersonalCopy = {
  QuestionAnswer: async ({ participations, locale }) => {
    const t = wordsFor(locale, "guestList")
    const lines: [string, string][] = []
    for (const { id, eventId } of participations) {
      const people = await loadAttendees(db(), eventId, [id])
      const own = people.find((person) => person.id === id)
      if (!own) continue
      const [host] = own.guestOfId
        ? await db().person.findMany({ where: { participations: { some: { id: own.guestOfId } } } })
        : []
      const partners = await db().person.findMany({
        where: { participations: { some: { OR: [{ partnerId: id }, { partnerOf: { some: { id } } }] } } },
        orderBy: { name: "asc" },
      })
      lines.push(
        [
          t("copy.absentDays"),
          listed(
            own.absentDays.map((day) => dayText(day, locale)),
            locale,
          ),
        ],
        [
          t("columns.guests"),
          listed(
            people.flatMap((person) => (person === own ? [] : person.name)),
            locale,
          ),
        ],
        [t("columns.host"), host?.name ?? ""],
        [
          t("columns.partner"),
          listed(
            partners.map(({ name }) => name),
            locale,
          ),
        ],
      )
      for (const question of own.answers.length > 0 ? await loadQuestions(db(), eventId) : [])
        lines.push([question.label, valuesText(question, valuesOf(own, question.id), t)])
    }
    return lines.filter(([, value]) => value !== "").map(([item, value]) => [t("copy.section"), item, value] as const)
  },
}
