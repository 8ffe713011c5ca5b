import { findUnits } from "@/lib/core/directory/queries/units"
import { otherUnitNameInput } from "@/lib/core/directory/schema/inputs"
import { addUnitName } from "@/lib/core/directory/store/unit-names"
import { currentActor } from "@/lib/platform/auth"
import { route } from "@/lib/platform/route"

const MOST = 20
const headers = { "Cache-Control": "private, no-store" }

/** Units that the user may see, for picking. */
export const GET = route({}, async (request: Request) => {
  const actor = await currentActor()
  if (!actor) return Response.json(null, { status: 401, headers })
  const query = otherUnitNameInput.shape.name.catch("").parse(new URL(request.url).searchParams.get("q"))
  return Response.json(query === "" ? [] : await findUnits(actor, query, MOST), { headers })
})

/** The answer in a picker that what was typed is another name of the chosen unit. */
export const POST = route({ signedIn: true, writes: true, bytes: 4000 }, async (request: Request) => {
  const actor = await currentActor()
  if (!actor) return Response.json(null, { status: 401, headers })
  const input = otherUnitNameInput.safeParse(await request.json().catch(() => null))
  if (!input.success) return Response.json({ code: "bad_input" }, { status: 400, headers })
  const added = await addUnitName(actor, input.data)
  return added.ok ? Response.json(null, { headers }) : Response.json(added.refusal, { status: 409, headers })
})
