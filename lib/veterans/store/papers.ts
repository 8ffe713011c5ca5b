import type { z } from "zod"
import { openOffice } from "@/lib/core/events/store/office"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { ReportPaper } from "@/lib/session/documents/schema/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { roundsPage } from "../queries/pages"
import { rollFor, veteransOf } from "../queries/roll"
import { type RoundPageData, roundPageData } from "../queries/round"
import { lastWishesOf, wishesOf } from "../queries/wishes"
import { cardsOf, onRoute, routeMark } from "../rules/cards"
import { type PaperWords, rollPaper, roundPaper, roundsPaper, routesPaper, wishesPaper } from "../rules/papers"
import { asListed, isOnRoll } from "../rules/roll"
import type { veteranPaperInput } from "../schema/round"

type PaperInput = z.output<typeof veteranPaperInput>
/** `people`: the ids of the persons in it. */
type Made = { report: ReportPaper; people: string[]; onceMade?: () => Promise<unknown> }

const idsOf = (people: readonly { personId: string }[]): string[] => [
  ...new Set(people.map(({ personId }) => personId)),
]

/** The routes of one team or of all. What was printed is noted, so that a later change can ask for a new print. */
async function routes({ facts, lines }: RoundPageData, teamId: string, words: PaperWords): Promise<Made | null> {
  const lastWishes = await lastWishesOf(db(), idsOf(facts.stops))
  const chosen = facts.teams
    .filter(({ id }) => teamId === "" || id === teamId)
    .map((team) => ({ team, cards: onRoute(cardsOf(facts, lines, team.id, lastWishes)) }))
  const people = idsOf(chosen.flatMap(({ cards }) => cards))
  const onceMade = async (): Promise<void> => {
    for (const { team, cards } of chosen)
      await db().roundTeam.updateMany({
        where: { id: team.id },
        data: { printed: cards.length > 0 ? routeMark(cards) : "" },
      })
  }
  return people.length > 0 ? { report: routesPaper(facts.round, chosen, words), people, onceMade } : null
}

async function paperOf(
  actor: Actor,
  input: PaperInput,
  zone: string,
  { now, locale }: PrintMoment,
): Promise<Made | null> {
  const words = { t: wordsFor(locale, "veterans"), locale }
  if (input.paper === "roll") {
    const all = await veteransOf(db())
    const living = all.filter((veteran) => isOnRoll(veteran, dayOf(now, zone))).map((veteran) => asListed(veteran, all))
    return { report: rollPaper(living, input.format === "xlsx", words), people: idsOf(living) }
  }
  if (input.paper === "wishes") {
    const wishes = await wishesOf(db(), zone, {})
    return { report: wishesPaper(wishes, words, dayOf(now, zone), input.format === "xlsx"), people: idsOf(wishes) }
  }
  if (input.paper === "rounds")
    return {
      report: roundsPaper((await roundsPage(actor, now))?.rows ?? [], words, input.format === "xlsx"),
      people: [],
    }
  const pageData = await roundPageData(db(), input.round, now)
  if (!pageData) return null
  if (input.paper === "routes") return routes(pageData, input.team, words)
  return {
    report: roundPaper(pageData.facts, pageData.lines, words),
    people: idsOf(pageData.lines.map(({ stop }) => stop)),
  }
}

/** A list or a route as PDF or workbook, read at this moment. Refusals: not_allowed, nothing_to_print. */
export async function printVeteranPaper(
  actor: Actor,
  input: PaperInput,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  if (!(await rollFor(actor))) return refuse({ code: "not_allowed" })
  const { zone } = await officeSettingsOf()
  const made = await paperOf(actor, input, zone, when)
  if (!made) return refuse({ code: "nothing_to_print" })
  return handOutReport(actor, { id: await openOffice(), zone }, { ...made, format: input.format }, when)
}
