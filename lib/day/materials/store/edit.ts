import type { z } from "zod"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import type { EventHead } from "@/lib/core/events/schema"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { markInName } from "@/lib/kernel/secret-marks"
import { dayOf, instantOfField } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { mayEditMaterials } from "../policy"
import { materialsOf } from "../queries/materials"
import { currentVersion, hasReached, isMissing } from "../rules/standing"
import { labelOf } from "../rules/words"
import { MATERIAL_LIMITS, type Material } from "../schema"
import type { oneMaterialInput, readingInput, saveMaterialInput } from "../schema/inputs"
import { auditMaterial, withMaterial } from "./open"

type SaveInput = z.output<typeof saveMaterialInput>

function faultInWords(ask: SaveInput): Refusal | null {
  const fields = ["title", "agendaItem", "author"] as const
  if (ask.secrecy === "secret")
    return fields.some((field) => ask[field] !== "") || ask.form !== "numbered" ? { code: "secret_has_no_words" } : null
  if (ask.title === "") return { code: "bad_input", fields: ["title"] }
  for (const input of fields) {
    const mark = markInName(ask[input])
    if (mark) return { code: "words_marked_secret", mark, input }
  }
  return null
}

function faultAmong(input: SaveInput, others: readonly Material[], before?: Material): Refusal | null {
  const twin = others.find(
    ({ title, meetingId }) => title !== "" && title === input.title && (meetingId ?? "") === input.meetingId,
  )
  if (twin) return { code: "material_exists", number: twin.number, input: "title" }
  const taken = others.find(({ number }) => number === input.number)
  if (taken) return { code: "material_number_taken", number: input.number, title: labelOf(taken), input: "number" }
  if (others.length >= MATERIAL_LIMITS.papers) return { code: "too_many_records", most: MATERIAL_LIMITS.papers }
  if (input.audience.includes("MEETING") && input.meetingId === "")
    return { code: "audience_needs_meeting", input: "meetingId" }
  if (input.audience.length + input.readerIds.length === 0) return { code: "material_audience_empty" }
  if (!before) return null
  if ((before.secrecy === "secret") !== (input.secrecy === "secret")) return { code: "secret_has_no_words" }
  const isPrinted = before.form !== "screen" && hasReached(before, "printed")
  if (input.form !== before.form && (isPrinted || before.copies.length > 0))
    return { code: "material_in_print", input: "form" }
  return input.number !== before.number && before.copies.length > 0
    ? { code: "material_in_print", input: "number" }
    : null
}

async function faultInEvent(
  tx: Tx,
  { id: eventId, zone, endsOn }: EventHead,
  input: SaveInput,
): Promise<Refusal | null> {
  const meeting = await tx.meeting.findFirst({ where: { id: input.meetingId, eventId }, select: { startsAt: true } })
  if (input.meetingId !== "" && !meeting) return { code: "no_such_meeting" }
  const day = meeting?.startsAt ? dayOf(meeting.startsAt, zone) : endsOn
  if (input.dueOn > day) return { code: "material_due_too_late", day, input: "dueOn" }
  const ids = [...new Set([...input.readerIds, ...input.collectorIds])]
  return (await tx.participation.count({ where: { eventId, id: { in: ids } } })) < ids.length
    ? { code: "no_such_person" }
    : null
}

/** Adds a paper or corrects one. Refusals: changed_meanwhile, no_such_material, and those of the three `fault…` functions. */
export const saveMaterial = (actor: Actor, input: SaveInput): Promise<Outcome<{ materialId: string }>> =>
  inEventAs(actor, input.eventId, mayEditMaterials, async (tx, event) => {
    const { materialId, revision, readerIds, collectorIds, ...fields } = input
    const all = await materialsOf(event.id, tx)
    const before = all.find(({ id }) => id === materialId)
    if (materialId && !before) return refuse({ code: "no_such_material" })
    if (before && (await isOutdated(tx, { id: before.id }, before.revision, revision)))
      return refuse({ code: "changed_meanwhile" })
    const others = all.filter((other) => other !== before)
    const fault = faultInWords(input) ?? faultAmong(input, others, before) ?? (await faultInEvent(tx, event, input))
    if (fault) return refuse(fault)
    const data = { ...fields, meetingId: fields.meetingId || null, reserve: fields.reserve ?? null }
    const material = before
      ? await tx.material.update({ where: { id: before.id }, data: { ...data, revision: { increment: 1 } } })
      : await tx.material.create({ data })
    await tx.materialPerson.deleteMany({ where: { materialId: material.id } })
    const roles = Object.entries({ reader: readerIds, collector: collectorIds })
    await tx.materialPerson.createMany({
      data: roles.flatMap(([role, ids]) =>
        ids.map((participationId) => ({ materialId: material.id, participationId, role })),
      ),
      skipDuplicates: true,
    })
    await auditMaterial({ tx, actor, material }, before ? "material.update" : "material.create")
    return accept({ materialId: material.id })
  })

/** Removes a paper with its files, copies and its readers' notes. Refuses copies_still_out. */
export const removeMaterial = (actor: Actor, input: z.output<typeof oneMaterialInput>) =>
  withMaterial(actor, input, async (open) => {
    const count = open.material.copies.filter((copy) => isMissing(copy) && copy.signedBy === "").length
    if (count > 0) return refuse({ code: "copies_still_out", count })
    await open.tx.material.delete({ where: { id: open.material.id } })
    await auditMaterial(open, "material.delete")
    return accept(null)
  })

/** Opens a paper to its readers until a time, or closes it. Refusals: material_without_file, reading_ends_in_past. */
export const setReading = (actor: Actor, input: z.output<typeof readingInput>, now: Date) =>
  withMaterial(actor, input, async (open, { zone }) => {
    const { readable, until } = input
    const readUntil = readable && until ? instantOfField(until, zone) : null
    if (readable && until && !readUntil) return refuse({ code: "bad_input", fields: ["until"] })
    if (readUntil && readUntil <= now) return refuse({ code: "reading_ends_in_past", input: "until" })
    if (readable && !currentVersion(open.material).file) return refuse({ code: "material_without_file" })
    await open.tx.material.update({
      where: { id: input.materialId },
      data: { readable, readUntil, revision: { increment: 1 } },
    })
    await auditMaterial(open, readable ? "material.open_reading" : "material.end_reading", {
      time: readUntil?.toISOString() ?? null,
    })
    return accept(null)
  })

/** Closes all papers of an event to their readers at once. */
export const endAllReading = (actor: Actor, { eventId }: { eventId: string }) =>
  inEventAs(actor, eventId, mayEditMaterials, async (tx) => {
    const closed = await tx.material.updateManyAndReturn({
      where: { eventId, readable: true },
      data: { readable: false, readUntil: null, revision: { increment: 1 } },
    })
    for (const material of closed) await auditMaterial({ tx, actor, material }, "material.end_reading")
    return accept(null)
  })
