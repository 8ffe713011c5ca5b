import { pageOf } from "@/lib/core/directory/rules/paging"
import { idsKeeping } from "@/lib/core/imports/queries/kept"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { monthsAfter } from "@/lib/kernel/when/period"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { containsIgnoringCase } from "@/lib/platform/like"
import { mayReadFollowUp } from "../policy"
import { hasPartIn } from "../rules/doers"
import { awaitsSupervisor, byUrgency, type Figures, figuresOf, type Line, linesOf } from "../rules/figures"
import { type Ending, isAtWork, isStillOpen, STILL_OPEN, type Who } from "../schema/item"
import { CHART_MONTHS, type LedgerView } from "../schema/views"
import { IN_LEDGER, itemsWhere, whoIs } from "./items"
import { lastReports, ledgerOn } from "./ledger"

/** A filter for the items of the ledger that are open, or are to be looked at again by this day. */
export const currentOn = (day: string): Prisma.FollowUpItemWhereInput => ({
  ...IN_LEDGER,
  OR: [{ state: { in: [...STILL_OPEN] } }, { lookAgainOn: { lte: day } }],
})

/** A filter for the items that some words name: by title, source, unit, person or number. */
function namedBy(words: string): Prisma.FollowUpItemWhereInput {
  const contains = containsIgnoringCase(words)
  const [, year, number] = /^督?\D?(?:(20\d\d)\D ?)?(\d{1,6})号?$/.exec(words) ?? []
  const name = { name: contains }
  return {
    OR: [
      { title: contains },
      { sourceText: contains },
      { ledgerNumber: contains },
      { ownerName: contains },
      { askerName: contains },
      { unit: name },
      { owner: name },
      { asker: name },
      ...(number ? [{ number: Number(number), year: year ? Number(year) : undefined }] : []),
    ],
  }
}

/** 在我手中: the next step is the reader's, as a doer or as the supervisor. */
function isWith(who: Who, line: Line, day: string): boolean {
  const hasToChase = line.lamp?.colour === "red" || line.lamp?.why === "ownerGone"
  if (line.supervisorId === who.userId) return awaitsSupervisor(line, day) || hasToChase
  if (line.askedDue !== null && line.askerId !== null && line.askerId === who.personId) return true
  return isAtWork(line.state) && hasPartIn(who, line)
}

export type MonthClosed = Readonly<Record<Ending | "withdrawn", number>> & { readonly month: string }

/** The items that were closed or withdrawn in each month since a day. */
const closedSince = (day: string): Promise<MonthClosed[]> => db().$queryRaw`
  SELECT left("endedOn", 7) AS month, count(*) FILTER (WHERE ending = 'onTime')::int AS "onTime",
    count(*) FILTER (WHERE ending = 'extended')::int AS extended, count(*) FILTER (WHERE ending = 'late')::int AS late,
    count(*) FILTER (WHERE state = 'withdrawn')::int AS withdrawn
  FROM "FollowUpItem" WHERE "answerPath" = '' AND "endedOn" >= ${day} GROUP BY 1`

/** The ledger as it stands. It reads the open items and counts the year's, so it does not slow down with the years. */
export async function ledgerPage(actor: Actor, { view, order, q, page }: LedgerView, now: Date) {
  if (!mayReadFollowUp(actor)) return null
  const { zone, ownDays } = await officeSettingsOf()
  const today = dayOf(now, zone)
  const year = today.slice(0, 4)
  const months = Array.from({ length: CHART_MONTHS }, (_, at) => monthsAfter(today, at + 1 - CHART_MONTHS).slice(0, 7))
  const [who, items, closed] = await Promise.all([
    whoIs(db(), actor),
    itemsWhere(db(), currentOn(today)),
    closedSince([`${year}-01`, ...months].sort()[0] ?? ""),
  ])
  const current = byUrgency(linesOf(items, today, ownDays), today)
  const inYear = (ending: Ending | "withdrawn"): number =>
    closed.filter(({ month }) => month.startsWith(year)).reduce((sum, month) => sum + month[ending], 0)
  const figures: Figures = {
    ...figuresOf({ day: today, lines: current }),
    onTime: inYear("onTime"),
    extended: inYear("extended"),
    late: inYear("late"),
    withdrawn: inYear("withdrawn"),
  }
  const views = {
    attention: current.filter(
      (line) => line.lamp !== null || line.state === "assigned" || awaitsSupervisor(line, today),
    ),
    withMe: current.filter((line) => isWith(who, line, today)),
    open: current.filter(({ state }) => isStillOpen(state)),
  }
  const head = {
    today,
    figures,
    counts: { attention: views.attention.length, withMe: views.withMe.length, open: views.open.length },
    months: months.map(
      (month): MonthClosed =>
        closed.find((row) => row.month === month) ?? { month, onTime: 0, extended: 0, late: 0, withdrawn: 0 },
    ),
  }
  if (view === "ended" || q !== "") {
    const inKept = { id: { in: q === "" ? [] : await idsKeeping(db(), "FollowUpItem", q) } }
    const wanted =
      q === "" ? { endedOn: { not: null } } : { OR: [namedBy(q), { AND: q.split(/\s+/).map(namedBy) }, inKept] }
    const where = { ...IN_LEDGER, ...wanted }
    const { skip, take, ...paging } = pageOf(await db().followUpItem.count({ where }), page)
    const first = {
      due: [],
      unit: [{ unit: { name: "asc" } }],
      leader: [{ asker: { name: "asc" } }, { askerName: "asc" }],
    } as const
    const found = await itemsWhere(db(), where, {
      orderBy: [...first[order], { endedOn: "desc" }, { due: "asc" }, { id: "desc" }],
      skip,
      take,
    })
    return { ...head, list: { ...paging, rows: linesOf(found, today, ownDays) } }
  }
  const keyOf = (line: Line): string => (order === "unit" ? line.unit : line.asker)
  const sorted = order === "due" ? views[view] : [...views[view]].sort((a, b) => keyOf(a).localeCompare(keyOf(b), "zh"))
  const { skip, take, ...paging } = pageOf(sorted.length, page)
  return { ...head, list: { ...paging, rows: sorted.slice(skip, skip + take) } }
}
export type LedgerPage = NonNullable<Awaited<ReturnType<typeof ledgerPage>>>

/** The ledger of a day, for the rates of the units. */
export const ledgerFor = async (actor: Actor, day: string, now: Date) =>
  mayReadFollowUp(actor) ? ledgerOn(db(), { day }, now) : null

/** Days for which a leader's digest keeps what has ended. */
export const DIGEST_DAYS = 30

/** What one leader has asked for, with the latest news of each. Without a name it is the reader's own, or else the first leader's. */
export async function digestFor(actor: Actor, leader: string, now: Date) {
  if (!mayReadFollowUp(actor)) return null
  const { zone, ownDays } = await officeSettingsOf()
  const today = dayOf(now, zone)
  const since = dayOf(new Date(now.getTime() - DIGEST_DAYS * 86_400_000), zone)
  const items = await itemsWhere(db(), {
    // Who asked for these is a deputy, not a leader.
    sourceKind: { notIn: ["suggestion", "promise"] },
    OR: [currentOn(today), { endedOn: { gte: since } }],
  })
  const leaders = [...new Set(items.map(({ asker }) => asker))].filter(Boolean).sort((a, b) => a.localeCompare(b, "zh"))
  const name = leader || (leaders.includes(actor.name) ? actor.name : (leaders[0] ?? ""))
  const asked = byUrgency(
    linesOf(
      items.filter(({ asker }) => name !== "" && asker === name),
      today,
      ownDays,
    ),
    today,
  )
  const lines = [...asked.filter(({ endedOn }) => endedOn === null), ...asked.filter(({ endedOn }) => endedOn !== null)]
  return {
    day: today,
    leaders,
    name,
    lines,
    reports: await lastReports(
      db(),
      lines.map(({ id }) => id),
      "",
    ),
  }
}
