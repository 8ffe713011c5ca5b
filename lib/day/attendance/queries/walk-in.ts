import { countComing, loadDemand } from "@/lib/core/guest-list/queries/attendees"
import { loadQuestions, loadReplyForm } from "@/lib/core/guest-list/queries/questions"
import { valueText } from "@/lib/core/guest-list/rules/words"
import type { Option } from "@/lib/core/guest-list/schema"
import type { Locale } from "@/lib/kernel/locale"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { WalkInOffer } from "../schema/desk"
import type { Desk } from "./desk"

/** What this desk asks of a walk-in. */
export async function loadWalkInOffer({ event, day }: Desk, locale: Locale): Promise<WalkInOffer> {
  const t = wordsFor(locale, "guestList")
  const demands = await loadDemand(db(), event.id, true)
  const noteOn = ({ id, places }: Option): string => {
    if (places === null) return ""
    const left = places - (demands.get(id)?.taken ?? 0)
    return left > 0 ? t("places.left", { count: left }) : t("own.full")
  }
  const choices = (await loadQuestions(db(), event.id)).map((question) => ({
    id: question.id,
    label: question.label,
    options: question.options
      .filter(({ isCancelled, sessions }) => !isCancelled && sessions.some((session) => session.day === day))
      .map((option) => ({ id: option.id, label: valueText(question, option.id, t), note: noteOn(option) })),
  }))
  const { places } = await loadReplyForm(db(), event.id)
  const isFull = places !== null && (await countComing(db(), event.id)) >= places
  return { choices: choices.filter(({ options }) => options.length > 0), reachedLimit: isFull ? places : null }
}
