import { linkTokenHash, looksLikeLinkToken } from "@/lib/core/accounts/rules/link-token"
import { linkMay } from "@/lib/core/accounts/schema/link-rights"
import { noteKnownLinks, noteLinkUse } from "@/lib/core/accounts/store/known-links"
import { eventFor } from "@/lib/core/events/queries/access"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { type Interval, overlaps, toMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { db, type Tx } from "@/lib/platform/db"
import { mayAskForTime, mayKeepNeighbours, mayPlanJointly } from "../policy"
import { requestState } from "../rules/request-state"
import { busyTimes } from "../schema/busy"
import { shownToken } from "./links"

export const intervalOf = (from: Date | null, to: Date | null): Interval | null =>
  from && to ? { from: toMinutes(from), to: toMinutes(to) } : null

/** Requests with their time and state. Callers check permissions. */
export async function requestsWhere(tx: Tx, where: Prisma.TimeRequestWhereInput) {
  const room = { select: { name: true, venue: { select: { name: true } } } }
  const rows = await tx.timeRequest.findMany({
    where,
    include: {
      neighbour: { select: { name: true } },
      meeting: { select: { eventId: true, startsAt: true, endsAt: true, cancelledAt: true, room } },
    },
    orderBy: { id: "asc" },
  })
  return rows.map(({ meeting, neighbour, ...row }) => {
    const { startsAt, endsAt } = meeting ?? row
    const facts = {
      time: meeting?.cancelledAt ? null : intervalOf(startsAt, endsAt),
      answer: row.answer,
      answeredFor: intervalOf(row.answeredFrom, row.answeredTo),
      proposed: intervalOf(row.proposedFrom, row.proposedTo),
    }
    return {
      ...pick(row, ["id", "tokenHash", "neighbourId", "meetingId", "leaderName", "matter"]),
      ...pick(row, ["askedById", "askedByName", "answerNote", "answeredBy"]),
      ...facts,
      state: requestState(facts),
      neighbourName: neighbour.name,
      eventId: meeting?.eventId ?? null,
      place: meeting?.room ? roomTitle({ venueName: meeting.room.venue.name, name: meeting.room.name }) : "",
    }
  })
}
export type TimeRequestFacts = Awaited<ReturnType<typeof requestsWhere>>[number]

/** A filter for the requests that end after this moment. */
export const endingAfter = (at: Date): Prisma.TimeRequestWhereInput => ({
  OR: [{ endsAt: { gt: at } }, { meeting: { endsAt: { gt: at } } }],
})

/** A filter: a meeting's requests are seen with its event, and others by whoever asked and by those who keep the neighbours. */
export const seenBy = (actor: Actor): Prisma.TimeRequestWhereInput => ({
  OR: [
    { meetingId: null, ...(mayKeepNeighbours(actor) ? {} : { askedById: actorId(actor) }) },
    { meeting: { is: { id: { not: "" }, event: visibleEvents(actor) } } },
  ],
})

/** Whether the actor may change a request that they see. */
export async function mayChangeRequest(actor: Actor, { eventId }: TimeRequestFacts, tx: Tx = db()): Promise<boolean> {
  const access = eventId === null ? null : await eventFor(actor, eventId, tx)
  return access ? mayPlanJointly(actor, access.membership) : eventId === null && mayAskForTime(actor)
}

/** `path`: its link, for those who may change it. `busyThere`: the neighbour's own busy times speak against it. */
export type RequestLine = Omit<TimeRequestFacts, "tokenHash"> & {
  path: string | null
  mayChange: boolean
  busyThere: boolean
}

/** The requests of a meeting, or all that ended after a moment, by time. */
export async function requestsFor(actor: Actor, of: { meetingId: string } | { since: Date }): Promise<RequestLine[]> {
  const requests = await requestsWhere(db(), { AND: [seenBy(actor), "since" in of ? endingAfter(of.since) : of] })
  const names = await db().neighbourName.findMany({
    where: { feed: { neighbourId: { in: requests.map(({ neighbourId }) => neighbourId) } } },
    include: { feed: { select: { neighbourId: true } }, person: { select: { name: true } } },
  })
  const isBusy = ({ neighbourId, leaderName, time }: TimeRequestFacts): boolean =>
    names.some(
      ({ feed, name, person, times }) =>
        feed.neighbourId === neighbourId &&
        nameKey(person?.name ?? name) === nameKey(leaderName) &&
        busyTimes.parse(times).some((busy) => time !== null && overlaps(busy, time)),
    )
  const lines = await Promise.all(
    requests.map(async (request): Promise<RequestLine> => {
      const { tokenHash, ...shown } = request
      const mayChange = await mayChangeRequest(actor, request)
      const token = mayChange && shownToken(request.id, tokenHash)
      const isOpen = request.state === "waiting" || request.state === "askAgain"
      return { ...shown, mayChange, path: token ? `/n/${token}` : null, busyThere: isOpen && isBusy(request) }
    }),
  )
  await noteKnownLinks(
    db(),
    actor,
    lines.filter(({ path }) => path).map(({ id }) => id),
  )
  return lines.sort((a, b) => (a.time?.from ?? 0) - (b.time?.from ?? 0))
}

/** The request behind a link. The link is the permission. */
export async function requestByToken(token: string, tx: Tx = db()): Promise<TimeRequestFacts | null> {
  if (!looksLikeLinkToken(token) || !linkMay("timeRequest", "timeRequest", "write")) return null
  const [request] = await requestsWhere(tx, { tokenHash: linkTokenHash(token) })
  if (request) await noteLinkUse(request.id, tx)
  return request ?? null
}

type PromisedTime = Interval & { name: string; isAgreed: boolean }

/** The times that a neighbour has agreed to or proposed, each with the leader's name. */
export async function promisedTimes(tx: Tx, neighbourId: string, since: Date): Promise<PromisedTime[]> {
  const requests = await requestsWhere(tx, { neighbourId, answer: { in: ["yes", "other"] }, ...endingAfter(since) })
  return requests.flatMap(({ state, time, proposed, leaderName: name }) => {
    const promised = state === "yes" ? time : state === "other" ? proposed : null
    return promised ? { ...promised, name, isAgreed: state === "yes" } : []
  })
}
