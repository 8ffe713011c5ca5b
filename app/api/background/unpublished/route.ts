import { clock } from "@/lib/platform/clock"
import { countUnpublished } from "@/lib/workflows/review/queries/changes"
import { backgroundRoute } from "../answer"

/** The number of unpublished changes of the event `?event=`. */
export const GET = backgroundRoute((actor, parameters) =>
  countUnpublished(actor, parameters.get("event") ?? "", clock.now()),
)
