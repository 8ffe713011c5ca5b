import type { z } from "zod"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { LARGEST_LETTER_MB, type VisitLetter } from "../schema"
import type { letterInput, visitInput } from "../schema/inputs"
import { inVisit } from "./open"

const SCAN = /\.(?:pdf|ofd|jpe?g|png|docx?|wps)$/i
const CLASSIFIED = /[秘机绝]密/
const LONGEST_NAME = 120

const audited = ({ number, guests, fileName }: Pick<VisitLetter, "number" | "guests" | "fileName">) => ({
  code: number,
  people: guests,
  file: fileName,
})

/** Enters the letter, with its scan if one is sent. Refusals: visit_scan_wrong, visit_scan_classified. */
export const saveLetter = (actor: UserActor, input: z.output<typeof letterInput>, now: Date) =>
  inVisit(actor, input.eventId, now, async ({ tx, visit, audit }) => {
    const { eventId, file } = input
    if (file && (!SCAN.test(file.name) || file.size === 0 || file.size > LARGEST_LETTER_MB * 2 ** 20))
      return refuse({ code: "visit_scan_wrong", limitMb: LARGEST_LETTER_MB, input: "file" })
    if (file && CLASSIFIED.test(file.name)) return refuse({ code: "visit_scan_classified", input: "file" })
    const scan = file
      ? { fileName: [...file.name].slice(-LONGEST_NAME).join(""), file: new Uint8Array(await file.arrayBuffer()) }
      : input.dropFile
        ? { fileName: "", file: null }
        : {}
    const data = { ...pick(input, ["kind", "number", "datedOn", "guests"]), ...scan }
    const stored = await tx.visitLetter.upsert({
      where: { eventId },
      create: { ...data, eventId },
      update: data,
      omit: { file: true },
    })
    await audit("visit.letter", { before: visit.letter && audited(visit.letter), after: audited(stored) })
    return accept(null)
  })

export const removeLetter = (actor: UserActor, { eventId }: z.output<typeof visitInput>, now: Date) =>
  inVisit(actor, eventId, now, async ({ tx, visit, audit }) => {
    if (!visit.letter) return accept(null)
    await tx.visitLetter.deleteMany({ where: { eventId } })
    return accept(await audit("visit.letter_remove", { before: audited(visit.letter) }))
  })
