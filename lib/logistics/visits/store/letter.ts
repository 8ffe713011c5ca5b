import type { z } from "zod"
import { mayRunEvent } from "@/lib/core/events/policy"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { acceptUpload, type Upload } from "@/lib/platform/upload"
import { LARGEST_LETTER_MB, type VisitLetter } from "../schema"
import type { letterInput, visitInput } from "../schema/inputs"
import { inVisit } from "./open"

const audited = ({ number, guests, fileName }: Pick<VisitLetter, "number" | "guests" | "fileName">) => ({
  code: number,
  people: guests,
  file: fileName,
})

async function acceptScan(actor: UserActor, eventId: string, file: File): Promise<Outcome<Upload>> {
  const allowed = await inEventAs(actor, eventId, mayRunEvent, async () => accept(null))
  return allowed.ok ? acceptUpload(file, { limitMb: LARGEST_LETTER_MB, kind: "document" }) : allowed
}

/** Enters the letter, with its scan if one is sent. Refuses as `inVisit` and `acceptUpload`. */
export async function saveLetter(
  actor: UserActor,
  input: z.output<typeof letterInput>,
  now: Date,
): Promise<Outcome<null>> {
  const { eventId, file } = input
  const upload = file && (await acceptScan(actor, eventId, file))
  if (upload && !upload.ok) return upload
  return inVisit(actor, eventId, now, async ({ tx, visit, audit }) => {
    const dropped = input.dropFile ? { fileName: "", file: null } : {}
    const scan = upload ? { fileName: upload.value.name, file: upload.value.bytes } : dropped
    const data = { ...pick(input, ["kind", "number", "datedOn", "guests"]), ...scan }
    const stored = await tx.visitLetter.upsert({
      where: { eventId },
      create: { ...data, eventId },
      update: data,
      omit: { file: true },
    })
    await audit("visit.letter", {
      before: visit.letter && audited(visit.letter),
      after: { ...audited(stored), _unlisted: true },
    })
    return accept(null)
  })
}

export const removeLetter = (actor: UserActor, { eventId }: z.output<typeof visitInput>, now: Date) =>
  inVisit(actor, eventId, now, async ({ tx, visit, audit }) => {
    if (!visit.letter) return accept(null)
    await tx.visitLetter.deleteMany({ where: { eventId } })
    return accept(await audit("visit.letter_remove", { before: audited(visit.letter) }))
  })
