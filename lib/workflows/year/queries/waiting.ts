import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, instantOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayPlanYear } from "../policy"
import { periodOfLine } from "../rules/periods"
import { isUnmade } from "../rules/standing"
import { lastNoticeDay } from "../rules/warnings"
import { whenWords } from "../rules/words"
import { noticeDaysByBody } from "./bodies"
import { standingOfYear } from "./lines"

/** A line is listed from so many days before it begins. A session's notice goes out a month ahead, and it takes longer to prepare. */
const AHEAD = { meeting: 21, round: 21, session: 60 }

/** Meetings, sessions and rounds of the plan that come soon and have not been made. */
export const waiting: Waiting = async ({ actor, now, zone, locale }) => {
  if (!mayPlanYear(actor)) return []
  const today = dayOf(now, zone)
  const soon = Object.entries(AHEAD).flatMap(([kind, days]) => [
    { kind, span: { in: ["day", "week"] }, day: { gte: today, lte: dayAfter(today, days) } },
    { kind, span: "month", day: { gte: `${today.slice(0, 8)}01`, lte: dayAfter(today, days) } },
  ])
  const near = await db().yearLine.findMany({
    where: { OR: soon, doneOn: "", source: { not: "calendar" } },
    select: { id: true, year: true },
  })
  if (near.length === 0) return []
  const years = await Promise.all(
    [...new Set(near.map(({ year }) => year))].map((year) => standingOfYear(actor, year, now)),
  )
  const lines = years.flat().filter((line) => isUnmade(line) && near.some(({ id }) => id === line.id))
  const noticeDays = lines.length > 0 ? await noticeDaysByBody() : new Map<string, number>()
  const t = wordsFor(locale, "year")
  return lines.map(
    (line): WaitingItem => ({
      code: "plan_line_unmade",
      id: line.id,
      due: instantOf(lastNoticeDay(line, noticeDays) ?? periodOfLine(line).until, "23:59", zone),
      kind: t("waiting.kind"),
      sentence: t("waiting.sentence", { title: line.title }),
      detail: whenWords(line, { t, locale }),
      href: `/year?span=month&day=${line.day}`,
      button: t("waiting.button"),
      marks: "yearPlan",
    }),
  )
}
