import { getTranslations } from "next-intl/server"
import { VenueDesk } from "@/components/core/venues/venue-desk"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { canEditVenues, possibleKeepers } from "@/lib/core/venues/queries/access"
import { keptOfRooms, travelMinutes, venuesFor } from "@/lib/core/venues/queries/rooms"
import { roomsTable } from "@/lib/core/venues/rules/import/export"
import { requireActor } from "@/lib/platform/auth"
import {
  copyRoomAction,
  deleteRoomAction,
  deleteVenueAction,
  saveRoomAction,
  saveVenueAction,
  setTravelAction,
} from "./actions"
import { ExportRooms } from "./export-rooms"

export async function generateMetadata() {
  return { title: (await getTranslations("venues"))("title") }
}

export default async function VenuesPage() {
  const actor = await requireActor()
  const [venues, travel, editable, keepers, t] = await Promise.all([
    venuesFor(actor),
    travelMinutes(actor),
    canEditVenues(actor),
    possibleKeepers(actor),
    getTranslations("venues"),
  ])
  const rooms = venues.reduce((sum, venue) => sum + venue.rooms.length, 0)
  const table = roomsTable(
    venues.flatMap((venue) => venue.rooms),
    await keptOfRooms(actor),
    (field) => t(`import.fields.${field}`),
  )
  return (
    <>
      <PageHead
        title={t("title")}
        lead={t("lead", { venues: venues.length, rooms })}
        actions={
          editable ? (
            <>
              {rooms > 0 ? <ExportRooms table={table} /> : null}
              <LinkButton href="/venues/import" tone="primary">
                {t("import.open")}
              </LinkButton>
            </>
          ) : null
        }
      />
      <VenueDesk
        venues={venues}
        travel={travel}
        editable={editable}
        keepers={keepers}
        actions={{
          saveVenue: saveVenueAction,
          deleteVenue: deleteVenueAction,
          saveRoom: saveRoomAction,
          copyRoom: copyRoomAction,
          deleteRoom: deleteRoomAction,
          setTravel: setTravelAction,
        }}
      />
    </>
  )
}
