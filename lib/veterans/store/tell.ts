import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { DEFAULT_LOCALE, type Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { dayWords } from "../rules/day-words"
import type { Veteran } from "../schema/veteran"
import type { OpenRoll } from "./open"

/** Tells each responsible person who was still to call on a veteran that they have died, or that this was a mistake. */
export async function tellTeams(
  { tx, actor, today, now }: OpenRoll,
  { personId, name }: Veteran,
  what: "died" | "alive",
): Promise<void> {
  const stops = await tx.roundStop.findMany({
    where: { personId, result: "", day: { gte: today } },
    select: { day: true, team: { select: { leaderId: true } }, round: { select: { title: true } } },
  })
  const topic = wordsFor(DEFAULT_LOCALE, "veterans")("title")
  for (const { day, team, round } of stops) {
    if (!team?.leaderId) continue
    const words = (locale: Locale) => {
      const line = wordsFor(locale, "veterans")(`mail.${what}`, { name, day: dayWords(day, locale) })
      return { title: round.title, body: "", lines: [line] }
    }
    const urgentBy = day === today ? actor.name : undefined
    await tellPersons(tx, { noun: "veterans", topic, personIds: [team.leaderId], words, urgentBy }, now)
  }
}
