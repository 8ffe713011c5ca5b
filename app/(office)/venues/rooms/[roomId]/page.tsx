import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { createFeedAction, revokeFeedAction } from "@/app/(office)/feeds/actions"
import { FeedDialog } from "@/components/core/feeds/feed-dialog"
import { KeptLines } from "@/components/core/imports/kept-lines"
import { HallEditor } from "@/components/core/venues/hall-editor"
import { NamedLayouts } from "@/components/core/venues/named-layouts"
import { RoomFacts } from "@/components/core/venues/room-facts"
import { DoorLinks } from "@/components/schedule/bookings/door-links"
import { SeatMap } from "@/components/seating/seat-map/seat-map"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { feedLinksOf } from "@/lib/core/accounts/store/feed-links"
import { canEditVenues } from "@/lib/core/venues/queries/access"
import { hallOf } from "@/lib/core/venues/queries/halls"
import { loadNamedLayouts } from "@/lib/core/venues/queries/named-layouts"
import { keptOfRooms, roomFor } from "@/lib/core/venues/queries/rooms"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { requireActor } from "@/lib/platform/auth"
import { baseUrl } from "@/lib/platform/base-url"
import {
  createDoorLinkAction,
  deleteHallAction,
  deleteLayoutAction,
  readSketchAction,
  renameLayoutAction,
  revokeDoorLinkAction,
  saveHallAction,
} from "../../actions"

type Params = { params: Promise<{ roomId: string }> }

export async function generateMetadata({ params }: Params) {
  const room = await roomFor(await requireActor(), (await params).roomId)
  return { title: room?.name }
}

export default async function RoomPage({ params }: Params) {
  const actor = await requireActor()
  const { roomId } = await params
  const calendar = { kind: "ROOM", subjectId: roomId } as const
  const [room, hall, layouts, editable, doors, feeds, t] = await Promise.all([
    roomFor(actor, roomId),
    hallOf(actor, roomId),
    loadNamedLayouts(actor, roomId),
    canEditVenues(actor),
    feedLinksOf(actor, { kind: "DOOR", subjectId: roomId }),
    feedLinksOf(actor, calendar),
    getTranslations("venues"),
  ])
  if (!room) notFound()
  return (
    <>
      <PageHead
        title={roomTitle(room)}
        lead={
          <>
            <RoomFacts room={room} />
            <KeptLines kept={(await keptOfRooms(actor)).get(room.id)} />
          </>
        }
        actions={
          <>
            <LinkButton href={`/rooms?view=room&room=${room.id}`}>{t("room.week")}</LinkButton>
            <LinkButton href="/venues">{t("back")}</LinkButton>
          </>
        }
      />
      {editable ? (
        <HallEditor
          key={hall?.updatedAt ?? "none"}
          room={{ id: room.id, name: room.name, layout: room.layouts[0]?.layout ?? "", capacity: room.capacity }}
          hall={hall}
          actions={{ saveHall: saveHallAction, deleteHall: deleteHallAction, readSketch: readSketchAction }}
        />
      ) : (
        <Panel title={t("hall.title")} padded>
          {hall ? (
            <SeatMap geometry={hallGeometry(hall.description)} title={t("hall.mapOf", { room: room.name })} />
          ) : (
            <EmptyState title={t("hall.none")} />
          )}
        </Panel>
      )}
      {layouts.length > 0 ? (
        <div className="mt-4">
          <NamedLayouts
            layouts={layouts}
            actions={editable ? { rename: renameLayoutAction, remove: deleteLayoutAction } : null}
          />
        </div>
      ) : null}
      {doors ? (
        <div className="mt-4" id="links">
          <DoorLinks
            calendar={
              feeds ? (
                <FeedDialog
                  subject={calendar}
                  links={feeds}
                  origin={baseUrl()}
                  actions={{ create: createFeedAction, revoke: revokeFeedAction }}
                />
              ) : null
            }
            roomId={room.id}
            links={doors}
            base={baseUrl()}
            create={createDoorLinkAction}
            revoke={revokeDoorLinkAction}
          />
        </div>
      ) : null}
    </>
  )
}
