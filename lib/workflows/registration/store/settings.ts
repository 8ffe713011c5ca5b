import { randomBytes } from "node:crypto"
import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { loadReplyForm } from "@/lib/core/guest-list/queries/questions"
import { type OpenRefusal, openGuestList } from "@/lib/core/guest-list/store/open"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import type { registrationSettingsInput } from "../schema"

type Saved = Outcome<null, OpenRefusal | { readonly code: "privacy_note_missing" }>

/** Switches the link on or off. It keeps its address, which may be in print. Switching it on opens the reply form too. */
export const saveRegistrationSettings = (
  actor: Actor,
  { eventId, ...settings }: z.output<typeof registrationSettingsInput>,
  now: Date,
): Promise<Saved> =>
  inTransaction(async (tx): Promise<Saved> => {
    const opened = await openGuestList(tx, actor, eventId, now)
    if (!opened.ok) return opened
    if (settings.isOn && settings.privacyNote === "") return refuse({ code: "privacy_note_missing" })
    const before = await tx.registrationLink.findUnique({ where: { eventId } })
    const data = { ...settings, key: before?.key ?? randomBytes(15).toString("base64url") }
    await tx.registrationLink.upsert({ where: { eventId }, create: { ...data, eventId }, update: data })
    const wasOpen = (await loadReplyForm(tx, eventId)).isOpen
    const opens = settings.isOn && !before?.isOn
    if (opens)
      await tx.replyForm.upsert({ where: { eventId }, create: { eventId, isOpen: true }, update: { isOpen: true } })
    const summary = (link: Partial<typeof settings> | null, takesAnswers: boolean) => ({
      takesRegistrations: link?.isOn ?? false,
      approvesRegistrations: link?.needsApproval ?? false,
      privacyNote: link?.privacyNote ?? "",
      takesAnswers,
    })
    await writeAudit(tx, actor, {
      eventId,
      action: "registration.settings",
      subject: { kind: "event", id: eventId, title: opened.value.event.shortTitle },
      before: summary(before, wasOpen),
      after: summary(settings, wasOpen || opens),
    })
    return accept(null)
  })
