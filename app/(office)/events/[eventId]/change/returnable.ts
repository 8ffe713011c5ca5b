import { getTranslations } from "next-intl/server"
import type { EventHead } from "@/lib/core/events/schema"
import { absenteesFor } from "@/lib/core/leave/queries/periods"
import { leaveWords, sinceWords } from "@/lib/core/presence/rules/leave-words"
import type { Actor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import type { Returnable } from "./_components/returns"

export async function loadReturnable(actor: Actor, event: EventHead): Promise<Returnable[]> {
  const [t, locale] = await Promise.all([getTranslations("lateChange"), currentLocale()])
  const notices = wordsFor(locale, "notices")
  const absentees = await absenteesFor(actor, event.id, clock.now())
  return absentees.map(({ part, meetingTitle, substituteName, beginsAt, ...person }) => {
    const extent = part
      ? leaveWords(part, meetingTitle, notices, event.zone, locale)
      : (sinceWords(beginsAt, notices, event.zone, locale) ?? t("wholeEvent"))
    const leave = substituteName ? t("returns.represented", { extent, substituteName }) : extent
    return { ...person, leave }
  })
}
