import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { toFloorPlan } from "@/lib/core/venues/rules/floor-plan/convert"
import { fitPicture } from "@/lib/core/venues/rules/picture"
import { storePicture, sweepPictures } from "@/lib/core/venues/store/floor-pictures"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { runAside } from "@/lib/platform/aside"
import { inTransaction } from "@/lib/platform/db"
import { readFirstPagePixels } from "@/lib/platform/pdf/read"
import { shrinkPicture } from "@/lib/platform/picture"
import { acceptUpload } from "@/lib/platform/upload"
import { type FloorPictureInput, MAX_PICTURE_MB, MAX_PICTURE_MEGAPIXELS, STORED_PICTURE_SIDE } from "../schema/layout"
import { applyLayoutEdit, type LayoutChange } from "./layout"
import { openPlan } from "./open"

const drawFirstPage = runAside("lib/platform/pdf/read", { readFirstPagePixels })

/**
 * Lays the venue's own plan, a picture or the first page of a PDF, under the floor plan of a session. Refusals: those of `acceptUpload`
 * and `editLayout`, picture_unreadable.
 */
export async function uploadFloorPicture(actor: Actor, input: FloorPictureInput): Promise<Outcome<LayoutChange>> {
  const access = await eventFor(actor, input.eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "seating")) return refuse({ code: "not_allowed" })
  const upload = await acceptUpload(input.file, { limitMb: MAX_PICTURE_MB, kind: "drawing" })
  if (!upload.ok) return upload
  const source = upload.value.pdf ? await drawFirstPage(upload.value.bytes) : upload.value.bytes
  const limits = { side: STORED_PICTURE_SIDE, megapixels: MAX_PICTURE_MEGAPIXELS }
  const shrunk = typeof source === "string" ? null : await shrinkPicture(source, limits)
  if (!shrunk) return refuse({ code: "picture_unreadable", megapixels: MAX_PICTURE_MEGAPIXELS, input: "file" })
  return inTransaction(async (tx): Promise<Outcome<LayoutChange>> => {
    const opened = await openPlan(tx, actor, input)
    if (!opened.ok) return opened
    const { roomId } = await tx.hall.findUniqueOrThrow({ where: { id: opened.value.plan.hallId } })
    const id = await storePicture(tx, roomId, shrunk.bytes)
    const picture = fitPicture({ ...shrunk, id }, toFloorPlan(opened.value.hall.description).floorPlan)
    const changed = await applyLayoutEdit(tx, actor, opened.value, { op: "picture", picture })
    await sweepPictures(tx, roomId)
    return changed
  })
}
