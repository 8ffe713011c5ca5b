import { backupDownloadInput } from "@/lib/core/accounts/schema/backup-download"
import { downloadBackup } from "@/lib/core/accounts/store/backup-download"
import { disposition } from "@/lib/kernel/download-name"
import { currentActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { readInput } from "@/lib/platform/input"
import { route } from "@/lib/platform/route"
import { thisVisitor } from "@/lib/platform/visitor"

const headers = { "Cache-Control": "private, no-store" }

/** A new backup, or a refusal as JSON. A POST, so that no password is in an address. */
export const POST = route({ signedIn: true, writes: true, bytes: 8000 }, async (request: Request) => {
  const actor = await currentActor()
  if (!actor) return new Response(null, { status: 401, headers })
  const input = readInput(backupDownloadInput, await request.json().catch(() => null))
  if (!input.ok) return Response.json(input.refusal, { status: 400, headers })
  const made = await downloadBackup(actor, input.value, await thisVisitor(), clock.now())
  if (!made.ok) return Response.json(made.refusal, { status: made.refusal.code === "not_allowed" ? 403 : 409, headers })
  const { content, bytes, fileName } = made.value
  return new Response(content, {
    headers: {
      ...headers,
      "Content-Type": "application/octet-stream",
      "Content-Length": String(bytes),
      "Content-Disposition": disposition(fileName, "attachment", fileName.replace(".huiwu", "")),
    },
  })
})
