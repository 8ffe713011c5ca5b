import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { PARTY } from "@/lib/core/guest-list/queries/party"
import { Prisma } from "@/lib/generated/prisma/client"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { itemsOf } from "@/lib/kernel/listed"
import type { PublishedNow } from "@/lib/session/itineraries/schema/published-now"
import { listedNames } from "../rules/listed-names"
import { findNamedSeats } from "../rules/party-seats"
import type { PlanSnapshot } from "../schema"

/** Those whom the person answers for, unless they have declined. */
export const rows: PersonLines["rows"] = () =>
  Prisma.sql`SELECT id FROM (${PARTY}) party WHERE "isAnsweredFor" AND NOT "hasDeclined"`
const found = z.array(z.object({ id: z.string() }))

/** The name of the person's table, and the seats of those whom they answer for. */
function seatLines(
  plan: PlanSnapshot,
  participationId: string,
  memberIds: readonly string[],
  now: number,
): PersonLine[] {
  return findNamedSeats(plan, new Set([participationId, ...memberIds]), fromMinutes(now))
    .filter(({ id, values }) => id !== participationId || values.table !== "")
    .map(({ id, meetingId, startsAt, values }) => ({
      at: toMinutes(new Date(startsAt)),
      section: "day",
      meetingId,
      urgency: "planned",
      sentence: { key: id === participationId ? "personLines.ownTable" : "personLines.partySeat", values },
    }))
}

/** The next meeting that the person chairs, the next at which they speak, and a seat that was given up with their leave. */
export const lines: PersonLines<PublishedNow>["lines"] = (given, { plan, meetings, participationId, now }) => {
  if (!plan) return []
  const name = listedNames(plan).get(participationId) ?? ""
  const all = meetings
    .filter(({ away }) => !away)
    .flatMap(({ meetingId, title, startsAt, role, seat }) => {
      const meeting = plan.meetings.find(({ id }) => id === meetingId)
      const at = toMinutes(new Date(startsAt))
      const items = meeting?.agenda.filter(({ speaker }) => itemsOf(speaker).includes(name)) ?? []
      const values = {
        title,
        time: { dayAndTime: at },
        count: items.length,
        items: { list: items.map((item) => item.title) },
      }
      const wasAway = meeting?.away?.some((absence) => absence.participationId === participationId)
      const holds = {
        chairs: role === "CHAIR",
        speaks: role === "SPEAK" || items.length > 0,
        noSeat: wasAway && !seat && plan.seating.some((seating) => seating.meetingId === meetingId),
      }
      return Object.entries(holds)
        .filter(([, is]) => is)
        .map(
          ([what]): PersonLine => ({
            at,
            section: "day",
            meetingId,
            urgency: "planned",
            sentence: { key: `personLines.${what}`, values },
          }),
        )
    })
  const memberIds = found.parse(given).map(({ id }) => id)
  return [
    ...all.filter((line, at) => all.findIndex(({ sentence }) => sentence.key === line.sentence.key) === at),
    ...seatLines(plan, participationId, memberIds, now),
  ]
}
