import { mayDispatch } from "@/lib/cars/cars/policy"
import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import { mayRunDirectory } from "@/lib/core/directory/policy"
import { officeDay } from "@/lib/core/directory/queries/today"
import { searchKeyOf } from "@/lib/core/names/rules/search-key"
import { officeSettingsOf, workingDaysOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { dayOf, minuteOfDay } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { longWaits } from "../rules/alarms"
import { realDayOf, wishDueDay } from "../rules/days"
import { type Tally, tallyOf } from "../rules/lines"
import { nextRound } from "../rules/repeat"
import { asListed, isOnRoll } from "../rules/roll"
import { STOP_RESULTS } from "../schema/phone"
import type { Round } from "../schema/round"
import { ROLL_ID } from "../schema/veteran"
import { householdAppointments } from "./household"
import { healthReaderChoices, readsHealth, rollFor, veteranOf, veteransOf } from "./roll"
import { readRound, roundContext, roundOf } from "./round"
import { wishesOf } from "./wishes"

// What the office's pages show. Each is null unless the actor keeps the roll.

/** As many looks at somebody's health remarks as their page lists. The audit log has all. */
const LISTED_LOOKS = 20

/** The names of the places that an area can be. Homes are among them, so only keepers of the roll get them. */
const placeNames = async (): Promise<string[]> =>
  (await db().place.findMany({ where: { unlisted: false }, select: { name: true }, orderBy: { name: "asc" } })).map(
    ({ name }) => name,
  )

export async function rollPage(actor: Actor, view: { former: string; retirement: string }, now: Date) {
  const body = await rollFor(actor)
  if (!body) return null
  const today = await officeDay(now)
  const all = await veteransOf(db())
  const living = all.filter((veteran) => isOnRoll(veteran, today))
  const found = view.former ? all.filter((veteran) => !isOnRoll(veteran, today)) : living
  return {
    rows: found
      .filter(({ retirement }) => view.retirement === "" || retirement === view.retirement)
      .map((veteran) => ({ ...asListed(veteran, all), searchKey: searchKeyOf(veteran.name) })),
    today,
    body,
    counts: {
      living: living.length,
      spouses: living.filter(({ standing }) => standing === "spouse").length,
      all: all.length,
    },
    masksPhones: (await officeSettingsOf()).maskPhones,
    hasRounds: (await db().round.count()) > 0,
    places: await placeNames(),
    readers: mayRunDirectory(actor) ? await healthReaderChoices(body.id) : null,
  }
}

export async function veteranPage(actor: Actor, personId: string, now: Date) {
  const body = await rollFor(actor)
  const veteran = body && (await veteranOf(db(), personId))
  if (!body || !veteran) return null
  const { zone, maskPhones } = await officeSettingsOf()
  const stops = await db().roundStop.findMany({
    // The dead have left the rounds that had not reached them.
    where: { personId, ...(veteran.diedOn && { OR: [{ result: { not: "" } }, { counted: true }] }) },
    include: { round: true },
    orderBy: { round: { fromDay: "desc" } },
    take: 50,
  })
  const looks = await db().auditEntry.findMany({
    where: { action: "veterans.health_look", subjectKind: "person", subjectId: personId },
    select: { id: true, at: true, actorName: true },
    orderBy: { id: "desc" },
    take: LISTED_LOOKS,
  })
  return {
    veteran,
    listed: asListed(veteran, await veteransOf(db(), { name: veteran.spouse })),
    household: veteran.diedOn ? [] : await householdAppointments(db(), veteran, now),
    masksPhones: maskPhones,
    zone,
    today: dayOf(now, zone),
    places: await placeNames(),
    wishes: await wishesOf(db(), zone, { personId }),
    wishDue: wishDueDay(dayOf(now, zone), await workingDaysOf(db())),
    stops: stops.map(({ round, day: planned, result, visitedOn, note }) => {
      const day = realDayOf({ day: planned, result, visitedOn })
      return { round: roundOf(round), day, note, result: STOP_RESULTS.find((known) => known === result) ?? "" }
    }),
    health: {
      mayRead: await readsHealth(actor),
      readers: (await healthReaderChoices(body.id)).filter(({ named }) => named).map(({ name }) => name),
      looks: looks.map(({ id, ...look }) => ({ ...look, id: String(id) })),
    },
  }
}

/** Open rounds first, and then the latest, each with its count. */
export async function roundsPage(actor: Actor, now: Date) {
  if (!(await rollFor(actor))) return null
  const found = await db().round.findMany({
    orderBy: [{ closedAt: { sort: "desc", nulls: "first" } }, { fromDay: "asc" }, { id: "asc" }],
  })
  const context = await roundContext(db(), now)
  const rows: { round: Round; tally: Tally }[] = []
  for (const row of found) {
    const { facts, lines } = await readRound(db(), row, context)
    rows.push({ round: facts.round, tally: tallyOf(lines) })
  }
  return { rows, today: context.today, places: await placeNames() }
}

export async function roundPage(actor: Actor, roundId: string, now: Date) {
  const row = (await rollFor(actor)) && (await db().round.findFirst({ where: { id: roundId, rollId: ROLL_ID } }))
  if (!row) return null
  const context = await roundContext(db(), now)
  const pageData = await readRound(db(), row, context)
  const rule = await carRuleOf()
  const minute = minuteOfDay(now, pageData.zone)
  return {
    ...pageData,
    longWaits: longWaits(pageData.lines, pageData.facts.today, minute, rule.lateMinutes),
    minute,
    dispatches: mayDispatch(actor, rule),
    places: await placeNames(),
    next: row.followed ? null : nextRound(pageData.facts.round, context.today, context.works),
    wishes: await wishesOf(db(), pageData.zone, { roundId }),
    wishDue: wishDueDay(context.today, context.works),
  }
}

export async function wishesPage(actor: Actor, now: Date) {
  if (!(await rollFor(actor))) return null
  const { zone } = await officeSettingsOf()
  return { rows: await wishesOf(db(), zone, {}), today: dayOf(now, zone) }
}
