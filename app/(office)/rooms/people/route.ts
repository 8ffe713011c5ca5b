import { z } from "zod"
import { currentActor } from "@/lib/platform/auth"
import { route } from "@/lib/platform/route"
import { findPeople } from "@/lib/schedule/bookings/queries/people"

const search = z.string().trim().max(40).catch("")
const MOST = 8

/** People the user may add to a booking, for picking. The query is `q` or `search`. */
export const GET = route({}, async (request: Request) => {
  const actor = await currentActor()
  const headers = { "Cache-Control": "private, no-store" }
  if (!actor) return Response.json(null, { status: 401, headers })
  const { searchParams } = new URL(request.url)
  const text = search.parse(searchParams.get("q") ?? searchParams.get("search"))
  return Response.json(text === "" ? [] : await findPeople(actor, text, MOST), { headers })
})
