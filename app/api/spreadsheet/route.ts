import { aside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"

/** The table of a file of 10 MB as the browser sends it (bytes). */
const LARGEST = 30_000_000

/** Writes the table the browser shows (rows with errors of an import) as a workbook. Reads nothing of ours. */
export const POST = route({ signedIn: true, writes: true, bytes: LARGEST }, async (request: Request) => {
  const written = await aside("writePostedTable", new Uint8Array(await request.arrayBuffer()))
  if (!written.ok) return Response.json(written.refusal, { status: 400 })
  return new Response(new Uint8Array(written.value), {
    headers: {
      "content-type": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
      "cache-control": "no-store",
    },
  })
})
