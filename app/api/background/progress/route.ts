import { isWaitingFor } from "@/lib/platform/asker"
import { backgroundRoute } from "../answer"

/** Whether this server is still working on the user's own request for `?path=`. */
export const GET = backgroundRoute(async (actor, parameters) => ({
  working: isWaitingFor(actor.id, parameters.get("path") ?? ""),
}))
