import { recordHandOut } from "@/lib/core/audit/store"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { aside } from "@/lib/platform/aside"
import { currentActor } from "@/lib/platform/auth"
import { route } from "@/lib/platform/route"

/** The table of a file of 10 MB as the browser sends it (bytes). */
const LARGEST = 30_000_000
const LONGEST_TITLE = 200

/**
 * Writes a table that the browser shows as a workbook, and reads nothing of ours: the rows with errors of an import, or a list.
 * `?list=` names a list, whose export needs the right to take files and is recorded.
 */
export const POST = route({ signedIn: true, writes: true, bytes: LARGEST }, async (request: Request) => {
  const actor = await currentActor()
  const { list, page = "" } = Object.fromEntries(new URL(request.url).searchParams)
  if (!actor || (list !== undefined && !mayTakeFiles(actor))) return new Response(null, { status: 403 })
  const body = new Uint8Array(await request.arrayBuffer())
  const content = list === undefined ? "" : new TextDecoder().decode(body)
  const written = await aside("writePostedTable", body)
  if (!written.ok) return Response.json(written.refusal, { status: 400 })
  if (list !== undefined) {
    const subject = { kind: "list", id: page.slice(0, LONGEST_TITLE), title: list.slice(0, LONGEST_TITLE) }
    await recordHandOut(actor, { action: "list.export", subject, people: [], content, version: null })
  }
  return new Response(new Uint8Array(written.value), {
    headers: {
      "content-type": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
      "cache-control": "no-store",
    },
  })
})
