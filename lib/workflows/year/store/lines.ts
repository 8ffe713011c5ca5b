import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import { bodyFor } from "@/lib/core/directory/queries/bodies"
import { officeDay } from "@/lib/core/directory/queries/today"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { periodAround, yearOfDay } from "../rules/periods"
import { type countTopicInput, type lineInput, type oneLineInput, type tickInput, YEAR_LIMITS } from "../schema"
import { lineSubject, onLine, onPlans } from "./open"

type LineInput = z.output<typeof lineInput>

const shown = ({ title, day, unit, note }: Pick<LineInput, "title" | "day" | "unit" | "note">) => ({
  title,
  startsOn: day,
  unit,
  note,
})

/** Whether a line fits into the tree. Refusals: line_outside_year, line_ends_early, no_such_point, point_has_lines. */
async function checkPlace(
  tx: Tx,
  { lineId, year, span, day, days, from, to, parentId }: LineInput,
): Promise<Outcome<null>> {
  if (yearOfDay(day) !== year) return refuse({ code: "line_outside_year", input: "day", year: String(year) })
  if (days === 1 && to <= from) return refuse({ code: "line_ends_early", input: "to" })
  if (span === "year") return accept(null)
  if ((await tx.yearLine.count({ where: { parentId: lineId } })) > 0)
    return refuse({ code: "point_has_lines", input: "span" })
  const isPoint = parentId !== lineId && (await tx.yearLine.count({ where: { id: parentId, year, span: "year" } })) > 0
  return parentId === "" || isPoint ? accept(null) : refuse({ code: "no_such_point", input: "parentId" })
}

/** Writes a line or changes it. Refusals: as `checkPlace`, no_such_line, no_such_body, changed_meanwhile, too_many_lines. */
export const saveLine = (actor: Actor, input: LineInput, now: Date) =>
  onPlans<null>(actor, async (tx) => {
    const { lineId: id, revision, parentId, ...fields } = input
    const { year, span, kind, bodyId } = fields
    const old = await tx.yearLine.findUnique({ where: { id } })
    if (old && revision === undefined) return accept(null)
    if (revision !== undefined && old?.year !== year) return refuse({ code: "no_such_line" })
    if (old && (await isOutdated(tx, { id }, old.revision, revision))) return refuse({ code: "changed_meanwhile" })
    const placed = await checkPlace(tx, input)
    if (!placed.ok) return placed
    if (bodyId !== "" && bodyId !== old?.bodyId && !(await bodyFor(actor, bodyId, tx)))
      return refuse({ code: "no_such_body" })
    if (!old && (await tx.yearLine.count({ where: { year } })) >= YEAR_LIMITS.lines)
      return refuse({ code: "too_many_lines", most: YEAR_LIMITS.lines })
    const data = {
      ...fields,
      day: periodAround(span, fields.day).from,
      parentId: (span !== "year" && parentId) || null,
    }
    if (old) {
      // A title of one's own is taken as it is when the line becomes a meeting.
      const source = old.source === "rhythm" && old.title !== fields.title ? "hand" : old.source
      const untied = old.kind === kind ? {} : { madeEventId: "", madeRoundId: "" }
      await tx.yearLine.update({ where: { id }, data: { ...data, ...untied, source, revision: { increment: 1 } } })
    } else await tx.yearLine.create({ data: { ...data, id, source: "hand", createdAt: now } })
    await writeAudit(tx, actor, {
      action: old ? "year.line_update" : "year.line_create",
      subject: lineSubject({ id, title: fields.title }),
      before: old && shown(old),
      after: shown(data),
    })
    return accept(null)
  })

/** Takes a line out of the plan. What it has become stays, and so do the lines of a point. */
export const deleteLine = (actor: Actor, { lineId }: z.output<typeof oneLineInput>, now: Date) =>
  onLine<null>(actor, lineId, now, async (tx, line) => {
    await tx.yearLine.delete({ where: { id: lineId } })
    await writeAudit(tx, actor, { action: "year.line_delete", subject: lineSubject(line), before: shown(line) })
    return accept(null)
  })

/** Ticks off what happened outside the product, or takes that back. Refusals: done_in_future, line_is_followed. */
export const tickLine = (actor: Actor, { lineId, doneOn, result }: z.output<typeof tickInput>, now: Date) =>
  onLine<null>(actor, lineId, now, async (tx, line) => {
    if (doneOn > (await officeDay(now, tx))) return refuse({ code: "done_in_future", input: "doneOn" })
    if (doneOn !== "" && line.made?.what === "item" && line.made.state !== "calledOff")
      return refuse({ code: "line_is_followed" })
    await tx.yearLine.update({ where: { id: lineId }, data: { doneOn, result: doneOn && result } })
    await writeAudit(tx, actor, {
      action: doneOn ? "year.line_tick" : "year.line_untick",
      subject: lineSubject(line),
      after: doneOn ? { endsOn: doneOn, result } : null,
    })
    return accept(null)
  })

/** Says that a similar item of a meeting is this topic, or that the meeting which counts for it does not have it. Refuses changed_meanwhile. */
export const countTopic = (actor: Actor, { lineId, eventId, counts }: z.output<typeof countTopicInput>, now: Date) =>
  onLine<null>(actor, lineId, now, async (tx, line) => {
    if (line.kind !== "topic") return refuse({ code: "changed_meanwhile" })
    if (counts === (line.made?.id === eventId)) return accept(null)
    const meeting = (counts ? line.alike : [line.made]).find((own) => own?.id === eventId)
    if (!meeting) return refuse({ code: "changed_meanwhile" })
    const others = line.notEventIds.filter((id) => id !== eventId)
    const data = { madeEventId: counts ? eventId : "", notEventIds: counts ? others : [...others, eventId] }
    await tx.yearLine.update({ where: { id: lineId }, data })
    await writeAudit(tx, actor, {
      action: counts ? "year.line_count" : "year.line_uncount",
      subject: lineSubject(line),
      after: { note: meeting.title },
    })
    return accept(null)
  })
