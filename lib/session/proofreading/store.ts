import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { Evidence, TextMend } from "@/lib/core/findings/schema"
import type { Actor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import { newId } from "@/lib/platform/new-id"
import { mayEditWordings } from "./policy"
import { wordingsOf } from "./queries"
import { mendedText } from "./rules/slips"
import type { wordingInput } from "./schema"

/** Characters of all wordings of an event: they are read by the checks of every page. */
export const MOST = 300_000

/** Creates, changes or removes a wording. Refusals: no_such_meeting, changed_meanwhile, wordings_too_long, and those of `lockForDay`. */
export const saveWording = (actor: Actor, { eventId, wordingId, revision, ...fields }: z.output<typeof wordingInput>) =>
  inEventAs(actor, eventId, mayEditWordings, async (tx) => {
    const all = await wordingsOf(eventId, tx)
    const before = all.find(({ id }) => id === wordingId)
    if (wordingId && (await isOutdated(tx, { id: wordingId }, before?.revision, revision)))
      return refuse({ code: "changed_meanwhile" })
    if (fields.meetingId && (await tx.meeting.count({ where: { id: fields.meetingId, eventId } })) === 0)
      return refuse({ code: "no_such_meeting" })
    if (all.reduce((sum, wording) => sum + (wording === before ? 0 : wording.text.length), fields.text.length) > MOST)
      return refuse({ code: "wordings_too_long", most: MOST })
    const id = wordingId ?? newId()
    if (fields.text === "") await tx.wording.deleteMany({ where: { id } })
    else
      await tx.wording.upsert({
        where: { id },
        create: { ...fields, id, eventId },
        update: { ...fields, revision: { increment: 1 } },
      })
    const action = fields.text === "" ? "wording.delete" : before ? "wording.update" : "wording.create"
    await writeAudit(tx, actor, {
      eventId,
      action,
      subject: { kind: "wording", id, title: titleOfText(fields.text || (before?.text ?? "")) },
    })
    return accept(null)
  })

const titleOfText = (text: string): string => [...(text.split("\n", 1)[0] ?? "")].slice(0, 30).join("")

/** Makes the change that a finding offers. Refusals: changed_meanwhile, and those of `lockForDay`. */
export const mendWording = (actor: Actor, eventId: string, mend: TextMend, evidence: Evidence) =>
  inEventAs(actor, eventId, mayEditWordings, async (tx) => {
    const { id } = mend
    const before = await tx.wording.findFirst({ where: { id, eventId } })
    const text = before && mendedText(before.text, "text", mend, evidence)
    if (!text) return refuse({ code: "changed_meanwhile" })
    await tx.wording.update({ where: { id }, data: { text, revision: { increment: 1 } } })
    await writeAudit(tx, actor, {
      eventId,
      action: "wording.update",
      subject: { kind: "wording", id, title: titleOfText(text) },
      before: { wording: evidence.wrong },
      after: { wording: evidence.right },
    })
    return accept(null)
  })
