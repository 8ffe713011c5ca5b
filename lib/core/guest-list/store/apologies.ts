import { type LeaveRefusal, writeLeave } from "@/lib/core/leave/store/request"
import type { AnswerFields, LeaveFields } from "@/lib/core/presence/schema"
import type { DelegateActor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { loadParty } from "../queries/party"

type Apologies = LeaveFields & Partial<AnswerFields> & { readonly partnerIds: readonly string[] }
type Sent = Outcome<{ eventId: string }, LeaveRefusal | { readonly code: "no_such_person" }>

/** An attendee's apologies, which also hold for the chosen partners. Refuses anybody whom they do not answer for as not found. */
export const sendApologies = (
  delegate: DelegateActor,
  { partnerIds, ...fields }: Apologies,
  version: number | null,
  now: Date,
): Promise<Sent> =>
  inTransaction(async (tx): Promise<Sent> => {
    const sent = await writeLeave(tx, delegate, delegate.participationId, fields, version, now)
    if (!sent.ok) return sent
    const party = await loadParty(tx, delegate.participationId)
    for (const id of new Set(partnerIds)) {
      if (!party.some((member) => member.id === id && member.isAnsweredFor && !member.isGuest))
        return refuse({ code: "no_such_person" })
      const written = await writeLeave(tx, delegate, id, { scope: fields.scope, reason: fields.reason }, version, now)
      if (!written.ok) return written
    }
    return sent
  })
