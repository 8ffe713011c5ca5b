import { addDays } from "date-fns"
import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { authorsOf, mayCheckVersion, mayRunEvent } from "@/lib/core/events/policy"
import { eventIn } from "@/lib/core/events/queries/current"
import { meetingStates } from "@/lib/core/meeting-state/queries"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

/** A version that was published ahead of its check. One without a reason for that went out where nobody checks. */
export const AWAITS_LATER_CHECK = {
  status: "PUBLISHED",
  urgent: true,
  checkedAt: null,
  NOT: { note: "" },
} as const

const PLACES = {
  version_to_check: "publish",
  version_to_publish: "publish",
  version_returned: "publish",
  change_to_check: "publish",
  change_to_correct: "change/records",
} as const

/** Whether no version was published after a published one, or proposed after any other. */
const isLatest = async ({ eventId, id, number }: { eventId: string; id: string; number: number | null }) =>
  (await db().planVersion.count({
    where: { eventId, ...(number === null ? { id: { gt: id } } : { number: { gt: number } }) },
  })) === 0

/** The meetings of an event that are not over, the next first. */
async function meetingsAhead(eventId: string, now: Date): Promise<{ id: string; startsAt: Date | null }[]> {
  const stateOf = await meetingStates({ eventId })
  const meetings = await db().meeting.findMany({
    where: { eventId, endsAt: { gt: now } },
    select: { id: true, startsAt: true },
    orderBy: { startsAt: "asc" },
  })
  return meetings.filter(({ id }) => stateOf(id).phase !== "closed")
}

/** Versions to check, to publish or to propose again, and urgent changes that were published ahead of their check, until the last meeting is over. */
export const waiting: Waiting = async ({ actor, now, locale, events }) => {
  if (events.size === 0) return []
  // A small meeting has its notice checked on its own page.
  const large = { kind: { not: "meeting" } }
  const rows = await db().planVersion.findMany({
    where: {
      eventId: { in: [...events.keys()] },
      OR: [
        { event: large, status: { in: ["PROPOSED", "CHECKED"] } },
        { event: large, status: "RETURNED", authorId: actor.id },
        AWAITS_LATER_CHECK,
        { status: "PUBLISHED", urgent: true, returnReason: { not: null } },
      ],
    },
    omit: { snapshot: true },
    orderBy: { proposedAt: "asc" },
  })
  const t = wordsFor(locale, "publishing")
  const items: WaitingItem[] = []
  for (const row of rows) {
    const event = eventIn(events, row.eventId)
    const meetings = row.urgent ? await meetingsAhead(row.eventId, now) : []
    const next = meetings.find(({ id }) => row.meetingIds.length === 0 || row.meetingIds.includes(id))?.startsAt
    if (row.urgent && row.status === "PUBLISHED" && meetings.length === 0) continue
    const early = next && next >= addDays(now, 1) ? next : null
    const mayRun = mayRunEvent(actor, event.membership)
    const add = (code: keyof typeof PLACES, by: string, detail: string) =>
      items.push({
        code,
        id: row.id,
        due: row.urgent ? (early ?? now) : event.due,
        kind: t("waiting.kind"),
        sentence: t(`waiting.sentences.${code}`, { by, urgent: String(!early) }),
        detail,
        href: `/events/${event.id}/${PLACES[code]}`,
        button: t(`waiting.buttons.${code}`),
        marks: "publish",
        eventId: event.id,
      })
    const objection = [row.checkerName ?? "", row.returnReason ?? ""] as const
    if (row.status === "RETURNED") {
      if (mayRun && (await isLatest(row))) add("version_returned", ...objection)
    } else if (row.status === "PUBLISHED" && row.checkedAt) {
      if (mayRun && (await isLatest(row))) add("change_to_correct", ...objection)
    } else if (row.status === "CHECKED") {
      if (mayRun) add("version_to_publish", row.authorName, row.note)
    } else if (mayCheckVersion(actor, event.membership, authorsOf(row)))
      add(row.urgent ? "change_to_check" : "version_to_check", row.authorName, row.note)
  }
  return items
}
