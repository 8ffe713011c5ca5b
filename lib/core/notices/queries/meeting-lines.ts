import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { SEATED_ROLES } from "@/lib/core/meetings/rules/needs-seat"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import type { PresenceFacts } from "@/lib/core/presence/facts"
import { comingTo } from "@/lib/core/presence/rules/meeting-lists"
import { listed } from "@/lib/kernel/listed"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { NoticeFacts } from "../checks"
import { maySendNotices } from "../policy"
import { recipientNames } from "../rules/names"
import { loadOwing } from "./owing"
import { reachedIn, receiptLines } from "./receipts"

const NAMED = 3

/** How far the notice has got among the people of this meeting. It is done when all have answered, and know its time and room as they are now. */
export async function meetingLines(
  { actor, event, membership, meeting, isUnannounced, locale }: MeetingInput,
  { plan, presence, notices }: PlanPart & PresenceFacts & { readonly notices: NoticeFacts },
): Promise<MeetingLine[]> {
  const t = wordsFor(locale, "notices.onPage")
  const invited = resolveScope(meeting.scopes, plan.participants, SEATED_ROLES)
  const sent = (await receiptLines(db(), event.id, null)).filter(({ participationId }) => invited.has(participationId))
  const silent = await loadOwing(event.id, null, sent)
  const line = { stage: "before", order: 30, area: "notice", label: t("notice"), says: ["receipts_open"] } as const
  const action = (label: string, page: string): MeetingLine["action"] =>
    maySendNotices(actor, membership) ? { label, href: `/events/${event.id}/${page}` } : null
  // The notice of a small meeting is sent from its own page.
  const send = isSmallMeeting(event) ? null : action(t("send"), "publish")
  if (sent.length === 0) return [{ ...line, text: t("unsent"), state: "open", action: send }]
  if (isUnannounced) return [{ ...line, text: t("moved"), state: "attention", action: send }]
  if (silent.length === 0) {
    const coming = comingTo(meeting, plan.participants, presence, SEATED_ROLES)
    const notified = await reachedIn(db(), event.id)
    // A past meeting still counts erased people, whose receipts are gone.
    const count = await db().participation.count({ where: { id: { in: coming.filter((id) => !notified.has(id)) } } })
    if (count > 0) return [{ ...line, text: t("partly", { count }), state: "attention", action: send }]
    const unseen = coming.filter((id) => notices.unseen.includes(id)).length
    const receipts = action(t("receipts"), "notices")
    if (unseen > 0) return [{ ...line, text: t("unseen", { count: unseen }), state: "attention", action: receipts }]
    return [{ ...line, text: t("answered", { count: sent.length }), state: "done", action: receipts }]
  }
  const text = t(silent.every(({ owedNames }) => owedNames > 0) ? "owing" : "silent", {
    answered: sent.length - silent.reduce((sum, { owedNames }) => sum + (owedNames || 1), 0),
    names: listed(silent.slice(0, NAMED).map(recipientNames(sent)), locale),
    more: silent.length > NAMED ? silent.length : 0,
    unreached: silent.filter(({ reach }) => reach === "none").length,
  })
  return [{ ...line, text, state: "attention", action: action(t("call"), "notices/calls") }]
}
