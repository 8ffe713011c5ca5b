import { createHash } from "node:crypto"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { seatName } from "@/lib/core/venues/rules/seat-name"
import { layoutOfPlan } from "@/lib/core/venues/rules/stored"
import type { SeatName } from "@/lib/core/venues/schema/seat-name"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, type Tx } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import { type Occasion, publishedOccasion } from "../rules/as-published"
import {
  isAcceptedMove,
  isHallChange,
  isPublishedMove,
  meetingOfCard,
  netCardMoves,
  type TaskCardMove,
} from "../rules/card-moves"
import { loadCardTaskSteps } from "./card-moves"

/**
 * One card, or with `layAll` all cards in the hall that `name` names. `name` is null for somebody who is no longer on the list,
 * and a seat is null if the hall does not have it.
 */
export type CardStep = {
  readonly key: string
  readonly kind: "move" | "make" | "putBack" | "remove" | "reprint" | "layAll"
  /** Null for `layAll`. */
  readonly participationId: string | null
  /** The id of the seat or hall where it ends. */
  readonly toId: string | null
  readonly name: string | null
  readonly from: SeatName | null
  readonly to: SeatName | null
  /** Its change waits for review, or was sent back. */
  readonly isUnpublished: boolean
}
export type MeetingCards = Pick<Occasion, "meetingId" | "title" | "start" | "room"> & {
  readonly steps: readonly CardStep[]
}
/** The moves that reach the owner together. The only part of a list has no heading. */
export type CardPart = {
  readonly heading: "earlier" | "then" | "added" | null
  readonly isAccepted: boolean
  readonly meetings: readonly MeetingCards[]
}
/** `published`: what its owner is told. `key` changes with that. */
export type CardList = { readonly key: string } & Readonly<Record<"parts" | "published", readonly CardPart[]>>

const holderOf = ({ card }: TaskCardMove): string => card.slice(card.indexOf(" ") + 1)

/** `all`: the moves of earlier tasks and of the list, in their order. */
function kindOf(move: TaskCardMove, all: readonly TaskCardMove[]): CardStep["kind"] {
  const { card, from, to } = move
  if (isHallChange(move)) return "layAll"
  if (from === null) return all.find((other) => other.card === card) === move ? "make" : "putBack"
  if (to === null) return "remove"
  return from === to ? "reprint" : "move"
}

/** These meetings as their published version has them, earliest first, each with the names of its seats. */
async function loadSeatedMeetings(
  eventId: string,
  ids: readonly string[],
  tx: Tx,
): Promise<(Occasion & { hall: string; seats: ReadonlyMap<string | null, SeatName> })[]> {
  const plans = await tx.seatingPlan.findMany({
    where: { eventId, meetingId: { in: [...ids] } },
    select: {
      layout: true,
      hall: { select: { description: true } },
      meeting: { include: { room: { select: { name: true, venue: { select: { name: true } } } } } },
    },
    orderBy: [{ meeting: { startsAt: "asc" } }, { id: "asc" }],
  })
  const published = await latestPublished(tx, eventId)
  return plans.map((plan) => {
    const { id: meetingId, title, startsAt: start, cancelledAt, roomId, room } = plan.meeting
    const place = room ? roomTitle({ name: room.name, venueName: room.venue.name }) : ""
    const drafted = { meetingId, title, start, cancelled: cancelledAt !== null, roomId, room: place, firstDay: "" }
    const chart = published?.snapshot.seating.find((other) => other.meetingId === meetingId)
    const hall = published ? hallOfChart(published.snapshot, chart) : undefined
    // The published names prevail, because the draft may be in another hall already.
    const seats = [...hallGeometry(layoutOfPlan(plan)).seats, ...(hall ? hallGeometry(hall.description).seats : [])]
    return {
      ...(published ? publishedOccasion(drafted, published.snapshot) : drafted),
      hall: hall?.name ?? place,
      seats: new Map(seats.map((seat) => [seat.id, seatName(seat)])),
    }
  })
}

function headingOf(at: number, parts: number): CardPart["heading"] {
  if (parts === 1) return null
  if (at === 0) return "earlier"
  return at === parts - 1 ? "added" : "then"
}

const digestSteps = (steps: readonly TaskCardMove[]): string =>
  createHash("sha256")
    .update(steps.map(({ card, from, to }) => `${card} ${from} ${to}`).join("\n"))
    .digest("base64url")

/** The parts in the order in which they are carried out. */
const splitIntoParts = (moves: readonly TaskCardMove[]): TaskCardMove[][] =>
  [...groupedBy(moves, ({ part }) => part ?? Number.MAX_SAFE_INTEGER)].sort(([a], [b]) => a - b).map(([, own]) => own)

/** Which card goes where, by the id of each of these tasks that is unfinished and asks to move cards. Callers check permissions. */
export async function loadCardLists(
  eventId: string,
  tasks: readonly Readonly<Record<"id" | "area" | "kind" | "status", string>>[],
  tx: Tx = db(),
): Promise<Map<string, CardList>> {
  const wanted = tasks.filter(({ area, kind, status }) => area === "cards" && kind === "OTHER" && status !== "DONE")
  if (wanted.length === 0) return new Map()
  const everyTask = await loadCardTaskSteps(eventId, tx)
  const history = everyTask.filter(({ id, moves }) => moves.length > 0 && wanted.some((task) => task.id === id))
  const all = history.flatMap(({ moves }) => moves)
  if (all.length === 0) return new Map()
  const meetings = await loadSeatedMeetings(eventId, [...new Set(all.map(({ card }) => meetingOfCard(card)))], tx)
  const places = await tx.participation.findMany({
    where: { eventId, id: { in: [...new Set(all.map(holderOf))] } },
    select: { id: true, person: { select: { name: true } } },
  })
  const names = new Map(places.map(({ id, person }) => [id, person.name]))
  const listCards = (moves: readonly TaskCardMove[], ofList: readonly TaskCardMove[]): MeetingCards[] => {
    const byMeeting = groupedBy(moves, ({ card }): string | null => meetingOfCard(card))
    return meetings
      .filter(({ meetingId, cancelled }) => !cancelled && byMeeting.has(meetingId))
      .map(({ meetingId, title, start, room, hall, seats }) => {
        const steps = (byMeeting.get(meetingId) ?? []).map((move) => ({
          key: `${move.card} ${move.from} ${move.part} ${move.isUnpublished}`,
          kind: kindOf(move, ofList),
          participationId: isHallChange(move) ? null : holderOf(move),
          toId: move.to,
          name: isHallChange(move) ? hall : (names.get(holderOf(move)) ?? null),
          from: seats.get(move.from) ?? null,
          to: seats.get(move.to) ?? null,
          isUnpublished: !isPublishedMove(move),
        }))
        // Cards are taken away first, which frees their seats.
        return {
          meetingId,
          title,
          start,
          room,
          steps: steps.sort((a, b) => Number(b.kind === "remove") - Number(a.kind === "remove")),
        }
      })
  }
  const listParts = (steps: readonly TaskCardMove[], earlier: readonly TaskCardMove[]): CardPart[] => {
    const parts = splitIntoParts(netCardMoves(steps))
    return parts
      .map((moves) => ({
        isAccepted: moves.some(isAcceptedMove),
        meetings: listCards(moves, [...earlier, ...parts.flat()]),
      }))
      .filter((part) => part.meetings.length > 0)
      .map((part, at, { length }) => ({ ...part, heading: headingOf(at, length) }))
  }
  return new Map(
    history.map(({ id, moves }) => {
      const published = moves.filter(isPublishedMove)
      const earlier = everyTask
        .slice(
          0,
          everyTask.findIndex((task) => task.id === id),
        )
        .flatMap((task) => netCardMoves(task.moves))
      return [
        id,
        { key: digestSteps(published), parts: listParts(moves, earlier), published: listParts(published, earlier) },
      ]
    }),
  )
}
