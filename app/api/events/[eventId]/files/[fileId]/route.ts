import { recordHandOutOnce } from "@/lib/core/audit/store"
import { incidentPhotoFor } from "@/lib/day/incidents/queries"
import { disposition } from "@/lib/kernel/download-name"
import { nameByContent } from "@/lib/kernel/file-ending"
import { currentActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { route } from "@/lib/platform/route"
import { taskFileFor } from "@/lib/session/tasks/queries/tasks"
import { pictureType } from "@/lib/session/tasks/rules/task"

/** What was handed in with a task or an incident, recorded once an hour. Pictures are shown; anything else is only saved. */
export const GET = route(
  { writes: true },
  async (_: Request, { params }: { params: Promise<{ eventId: string; fileId: string }> }) => {
    const actor = await currentActor()
    if (!actor) return new Response(null, { status: 401 })
    const { eventId, fileId } = await params
    const file =
      (await taskFileFor(actor, eventId, fileId)) ?? (await incidentPhotoFor(actor, eventId, fileId, clock.now()))
    if (!file) return new Response(null, { status: 404 })
    const subject = { kind: "file", id: fileId, title: file.name }
    await recordHandOutOnce(
      actor,
      { eventId, action: "file.download", subject, people: [], content: subject.title, version: null },
      clock.now(),
    )
    const type = pictureType(file.bytes)
    const name = nameByContent(file.name, file.bytes)
    const headers = {
      "Content-Type": type ?? "application/octet-stream",
      "Content-Disposition": disposition(name, type ? "inline" : "attachment"),
      "Content-Security-Policy": "sandbox",
      "Cache-Control": "private, no-store",
    }
    return new Response(file.bytes, { headers })
  },
)
