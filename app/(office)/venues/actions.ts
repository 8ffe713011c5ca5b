"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { revokeFeedInput } from "@/lib/core/accounts/schema/feeds"
import { createFeedLink, revokeFeedLink } from "@/lib/core/accounts/store/feed-links"
import { encodedVenuesPreview } from "@/lib/core/venues/queries/import"
import {
  copyRoomInput,
  roomInput,
  roomsFileInput,
  saveHallInput,
  saveRoomInput,
  saveVenueInput,
  sketchInput,
  travelInput,
  venueInput,
} from "@/lib/core/venues/schema"
import { namedLayoutInput, renameLayoutInput } from "@/lib/core/venues/schema/named-layout"
import { deleteHall, saveHall } from "@/lib/core/venues/store/hall"
import { importVenues } from "@/lib/core/venues/store/import"
import { deleteNamedLayout, renameNamedLayout } from "@/lib/core/venues/store/named-layouts"
import { saveRoom } from "@/lib/core/venues/store/room"
import { copyRoom, deleteRoom } from "@/lib/core/venues/store/room-life"
import { readSketchFile } from "@/lib/core/venues/store/sketch"
import { setTravel } from "@/lib/core/venues/store/travel"
import { deleteVenue, saveVenue } from "@/lib/core/venues/store/venue"
import { formAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { importUpload } from "@/lib/platform/upload"

export const saveVenueAction = formAction("venue.save", venueInput, saveVenue, () => refresh())
export const deleteVenueAction = formAction("venue.delete", saveVenueInput, deleteVenue, () => refresh())
export const saveRoomAction = formAction("room.save", roomInput, saveRoom, () => refresh())
export const copyRoomAction = formAction("room.copy", copyRoomInput, copyRoom, () => refresh())
export const deleteRoomAction = formAction("room.delete", saveRoomInput, deleteRoom, () => refresh())
export const setTravelAction = formAction("travel.set", travelInput, setTravel, () => refresh())
export const deleteHallAction = formAction("hall.delete", saveRoomInput, deleteHall, () => refresh())
export const renameLayoutAction = formAction("layout.rename", renameLayoutInput, renameNamedLayout, () => refresh())
export const deleteLayoutAction = formAction("layout.delete", namedLayoutInput, deleteNamedLayout, () => refresh())

export const saveHallAction = formAction(
  "hall.save",
  saveHallInput,
  (actor, { roomId, description, confirmed, readAt }) => saveHall(actor, roomId, description, { confirmed, readAt }),
  () => refresh(),
)

const sketch = runAside("lib/core/venues/store/sketch", { readSketchFile })
const previewRooms = runAside("lib/core/venues/queries/import", { encodedVenuesPreview })
const importRooms = runAside("lib/core/venues/store/import", { importVenues }, { writes: true })

export const readSketchAction = formAction("hall.sketch", sketchInput, (actor, { file }) =>
  importUpload(file, ({ bytes, name }) => sketch(actor, bytes, name)),
)
export const previewRoomsAction = formAction("venues.preview", roomsFileInput, (actor, input) =>
  importUpload(input.file, (file) => previewRooms(actor, { ...input, file })),
)
export const importRoomsAction = formAction(
  "venues.import",
  roomsFileInput.extend({ digest: z.string().length(64) }),
  (actor, input) => importUpload(input.file, (file) => importRooms(actor, { ...input, file })),
  () => refresh(),
)

/** The page at a room's door: a link of its own, for a tablet that has no account. */
export const createDoorLinkAction = formAction(
  "door.create",
  saveRoomInput,
  (actor, { roomId }) => createFeedLink(actor, { kind: "DOOR", subjectId: roomId }),
  () => refresh(),
)
export const revokeDoorLinkAction = formAction("door.revoke", revokeFeedInput, revokeFeedLink, () => refresh())
