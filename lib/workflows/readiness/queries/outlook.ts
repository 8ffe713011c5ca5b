import { maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { mayReadPresence } from "@/lib/core/presence/policy"
import { barredAbsences } from "@/lib/core/presence/queries/bars"
import { answersIn } from "@/lib/core/presence/queries/presence"
import { isAway, receiptStateOf } from "@/lib/core/presence/rules/answer"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import { awayFrom } from "@/lib/core/presence/rules/at-meeting"
import { partOf, scopeCovers, scopeOf } from "@/lib/core/presence/rules/scope"
import { currentRoll } from "@/lib/day/attendance/queries/roll"
import { neededFor } from "@/lib/day/attendance/rules/quorum"
import type { Roll } from "@/lib/day/attendance/schema/register"
import type { Actor } from "@/lib/kernel/actor"
import { daysLater, midnightOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { unitReply } from "@/lib/session/unit-receipts/schema"

const FORECASTS = 6

/** How many members of a meeting will come: at least those who said so, at most all who are not on leave. */
function forecastOf(roll: Roll, answers: Presence) {
  const occasion = { meetingId: roll.meetingId, startsAt: new Date(roll.startsAt) }
  const expected = roll.people.filter(({ member, away }) => member && !away)
  const sure = expected.filter(
    ({ id }) =>
      !awayFrom(answers, id, occasion) &&
      answers
        .get(id)
        ?.some(({ answer, scope, exclusion }) => !exclusion && answer === "ATTEND" && scopeCovers(scope, occasion)),
  )
  return {
    id: roll.meetingId,
    title: roll.title,
    due: roll.inOffice,
    needed: roll.quorum ? neededFor(roll.quorum.share, roll.inOffice) : 0,
    least: sure.length,
    most: expected.length,
  }
}

/** The forecast for the next meetings with a quorum, and the answers that changed since yesterday began. Null when the actor may not read receipts. */
export async function outlookFor(actor: Actor, eventId: string, now: Date) {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadPresence(actor)) return null
  const since = { gte: daysLater(midnightOf(now, access.event.zone), -1, access.event.zone) }
  const [latest, answers, changed, confirmed] = await Promise.all([
    latestPublished(db(), eventId),
    answersIn(eventId),
    db().presence.findMany({
      where: {
        participation: { eventId },
        answer: { not: "ATTEND" },
        noticeId: null,
        OR: [{ saidAt: since }, { decidedAt: since }, { endedAt: since }],
      },
      include: {
        meeting: { select: { title: true } },
        participation: {
          select: {
            person: { select: { name: true } },
            unitReply: { select: { content: true } },
            seats: { select: { plan: { select: { meeting: { select: { id: true, startsAt: true } } } } } },
          },
        },
      },
    }),
    db().participation.count({
      where: { eventId, presence: { some: { answer: "ATTEND", endedAt: null, saidAt: since } } },
    }),
  ])
  const coming =
    latest?.snapshot.meetings.filter(
      ({ kind, cancelled, endsAt }) => !cancelled && kindRules(kind).quorum !== "none" && new Date(endsAt ?? 0) > now,
    ) ?? []
  const rolls = await Promise.all(
    coming.slice(0, FORECASTS).map(({ id }) => currentRoll({ eventId, meetingId: id }, now)),
  )
  const barred = await barredAbsences({ eventIds: [eventId] })
  const changes = changed
    .filter(({ id }) => !barred.has(id))
    .map((row) => {
      const standing = row.endedAt ? ("withdrawn" as const) : receiptStateOf(row)
      const away = standing !== "withdrawn" && isAway(standing)
      const reply = maySeePersonalData(actor, access.membership) ? row.participation.unitReply : null
      const seats = row.participation.seats.filter(({ plan: { meeting } }) =>
        scopeCovers(scopeOf(row), { meetingId: meeting.id, startsAt: meeting.startsAt }),
      )
      return {
        id: row.id,
        standing,
        name: row.participation.person.name,
        at: row.endedAt ?? row.decidedAt ?? row.saidAt,
        beginsAt: row.beginsAt,
        part: partOf(scopeOf(row)),
        title: row.meeting?.title ?? "",
        /** What was ordered for somebody who now stays away altogether. */
        ordered: away && reply && !partOf(scopeOf(row)) ? unitReply.parse(reply.content) : null,
        seatsHeld: away ? seats.length : 0,
      }
    })
  return {
    ...access,
    confirmed,
    changes: changes.sort((a, b) => Number(b.at) - Number(a.at)),
    forecasts: rolls.flatMap((shared) => (shared ? forecastOf(shared.roll, answers) : [])),
  }
}
