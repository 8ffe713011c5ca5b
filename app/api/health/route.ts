import { mayEditOffice } from "@/lib/core/office/policy"
import { currentActor } from "@/lib/platform/auth"
import { health } from "@/lib/platform/health"
import { watcherAsks } from "@/lib/platform/metrics"
import { route } from "@/lib/platform/route"

export const dynamic = "force-dynamic"

async function isAdministrator(): Promise<boolean> {
  const actor = await currentActor()
  return actor !== null && mayEditOffice(actor)
}

/** 200 or 503 with the state of the database and the versions. Troubles and figures are for administrators and for those who watch the server. */
export const GET = route({}, async (request: Request) => {
  const state = await health()
  const { status, version, schema } = state
  const brief = { status, database: status, version, schema }
  const knows = status === "ok" && (watcherAsks(request) || (await isAdministrator()))
  const headers = { "cache-control": "no-store" }
  return Response.json(knows ? { ...brief, ...state } : brief, { status: status === "ok" ? 200 : 503, headers })
})
