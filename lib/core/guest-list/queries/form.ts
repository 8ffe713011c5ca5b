import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import type { Demand, Question, ReplyForm } from "../schema"
import { loadAttendees, loadDemand } from "./attendees"
import { loadQuestions, loadReplyForm } from "./questions"

type FormPage = {
  readonly event: EventHead
  readonly form: ReplyForm
  readonly questions: readonly Question[]
  readonly demands: ReadonlyMap<string, Demand>
  readonly sessions: readonly { id: string; title: string; startsAt: Date | null }[]
  /** How many, without guests, have not replied, and how many come. */
  readonly unanswered: number
  readonly coming: number
}

/** The reply form as its organiser edits it. Null unless the actor may edit the people of this ordinary event. */
export async function replyFormFor(actor: Actor, eventId: string): Promise<FormPage | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !hasGuestList(access.event) || !mayEditArea(actor, access.membership, "people")) return null
  const hosts = (await loadAttendees(db(), eventId)).filter(({ guestOfId }) => !guestOfId)
  return {
    event: access.event,
    form: await loadReplyForm(db(), eventId),
    questions: await loadQuestions(db(), eventId),
    demands: await loadDemand(db(), eventId),
    sessions: await db().meeting.findMany({
      where: { eventId, OR: [{ cancelledAt: null }, { scopes: { some: { optionId: { not: null } } } }] },
      select: { id: true, title: true, startsAt: true },
      orderBy: [{ startsAt: "asc" }, { position: "asc" }],
    }),
    unanswered: hosts.filter(({ reply }) => reply === "NONE").length,
    coming: hosts.filter(({ reply }) => reply === "COMING").length,
  }
}
