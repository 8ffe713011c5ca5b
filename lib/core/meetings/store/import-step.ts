import { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { Counts } from "@/lib/core/imports/schema/preview"
import { deletedFrom } from "@/lib/core/undo-steps/schema/removed"
import { IMPORTED_FILE } from "@/lib/core/undo-steps/schema/rows"
import { askAboutImport } from "@/lib/core/undo-steps/store/ask-import"
import { recordUndoStep } from "@/lib/core/undo-steps/store/record"
import { referredTo, removeRows } from "@/lib/core/undo-steps/store/remove-rows"
import { restoreRows } from "@/lib/core/undo-steps/store/restore-rows"
import type { StoredStep } from "@/lib/core/undo-steps/store/turn"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { changesBetween, isAsBefore, touchedBy, turned } from "../rules/changes"
import { SCHEDULE } from "../rules/import/list"
import type { MeetingPlan } from "../schema"
import { type MeetingChange, meetingStep } from "../schema/step"
import { rewriteHolds } from "./holds"
import { dropUnnamedSpeakers, restoreSpeakers } from "./link-people"
import type { OpenedMeetings } from "./open"
import { OWN_PARTS, writeState } from "./turn"

const provenance = z.object({ id: z.string(), imported: z.unknown(), keptColumns: z.unknown() })
type Provenance = z.output<typeof provenance>

/** What the step of an import holds beside its changes. `left`: the meetings that its undo has left as they were. */
const importStep = z.object({
  subject: z.object({ kind: z.literal(IMPORTED_FILE), id: z.string(), title: z.string() }),
  provenance: z.array(z.object({ before: provenance, after: provenance })),
  left: z.array(z.string()).default([]),
})

/** What files have said of the meetings of an event. */
export const provenanceOf = (tx: Tx, eventId: string): Promise<Provenance[]> =>
  tx.meeting.findMany({ where: { eventId }, select: { id: true, imported: true, keptColumns: true } })

/** Records how an import is taken back. Rooms that it has made stay. */
export async function keepImport(
  tx: Tx,
  actor: Actor,
  { event, meetings }: OpenedMeetings,
  earlier: { readonly meetings: readonly MeetingPlan[]; readonly provenance: readonly Provenance[] },
  title: string,
  { create: created, update: updated }: Counts,
): Promise<void> {
  const changes = changesBetween(earlier.meetings, meetings)
  const now = new Map((await provenanceOf(tx, event.id)).map((row) => [row.id, row]))
  await recordUndoStep(tx, actor, {
    eventId: event.id,
    area: "meetings",
    words: { code: "rows", action: SCHEDULE.action, title },
    touched: changes.flatMap(touchedBy),
    data: {
      meetings: changes,
      subject: { kind: IMPORTED_FILE, id: event.id, title },
      counts: { created, updated },
      provenance: earlier.provenance
        .map((before) => ({ before, after: now.get(before.id) }))
        .filter(({ before, after }) => !isSame(before, after)),
    },
  })
}

/** The ids of the meetings that an undo leaves: those that were changed, closed or used since, and the new ones above them. */
async function stayingOf(tx: Tx, opened: OpenedMeetings, changes: readonly MeetingChange[]): Promise<Set<string>> {
  const now = new Map(opened.meetings.map((meeting) => [meeting.id, meeting]))
  const added = new Set(changes.filter(({ after }) => after === null).map(({ id }) => id))
  // A later import gives every meeting a new place in the order.
  const isAsLeft = ({ before, ...change }: MeetingChange): boolean => {
    const { position: _, ...values } = before ?? {}
    return isAsBefore(now.get(change.id), { ...change, before: values }) && !now.get(change.id)?.closed
  }
  const staying = new Set([
    ...changes.filter((change) => !isAsLeft(change)).map(({ id }) => id),
    ...(await referredTo(tx, "Meeting", [...added], ["Meeting", ...OWN_PARTS])),
  ])
  const undone = new Map(changes.filter(({ id }) => !staying.has(id)).map(({ id, after }) => [id, after]))
  const remaining = opened.meetings.filter(({ id }) => !added.has(id) || staying.has(id))
  for (const { id, parentId } of remaining) {
    const parent = undone.get(id)?.parentId === undefined ? now.get(parentId ?? "") : undefined
    if (!parent || !added.has(parent.id) || staying.has(parent.id)) continue
    staying.add(parent.id)
    remaining.push(parent)
  }
  return staying
}

/** Takes an import back without the meetings that somebody has changed since, or makes that part again. Returns the new revisions. */
export async function turnImport(
  tx: Tx,
  actor: Actor,
  opened: OpenedMeetings,
  step: StoredStep,
  redo: boolean,
): Promise<Outcome<Record<string, number>>> {
  const { subject, ...noted } = importStep.parse(step.data)
  const { meetings } = meetingStep.open(step.data)
  const all = redo ? meetings : meetings.map(turned)
  const left = redo ? new Set(noted.left) : await stayingOf(tx, opened, all)
  const changes = all.filter(({ id }) => !left.has(id))
  await restoreSpeakers(tx, opened, step.removed)
  if (redo) {
    const stray = changes.find((change) => !isAsBefore(opened.find(change.id), change))
    if (stray) return refuse({ code: "changed_since", id: stray.id, title: stray.title })
    const codes = new Set(deletedFrom(step.removed, "Meeting").map(({ code }) => code))
    const twin = opened.meetings.find(({ code }) => code !== "" && codes.has(code))
    if (twin) return refuse({ code: "code_taken", meetingCode: twin.code, title: twin.title })
    await restoreRows(tx, step.removed)
    await opened.wroteMany()
  } else {
    const isMoreThanOrder = ({ id, before }: MeetingChange): boolean =>
      left.has(id) && Object.keys(before ?? {}).join() !== "position"
    askAboutImport(
      tx,
      all.filter(isMoreThanOrder).flatMap(({ id }) => opened.find(id)?.title ?? []),
    )
    await tx.$executeRaw`UPDATE "Step" SET data = data || ${JSON.stringify({ left: [...left] })}::jsonb WHERE id = ${step.id}`
  }
  for (const { id, before, after } of changes) {
    const written = before && after ? await writeState(tx, opened, id, after, opened.find(id), step.removed) : null
    if (written && !written.ok) return written
  }
  await removeRows(
    tx,
    "Meeting",
    changes.filter(({ after }) => after === null).map(({ id }) => id),
  )
  const rows = noted.provenance.map((sides) => (redo ? sides.after : sides.before)).filter(({ id }) => !left.has(id))
  await tx.$executeRaw`
    UPDATE "Meeting" m SET imported = v.imported, "keptColumns" = v."keptColumns"
    FROM jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) AS v(id text, imported jsonb, "keptColumns" jsonb) WHERE m.id = v.id`
  await opened.wroteMany()
  await dropUnnamedSpeakers(tx, actor, opened)
  const holds = await rewriteHolds(tx, opened, new Set())
  if (!holds.ok) return holds
  await writeAudit(tx, actor, { eventId: step.eventId, action: redo ? "step.redo" : "step.undo", subject })
  return accept(Object.fromEntries(opened.meetings.map(({ id, revision }) => [id, revision])))
}
