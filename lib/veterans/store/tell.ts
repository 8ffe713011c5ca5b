import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { instantOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { dayWords } from "../rules/day-words"
import type { Veteran } from "../schema/veteran"
import type { OpenRoll } from "./open"

type News = { leaderId: string; title: string; day: string; about: string; line: (locale: Locale) => string }

/** Tells a team's responsible person one line about a stop of a day. */
export async function tellLeader(
  { tx, actor, today, now }: OpenRoll,
  { leaderId, title, day, about, line }: News,
): Promise<void> {
  const topic = wordsFor(officeLocale(), "veterans")("title")
  const end = instantOf(day, "23:59", (await officeSettingsOf(tx)).zone)
  const whole = { about, until: end ? toMinutes(end) : undefined }
  const words = (locale: Locale) => ({ title, body: "", lines: [line(locale)], whole })
  const urgentBy = day === today ? actor.name : undefined
  await tellPersons(tx, { noun: "veterans", topic, personIds: [leaderId], words, urgentBy }, now)
}

/** Tells each responsible person who was still to call on a veteran that they have died, or that this was a mistake. */
export async function tellTeams(open: OpenRoll, { personId, name }: Veteran, what: "died" | "alive"): Promise<void> {
  const stops = await open.tx.roundStop.findMany({
    where: { personId, result: "", day: { gte: open.today } },
    select: { day: true, team: { select: { leaderId: true } }, round: { select: { title: true } } },
  })
  for (const { day, team, round } of stops) {
    const line = (locale: Locale) => wordsFor(locale, "veterans")(`mail.${what}`, { name, day: dayWords(day, locale) })
    const about = `${day} ${personId}`
    if (team?.leaderId) await tellLeader(open, { leaderId: team.leaderId, title: round.title, day, about, line })
  }
}
