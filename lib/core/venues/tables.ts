import { z } from "zod"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import {
  asStored,
  choice,
  flag,
  id,
  instant,
  label,
  leftOut,
  minutes,
  named,
  of,
  perhaps,
  personal,
  prose,
  texts,
  unmoved,
  whole,
} from "@/lib/kernel/tables/columns"
import { localTable, planTable } from "@/lib/kernel/tables/table"
import { hallDescription } from "./schema"

export const venueTables = {
  Venue: planTable(
    { id, name: label(), address: label(), position: whole },
    { belongsTo: "office", unique: [["name"]] },
  ),
  TravelTime: planTable(
    { fromVenueId: of("Venue"), toVenueId: of("Venue"), minutes },
    { belongsTo: "office", key: ["fromVenueId", "toVenueId"], comesWith: ["fromVenueId", "toVenueId"] },
  ),
  Room: planTable(
    {
      id,
      venueId: of("Venue"),
      name: label(named),
      floor: label(),
      layouts: label(z.array(z.strictObject({ layout: z.string(), capacity: z.int32().min(0) }))),
      equipment: label(texts),
      opensAt: minutes,
      closesAt: minutes,
      setUpMinutes: minutes,
      clearAwayMinutes: minutes,
      position: whole,
      openDays: choice(["ALL", "WORKDAYS"]),
      bookable: flag,
      needsApproval: flag,
      freeAfterMinutes: minutes,
      keptColumns: personal(keptColumns),
      keeperId: leftOut(perhaps("User")),
    },
    { belongsTo: "office", unique: [["venueId", "name"]], internal: "revision" },
  ),
  Hall: planTable(
    {
      id,
      roomId: of("Room"),
      name: label(named),
      description: asStored(label(hallDescription)),
      updatedAt: unmoved(instant),
    },
    { belongsTo: "office", unique: [["roomId"]], comesWith: ["roomId"] },
  ),
  NamedLayout: planTable(
    { id, roomId: of("Room"), name: prose(named), description: asStored(prose(hallDescription)) },
    { belongsTo: "office", unique: [["roomId", "name"]], comesWith: ["roomId"] },
  ),
  FloorPicture: localTable(
    { roomId: of("Room") },
    { belongsTo: "office", key: ["id", "roomId"], internal: "id bytes addedAt" },
  ),
}
