import { type Assembly, assemblyOf, eventTraits } from "@/lib/core/events/rules/assembly"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import type { Locale } from "@/lib/kernel/locale"
import { db } from "@/lib/platform/db"
import { printFontCoverage } from "@/lib/platform/fonts"
import { wordsFor } from "@/lib/platform/messages"
import { releaseHeads } from "@/lib/seating/queries/release"
import type { ReleaseHead } from "@/lib/seating/schema/release"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import { withOrderedCards } from "../rules/cards/changes"
import { type ChartAdvice, chartWays } from "../rules/chart/advice"
import { findDinner } from "../rules/dinner/dinner"
import { floorPlanFits } from "../rules/dinner/floor-plan"
import { posterFits } from "../rules/dinner/poster"
import { areMostlyLatin } from "../rules/latin-names"
import type { Paper } from "../rules/paper"
import { staleOf } from "../rules/printed/stale"
import { cardChoices } from "../rules/printed/stale-cards"
import { translateCards } from "../rules/printed/worded"
import { type RareName, rareNames } from "../rules/rare-names"
import { tablePlanDocument } from "../rules/table-plan"
import { documentInput } from "../schema"
import type { OrderedCard, StaleCards } from "../schema/cards"
import type { SheetFit } from "../schema/dinner"
import type { PrintedRecord, StaleSheet } from "../schema/printed"
import type { PlanToPrint } from "./plan"
import { loadPapersOf, paperLoader } from "./present-values"

export type PrintMeeting = {
  id: string
  title: string
  startsAt: string | null
  seated: number
  expected: number
  /** True if it is open to all. */
  isOpen?: boolean
}

export type PrintSheet = {
  meeting: PrintMeeting
  version: number | null
  release: { number: number; approved: boolean } | null
  releases: readonly ReleaseHead[]
  /** The number of assigned seats of this meeting; 0 = only lists can be printed. */
  seated: number
  onStage: number
  /** The parts of the hall that can be printed separately; the stage is "stage". */
  sections: readonly { area: string; name: string }[]
  hasTables: boolean
  /** For a hall of numbered tables: how many it has, and how its plan and its poster come out on each size of paper. */
  dinner: { tables: number; fits: Readonly<Record<"floor-plan" | "poster", readonly SheetFit[]>> } | null
  /** A meal of an ordinary event in a room that is laid out in rows. */
  isMealInRows: boolean
  /** Lists go by surname, so there is no order of names to choose. */
  isAlphabetical: boolean
  assembly: Assembly
  /** The possible paper formats of the chart by section ("" = the whole hall), as seen from the hall. */
  ways: Readonly<Record<string, ChartAdvice[]>>
  /** Names with characters that the print fonts lack. */
  rare: readonly RareName[]
  /** In the reader's language. */
  cards: StaleCards
  /** How the existing cards were printed, so that new ones match. */
  cardChoices: Readonly<Record<string, string>>
  sheets: readonly StaleSheet[]
}

/** What can be printed for one meeting, and which of its printed documents are outdated. Callers check permissions. */
export async function printSheet(
  { plan, version, release, access }: PlanToPrint,
  meeting: PrintMeeting,
  all: readonly PrintedRecord[],
  locale: Locale,
  ordered?: readonly OrderedCard[],
): Promise<PrintSheet> {
  // The contents of prints are stored in the office's language, whoever prints.
  const assembly = assemblyOf(access.event)
  const paper: Paper = {
    plan,
    version,
    release,
    assembly,
    now: new Date(0),
    locale: "zh-CN",
    t: wordsFor("zh-CN", "documents"),
  }
  const records = all.filter((record) => record.meetingId === meeting.id)
  const seating = plan.seating.find((candidate) => candidate.meetingId === meeting.id)
  const hall = hallOfChart(plan, seating)
  const areas = new Map(hall ? hallGeometry(hall.description).seats.map((seat) => [seat.area, seat.sectionName]) : [])
  const sections = areas.size > 1 ? [...areas].map(([area, name]) => ({ area, name })) : []
  const seats = seating?.seats ?? []
  const loadPaper = paperLoader(access.event, plan)
  const ofCards = await loadPaper(documentInput.parse({ kind: "name-cards", meeting: meeting.id }))
  const stale = staleOf(ofCards, meeting.id, records, await loadPapersOf(loadPaper, records))
  const shown: Paper = { ...paper, locale, t: wordsFor(locale, "documents") }
  const dinner = seats.length > 0 ? findDinner(shown, meeting.id) : null
  const hasChart = seats.length > 0 && (!dinner || eventTraits(access.event).followsCongressRules)
  return {
    meeting,
    version,
    release,
    releases: await releaseHeads(db(), plan.event.id, meeting.id),
    seated: seats.length,
    onStage: seats.filter((seat) => seat.seatId.startsWith("stage/")).length,
    sections,
    assembly,
    isAlphabetical: areMostlyLatin(plan.people, assembly),
    isMealInRows:
      !eventTraits(access.event).followsCongressRules &&
      plan.meetings.some(({ id, kind }) => id === meeting.id && kindRules(kind).meal === "isMeal") &&
      (hall?.description.sections.every(({ layout }) => !layout || ["theatre", "classroom"].includes(layout.kind)) ??
        false),
    hasTables: seats.length > 0 && tablePlanDocument(paper, meeting.id) !== null,
    dinner: dinner && {
      tables: dinner.tables.length,
      fits: { "floor-plan": floorPlanFits(dinner), poster: posterFits(shown, dinner) },
    },
    ways: hasChart ? waysOf(paper, meeting.id, ["", ...sections.map(({ area }) => area)]) : {},
    rare: rareNames(paper, meeting.id, printFontCoverage()),
    cards: withOrderedCards(paper, meeting.id, translateCards(paper, shown, meeting.id, stale.cards), ordered),
    cardChoices: cardChoices(records),
    sheets: stale.sheets,
  }
}

const waysOf = (paper: Paper, meetingId: string, sections: readonly string[]): Record<string, ChartAdvice[]> =>
  Object.fromEntries(sections.map((section) => [section, chartWays(paper, meetingId, { view: "hall", section })]))
