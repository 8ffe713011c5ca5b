import { visibleEvents } from "@/lib/core/events/queries/list"
import { isAreaOn } from "@/lib/core/office/queries/areas"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { provisionalYears, worksBy } from "@/lib/core/office/rules/working-day"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { keptRoll } from "@/lib/veterans/queries/roll"
import { roundOf } from "@/lib/veterans/queries/round"
import { nextRound } from "@/lib/veterans/rules/repeat"
import { mayPlanYear } from "../policy"
import { dayIn, yearOfDay } from "../rules/periods"
import { type ProposalContext, proposeYear } from "../rules/propose"
import { isUsualBreak } from "../rules/rhythm"
import { standingLines } from "../rules/standing"
import type { Line } from "../schema"
import { plannedBodies } from "./bodies"
import { eventFacts, happeningsOf, inYears } from "./happenings"
import { linesOfYear, standingOfYear } from "./lines"
import { withWarnings } from "./warned"

export type Moment = { readonly now: Date; readonly locale: Locale }

/** Last year's rounds for festivals, on this year's days. Those that recur more often are made by themselves. */
async function roundsAgain(
  tx: Tx,
  actor: UserActor,
  year: number,
  works: (day: string) => boolean,
): Promise<ProposalContext["rounds"]> {
  if (!(await isAreaOn("veterans", tx))) return []
  const rows = await tx.round.findMany({
    where: {
      roll: keptRoll(actor),
      fromDay: inYears(year - 1),
      kind: { not: "sick" },
      repeat: { notIn: ["week", "month", "quarter"] },
    },
  })
  return rows.map(roundOf).flatMap((round) => {
    const next = nextRound({ ...round, repeat: round.repeat === "none" ? "year" : round.repeat }, dayIn(year), works)
    return next && yearOfDay(next.fromDay) === year ? [{ ...next, id: round.id }] : []
  })
}

/** What is proposed for a year, from what the actor may see. Callers check permissions. */
export async function proposalsOf(actor: UserActor, year: number, { now, locale }: Moment, tx: Tx = db()) {
  const counted = {
    ...visibleEvents(actor),
    startsOn: inYears(year - 1, year + 1),
    OR: [{ kind: "event" }, { bodyId: { not: null } }],
  }
  const { zone, ownDays } = await officeSettingsOf(tx)
  const officeWorks = worksBy(ownDays)
  const [bodies, lines, lastLines, events, rounds] = await Promise.all([
    plannedBodies(actor, tx),
    standingOfYear(actor, year, now, tx),
    linesOfYear(year - 1, tx),
    eventFacts(tx, actor, counted, now),
    roundsAgain(tx, actor, year, officeWorks),
  ])
  const today = dayOf(now, zone)
  const provisional = provisionalYears(dayIn(year), dayIn(year), ownDays)
  const works = (day: string): boolean => officeWorks(day) && !(provisional.length > 0 && isUsualBreak(day))
  const proposals = proposeYear({
    year,
    today,
    bodies,
    lines,
    lastLines,
    events,
    rounds,
    works,
    t: wordsFor(locale, "year"),
  })
  return { proposals, bodies, lines, today, provisional }
}

/** The page of the proposal: each line as it would stand in the plan, with its warnings. A proposed line has its origin as its id. */
export async function proposalPageData(actor: UserActor, year: number, when: Moment) {
  if (!mayPlanYear(actor)) return null
  const { proposals, bodies, lines, today, provisional } = await proposalsOf(actor, year, when)
  const blank = {
    year,
    parentId: null,
    madeEventId: "",
    madeRoundId: "",
    notEventIds: [],
    doneOn: "",
    result: "",
    revision: 0,
  }
  const all: Line[] = [...lines, ...proposals.map((proposal) => ({ ...blank, ...proposal, id: proposal.origin }))]
  const standing = standingLines(all, { ...(await happeningsOf(db(), actor, year, all, when.now)), today })
  return { lines: (await withWarnings(actor, standing, when.now)).slice(lines.length), bodies, provisional }
}
