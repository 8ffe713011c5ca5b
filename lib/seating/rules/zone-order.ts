import type { SeatingSettings } from "../schema"

/** The categories that get seats, from the front. Speakers come first unless the settings place them, because stored plans do not list them. */
export const zoneOrder = ({ zones }: Pick<SeatingSettings, "zones">): SeatingSettings["zones"] =>
  zones.includes("SPEAKER") ? zones : ["SPEAKER", ...zones]
