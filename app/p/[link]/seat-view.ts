import type { SeatView } from "@/components/session/itinerary/seat-plan"
import type { LinkedDelegate } from "@/lib/core/accounts/store/delegates"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { wayTo } from "@/lib/core/venues/rules/seat-name"
import { placeAround, tableRoom } from "@/lib/seating/rules/around/sides"
import type { OwnPart } from "@/lib/session/itineraries/queries/own"
import { publishedHall } from "@/lib/session/itineraries/queries/published-hall"
import { seatMark } from "@/lib/session/itineraries/rules/mini-map"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"

/** Where the seat of a meeting lies and how to get there; null without a seat, or when the published hall lacks it. */
async function seatView(
  delegate: LinkedDelegate,
  link: string,
  version: NonNullable<OwnPart["version"]>,
  { seat, meetingId }: ItineraryEntry,
  event: OwnPart["event"],
): Promise<SeatView | null> {
  const hall = seat && (await publishedHall(delegate, version.id, meetingId))
  const place = hall?.seats.find((candidate) => candidate.id === seat?.seatId)
  const mark = hall && place && seatMark(hall, place.id)
  if (!seat || !hall || !place || !mark) return null
  const room = tableRoom(hall, () => true)
  // A congress has a rostrum also where none is drawn. On a floor plan the stage may stand anywhere.
  const withoutStage = hall.zones
    ? !hall.stage || hall.stage.y > place.y
    : !hall.stage && !eventTraits(event).followsCongressRules
  return {
    around: room ? (placeAround(room, place) ?? "behind") : undefined,
    drawing: `/p/${link}/hall/${version.id}/${meetingId}/${mark.floor}`,
    page: `/p/${link}/seat/${meetingId}`,
    mark,
    way: wayTo(place, withoutStage ? { ...hall, axis: hall.width / 2 } : hall),
    onStage: place.area === "stage",
    withoutStage,
    tableName: hall.tables.find(({ id }) => id === place.table)?.name,
  }
}

/** The seats of all meetings of a person, by meeting. */
export async function seatViews(
  delegate: LinkedDelegate,
  link: string,
  { event, version, entries }: OwnPart,
): Promise<ReadonlyMap<string, SeatView>> {
  if (!version) return new Map()
  const views = await Promise.all(
    entries.map(async (entry) => [entry.meetingId, await seatView(delegate, link, version, entry, event)] as const),
  )
  return new Map(views.flatMap(([meetingId, view]) => (view ? [[meetingId, view] as const] : [])))
}
