import { z } from "zod"
import { officeDay } from "@/lib/core/directory/queries/today"
import { loadTerms } from "@/lib/core/events/queries/terms"
import { latestTermId } from "@/lib/core/events/rules/terms"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { standingLines } from "../rules/standing"
import { LINE_KINDS, LINE_SOURCES, type Line, SPANS, type StandingLine } from "../schema"
import { happeningsOf } from "./happenings"

const choices = z.object({ kind: z.enum(LINE_KINDS), span: z.enum(SPANS), source: z.enum(LINE_SOURCES) })

/** The lines of a year in the order in which they were written, each with its body's newest term. Callers check permissions. */
export async function linesOfYear(year: number, tx: Tx = db()): Promise<Line[]> {
  const rows = await tx.yearLine.findMany({
    where: { year },
    omit: { createdAt: true },
    orderBy: [{ createdAt: "asc" }, { id: "asc" }],
  })
  const terms = rows.length > 0 ? await loadTerms(tx) : []
  return rows.map((row) => ({ ...row, ...choices.parse(row), bodyId: latestTermId(terms, row.bodyId) }))
}

/** The same with what has become of each. */
export async function standingOfYear(actor: Actor, year: number, now: Date, tx: Tx = db()): Promise<StandingLine[]> {
  const lines = await linesOfYear(year, tx)
  if (lines.length === 0) return []
  return standingLines(lines, { ...(await happeningsOf(tx, actor, year, lines, now)), today: await officeDay(now, tx) })
}

/** One line among the others of its year. Null when there is none such. */
export async function lineAmongOthers(actor: Actor, lineId: string, now: Date, tx: Tx = db()) {
  const row = await tx.yearLine.findUnique({ where: { id: lineId }, select: { year: true } })
  const lines = row ? await standingOfYear(actor, row.year, now, tx) : []
  const line = lines.find(({ id }) => id === lineId)
  return line ? { line, lines } : null
}
