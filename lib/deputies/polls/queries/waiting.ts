import type { Waiting, WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { idsWhere } from "@/lib/core/events/queries/current"
import { mayKeepRegister } from "@/lib/day/attendance/policy"
import { pollsWhere } from "@/lib/day/votes/queries/polls"
import { groupedBy } from "@/lib/kernel/grouped"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { pollsAddress } from "../rules/address"
import { projectsOf } from "./projects"

type Matter = Pick<WaitingItem, "code" | "id" | "due" | "sentence" | "href" | "button" | "eventId">

/** Polls that are being counted, and those whose chosen projects have no follow-up items. */
async function ownPolls(eventIds: string[], { now, locale }: WaitingInput): Promise<Matter[]> {
  const t = wordsFor(locale, "polls.toDo")
  const polls = await pollsWhere({
    eventId: { in: eventIds },
    OR: [{ state: "issued" }, { state: "announced", kind: "projects" }],
  })
  const unfollowed = (await projectsOf(polls)).filter(({ followUp }) => !followUp)
  const about = (poll: (typeof polls)[number]) => ({
    id: poll.id,
    due: now,
    href: pollsAddress(poll),
    eventId: poll.eventId,
  })
  return [
    ...polls
      .filter(({ state }) => state === "issued")
      .map((poll) => ({
        ...about(poll),
        code: "poll_to_confirm",
        sentence: t("count", { title: poll.title }),
        button: t("countButton"),
      })),
    ...[...groupedBy(unfollowed, ({ poll }) => poll)].map(([poll, { length: count }]) => ({
      ...about(poll),
      code: "projects_to_follow",
      sentence: t("follow", { title: poll.title, count }),
      button: t("followButton"),
    })),
  ]
}

/** Published sessions without a rating, although the session before them chose projects. */
async function ratingsToPrepare(eventIds: string[], { now, zone, locale, events }: WaitingInput): Promise<Matter[]> {
  const t = wordsFor(locale, "polls.toDo")
  const rows = await db().$queryRaw<{ id: string; earlier: string }[]>`
    SELECT e.id, earlier."shortTitle" AS earlier FROM "Event" e JOIN "Body" body ON body.id = e."bodyId", LATERAL (
      SELECT b.id, b."shortTitle" FROM "Event" b JOIN "Poll" chose ON chose."eventId" = b.id
      WHERE b."bodyId" IN (body.id, body."previousId") AND b."endsOn" < e."startsOn" AND chose.kind = 'projects' AND chose.state = 'announced'
        AND NOT EXISTS (SELECT FROM "Event" later WHERE later."bodyId" IN (body.id, body."previousId") AND later.kind = 'event'
          AND later."startsOn" > b."endsOn" AND later."startsOn" < e."startsOn")
      ORDER BY b."startsOn" DESC LIMIT 1) earlier
    WHERE e.id = ANY(${eventIds}) AND e.kind = 'event' AND e."endsOn" >= ${dayOf(now, zone)}
      AND EXISTS (SELECT FROM "PlanVersion" WHERE "eventId" = e.id AND number IS NOT NULL)
      AND NOT EXISTS (SELECT FROM "Poll" WHERE "eventId" = e.id AND kind = 'rating' AND state <> 'annulled')`
  return rows.map(({ id, earlier }) => ({
    code: "projects_to_rate",
    id,
    due: events.get(id)?.due ?? null,
    sentence: t("rate", { event: earlier }),
    href: `/events/${id}/attendance`,
    button: t("rateButton"),
    eventId: id,
  }))
}

export const waiting: Waiting = async (input) => {
  const eventIds = idsWhere(input.events, ({ membership }) => mayKeepRegister(input.actor, membership))
  if (eventIds.length === 0 || !(await db().poll.findFirst({ select: { id: true } }))) return []
  const matters = await Promise.all([ownPolls(eventIds, input), ratingsToPrepare(eventIds, input)])
  const kind = wordsFor(input.locale, "polls.toDo")("kind")
  return matters.flat().map((matter) => ({ ...matter, kind, detail: "", marks: "attendance" }))
}
