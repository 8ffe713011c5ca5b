import { placesInOffice } from "@/lib/core/directory/store/office-list"
import { eventFor } from "@/lib/core/events/queries/access"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { DEFAULT_LOCALE, type Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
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
  for (const { day, team, round } of stops) {
    if (!team?.leaderId) continue
    const to = [...(await placesInOffice(tx, [team.leaderId])).values()]
    const office = await eventFor(THE_PROGRAM, OFFICE_ID, tx)
    if (!office) throw new Error("The office's container is missing.")
    const words = (locale: Locale) => {
      const line = wordsFor(locale, "veterans")(`mail.${what}`, { name, day: dayWords(day, locale) })
      return { title: round.title, body: "", lines: [line] }
    }
    const head = { ...office.event, shortTitle: wordsFor(DEFAULT_LOCALE, "veterans")("title") }
    await tellPeople(
      tx,
      head,
      { key: `veterans:${newId()}`, to, words, urgentBy: day === today ? actor.name : undefined },
      now,
    )
  }
}
