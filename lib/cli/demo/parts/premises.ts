import { officeSettings } from "@/lib/core/office/schema"
import { updateOfficeSettings } from "@/lib/core/office/store/settings"
import { roomInput } from "@/lib/core/venues/schema"
import { saveRoom } from "@/lib/core/venues/store/room"
import { db } from "@/lib/platform/db"
import { must } from "../must"
import type { DemoOffice } from "../office"
import { OFFICE_NAME, ownRoom } from "../own-room"

/** It is always open, so that a meeting can be in session at whatever hour the demo is loaded. */
export const COMMITTEE_ROOM = "常委会会议室"

/** The office's name and its own two rooms. */
export async function premises({ users, organiser }: DemoOffice): Promise<void> {
  const admin = must("administrator", users.get("ADMINISTRATOR"))
  must("office", await updateOfficeSettings(admin, officeSettings.parse({ name: OFFICE_NAME })))
  const { venueId } = await db().room.findUniqueOrThrow({ where: { id: await ownRoom(organiser.id) } })
  const fittings = { layouts: [{ layout: "回形", capacity: 40 }], equipment: ["扩声", "投影", "表决器"] }
  must("room", await saveRoom(organiser, roomInput.parse({ venueId, name: COMMITTEE_ROOM, floor: "2", ...fittings })))
}
