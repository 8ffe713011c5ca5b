import type { z } from "zod"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { Evidence, TextMend } from "@/lib/core/findings/schema"
import { setAgendaInput } from "@/lib/core/meetings/schema"
import { setAgenda } from "@/lib/core/meetings/store/agenda"
import { rewordScripts } from "@/lib/day/run-sheet/store/edit"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import type { unwaiveInput } from "@/lib/schedule/conflicts/schema/waiver"
import { letterPageData } from "@/lib/session/letters/queries"
import { editLetterInput, LETTER_TEXTS } from "@/lib/session/letters/schema"
import { editLetter } from "@/lib/session/letters/store/letters"
import { mendedText } from "@/lib/session/proofreading/rules/slips"
import { mendWording } from "@/lib/session/proofreading/store"
import { assignOwner } from "@/lib/session/tasks/store/plan"
import { mayMendAny } from "../policy"
import { findingStream } from "../queries/stream"
import type { EventSnapshot } from "../rules/registry"

const GONE = refuse({ code: "no_such_finding" } as const)

/** Makes the change in the store of the text's own noun, which asks for its own right and refuses a text that has changed since. */
async function mendText(
  actor: UserActor,
  { event, plan, sheets }: EventSnapshot,
  mend: TextMend,
  evidence: Evidence,
): Promise<Outcome<unknown>> {
  const eventId = event.id
  const mended = (field: string, text: string) => mendedText(text, field, mend, evidence)
  switch (mend.kind) {
    case "wording":
      return mendWording(actor, eventId, mend, evidence)
    case "script": {
      const sheet = sheets.find(({ meetingId }) => meetingId === mend.id)
      const input = sheet && { eventId, meetingId: mend.id, revision: sheet.revision }
      return input ? rewordScripts(actor, input, ({ id, script }) => mended(id, script) ?? script) : GONE
    }
    case "letter": {
      const letter = (await letterPageData(event, db())).letters.find(({ id, signed }) => id === mend.id && !signed)
      if (!letter) return GONE
      const fields = {
        ...letter,
        ...Object.fromEntries(LETTER_TEXTS.map((part) => [part, mended(part, letter[part])])),
      }
      const input = editLetterInput.safeParse({
        eventId,
        letterId: mend.id,
        revision: letter.revision,
        edit: "fields",
        fields,
      })
      return input.success ? editLetter(actor, input.data) : GONE
    }
    case "agenda": {
      const { revision, agenda } = plan.meetings.find(({ id }) => id === mend.id) ?? {}
      const items = agenda?.map(({ title, speaker, minutes }, at) => ({
        title: mended(`title ${at}`, title),
        speaker: mended(`speaker ${at}`, speaker),
        minutes,
      }))
      const input = setAgendaInput.safeParse({ eventId, meetingId: mend.id, revision, items })
      return input.success ? setAgenda(actor, input.data) : GONE
    }
  }
}

/**
 * 采用: makes the change that a finding offers. Refuses `no_such_finding` when it is no longer found as it was shown; else as the
 * store that makes the change.
 */
export async function mendFinding(
  actor: UserActor,
  { eventId, findingKey }: z.output<typeof unwaiveInput>,
): Promise<Outcome<null>> {
  const stream = await inEventAs(actor, eventId, mayMendAny, async (tx, event) =>
    accept(await findingStream(event, tx)),
  )
  if (!stream.ok) return stream
  const { mend, evidence } = stream.value.findings.find(({ key }) => key === findingKey) ?? {}
  if (!mend || !evidence) return GONE
  const made =
    mend.kind === "owner"
      ? await assignOwner(actor, { eventId, taskIds: [...mend.taskIds], ownerId: mend.ownerId })
      : await mendText(actor, stream.value.snapshot, mend, evidence)
  return made.ok ? accept(null) : made
}
